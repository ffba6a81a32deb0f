package kv

import (
	"bytes"
	"fmt"
	"math/rand/v2"
	"reflect"
	"testing"

	"github.com/stretchr/testify/require"
)

// maintainWhileIdle calls Maintain as the ticks of an idle node do, long enough for defragmentation
// to run.
func maintainWhileIdle(maintain func(steps int) bool) {
	for range defragStableCalls + 1 {
		for maintain(256) {
		}
	}
}

func TestAStoreThatHasShrunkIsPacked(t *testing.T) {
	limits := DefaultLimits()
	limits.HistoryBytes = 0
	m := newLeaseMachine(t, limits)
	applyTimed(t, m, 0, grant(1, 10_000))
	const keys = 8000
	write := func(picked func(i int) bool, kind CommandKind) {
		for i := range keys {
			if !picked(i) {
				continue
			}
			c := &Command{Kind: kind, Key: fmt.Appendf(nil, "key%05d", i)}
			if kind == Put {
				c.Value, c.Lease = bytes.Repeat([]byte{byte(i)}, 4000+i%13), uint64(i%3%2)
			}
			applyTimed(t, m, 0, c)
			m.Maintain(256)
		}
	}
	packed := func() (count int) {
		m.each(func(v *version) { count += int(bit(v.packed())) })
		return count
	}
	write(func(int) bool { return true }, Put)
	write(func(i int) bool { return i%4 != 0 }, Delete)
	require.Zero(t, packed(), "not while it shrinks")

	all := &Range{Key: []byte{0}, End: []byte{0}}
	before, err := m.Range(all)
	require.NoError(t, err)
	m.trackReaderBegin()
	view, state := m.openView(0), map[string]uint64{}
	for _, item := range before.Items {
		state[string(item.Key)] = item.ModRevision
	}
	during := make(chan RangeResult, 1)
	go func() {
		r, _ := m.Range(all) // an error leaves it empty
		during <- r
	}()
	maintainWhileIdle(m.Maintain)
	require.Equal(t, before, <-during)
	require.Equal(t, keys/4, packed())
	after, err := m.Range(all)
	require.NoError(t, err)
	require.Equal(t, before, after)

	write(func(i int) bool { return i%4 == 0 && i%16 != 0 || i%100 == 1 }, Put)
	checkView(t, &m.store, view, state)
	m.closeView(view)
	m.trackReaderEnd()
	survivor := m.latest([]byte("key00016"))
	maintainWhileIdle(m.Maintain)
	require.NotSame(t, survivor, m.latest([]byte("key00016")), "it would keep a block of garbage")
	require.Equal(t, keys/16, packed(), "what was overwritten may be so again")
	m.assertStore()
	checkFullyTrimmed(t, &m.store)
}

func TestAForgottenHistoryKeepsNoBlocks(t *testing.T) {
	m := newLeaseMachine(t, DefaultLimits())
	for range 3 * blockWrites {
		applyTimed(t, m, 0, &Command{Kind: Put, Key: []byte("k")})
	}
	require.Positive(t, m.HistoryBytes())
	applyTimed(t, m, 0, &Command{Kind: Compact, Revision: m.Revision()})
	maintainWhileIdle(m.Maintain)
	require.Len(t, m.history.blocks.Load().list, 1)
	require.Zero(t, m.HistoryBytes())
}

// A pass of several rounds leaves no old version in its span, whatever is written meanwhile, and
// changes nothing that readers see.
func TestDefragmentMovesKeysAndHistory(t *testing.T) {
	limits := DefaultLimits()
	limits.HistoryBytes = 8 << 20
	m, untouched := newLeaseMachine(t, limits), newLeaseMachine(t, limits)
	random := rand.New(rand.NewPCG(1, 2))
	const keys = 3000
	write := func(i int, kind CommandKind, keep bool) {
		// The key is so long that its tombstone shares it.
		c := &Command{Kind: kind, Key: fmt.Appendf(nil, "%080d", i), KeepValue: keep}
		if kind == Put && !keep {
			c.Value = bytes.Repeat([]byte{byte(i)}, random.IntN(16_000))
		}
		applyTimed(t, m, 0, c)
		applyTimed(t, untouched, 0, c)
	}
	for i := range keys {
		write(i, Put, false)
	}
	m.Defragment(1<<30, 1<<20)
	require.False(t, m.Defragmenting(), "the store has freed nothing, so the holes are not its own")
	for range keys {
		write(random.IntN(keys), Put, false)
	}
	m.Defragment(1<<19, 1<<20)
	require.False(t, m.Defragmenting(), "new values have filled the holes")

	m.Defragment(1<<30, 1<<20)
	require.Greater(t, m.defrag.rounds, 1)
	for i, key := range random.Perm(keys) {
		write(key, []CommandKind{Put, Put, Delete}[i%3], i%3 == 1)
		if !m.Maintain(256) {
			break
		}
	}
	require.False(t, m.Defragmenting())
	moved := 0
	requireMoved := func(v *version) {
		if owner := v.owner(); !owner.deleted() && owner.modRevision <= m.defrag.startRevision {
			require.True(t, owner.packed(), "revision %d", v.modRevision)
			moved++
		}
	}
	m.each(requireMoved)
	for number := m.history.begin; number < m.history.end; number++ {
		now, was := m.history.load(number)
		requireMoved(was)
		requireMoved(now)
	}
	require.Greater(t, moved, keys/2)
	for _, revision := range []uint64{m.Compacted(), m.Revision() - 10, m.Revision()} {
		all := &Range{Key: []byte{0}, End: []byte{0}, Revision: revision}
		want, err := untouched.Range(all)
		require.NoError(t, err)
		got, err := m.Range(all)
		require.NoError(t, err)
		require.True(t, reflect.DeepEqual(want, got), "revision %d", revision)
	}
	m.Defragment(1<<30, 4<<20)
	require.False(t, m.Defragmenting(), "holes that a pass has left start no other")

	limits.HistoryBytes = 0
	applyTimed(t, m, 0, &Command{Kind: SetLimits, Limits: &limits})
	write(0, Put, false)
	maintainWhileIdle(m.Maintain)
	m.assertStore()
	checkFullyTrimmed(t, &m.store)
}
