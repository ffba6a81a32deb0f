package kv

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/lockstepdb/lockstep/internal/lib/knobs"
	"github.com/stretchr/testify/require"
)

const deferringKeys = 40 // fewer than deleteBatchKeys, so that a default machine defers nothing

func deferringKey(i int) string { return fmt.Sprintf("k%02d", i) }

func newDeferringMachine(t *testing.T) *Machine {
	return newMeteredMachine(t, Options{Knobs: &knobs.Set{DeleteBatchKeys: 2, LeafKeys: 6}}).Machine
}

// observable returns what the readers of a machine can see.
func observable(m *Machine) (seen []any) {
	floor := m.Compacted()
	for revision := max(floor, 1); revision <= m.Revision(); revision++ {
		r, err := m.Range(&Range{Key: []byte("k"), End: []byte("l"), Revision: revision})
		seen = append(seen, r, err)
	}
	changes := func(r ChangeReader, key string) {
		for r.Next() {
			if key == "" || key == string(r.Key()) {
				seen = append(seen, *r.Change(), r.Last())
			}
		}
	}
	all, _ := m.Changes(floor)
	changes(all, "")
	for i := range deferringKeys {
		item, revision, found := m.Get([]byte(deferringKey(i)))
		first, r, err := m.KeyChanges([]byte(deferringKey(i)), floor)
		seen = append(seen, item, revision, found, first, err)
		changes(r, deferringKey(i))
	}
	return append(seen, m.StateHash(), m.DataBytes(), m.HistoryBytes())
}

func TestDeferredTombstonesCannotBeObserved(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	eager, deferring := newMeteredMachine(t, Options{}).Machine, newDeferringMachine(t)
	key := func() string { return deferringKey(random.IntN(deferringKeys)) }
	var frozen *Snapshot
	var want [][]byte
	deferred := 0
	for range 600 {
		var commands []*Command
		switch lease := uint64(1 + random.IntN(2)); random.IntN(7) {
		case 0, 1:
			var puts []Op
			for i := random.IntN(10); i < deferringKeys; i += 1 + random.IntN(4) {
				puts = append(puts, Op{Kind: OpPut, Key: []byte(deferringKey(i)), Lease: lease * random.Uint64N(2)})
			}
			commands = []*Command{grant(lease, 1000), transaction(puts...)}
		case 2:
			read := opRead(Range{Key: []byte("k"), End: []byte("l")})
			commands = []*Command{transaction(opDelete(key(), "l"), opDelete(key(), ""), opDelete("k", key()), read)}
		case 3:
			commands = []*Command{revoke(lease)}
		case 4:
			commands = []*Command{put(key(), "v"), remove(key())}
		case 5:
			commands = []*Command{{Kind: Compact, Revision: max(eager.Revision(), 2) - random.Uint64N(2)}}
		case 6: // each commit trims the history
			compact := &Command{Kind: Compact, Revision: eager.Revision() + 2}
			commands = append([]*Command{transaction(opDelete(key(), "l")), put("x", ""), compact},
				slices.Repeat([]*Command{put("x", "")}, 10)...)
		}
		results := applyAll(t, eager, commands...)
		require.NoError(t, deferring.Begin(eager.Applied(), AppendBatch(nil, BatchID{}, commands), nil))
		for {
			if done, _, got := deferring.Continue(2); done {
				require.Equal(t, results, got)
				break
			}
			deferring.latest([]byte(key())) // as KeysToDelete does between two steps
			if random.IntN(4) == 0 {
				deferring.Maintain(1)
			}
		}
		deferred += int(bit(deferring.deferred.Load() != nil))
		require.Equal(t, observable(eager), observable(deferring))
		if random.IntN(2) == 0 {
			continue
		}
		if frozen != nil {
			require.Equal(t, want, chunksOf(frozen))
			deferring.Thaw()
		}
		meta := Meta{Index: eager.Applied()}
		require.Equal(t, chunksOf(eager.FreezeWithoutHistory(meta)), chunksOf(deferring.FreezeWithoutHistory(meta)))
		eager.Thaw()
		deferring.Thaw()
		frozen, want = deferring.Freeze(meta), chunksOf(eager.Freeze(meta))
		eager.Thaw()
		deferring.Maintain(random.IntN(4))
	}
	require.Greater(t, deferred, 50)
	deferring.Thaw()
	applyAll(t, deferring, &Command{Kind: Compact, Revision: deferring.Revision()})
	for deferring.Maintain(10) {
	}
	checkFullyTrimmed(t, &deferring.store)
	deferring.assertStore()
}
