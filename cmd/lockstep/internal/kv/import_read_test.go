package kv

import (
	"encoding/json"
	"fmt"
	"io"
	"strings"
	"testing"

	"github.com/lockstepdb/lockstep/internal/lib/exit"
	_ "github.com/lockstepdb/lockstep/internal/testutil/assertions"
	"github.com/stretchr/testify/require"
)

const validEntry = `{"key":"YQ==","value":"Yg==","revision":7,"create_revision":1,"mod_revision":2,"version":2}`

func entriesOf(t *testing.T, r io.Reader) (entries []importEntry, err error) {
	in, err := readImportEntries(r, readOptions{Progress: func(int) {}})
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
		require.Equal(t, []importEntry{{Number: 1, Key: []byte("a"), Value: []byte("b")}}, entries)
	}
}

func TestOtherFormatsAreRefusedWithTheCause(t *testing.T) {
	for text, cause := range map[string]string{
		`KEY  REVISION  VALUE`:                         "kv list --json",
		`[` + validEntry + `]`:                         "jq -c",
		`{"revision":7,"count":3}`:                     "neither a key nor a list",
		`{"type":"delete","key":"YQ==","value":""}`:    `unknown field "type"`,
		`{"key":"YQ==","found":false,"value":null}`:    "has no value",
		`{"key":"app/a","value":"1"}`:                  "base64",
		`{"key":"YQ==","value":1}`:                     `"value" is not a string`,
		`{"key":"YQ==","value":[1,2]}`:                 `"value" is not a string`,
		`{"key":"","value":""}`:                        "no key",
		`null`:                                         "kv list --json",
		`{"header":{},"count":3}`:                      "neither a key nor a list",
		`{"key":"YQ==","value":"","keys":[]}`:          "neither a key nor a list",
		`{"keys":[{"key":"a","version":1}]}`:           "has no value",
		`{"keys":[{"keys":[]}]}`:                       `unknown field "keys"`,
		`{"kvs":[`:                                     "ends in the middle",
		`{"key":"YQ==","key":"Yg==","value":""}`:       "comes twice",
		`{"key":"a","key_base64":"Yg==","value":""}`:   "has both",
		"{\"key_base64\":\"Yg==\",\"value\":\"\xe9\"}": "not UTF-8",
		`"text"`: "kv list --json",
		`{"key":"` + strings.Repeat("A", 2*entryBytesMax): "longer than 24 MiB",
	} {
		_, err := entriesOf(t, strings.NewReader(validEntry+"\n"+text))
		require.ErrorContains(t, err, cause)
		require.ErrorContains(t, err, "entry 2: ")
		require.Equal(t, exit.BadData, exit.CodeOf(err))
	}
}

func TestTheFieldsOfAnEntryTellItsEncoding(t *testing.T) {
	const revisions = `"create_revision":1,"mod_revision":1,"version":1`
	line := func(key, value string) string { return fmt.Sprintf(`{"key":%q,"value":%q,%s}`, key, value, revisions) }
	for text, want := range map[string]string{
		`{"keys":[` + line("YQ==", "Yg==") + `]}`:            "YQ===Yg== ",
		line("app/port", "8080"):                             "app/port=8080 ",
		line("USERNAME", "postgres"):                         "USERNAME=postgres ",
		line("YQ==", "Yg==") + line("/w==", "Yg=="):          "a=b \xff=b ",
		line("YQ==", "Yg==") + line("b", "c"):                "YQ===Yg== b=c ",
		line("YQ==", "Yg=="):                                 "a=b ", // lacks "revision"
		`{"key":"a","value_base64":"/w=="}`:                  "a=\xff ",
		`{"key":"/w==",` + revisions + `,"value":"Yg=="}`:    "\xff=b ", // of etcd
		`{"header":{}} {"kvs":[{"key":"YQ==","lease":"0"}]}`: "a= ",
	} {
		entries, err := entriesOf(t, strings.NewReader(text))
		require.NoError(t, err, text)
		got := ""
		for _, e := range entries {
			got += fmt.Sprintf("%s=%s ", e.Key, e.Value)
		}
		require.Equal(t, want, got, text)
	}
}

func TestAnUncertainReadingGetsAWarning(t *testing.T) {
	const revisions = `,"create_revision":1,"mod_revision":1,"version":1}`
	for text, want := range map[string]string{
		`{"key":"app/port","value":"8080","lease":0}`:                                   "pass --text",
		`{"kvs":[{"key":"app/port","value":"8080"}]}`:                                   "pass --text",
		`{"key":"app/port","value":"8080"` + revisions:                                  "read as text",
		`{"key":"YQ==","value":""` + revisions + `{"key":"/w==","value":""` + revisions: "read as base64",
		`{"key":"YQ==","value":""` + revisions:                                          "",
		`{"key":"a","value":""` + revisions:                                             "",
	} {
		in, err := readImportEntries(strings.NewReader(text), readOptions{Progress: func(int) {}})
		require.NoError(t, err)
		defer in.Close()
		require.Contains(t, strings.Join(in.Warnings, ""), want, text)
		require.Equal(t, want == "", len(in.Warnings) == 0, text)
	}
}

func TestOnlyAListWithoutValuesKeepsExistingKeys(t *testing.T) {
	entries, err := entriesOf(t, strings.NewReader(`{"kvs":[{"key":"YQ=="}]}`+
		`{"kvs":[{"key":"Yg=="},{"key":"Yw==","create_revision":1,"value":"YQ=="}]}`+validEntry))
	require.NoError(t, err)
	for i, want := range []bool{true, false, false, false} {
		require.Equal(t, want, entries[i].IfAbsent, i)
	}
}

func TestAListMayBeLongerThanAnEntry(t *testing.T) {
	entry := `{"key":"a","value":"` + strings.Repeat("v", entryBytesMax/2) + `"}`
	in, err := readImportEntries(strings.NewReader(`{"keys":[`+entry+","+entry+","+entry+`],"more":true}`),
		readOptions{Progress: func(int) {}})
	require.NoError(t, err)
	defer in.Close()
	require.Equal(t, 3, in.Keys)
	require.Len(t, in.Warnings, 1)
	require.Contains(t, in.Warnings[0], "only a part of a list")
}

func TestEntriesKeepTheirOrderAcrossBatches(t *testing.T) {
	var text strings.Builder
	var want []importEntry
	for i := range 3 * batchKeysMax {
		e := importEntry{Number: i + 1, Key: fmt.Append(nil, i%(batchKeysMax+100)), Value: fmt.Append(nil, i)}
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
	f.Add(`{"header":{},"kvs":[{"key":"YQ==","lease":5}]} {"keys":[{"key":"a","value_base64":""}],"more":true}`)
	f.Fuzz(func(t *testing.T, text string) {
		entries, err := entriesOf(t, strings.NewReader(text))
		require.Contains(t, []exit.Code{exit.OK, exit.BadData}, exit.CodeOf(err))
		for _, e := range entries {
			require.NotEmpty(t, e.Key)
		}
	})
}
