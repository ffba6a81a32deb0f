package kv

import (
	"bytes"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/cespare/xxhash/v2"
	"github.com/lockstepdb/lockstep/internal/testutil/short"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"
)

// checkFullyTrimmed trims a store that has no history and no readers, and checks that no old
// version is left.
func checkFullyTrimmed(t require.TestingT, s *store) {
	s.incompleteFloor.Store(s.compacted()) // the floor's own writes, too
	for s.trimHistory(10) || s.clearFreedCells(10) {
		s.assertStore()
	}
	require.Equal(t, s.history.end, s.history.begin)
	require.Zero(t, s.retainedBytes)
	cells := 0
	for i := range s.shards {
		cells += s.shards[i].table.count
	}
	require.EqualValues(t, s.keys, cells)
	held := 0
	for _, page := range s.cells.load() {
		for i := range page {
			if page[i].Load() != nil {
				held++
			}
		}
	}
	require.EqualValues(t, s.keys, held, "cells that are free hold nothing")
	if blocks := s.history.blocks.Load(); blocks != nil {
		for _, block := range blocks.list {
			for i := range block {
				require.Nil(t, block[i].current.Load())
				require.Nil(t, block[i].replaced.Load())
			}
		}
	}
}

// put writes a key under a revision that is committed later. It returns the version that it
// replaced, nil if there was none, and the new one.
func (s *store) put(key, value []byte, revision uint64) (before, now *version) {
	at := s.find(key, xxhash.Sum64(key))
	return at.live(), s.putAt(&at, key, value, 0, revision)
}

func newStore(o Options) *store {
	s := new(store)
	s.init(o.WithDefaults())
	return s
}

// naiveRange reads a range from a plain map, as a reference for Machine.Range.
func naiveRange(state map[string]Item, r *Range, revision uint64) RangeResult {
	keys := slices.Sorted(maps.Keys(state))
	span := r.span()
	keys = slices.DeleteFunc(keys, func(key string) bool { return !span.contains([]byte(key)) })
	result := RangeResult{Revision: revision, Count: uint64(len(keys))}
	if r.CountOnly {
		return result
	}
	if r.Reverse {
		slices.Reverse(keys)
	}
	taken := 0
	for _, key := range keys {
		item := KeyValue{[]byte(key), state[key]}
		if r.KeysOnly {
			item.Value = nil
		}
		taken += len(key) + len(item.Value)
		if r.Limit > 0 && len(result.Items) == r.Limit ||
			r.BytesMax > 0 && taken > r.BytesMax && len(result.Items) > 0 {
			result.More = true
			break
		}
		result.Items = append(result.Items, item)
	}
	return result
}

func requireSameRange(t require.TestingT, want, got RangeResult, r *Range) {
	require.Equal(t, [...]any{want.Revision, want.Count, want.More, len(want.Items)},
		[...]any{got.Revision, got.Count, got.More, len(got.Items)}, "%+v", r)
	for i := range want.Items {
		if !bytes.Equal(want.Items[i].Key, got.Items[i].Key) || !equalItems(want.Items[i].Item, got.Items[i].Item) {
			require.Equal(t, want.Items[i], got.Items[i], "%+v", r)
		}
	}
}

// drawKey draws keys that share long prefixes, are prefixes of each other, and contain the lowest
// and highest bytes.
func drawKey(t *rapid.T, name string) []byte {
	parts := []string{"", "\x00", "a", "b", "\xff", "abcdefgh", "abcdefghabcdefgh"}
	var key string
	for range 3 {
		key += rapid.SampledFrom(parts).Draw(t, name)
	}
	return []byte(key + "k"[:rapid.IntRange(0, 1).Draw(t, name+" end")])
}

func drawRange(t *rapid.T) *Range {
	r := &Range{
		Key: drawKey(t, "from"), Reverse: rapid.Bool().Draw(t, "reverse"),
		KeysOnly: rapid.Bool().Draw(t, "keys only"), CountOnly: rapid.IntRange(0, 9).Draw(t, "count only") == 0,
		Limit:    rapid.SampledFrom([]int{0, 0, 1, 2, 50}).Draw(t, "limit"),
		BytesMax: rapid.SampledFrom([]int{0, 0, 1, 30, 300}).Draw(t, "bytes"),
	}
	switch rapid.IntRange(0, 3).Draw(t, "end") {
	case 0:
		r.End = drawKey(t, "to")
	case 1:
		r.End = []byte{0}
	case 2:
		r.End = PrefixEnd(r.Key)
	}
	if len(r.Key) == 0 {
		r.Key = []byte{0}
	}
	return r
}

func TestRangeAgainstMap(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		m, err := New(Options{Shards: 4, KeyBytesMax: 100})
		require.NoError(t, err)
		// while one reads, deleted keys stay in the index
		m.trackReaderBegin()
		state, reader := newOracle(Options{KeyBytesMax: 100}), m.openView(0)
		for range rapid.IntRange(0, 12).Draw(t, "batches") {
			var commands []*Command
			for range rapid.IntRange(0, 40).Draw(t, "commands") {
				c := &Command{Kind: Put, Key: drawKey(t, "key"), Value: []byte("value")}
				if len(c.Key) == 0 {
					continue
				}
				if rapid.IntRange(0, 3).Draw(t, "delete") == 0 {
					c = remove(string(c.Key))
				}
				commands = append(commands, c)
				state.apply(c)
			}
			_, _, err := m.Apply(m.Applied()+1, AppendBatch(nil, BatchID{}, commands), nil)
			require.NoError(t, err)
		}
		for range 10 {
			r := drawRange(t)
			got, err := m.Range(r)
			require.NoError(t, err)
			requireSameRange(t, naiveRange(state.keys, r, state.revision), got, r)
			s := r.span()
			all := RangeResult{Revision: state.revision}
			m.ascend(s.from, s.end, func(v *version) bool {
				all.Items = append(all.Items, KeyValue{v.key(), v.item()})
				return true
			})
			all.Count = uint64(len(all.Items))
			requireSameRange(t, naiveRange(state.keys, &Range{Key: r.Key, End: r.End}, state.revision), all, r)
		}
		m.closeView(reader)
		m.trackReaderEnd()
		checkFullyTrimmed(t, &m.store)
	})
}

