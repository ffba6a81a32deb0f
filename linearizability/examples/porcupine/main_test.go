package main

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/anishathalye/porcupine"
	"github.com/lockstepdb/lockstep/linearizability/history"
	"github.com/stretchr/testify/require"
)

func TestVerdictsAndVisualization(t *testing.T) {
	t.Parallel()
	for name, want := range map[string]porcupine.CheckResult{
		"ok/stale-read-fixed":                porcupine.Ok,
		"ok/resurrected-delete-fixed":        porcupine.Ok,
		"ok/read-of-refused-write-fixed":     porcupine.Ok,
		"ok/unknown-write-takes-effect-late": porcupine.Ok,
		"bad/stale-read":                     porcupine.Illegal,
		"bad/resurrected-delete":             porcupine.Illegal,
		"bad/read-of-refused-write":          porcupine.Illegal,
	} {
		page := filepath.Join(t.TempDir(), "page.html")
		result, err := check("../../testdata/"+name+".jsonl", page)
		require.NoError(t, err, name)
		require.Equal(t, want, result, name)
		text, err := os.ReadFile(page)
		require.NoError(t, err)
		require.Contains(t, string(text), "put k=v1 → done", name)
	}
}

func TestOperationsWithoutAResult(t *testing.T) {
	t.Parallel()
	path, page := filepath.Join(t.TempDir(), "history.jsonl"), filepath.Join(t.TempDir(), "page.html")
	unknown := `{"format":"lockstep-history","version":1,"unit":"ns","revisions":"none"}
{"event":"invoke","id":1,"at":20,"client":1,"kind":"put","key":"k","value":"v2"}
{"event":"invoke","id":2,"at":20,"client":2,"kind":"get","key":"k"}
`
	require.NoError(t, os.WriteFile(path, []byte(unknown), 0o600))
	_, err := check(path, page)
	require.ErrorContains(t, err, "no operation succeeded")

	// The put of v2 never takes effect, the get without a result did not observe an absent key, and
	// another key has its own value.
	done := `{"event":"invoke","id":3,"at":0,"client":3,"kind":"put","key":"k","value":"v1"}
{"event":"return","id":3,"at":10,"outcome":"done"}
{"event":"invoke","id":4,"at":30,"client":3,"kind":"get","key":"k"}
{"event":"return","id":4,"at":40,"outcome":"done","observed":"v1"}
{"event":"invoke","id":5,"at":50,"client":3,"kind":"get","key":"other"}
{"event":"return","id":5,"at":60,"outcome":"done","observed":null}
`
	require.NoError(t, os.WriteFile(path, []byte(unknown+done), 0o600))
	result, err := check(path, page)
	require.NoError(t, err)
	require.Equal(t, porcupine.Ok, result)
	text, err := os.ReadFile(page)
	require.NoError(t, err)
	require.NotRegexp(t, `"ClientId":[^01]`, string(text), "the picture has a row for every lower number")
}

func TestConditionsStaleReadsAndRangesAreRefused(t *testing.T) {
	t.Parallel()
	for _, name := range []string{"double-compare-and-set", "impossible-stale-read", "torn-range"} {
		_, err := check("../../testdata/bad/"+name+".jsonl", filepath.Join(t.TempDir(), "page.html"))
		require.ErrorContains(t, err, "use `lockstep check`", name)
	}
}

func TestAValueIsNoMarkupInATooltip(t *testing.T) {
	t.Parallel()
	state := history.Value{Present: true, Data: "<b>"}
	require.Contains(t, registers(history.Value{}).DescribeState(state), "&lt;b&gt;")
}
