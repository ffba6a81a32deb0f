package kv

import (
	"encoding/json"
	"fmt"
	"io"
	"strings"
	"testing"

	"github.com/lockstepdb/lockstep/internal/lib/exit"
	_ "github.com/lockstepdb/lockstep/internal/testutil/assertions"
	"github.com/lockstepdb/lockstep/internal/testutil/short"
	"github.com/stretchr/testify/require"
)

const validEntry = `{"key":"YQ==","value":"Yg==","revision":7,"create_revision":1,"mod_revision":2,"version":2}`

func entriesOf(t *testing.T, r io.Reader) ([]importEntry, error) {
	return entriesWith(t, r, readOptions{})
}

func entriesWith(t *testing.T, r io.Reader, o readOptions) (entries []importEntry, err error) {
	o.Progress = func(int) {}
	in, err := readImportEntries(r, o)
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
	short.SkipRace(t, "copies many megabytes")
	for text, cause := range map[string]string{
		`KEY  REVISION  VALUE`:                            "kv list --json",
		`[` + validEntry + `]`:                            "jq -c",
		`{"revision":7,"count":3}`:                        "neither a key nor a list",
		`{"type":"delete","key":"YQ==","value":""}`:       `unknown field "type"`,
		`{"key":"YQ==","found":false,"value":null}`:       "has no value",
		`{"key":"app/a","value":"1"}`:                     "base64",
		`{"key":"YQ==","value":1}`:                        `"value" is not a string`,
		`{"key":"YQ==","value":[1,2]}`:                    `"value" is not a string`,
		`{"key":"","value":""}`:                           "no key",
		`null`:                                            "kv list --json",
		`{"header":{},"count":3}`:                         "neither a key nor a list",
		`{"key":"YQ==","value":"","keys":[]}`:             "neither a key nor a list",
		`{"keys":[{"key":"a","version":1}]}`:              "has no value",
		`{"keys":[{"keys":[]}]}`:                          `unknown field "keys"`,
		`{"kvs":[`:                                        "ends in the middle",
		`{"key":"YQ==","key":"Yg==","value":""}`:          "comes twice",
		`{"key":"a","key_base64":"Yg==","value":""}`:      "has both",
		"{\"key_base64\":\"Yg==\",\"value\":\"\xe9\"}":    "invalid UTF-8",
		`{"key":"caf\udce9","value":""}`:                  "surrogate",
		`{"key":"caf\ud83d","value":""}`:                  "surrogate",
		`{"key":"YQ==","KEY":"Yg==","value":""}`:          "comes twice",
		`{"key":"a","flags":0,"value":""}`:                "consul kv export",
		`{"keys":null}`:                                   "is not a list",
		`{"keys":[null]}`:                                 "kv list --json",
		`{"keys":[{"key":"a","value":1}]}`:                `"value" is not a string`,
		`{"key":"YQ=="`:                                   "ends in the middle",
		`}`:                                               "invalid character",
		`{"header":` + strings.Repeat("[", 1<<20):         "depth",
		`{"key":` + strings.Repeat("[", 1<<20):            "depth",
		strings.Repeat(" ", 2*entryBytesMax):              "longer than 24 MiB",
		`"text"`:                                          "kv list --json",
		`{"key":"` + strings.Repeat("A", 2*entryBytesMax): "longer than 24 MiB",
	} {
		_, err := entriesOf(t, strings.NewReader(validEntry+"\n"+text))
		require.ErrorContains(t, err, cause)
		require.ErrorContains(t, err, "line 2, entry 2: ")
		require.Equal(t, exit.BadData, exit.CodeOf(err))
	}
}

func TestAnErrorNamesItsLine(t *testing.T) {
	list := "{\"keys\":[\n" + strings.Repeat("{\"key\":\"a\",\r\n\"value\":\"b\"},\n", 1000)
	for text, want := range map[string]string{
		list + "{\"key\":\"a\",\n\"value\":\n\n\"\xff\"}\n]}\n": "line 2005, entry 1001: ",
		list + "{\"key\":\"a\",\n\"key\":\"b\"}\n]}\n":          "line 2003, entry 1001: ",
		list + "{\"type\":1,\n\"key\":\"b\"}\n]}\n":             "line 2002, entry 1001: ",
		list + "{\"key\":\"a\"}\n]}\n":                          "line 2002, entry 1001: ",
		"\xff\xfe\n\x00{\x00\"\x00\x00\xdc\"\x00":               "line 2, entry 1: the text is in UTF-16",
	} {
		_, err := entriesOf(t, strings.NewReader(text))
		require.ErrorContains(t, err, want)
	}
}

