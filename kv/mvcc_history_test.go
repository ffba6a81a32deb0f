package kv

import (
	"errors"
	"fmt"
	"maps"
	"math/rand/v2"
	"strconv"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"
)

// historyFixture is a store with a history, together with the plain state at each of its revisions.
type historyFixture struct {
	m      *Machine
	states []map[string]Item // by revision
	floor  uint64
	now    uint64 // log time

	snapshot *Snapshot // that is being read
	chunks   [][]byte
	complete bool
	frozen   uint64 // its revision
	hash     uint64
}

func newHistoryFixture(t require.TestingT) *historyFixture {
	o := tightOptions(2)
	o.KeyBytesMax = 100
	m, err := New(o)
	require.NoError(t, err)
	limits := DefaultLimits()
	_, _, err = m.Apply(1, AppendBatch(nil, BatchID{}, []*Command{{Kind: Upgrade, Limits: &limits}}), nil)
	require.NoError(t, err)
	return &historyFixture{m: m, states: []map[string]Item{{}}}
}

func (p *historyFixture) revision() uint64 { return uint64(len(p.states) - 1) }

// write makes one transaction, which may write nothing.
func (p *historyFixture) write(puts, removes []string) {
	state, revision := maps.Clone(p.states[p.revision()]), p.revision()+1
	changed := false
	for _, key := range removes {
		if _, there := state[key]; there {
			delete(state, key)
			changed = true
		}
		p.m.store.remove([]byte(key), revision)
	}
	for _, key := range puts {
		old, there := state[key]
		item := Item{
			Value: []byte(strconv.FormatUint(revision, 10)), CreateRevision: old.CreateRevision, ModRevision: revision,
			Version: old.Version + 1,
		}
		if !there {
			item.CreateRevision = revision
		}
		state[key], changed = item, true
		p.m.store.put([]byte(key), item.Value, revision)
	}
	if changed {
		p.m.commit(revision)
		p.states = append(p.states, state)
	}
}

func (p *historyFixture) check(t require.TestingT, r *Range) {
	got, err := p.m.Range(r)
	revision := r.Revision
	if revision == 0 {
		revision = p.revision()
	}
	var compacted *CompactedError
	var future *FutureRevisionError
	switch {
	case revision > p.revision():
		require.ErrorAs(t, err, &future)
		require.Equal(t, FutureRevisionError{revision, p.revision()}, *future)
	case revision < p.m.Compacted():
		require.ErrorAs(t, err, &compacted)
		require.Equal(t, CompactedError{revision, p.m.Compacted()}, *compacted)
	default:
		require.NoError(t, err)
		requireSameRange(t, naiveRange(p.states[revision], r, revision), got, r)
	}
}

// thaw ends the snapshot. If the snapshot is complete, thaw restores it, and checks that the result
// reads the same at each uncompacted revision.
func (p *historyFixture) thaw(t *rapid.T) {
	if p.snapshot == nil {
		return
	}
	p.m.Thaw()
	p.snapshot = nil
	if !p.complete {
		return
	}
	restored, _, err := restoreAll(p.m.Options(), p.chunks)
	require.NoError(t, err)
	require.Equal(t, p.hash, restored.StateHash())
	restored.assertStore()
	all := historyFixture{m: restored, states: p.states[:p.frozen+1]}
	for revision := restored.Compacted(); revision <= p.frozen; revision++ {
		if revision > 0 {
			all.check(t, &Range{Key: []byte{0}, End: []byte{0}, Revision: revision})
		}
	}
	if p.frozen == p.revision() && restored.Compacted() >= p.floor && rapid.Bool().Draw(t, "continue with it") {
		p.m = restored
	}
}

// Every revision from the floor on reads as it was, whatever was compacted, forgotten, frozen and
// rebuilt since.
func TestHistoryAgainstStates(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		p := newHistoryFixture(t)
		key := rapid.SampledFrom([]string{"a", "b", "ba", "bb", "c", "ca", "cb", "d"})
		t.Repeat(map[string]func(*rapid.T){
			"write": func(t *rapid.T) {
				for range rapid.IntRange(1, 20).Draw(t, "transactions") {
					all := rapid.SliceOfNDistinct(key, 1, 4, rapid.ID).Draw(t, "keys")
					removes := rapid.IntRange(0, len(all)).Draw(t, "removes")
					p.write(all[removes:], all[:removes])
				}
			},
			"compact": func(t *rapid.T) {
				p.m.compact(rapid.Uint64Range(0, p.revision()).Draw(t, "revision"))
			},
			"limit": func(t *rapid.T) {
				p.now += rapid.Uint64Range(0, 300).Draw(t, "time")
				p.m.autoCompact(rapid.SampledFrom([]uint64{0, 500, 3000, 1 << 20}).Draw(t, "bytes"),
					rapid.SampledFrom([]uint64{0, 1, 1000}).Draw(t, "millis"), p.now)
			},
			"maintain": func(t *rapid.T) { p.m.Maintain(rapid.IntRange(1, 20).Draw(t, "steps")) },
			"freeze": func(t *rapid.T) {
				if p.snapshot == nil {
					p.hash, p.frozen = p.m.StateHash(), p.revision()
					p.snapshot, p.chunks, p.complete = p.m.Freeze(Meta{Index: p.m.Applied()}), nil, false
				}
			},
			"read": func(t *rapid.T) {
				for n := rapid.IntRange(1, 5).Draw(t, "chunks"); n > 0 && p.snapshot != nil && !p.complete; n-- {
					var chunk []byte
					chunk, p.complete = p.snapshot.Next(nil)
					p.chunks = append(p.chunks, chunk)
				}
			},
			"thaw": p.thaw,
			"": func(t *rapid.T) {
				require.GreaterOrEqual(t, p.m.Compacted(), p.floor)
				p.floor = p.m.Compacted()
				for range 3 {
					r := drawRange(t)
					r.Revision = rapid.Uint64Range(p.floor-min(p.floor, 2), p.revision()+1).Draw(t, "revision")
					p.check(t, r)
				}
				p.m.assertStore()
			},
		})
	})
}

