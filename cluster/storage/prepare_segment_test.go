package storage

import (
	"fmt"
	"path"
	"sync"
	"syscall"
	"testing"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/storage/vfs"
	"github.com/stretchr/testify/require"
	"go.etcd.io/raft/v3/raftpb"
)

// fill appends until the next append does not fit into the current segment, and returns the index
// of the last entry.
func fill(t testing.TB, s *Store, last uint64) uint64 {
	t.Helper()
	next := func(i uint64) cluster.Append { return synced([]*raftpb.Entry{entry(i, 1, fmt.Sprintf("%050d", i))}) }
	before := s.log.end()
	put(t, s, next(last+1))
	size := s.log.end() - before
	for last++; s.log.end()+size+sealBytes <= s.log.current.bytes; last++ {
		put(t, s, next(last+1))
	}
	return last
}

// What is slow about a new segment is done before Append needs it: then it takes two syncs more
// than another append takes.
func TestAppendFindsThePreparedSegment(t *testing.T) {
	fsys := newDir(t)
	s, _ := start(t, fsys, tinyOptions())
	last := uint64(0)
	for round := range 3 {
		if round == 2 { // now with a recycled file
			snapshotAt(t, s, last, 1)
			require.NoError(t, s.Compact(last))
			require.NotEmpty(t, s.spares)
		}
		last = fill(t, s, last)
		require.False(t, s.Prepared())
		require.NoError(t, s.Prepare())
		require.True(t, s.Prepared())
		require.NoError(t, s.Prepare(), "there is nothing left to do")
		var calls []vfs.OpKind
		fsys.SetHook(func(op vfs.Op) error {
			calls = append(calls, op.Kind)
			return nil
		})
		last++
		put(t, s, synced(entryRun(last, last, 1)))
		fsys.SetHook(nil)
		require.Equal(t, []vfs.OpKind{vfs.OpWrite, vfs.OpSync, vfs.OpRename, vfs.OpSyncDir}, calls)
	}
	require.NotZero(t, s.log.current.flags&segmentRecycled)
	require.NoError(t, s.Prepare())
	require.NoError(t, s.Close())
	_, r := start(t, fsys, tinyOptions())
	require.Equal(t, last, r.Entries[len(r.Entries)-1].GetIndex())
}

// A lack of disk space or descriptors may be temporary. The node continues for as long as the
// current segment has room, and tries again.
func TestAPreparationThatFailsForWantOfSomethingIsTriedAgain(t *testing.T) {
	for _, want := range []error{syscall.ENOSPC, syscall.EDQUOT, syscall.EMFILE, syscall.ENFILE} {
		for _, at := range []vfs.OpKind{vfs.OpCreate, vfs.OpPreallocate, vfs.OpSync} {
			t.Run(fmt.Sprint(want, " at ", at), func(t *testing.T) {
				fsys := newDir(t)
				s, _ := start(t, fsys, tinyOptions())
				put(t, s, synced(entryRun(1, 3, 1)))
				fsys.SetHook(func(op vfs.Op) error {
					if op.Kind == at {
						return want
					}
					return nil
				})
				require.ErrorIs(t, s.Prepare(), want)
				fsys.SetHook(nil)
				require.NoError(t, s.Err())
				low, err := s.CheckSpace()
				require.NoError(t, err)
				require.Equal(t, isDiskFull(want), low, "without room for the next segment there is none for data")
				put(t, s, synced(entryRun(4, 4, 1)))

				require.NoError(t, s.Prepare())
				low, err = s.CheckSpace()
				require.NoError(t, err)
				require.False(t, low)
				put(t, s, synced(entryRun(5, 60, 1)))
			})
		}
	}
}

func TestAPreparationThatFailsOtherwiseEndsTheStore(t *testing.T) {
	fsys := newDir(t)
	s, _ := start(t, fsys, tinyOptions())
	fsys.SetHook(func(op vfs.Op) error {
		if op.Kind == vfs.OpSync {
			return syscall.EIO
		}
		return nil
	})
	require.ErrorIs(t, s.Prepare(), syscall.EIO)
	require.ErrorIs(t, s.Err(), syscall.EIO)
}

