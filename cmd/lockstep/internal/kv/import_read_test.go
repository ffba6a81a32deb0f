package kv

import (
	"encoding/json"
	"fmt"
	"io"
	"strings"
	"testing"

	"github.com/lockstepdb/lockstep/internal/lib/exit"
	"github.com/stretchr/testify/require"
)

const validEntry = `{"key":"YQ==","value":"Yg==","revision":7,"create_revision":1,"mod_revision":2,"version":2}`

func entriesOf(t *testing.T, r io.Reader) (entries []importEntry, err error) {
	in, err := readImportEntries(r, false, func(int) {})
	if err != nil {
		return nil, err
	}
	defer in.Close()
	for batch, err := range in.batches() {
		require.NoError(t, err)
		require.LessOrEqual(t, len(batch), batchKeysMax)
		entries = append(entries, batch...)
	}
	require.Len(t, entries, in.Keys)
	return entries, nil
}

func TestFilesAreReadAsPeopleSaveThem(t *testing.T) {
	utf16 := "\xff\xfe" + strings.Join(strings.Split(validEntry+"\r\n", ""), "\x00") + "\x00"
	for _, text := range []string{validEntry, validEntry + "\r\n\r\n", "\ufeff" + validEntry + "\n", utf16} {
		entries, err := entriesOf(t, strings.NewReader(text))
		require.NoError(t, err)
		require.Equal(t, []importEntry{{1, []byte("a"), []byte("b")}}, entries)
	}
}

func TestOtherFormatsAreRefusedWithTheCause(t *testing.T) {
	for text, cause := range map[string]string{
		`KEY  REVISION  VALUE`:                            "kv list --json",
		`[` + validEntry + `]`:                            "jq -c",
		`{"revision":7,"count":3}`:                        `unknown field "count"`,
		`{"type":"delete","key":"YQ==","value":""}`:       `unknown field "type"`,
		`{"key":"YQ==","found":false,"value":null}`:       "has no value",
		`{"key":"app/a","value":"1"}`:                     "base64",
		`{"key":"YQ==","value":1}`:                        `"value" is not a string`,
		`{"key":"YQ==","value":[1,2]}`:                    `"value" is not a string`,
		`{"key":"","value":""}`:                           "no key",
		`null`:                                            "no key",
		`"text"`:                                          "kv list --json",
		`{"key":"` + strings.Repeat("A", 2*entryBytesMax): "longer than 24 MiB",
	} {
		_, err := entriesOf(t, strings.NewReader(validEntry+"\n"+text))
		require.ErrorContains(t, err, cause)
		require.ErrorContains(t, err, "entry 2: ")
		require.Equal(t, exit.BadData, exit.CodeOf(err))
	}
}

func TestEntriesKeepTheirOrderAcrossBatches(t *testing.T) {
	var text strings.Builder
	var want []importEntry
	for i := range 3 * batchKeysMax {
		e := importEntry{i + 1, fmt.Append(nil, i%(batchKeysMax+100)), fmt.Append(nil, i)}
		require.NoError(t, json.NewEncoder(&text).Encode(map[string][]byte{"key": e.Key, "value": e.Value}))
		want = append(want, e)
	}
	entries, err := entriesOf(t, strings.NewReader(text.String()))
	require.NoError(t, err)
	require.Equal(t, want, entries)
}

func FuzzRead(f *testing.F) {
	f.Add(validEntry + "\n" + validEntry)
	f.Add(`{"key":"YQ==","value":"","lease":"5"}`)
	f.Fuzz(func(t *testing.T, text string) {
		entries, err := entriesOf(t, strings.NewReader(text))
		require.Contains(t, []exit.Code{exit.OK, exit.BadData}, exit.CodeOf(err))
		for _, e := range entries {
			require.NotEmpty(t, e.Key)
		}
	})
}
