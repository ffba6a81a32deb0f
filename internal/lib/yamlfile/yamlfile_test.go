package yamlfile

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestExplain(t *testing.T) {
	for text, want := range map[string]string{
		"a:\n\tb: 1\n":        "failed (line 2 is indented with a tab: use spaces)",
		"```yaml\na: 1\n```":  "failed (line 1 is a Markdown fence: remove it)",
		"a:\u00a01\n":         "failed (line 1 has a no-break space: use a plain one)",
		"a: 1\n# caf\xe9\n":   "failed (line 2 is not UTF-8: save the file as UTF-8)",
		"# a\u00a0b\na:\t1\n": "failed",
	} {
		require.EqualError(t, Explain([]byte(text), errors.New("failed")), want)
	}
}

func TestExplainNamesNoGoType(t *testing.T) {
	type inner struct{ Count int }
	for text, want := range map[string]string{
		"other: 1\nmore: 2":     `line 1: unknown field "other"; line 2: unknown field "more"`,
		"inner: {count: many}":  `line 1: count: "many" is not an integer`,
		"inner: {count: [3]}":   "line 1: a list does not fit here: write an integer",
		"list: some":            "line 1: the value `some` does not fit here: write a list, whose entries begin with -",
		"inner: [1]":            "line 1: a list does not fit here",
		"list: {a: 1}":          "line 1: a set of fields does not fit here: write a list, whose entries begin with -",
		"- {inner: {count: 1}}": "line 1: a list does not fit here",
	} {
		var file struct {
			Inner inner
			List  []inner
		}
		root, err := Parse([]byte(text))
		require.NoError(t, err)
		require.EqualError(t, Decode(root, &file), want)
	}
}

func TestANameKeepsItsZerosThoughANumberSharesIt(t *testing.T) {
	root, err := Parse([]byte("name: &n 010\ncount: *n\nnested: [[*n]]"))
	require.NoError(t, err)
	var file struct {
		Name   string
		Count  *int
		Nested [][]uint8
	}
	require.NoError(t, Decode(root, &file))
	require.Equal(t, []any{"010", 10, [][]uint8{{10}}}, []any{file.Name, *file.Count, file.Nested})
}

func TestAListOfIntegersHasNoNull(t *testing.T) {
	root, err := Parse([]byte("\ngroups: [[1, ~]]"))
	require.NoError(t, err)
	require.EqualError(t, Decode(root, new(struct{ Groups [][]int })), "line 2: groups: an item of the list has no value")
}

func TestLimits(t *testing.T) {
	bomb, wide := "a0: &a0 [x, x]\n", ""
	for i := range 100 {
		bomb += fmt.Sprintf("a%d: &a%[1]d [*a%d, *a%[2]d]\n", i+1, i)
	}
	for i := range keysMax {
		wide += fmt.Sprintf("k%d: 1\n", i)
	}
	for text, want := range map[string]string{
		"[" + strings.Repeat("a,", marksMax) + "]": "values and lines",
		bomb: "aliases repeat more than 16 MiB",
		"- &a " + strings.Repeat("x", 1<<16) + strings.Repeat("\n- *a", 300): "aliases repeat more than 16 MiB",
		"a: &a [*a]":                "line 1: the anchor &a contains itself",
		"a: &a {<<: *a}":            "line 1: the anchor &a contains itself",
		strings.Repeat("[", 1<<20):  "max depth of 32",
		strings.Repeat("- ", 1<<20): "max depth of 32",
		wide + "more: 1":            "more than 1000 keys",
	} {
		_, err := Parse([]byte(text))
		require.ErrorContains(t, err, want)
	}
	_, err := Parse([]byte(wide))
	require.NoError(t, err)
}

func TestUnknownTagsAreRefused(t *testing.T) {
	for _, text := range []string{
		"b: !app/", "b: !app/ c", "b: !", "b: ! c", `b: ! ""`, "b: !!app/", "b: !<tag:example.org,2000:c> d",
		"!b c: d", "! b: c", "b: !c {d: e}", "b: ! {d: e}", "b: !c [d]", "b: ! [d]", "b: [c, !d , e]", "b: &c !d e",
		"<<: !b {c: d}",
	} {
		_, err := Parse([]byte("a: 1\n" + text))
		require.ErrorContains(t, err, "line 2: ", text)
		require.ErrorContains(t, err, "unknown YAML tag: quote", text)
	}
	_, err := Parse([]byte("--- !a\nb: c"))
	require.ErrorContains(t, err, "unknown YAML tag")
}

func TestStandardTagsAreRead(t *testing.T) {
	for _, text := range []string{
		`["!a", '!', a!, 1, 1.5, true, ~, 2001-01-01, <<, =]`, "a: |\n  !b", "# !a", "---",
		`[!!str 1, !!int "1", !!float 1, !!bool true, !!null "", !!binary /w==, !!timestamp 2001-01-01]`,
		"[!!map {}, !!seq [], !!set {a}, !!omap [a: 1], !!pairs [a: 1], !<tag:yaml.org,2002:str> a]",
		"[&a {b: c}, {<<: *a}, {!!merge <<: *a}]",
	} {
		_, err := Parse([]byte(text))
		require.NoError(t, err, text)
	}
}