// The floor follows the limits: no write is kept that is too old or does not fit, and little is
// dropped that would.
func TestHistoryLimits(t *testing.T) {
	p := newHistoryFixture(t)
	random := rand.New(rand.NewPCG(3, 4))
	written := []uint64{0} // log time of each revision
	for range 20_000 {
		p.now += random.Uint64N(20)
		p.states = []map[string]Item{{}} // not needed here
		revision := uint64(len(written))
		p.m.store.put([]byte{byte(random.IntN(50))}, make([]byte, random.IntN(200)), revision)
		p.m.commit(revision)
		written = append(written, p.now)
		p.m.autoCompact(100_000, 10_000, p.now)
		floor := p.m.Compacted()
		require.LessOrEqual(t, p.m.historyBytes, uint64(100_000))
		if floor > 0 && floor < revision {
			require.LessOrEqual(t, p.now-written[floor+1], uint64(10_000+10_000/segmentsMin+20))
			full := p.m.historyBytes >= 100_000-2*100_000/segmentsMin-400
			old := p.now-written[floor] > 10_000-10_000/segmentsMin-20
			require.True(t, full || old, "revision %d was dropped without need: %d bytes, %d ms old",
				floor, p.m.historyBytes, p.now-written[floor])
		}
		require.LessOrEqual(t, len(p.m.segments), 3*segmentsMin)
	}
	p.m.autoCompact(0, 10_000, p.now)
	require.Equal(t, p.m.Revision(), p.m.Compacted())
	require.Zero(t, p.m.historyBytes)
	p.m.compact(5)
	require.Equal(t, p.m.Revision(), p.m.Compacted(), "the floor never falls")
	for p.m.Maintain(100) {
	}
	checkFullyTrimmed(t, &p.m.store)
}

// A range that is slower than everything it needs is overwritten gives up, and one without a
// revision begins again.
func TestSlowRangesAreCompacted(t *testing.T) {
	m := newMachine(t, Options{})
	applyAll(t, m, put("k", "v"))
	m.trackReaderBegin()
	v := m.openView(0)
	large := make([]byte, 1<<20)
	for range 70 {
		applyAll(t, m, &Command{Kind: Put, Key: []byte("k"), Value: large})
	}
	require.Less(t, m.retainedBytes, uint64(retainedBytesMax+2<<20))
	require.Greater(t, m.lostRevision.Load(), v.revision)
	require.Empty(t, scanView(&m.store, v, &Range{Key: []byte("k")}).Items)
	m.closeView(v)
	m.trackReaderEnd()
	r, err := m.Range(&Range{Key: []byte("k")})
	require.NoError(t, err)
	require.EqualValues(t, 71, r.Revision)
	_, err = m.Range(&Range{Key: []byte("k"), Revision: 5})
	require.True(t, errors.As(err, new(*CompactedError)))
}

// A hasher that remembers digests returns what one does that has seen nothing.
func TestStateHasherFollowsTheHistory(t *testing.T) {
	var kept StateHasher
	for _, historyBytes := range []uint64{0, 2000, 1 << 20} {
		m, err := New(Options{Shards: 4})
		require.NoError(t, err)
		apply(t, m, &Command{Kind: Upgrade, Limits: &Limits{HistoryBytes: historyBytes, HistoryMillis: 1 << 30}})
		for i := range 300 {
			command := Command{Kind: Put, Key: fmt.Appendf(nil, "k%d", i%17), Value: fmt.Append(nil, i)}
			if i%5 == 0 {
				command = Command{Kind: Delete, Key: command.Key}
			}
			apply(t, m, &command)
			if i%3 == 0 { // it must catch up with several writes, and with forgotten ones
				require.Equal(t, m.StateHash(), kept.Hash(m), "history of %d bytes, write %d", historyBytes, i)
			}
		}
	}
}

// The writer can commit and trim a write after a reader has loaded the revision. The test keeps the
// reader in that state, by trimming first.
func TestAGetRetriesIfThePreviousVersionIsTrimmed(t *testing.T) {
	s := newStore(Options{})
	_, written := s.put([]byte("k"), []byte("v"), 1)
	s.history.blocks.Load().list[0][written.number()].replaced.Store(nil)
	time.AfterFunc(10*time.Millisecond, func() { s.revision.Store(1) })
	got, revision := s.get([]byte("k"))
	require.Same(t, written, got)
	require.EqualValues(t, 1, revision)
}