func TestTheEncodingIsKnownOrTheInputIsRefused(t *testing.T) {
	const revisions = `"create_revision":1,"mod_revision":1,"version":1`
	bare := func(key, value string) string { return fmt.Sprintf(`{"key":%q,"value":%q}`, key, value) }
	line := func(key, value string) string { return fmt.Sprintf(`{"key":%q,"value":%q,%s}`, key, value, revisions) }
	const refused, port = "refused", "j\x9a\x7f\xa6\x8a\xed=\xf3O4 "
	// Each input has its result without a flag, with --text and with --base64.
	for text, wants := range map[string][3]string{
		validEntry:                                           {"a=b ", "a=b ", "a=b "},
		`{"keys":[` + validEntry + `]}`:                      {"a=b ", "a=b ", "a=b "},
		`{"keys":[` + line("YQ==", "Yg==") + `]}`:            {"YQ===Yg== ", "YQ===Yg== ", "YQ===Yg== "},
		`{"kvs":[` + line("////", "Yg==") + `]}`:             {"\xff\xff\xff=b ", "\xff\xff\xff=b ", "\xff\xff\xff=b "},
		`{"header":{}} {"kvs":[{"key":"YQ==","lease":"0"}]}`: {"a= ", refused, "a= "},
		line("YQ==", "Yg=="):                                 {refused, "YQ===Yg== ", "a=b "},
		line("app/port", "8080"):                             {refused, "app/port=8080 ", port},
		bare("app/port", "8080"):                             {refused, "app/port=8080 ", port},
		`{"kvs":[` + bare("app/port", "8080") + `]}`:         {refused, "app/port=8080 ", port},
		bare("bmV3", "") + bare("AAAA", ""):                  {refused, "bmV3= AAAA= ", "new= \x00\x00\x00= "},
		bare("a", "b"):                                       {refused, "a=b ", refused},
		bare("city", "Rome"):                                 {refused, "city=Rome ", "r+r=F\x89\x9e "},
		bare("bmV3", "/w=="):                                 {refused, "bmV3=/w== ", "new=\xff "},
		bare("bmV3", "YmFy"):                                 {"new=bar ", "bmV3=YmFy ", "new=bar "},
		bare("AAAA", "") + bare("/w==", ""):                  {refused, "AAAA= /w=== ", "\x00\x00\x00= \xff= "},
		bare("AAAA", "") + bare("YQ==", ""):                  {refused, "AAAA= YQ=== ", "\x00\x00\x00= a= "},
		`{"Key":"a","value_base64":"/w=="}`:                  {"a=\xff ", "a=\xff ", "a=\xff "},
		`{"kvs":[{"key":"YQ==","value":null}]}`:              {"a= ", refused, "a= "},
	} {
		for i, o := range []readOptions{{}, {Text: true}, {Base64: true}} {
			entries, err := entriesWith(t, strings.NewReader(text), o)
			got := ""
			for _, e := range entries {
				got += fmt.Sprintf("%s=%s ", e.Key, e.Value)
			}
			if err != nil {
				got = refused
				require.Equal(t, exit.BadData, exit.CodeOf(err))
				require.Equal(t, i == 0, strings.Contains(err.Error(), "--text"), err)
			}
			require.Equal(t, wants[i], got, "%s with %+v", text, o)
		}
	}
}

func TestLinesInBase64DoNotVouchForALineInText(t *testing.T) {
	encoded := strings.Repeat(`{"key":"YQ==","value":"Yg=="}`+"\n", 3*batchKeysMax)
	for _, plain := range []string{
		`{"key":"app/port","value":"8080"}`, // the key decodes to binary data
		`{"key":"file","value":"8080"}`,     // only the value does
		`{"key":"YQ==","value":"8080"}`,
		`{"key":"YQ==","value":"EU01"}`, // valid UTF-8 with a control character
		`{"key":"app/a","value":"b"}`,
	} {
		for _, text := range []string{encoded + plain, plain + encoded} {
			_, err := entriesOf(t, strings.NewReader(text))
			require.ErrorContains(t, err, `rename those to "value_base64" or "key_base64"`, plain)
			require.Equal(t, exit.BadData, exit.CodeOf(err))
		}
	}
	renamed := `{"key_base64":"YQ==","value_base64":"Yg=="}{"key":"app/port","value":"8080"}`
	entries, err := entriesWith(t, strings.NewReader(renamed), readOptions{Text: true})
	require.NoError(t, err)
	require.Equal(t, []string{"a", "app/port"}, []string{string(entries[0].Key), string(entries[1].Key)})
}

func TestNoAdviceForConsulsExportEndsInUndecodedValues(t *testing.T) {
	for _, text := range []string{
		`[{"key":"shop/","flags":0,"value":""}]`,
		`{"key":"shop/","flags":0,"value":""}`,
		`{"key":"shop/","value":""}`,
		`{"key":"app/port","value":"NTQzMg=="}`,
	} {
		_, err := entriesOf(t, strings.NewReader(text))
		require.ErrorContains(t, err, "value_base64", text)
	}
}

func TestDamagedBase64GetsNoAdviceToReadItAsText(t *testing.T) {
	_, err := entriesOf(t, strings.NewReader(`{"key":"YQ==","value":""}{"key":"Yg==","value":"Yg="}`))
	require.ErrorContains(t, err, "is not base64")
	require.NotContains(t, err.Error(), "--text")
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
	short.SkipRace(t, "copies many megabytes")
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
	f.Add(`{"key":"caf\udce9","value":"\ud83d\ude00"}`)
	f.Add(`{"key":"app/port","value":"8080"} [{"key":"a","flags":0,"value":""}]`)
	f.Fuzz(func(t *testing.T, text string) {
		for _, o := range []readOptions{{}, {Text: true}, {Base64: true}} {
			entries, err := entriesWith(t, strings.NewReader(text), o)
			require.Contains(t, []exit.Code{exit.OK, exit.BadData}, exit.CodeOf(err))
			for _, e := range entries {
				require.NotEmpty(t, e.Key)
			}
		}
	})
}