// The index with enough keys for three levels, under views that are open while it grows, shrinks
// and grows again.
func TestOrderAtSize(t *testing.T) {
	short.SkipRace(t, "computes in one goroutine")
	for name, key := range map[string]func(i int) string{
		"rising":  func(i int) string { return fmt.Sprintf("user:%08d", i) },
		"falling": func(i int) string { return fmt.Sprintf("user:%08d", 1_000_000-i) },
		"mixed": func(i int) string {
			return fmt.Sprintf("%x:%s:%d", i*7919%16, strings.Repeat("same", 5), i*104729%1_000_003)
		},
	} {
		t.Run(name, func(t *testing.T) {
			s, random := newStore(Options{}), rand.New(rand.NewPCG(1, 2))
			state := map[string]uint64{}
			type open struct {
				view  *view
				state map[string]uint64
			}
			var views []open
			revision := uint64(0)
			write := func(put bool, key string) {
				revision++
				if put {
					s.put([]byte(key), []byte("v"), revision)
					state[key] = revision
				} else if s.remove([]byte(key), revision) != nil {
					delete(state, key)
				}
				s.commit(revision)
			}
			for i := range 60_000 {
				write(i < 20_000 || i > 45_000 && i%3 > 0, key(i%20_000))
				if i >= 20_000 && i < 45_000 {
					write(false, key(random.IntN(20_000)))
				}
				if random.IntN(2000) == 0 {
					views = append(views, open{s.openView(0), maps.Clone(state)})
				}
				if len(views) > 3 || len(views) > 0 && random.IntN(3000) == 0 {
					at := random.IntN(len(views))
					v := views[at]
					views = slices.Delete(views, at, at+1)
					checkView(t, s, v.view, v.state)
					s.closeView(v.view)
				}
				if i%15_000 == 14_999 {
					s.assertStore()
				}
			}
			for _, v := range views {
				checkView(t, s, v.view, v.state)
				s.closeView(v.view)
			}
			for s.trimHistory(1000) || s.clearFreedCells(1000) {
			}
			checkFullyTrimmed(t, s)
			for _, key := range slices.Sorted(maps.Keys(state)) {
				write(false, key)
			}
			s.assertStore()
			require.Less(t, len(s.cells.load())*cellsPerPage, 30_000, "cells are used again")
		})
	}
}

// scanView reads a range at a view's revision, with a pause at every opportunity.
func scanView(s *store, v *view, r *Range) RangeResult {
	var c scan
	var exhausted meter
	for c.begin(v, r, v.revision, &exhausted); !c.run(s, &exhausted); {
	}
	return c.result
}

func checkView(t *testing.T, s *store, v *view, state map[string]uint64) {
	result := scanView(s, v, &Range{End: []byte{0}})
	require.EqualValues(t, len(state), result.Count)
	require.Len(t, result.Items, len(state))
	before := ""
	for _, i := range result.Items {
		require.Less(t, before, string(i.Key))
		require.Equal(t, state[string(i.Key)], i.ModRevision)
		before = string(i.Key)
	}
}

// Ranges, gets and snapshots run during transactions over several keys: each sees all of a
// transaction or nothing.
func TestTransactionsAreSeenWhole(t *testing.T) {
	m := newMachine(t, Options{Shards: 2})
	const keys = 300
	name := func(i int) []byte { return fmt.Appendf(nil, "key%04d", i) }
	var stop atomic.Bool
	var readers sync.WaitGroup
	var reads atomic.Int64
	for range 2 {
		readers.Go(func() {
			for before := uint64(0); !stop.Load(); reads.Add(1) {
				r, err := m.Range(&Range{Key: []byte("key"), End: PrefixEnd([]byte("key"))})
				if err != nil || r.Revision < before || len(r.Items) != int(r.Count) ||
					len(r.Items) != 0 && len(r.Items) != keys {
					t.Errorf("%d of %d keys at %d: %v", len(r.Items), r.Count, r.Revision, err)
					return
				}
				before = r.Revision
				for _, i := range r.Items {
					if i.ModRevision != r.Items[0].ModRevision {
						t.Errorf("at %d: %q is of %d, the first key of %d",
							r.Revision, i.Key, i.ModRevision, r.Items[0].ModRevision)
						return
					}
				}
			}
		})
	}
	readers.Go(func() { // a transaction that a get has seen is complete for the next one
		for i := 0; !stop.Load(); i++ {
			_, first, _ := m.Get(name(i * 7 % keys))
			item, second, found := m.Get(name(i * 13 % keys))
			if second < first || found && item.ModRevision > second || found && second < item.ModRevision {
				t.Errorf("revision %d after %d", second, first)
				return
			}
		}
	})
	revision := uint64(0)
	for round := 0; round < 300 || reads.Load() < 50; round++ {
		revision++
		for i := range keys {
			if i = i * 7 % keys; round%5 == 4 {
				m.store.remove(name(i), revision)
			} else {
				m.store.put(name(i), []byte("value"), revision)
			}
		}
		m.commit(revision)
	}
	stop.Store(true)
	readers.Wait()
	for m.Maintain(1000) {
	}
	checkFullyTrimmed(t, &m.store)
}
