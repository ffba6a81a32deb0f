package kv

import (
	"math/rand/v2"
	"runtime"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/lockstepdb/lockstep/internal/lib/knobs"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// Gets, ranges, watches and snapshots run while the writer defers tombstones, creates them,
// compacts and defragments. Each must see what a machine with an uncompacted history and without
// deferred tombstones shows at the same revision.
func TestConcurrentReadersAgreeWithEagerDeletes(t *testing.T) {
	oracle := newMeteredMachine(t, Options{}).Machine
	m := newMeteredMachine(t, Options{Knobs: &knobs.Set{
		DeleteBatchKeys: 2, LeafKeys: 6, BranchChildren: 6, SnapshotChunkBytes: 256,
		DefragGainBytes: 1, DefragShrinkFactor: 1, DefragStableCalls: 1,
	}}).Machine
	const first, end = "k", "l"
	read := func(from *Machine, key, end string, revision uint64) (RangeResult, error) {
		return from.Range(&Range{Key: []byte(key), End: []byte(end), Revision: revision})
	}
	// nextChange returns the reader's next change of a key, or of any key if that is empty.
	nextChange := func(r *ChangeReader, key string) *Change {
		for r.Next() {
			if key == "" || key == string(r.Key()) {
				return r.Change()
			}
		}
		return nil
	}
	compareChanges := func(got ChangeReader, after uint64, key string) {
		want, err := oracle.Changes(after)
		assert.NoError(t, err)
		_, applied := m.NextChanges()
		for c := nextChange(&got, key); c != nil; c = nextChange(&got, key) {
			assert.Equal(t, nextChange(&want, key), c)
		}
		if c := nextChange(&want, key); c != nil && got.Err() == nil {
			assert.Greater(t, c.ModRevision, applied, "a change is missing")
		}
	}

	var stop atomic.Bool
	var readers sync.WaitGroup
	defer readers.Wait()
	defer stop.Store(true)
	for _, check := range []func(key string){
		func(key string) {
			if item, revision, found := m.Get([]byte(key)); revision > 0 {
				want, err := read(oracle, key, "", revision)
				if assert.NoError(t, err) && assert.Len(t, want.Items, int(bit(found))) && found {
					assert.Equal(t, want.Items[0].Item, item)
				}
			}
		},
		func(key string) {
			for _, revision := range []uint64{0, m.Compacted()} {
				if got, err := read(m, key, end, revision); err == nil && got.Revision > 0 {
					want, _ := read(oracle, key, end, got.Revision)
					assert.Equal(t, want, got)
				}
			}
		},
		func(key string) {
			floor := m.Compacted()
			if r, err := m.Changes(floor); err == nil {
				compareChanges(r, floor, "")
			}
			if _, r, err := m.KeyChanges([]byte(key), floor); err == nil {
				compareChanges(r, floor, key)
			}
		},
	} {
		readers.Go(func() {
			for i := 0; !stop.Load() && !t.Failed(); i++ {
				check(deferringKey(i % deferringKeys))
				runtime.Gosched()
			}
		})
	}

	random := rand.New(rand.NewPCG(3, 4))
	key := func() string { return deferringKey(random.IntN(deferringKeys)) }
	var snapshot chan [][]byte // nil unless m is frozen
	var hash uint64
	deferred := 0
	for range 600 {
		var commands []*Command
		switch lease := uint64(1 + random.IntN(2)); random.IntN(6) {
		case 0, 1:
			var puts []Op
			for i := random.IntN(10); i < deferringKeys; i += 1 + random.IntN(4) {
				value := strings.Repeat("v", 1+random.IntN(2*sharedBytesMin))
				puts = append(puts, Op{
					Kind: OpPut, Key: []byte(deferringKey(i)), Value: []byte(value), Lease: lease * random.Uint64N(2),
				})
			}
			commands = []*Command{grant(lease, 1000), transaction(puts...)}
		case 2:
			commands = []*Command{transaction(opDelete(key(), end), opDelete(first, key())), put(key(), "v")}
		case 3:
			commands = []*Command{revoke(lease)}
		case 4:
			commands = []*Command{put(key(), "v"), remove(key())}
		case 5:
			applyAll(t, m, &Command{Kind: Compact, Revision: max(m.Revision(), 2) - random.Uint64N(2)})
			continue
		}
		applyAll(t, oracle, commands...) // first, so that it has every revision that a reader sees
		require.NoError(t, m.Begin(m.Applied()+1, AppendBatch(nil, BatchID{}, commands), nil))
		for done := false; !done; runtime.Gosched() {
			done, _, _ = m.Continue(2)
			for range random.IntN(3) {
				m.Maintain(1)
			}
		}
		deferred += int(bit(m.deferred.Load() != nil))

		if snapshot != nil && random.IntN(3) == 0 {
			restored, _, err := restoreAll(m.options, <-snapshot)
			require.NoError(t, err)
			require.Equal(t, hash, restored.StateHash())
			m.Thaw()
			snapshot = nil
		} else if snapshot == nil && random.IntN(3) == 0 {
			frozen, chunks := m.Freeze(Meta{Index: m.Applied()}), make(chan [][]byte, 1)
			snapshot, hash = chunks, m.StateHash()
			readers.Go(func() {
				var all [][]byte
				for done := false; !done; runtime.Gosched() {
					var chunk []byte
					chunk, done = frozen.Next(nil)
					all = append(all, chunk)
				}
				chunks <- all
			})
		}
	}
	require.Greater(t, deferred, 10, "too few entries left tombstones to be created")
}
