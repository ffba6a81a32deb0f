package report

import (
	"context"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/lockstepdb/lockstep/internal/lib/human"
	"github.com/lockstepdb/lockstep/linearizability"
	"github.com/lockstepdb/lockstep/linearizability/history"
	"github.com/lockstepdb/lockstep/linearizability/internal/generate"
	"github.com/lockstepdb/lockstep/linearizability/readers"
	"github.com/lockstepdb/lockstep/linearizability/verdict"
)

// requireCountsAddUp checks the counts of JSON, JUnit and the page against each other and against
// the history.
func requireCountsAddUp(t *testing.T, name string, c Checked) {
	var d struct{ Histories []json.RawMessage }
	require.NoError(t, json.Unmarshal([]byte(jsonOf(t, c)), &d))
	var r historyReport
	require.NoError(t, json.Unmarshal(d.Histories[0], &r))

	unchecked, inKeys := 0, 0
	for _, u := range r.Unchecked {
		unchecked += u.Operations
	}
	for _, k := range r.Keys {
		inKeys += k.Operations
	}
	require.Equal(t, len(c.History.Operations), r.Operations, name)
	require.Equal(t, r.Operations, r.Checked+unchecked, name)
	require.Equal(t, r.Checked, inKeys, name)

	v, tier := r.KeysByVerdict, r.KeysByTier
	require.Equal(t, c.History.KeyCount(), r.KeyCount, name)
	require.Equal(t, r.KeyCount, v.Linearizable+v.Violation+v.Undecided, name)
	require.Equal(t, r.KeyCount, tier.Witness+tier.Zones+tier.Search+tier.Porcupine+tier.None, name)

	for label, n := range map[string]int{"Operations": r.Operations, "Checked": r.Checked, "Keys": r.KeyCount} {
		require.Contains(t, junitProperties(c), junitProperty{strings.ToLower(label), strconv.Itoa(n)}, name)
		for _, f := range facts(c) {
			if f.Name == label {
				require.Equal(t, human.Thousands(n), f.Value, name)
			}
		}
	}
}

// requireCountsAddUpAlways does so for a complete check, one without revisions and a cancelled one.
func requireCountsAddUpAlways(t *testing.T, name string, h *history.History) {
	cancelled, cancel := context.WithCancel(t.Context())
	cancel()
	for _, result := range []verdict.Result{
		linearizability.Check(t.Context(), h, linearizability.Options{Steps: 10_000}),
		linearizability.Check(t.Context(), h,
			linearizability.Options{Steps: 100, Tiers: []verdict.Tier{verdict.Search}}),
		linearizability.Check(cancelled, h, linearizability.Options{}),
	} {
		requireCountsAddUp(t, name, Checked{History: h, Result: result})
	}
}

func TestCountsAddUpInAllTestdata(t *testing.T) {
	for _, pattern := range []string{
		"../testdata/*/*", "../versions/testdata/*.jsonl", "../readers/testdata/*/*.*",
		"../readers/testdata/etcd/*/*/*.json",
	} {
		files, err := filepath.Glob(pattern)
		require.NoError(t, err)
		require.NotEmpty(t, files, pattern)
		for _, name := range files {
			text, err := os.ReadFile(name)
			require.NoError(t, err)
			h, err := readers.Read(strings.NewReader(string(text)), readers.Options{Format: "auto", File: name})
			require.NoError(t, err)
			requireCountsAddUpAlways(t, name, h)
		}
	}
}

func TestCountsAddUpInGeneratedHistories(t *testing.T) {
	for seed := range uint64(60) {
		h := generate.History(seed, generate.Shape{Operations: 60, Keys: 4, Clients: 3, Stale: .3,
			Unknown: .1, Refused: .1, Distinct: true, Revisions: history.Revisions(seed % 3)})
		if seed%2 == 0 { // a range of unknown outcome ties the keys together
			h.Origin.Transactions = true
			h.Operations = append(h.Operations,
				history.Operation{Client: 9, Kind: history.Transact, Key: history.SeveralKeys,
					Return: history.Forever, Transaction: &history.Transaction{Kind: history.Steps,
						Then: []history.Step{{Kind: history.Get, Key: "a", End: "z"}}}})
			h.Sort()
		}
		require.Equal(t, 4, h.KeyCount())
		requireCountsAddUpAlways(t, fmt.Sprint("seed ", seed), h)
	}
}
