package input

import (
	"bytes"
	"io"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/spf13/pflag"
	"github.com/stretchr/testify/require"
)

func TestText(t *testing.T) {
	for text, want := range map[string]string{
		" a\r\n": "a", `"a b"`: "a b", "'a'": "a", `""`: "", `""a""`: `"a"`, `"a`: `"a`, `a"b"`: `a"b"`,
		"": "", `"`: `"`,
	} {
		require.Equal(t, want, Unquote(text), text)
	}
}

func TestPath(t *testing.T) {
	t.Setenv("HOME", "/home/ann")
	none := func(string) bool { return false }
	for text, want := range map[string]string{
		"~": "/home/ann", "~/data": "/home/ann/data", `"~/data/"`: "/home/ann/data/", "/data\r": "/data", "a~b": "a~b",
		"./~bob": "./~bob", "": "", "-": "-", "price$5": "price$5",
	} {
		path, err := Path(text, none)
		require.NoError(t, err, text)
		require.Equal(t, want, path, text)
		_, literal := WasTakenLiterally(path)
		require.False(t, literal, text)
	}
	for text, why := range map[string]string{
		"~bob/data": "another user", "${HOME}/data": "variables", "$HOME/data": "variables",
		`"/data`: "quote at one end", "file:///data": "it is a URL",
	} {
		_, err := Path(text, none)
		require.ErrorContains(t, err, why, text)
		path, err := Path(text, func(string) bool { return true })
		require.NoError(t, err, text)
		require.Equal(t, text, path, "it is in use")
	}
	t.Setenv("HOME", "")
	_, err := Path("~/data", none)
	require.ErrorContains(t, err, "write the path in full")
}

func TestFlags(t *testing.T) {
	t.Chdir(t.TempDir())
	t.Setenv("HOME", "/home/ann")
	var dir, file string
	var hosts []string
	parse := func(args ...string) string {
		flags := pflag.NewFlagSet("", pflag.ContinueOnError)
		PathVar(flags, &dir, "dir", "./data", "")
		PathVarP(flags, &file, "file", "f", "", "")
		flags.StringSliceVar(&hosts, "host", nil, "")
		require.NoError(t, flags.Parse(args))
		var warnings bytes.Buffer
		require.NoError(t, Finish(flags, &warnings))
		got, err := flags.GetString("dir")
		require.NoError(t, err)
		require.Equal(t, dir, got)
		return warnings.String()
	}
	require.Empty(t, parse("-f", "~/f", "--host=a, b", "--host", "c"))
	require.Equal(t, []string{"./data", "/home/ann/f"}, []string{dir, file})
	require.Equal(t, []string{"a", "b", "c"}, hosts)
	require.NoError(t, os.MkdirAll("~/empty", 0o755))
	require.Empty(t, parse("--dir=~/empty"))
	require.Equal(t, "/home/ann/empty", dir)
	require.NoError(t, os.MkdirAll("~/used/node-1", 0o755))
	require.Equal(t,
		"warning: --dir uses ~/used as it is written, since that exists; without it this would be /home/ann/used\n",
		parse("--dir=~/used"))
	require.Equal(t, "~/used", dir)
}

func TestLenient(t *testing.T) {
	parse := func(args ...string) (*pflag.FlagSet, error) {
		flags := pflag.NewFlagSet("", pflag.ContinueOnError)
		flags.UintSlice("node", []uint{1, 2, 3}, "")
		flags.StringSlice("host", nil, "")
		flags.Duration("for", 0, "")
		flags.Bool("json", false, "")
		flags.Int("keys", 0, "")
		flags.String("value", "", "")
		WordVar(flags, new(string), "format", "auto", "")
		Apply(flags)
		require.NotContains(t, flags.FlagUsages(), "default 0")
		require.NotContains(t, flags.FlagUsages(), "default []")
		if err := flags.Parse(args); err != nil {
			return nil, err
		}
		return flags, Finish(flags, io.Discard)
	}
	for _, text := range []string{"4,5", "4, 5", " 4 ,5,", `"4, 5"`, "'4','5'"} {
		flags, err := parse("--node", text, "--node", " 6")
		require.NoError(t, err, text)
		nodes, err := flags.GetUintSlice("node")
		require.NoError(t, err)
		require.Equal(t, []uint{4, 5, 6}, nodes, text)
	}
	for _, text := range []string{"a,b", "a, b,", "'a', \"b\""} {
		flags, err := parse("--host", text)
		require.NoError(t, err, text)
		hosts, err := flags.GetStringSlice("host")
		require.NoError(t, err)
		require.Equal(t, []string{"a", "b"}, hosts, text)
	}
	for _, text := range []string{"1m30s", "1m 30s", "90 s", `"90S"`} {
		flags, err := parse("--for", text, "--json=Yes", "--keys", "7 ", "--value", " 7 ", "--format", "EDN ")
		require.NoError(t, err, text)
		length, err := flags.GetDuration("for")
		require.NoError(t, err)
		require.Equal(t, 90*time.Second, length, text)
		on, err := flags.GetBool("json")
		require.NoError(t, err)
		keys, err := flags.GetInt("keys")
		require.NoError(t, err)
		value, err := flags.GetString("value")
		require.NoError(t, err)
		format, err := flags.GetString("format")
		require.NoError(t, err)
		require.Equal(t, []any{true, 7, " 7 ", "edn"}, []any{on, keys, value, format})
	}
	for _, wrong := range []string{
		"--node=1 2", "--node=a, 1", "--for=1 30s", "--for=9", "--json=perhaps", "--keys=1 000",
	} {
		_, err := parse(wrong)
		_, typed, _ := strings.Cut(wrong, "=")
		require.ErrorContains(t, err, `invalid argument "`+typed+`"`)
	}
}
