package storage

import (
	"strings"
	"testing"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/stretchr/testify/require"
)

// The answer changes once when disk fills up, and once when there is clearly room again, whatever
// lies between.
func TestSpaceHasOneAnswerBetweenItsThresholds(t *testing.T) {
	const mib = 1 << 20
	s := newSpaceMonitor(Options{SegmentBytes: 64 * mib, DiskReserveBytes: 256 * mib})
	for _, c := range []struct {
		free int64
		low  bool
	}{
		{1000, false}, {300, false}, {256, false}, {255, true}, {256, true}, {282, true}, {300, true},
		{319, true}, {320, false},
		{256, false}, // a segment was prepared
		{0, true}, {1000, false},
	} {
		s.observe(c.free * mib)
		require.Equal(t, c.low, s.low, "%d MiB free", c.free)
	}
	none := newSpaceMonitor(Options{SegmentBytes: 64 * mib, DiskReserveBytes: -1})
	none.observe(0)
	require.False(t, none.low, "no reserve")
	none.full = true
	none.observe(0)
	require.True(t, none.low, "but no room for the log either")
}

// While space is low, a snapshot is worth its bytes only if more is freed.
func TestSnapshotThatFreesSpace(t *testing.T) {
	fsys := newDir(t)
	o := Options{SegmentBytes: 4 << 10, DiskReserveBytes: 32 << 10}
	s, _ := start(t, fsys, o)
	for i := uint64(1); i <= 300; i++ {
		put(t, s, synced(entryRun(i, i, 1)))
	}
	snapshotAt(t, s, 20, 1)
	old := strings.Repeat("x", 10<<10)
	w, err := s.CreateSnapshot(cluster.SnapshotMark{Index: 40, Term: 1})
	require.NoError(t, err)
	require.NoError(t, w.Write([]byte(old)))
	require.NoError(t, w.Commit())
	require.False(t, s.SnapshotFreesSpace(300, 0), "there is space")

	log := s.Stats().LogBytes
	fsys.SetCapacity(log + int64(len(old)) + 20<<10) // some 20 KiB free
	low, err := s.CheckSpace()
	require.NoError(t, err)
	require.True(t, low)
	require.True(t, s.SnapshotFreesSpace(300, 5<<10))
	require.False(t, s.SnapshotFreesSpace(300, 19<<10), "it does not fit next to the log's next segment")
	require.False(t, s.SnapshotFreesSpace(40, 0), "there is one")
	require.False(t, s.SnapshotFreesSpace(41, 11<<10), "nothing is freed")

	snapshotAt(t, s, 300, 1)
	require.NoError(t, s.Compact(300))
	require.Equal(t, 1, s.Stats().Segments)
	require.Len(t, s.snapshots, 1, "older ones go, too")
	low, err = s.CheckSpace()
	require.NoError(t, err)
	require.False(t, low)
	require.False(t, s.SnapshotFreesSpace(300, 0))
}

// Another program has taken all of the disk. The prepared segment has room for a small snapshot,
// which frees the rest of the log.
func TestPreparedSegmentMakesRoomForASnapshot(t *testing.T) {
	fsys := newDir(t)
	o := Options{SegmentBytes: 16 << 10, DiskReserveBytes: 32 << 10}
	s, _ := start(t, fsys, o)
	for i := uint64(1); i <= 1000; i++ {
		put(t, s, synced(entryRun(i, i, 1)))
	}
	require.NoError(t, s.Prepare())
	fsys.SetCapacity(1 << 40)
	free, err := fsys.FreeBytes(testDir)
	require.NoError(t, err)
	fsys.SetCapacity(1<<40 - free)
	low, err := s.CheckSpace()
	require.NoError(t, err)
	require.True(t, low)

	require.False(t, s.SnapshotFreesSpace(1000, 9<<10))
	require.ErrorContains(t, s.MakeRoom(9<<10), "has no room")
	require.True(t, s.SnapshotFreesSpace(1000, 8<<10))
	require.NoError(t, s.MakeRoom(8<<10))
	require.Equal(t, int64(8<<10), s.next.bytes)
	require.NoError(t, s.MakeRoom(8<<10), "there is room now")
	snapshotAt(t, s, 1000, 1)
	require.NoError(t, s.Compact(1000))
	low, err = s.CheckSpace()
	require.NoError(t, err)
	require.False(t, low)
	for i := uint64(1001); i <= 1300; i++ {
		put(t, s, synced(entryRun(i, i, 1)))
	}
	require.NoError(t, s.Close())
	_, r := start(t, fsys, o)
	require.Equal(t, uint64(1300), r.Entries[len(r.Entries)-1].GetIndex())
}