// A disk without room for a whole segment takes a smaller one, so that deletes get through, and a
// snapshot's Compact after them.
func TestSmallSegmentsUseTheLastRoom(t *testing.T) {
	fsys := newDir(t)
	o := Options{SegmentBytes: 64 << 10, DiskReserveBytes: -1}
	s, _ := start(t, fsys, o)
	used := s.Stats().LogBytes
	fsys.SetCapacity(used + 24<<10) // and the other files
	require.ErrorIs(t, s.Prepare(), syscall.ENOSPC)
	last := fill(t, s, 0)
	last++
	put(t, s, synced(entryRun(last, last, 1)))
	require.Equal(t, int64(16<<10), s.log.current.bytes)
	snapshotAt(t, s, last, 1)
	require.NoError(t, s.Compact(last))
	low, err := s.CheckSpace()
	require.NoError(t, err)
	require.True(t, low, "a whole segment does not fit yet")
	fsys.SetCapacity(0)
	require.NoError(t, s.Prepare())
	require.NoError(t, s.Close())
	_, r := start(t, fsys, o)
	require.Equal(t, last, r.Snapshot.Index)
}

// An entry above a segment's size finds the prepared file too small, and makes it bigger.
func TestGiantEntryGrowsThePreparedSegment(t *testing.T) {
	fsys := newDir(t)
	s, _ := start(t, fsys, tinyOptions())
	require.NoError(t, s.Prepare())
	put(t, s, synced(entryRun(1, 1, 1)), synced([]*raftpb.Entry{entry(2, 1, string(make([]byte, 10_000)))}),
		synced(entryRun(3, 3, 1)))
	require.NoError(t, s.Close())
	_, r := start(t, fsys, tinyOptions())
	require.Len(t, r.Entries, 3)
}

// Segments are prepared and dropped, and snapshots saved, while the log is written. Nothing of it
// may be lost or wait indefinitely.
func TestUpkeepBesideAppend(t *testing.T) {
	const total = 3000
	fsys := newDir(t)
	s, _ := start(t, fsys, tinyOptions())
	written := make(chan uint64, total)
	var upkeep sync.WaitGroup
	upkeep.Go(func() {
		for last := range written {
			if !s.Prepared() {
				if err := s.Prepare(); err != nil {
					t.Error(err)
				}
			}
			if last%100 != 0 {
				continue
			}
			w, err := s.CreateSnapshot(cluster.SnapshotMark{Index: last, Term: 1})
			if err == nil {
				err = w.Commit()
			}
			if err == nil {
				err = s.Compact(last)
			}
			if err != nil {
				t.Error(err)
			}
			s.Stats()
		}
	})
	for i := uint64(1); i <= total; i++ {
		put(t, s, cluster.Append{
			Entries: entryRun(i, i, 1), HardState: cluster.HardState{Term: 1, Commit: i}, Sync: true,
		})
		written <- i
	}
	close(written)
	upkeep.Wait()
	require.NoError(t, s.Seal())
	require.NoError(t, s.Close())
	_, r := start(t, fsys.Crash(func(int) int { return 0 }), tinyOptions())
	require.Equal(t, uint64(total), r.Snapshot.Index)
	require.Equal(t, uint64(total), r.HardState.Commit)
	require.Less(t, len(r.Entries), 300, "segments were dropped")
}

// Only what the store itself was writing goes at a start. People keep other things in a data
// directory, a directory of their own included.
func TestForeignTemporaryFilesStay(t *testing.T) {
	fsys := newDir(t)
	foreign := []string{"thesis.tmp", "folder.tmp/notes", "log/notes.tmp", "log/1.seg.tmp", "snapshots/x.snap.tmp"}
	own := []string{
		"IDENTITY.tmp", "log/0000000000000009.seg.tmp", "snapshots/0000000000000009-0000000000000001.snap.tmp",
	}
	for _, name := range append(foreign, own...) {
		require.NoError(t, fsys.WriteFile(path.Join(testDir, name), []byte("x")))
	}
	start(t, fsys, tinyOptions())
	for _, name := range foreign {
		_, err := fsys.ReadFile(path.Join(testDir, name))
		require.NoError(t, err, name)
	}
	for _, name := range own {
		_, err := fsys.ReadFile(path.Join(testDir, name))
		require.Error(t, err, name)
	}
}
