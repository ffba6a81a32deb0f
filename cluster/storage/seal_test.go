package storage

import (
	"strings"
	"testing"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/storage/vfs"
	"github.com/stretchr/testify/require"
	"go.etcd.io/raft/v3/raftpb"
)

var elected = cluster.HardState{Term: 2, Vote: 7, Commit: 3}

// lastWrites are what the last append before a stop may be.
var lastWrites = map[string]cluster.Append{
	"entries": {Entries: entryRun(6, 8, 2), HardState: cluster.HardState{Term: 2, Vote: 7, Commit: 5}, Sync: true},
	"a vote":  {HardState: cluster.HardState{Term: 3, Vote: 1, Commit: 3}, Sync: true},
	"a snapshot": {Snapshot: cluster.SnapshotMark{Index: 9, Term: 3},
		HardState: cluster.HardState{Term: 3, Commit: 9}, Sync: true},
	"not synced": {Entries: entryRun(6, 6, 2), HardState: elected},
}

// writeSealedLog makes a directory with a last append and a seal, and returns the offsets of the
// last frame before the seal.
func writeSealedLog(t *testing.T, last cluster.Append) (fsys *vfs.Mem, name string, from, end int64) {
	t.Helper()
	fsys = newDir(t)
	s, _ := start(t, fsys, largeSegmentOptions())
	put(t, s, cluster.Append{Entries: entryRun(1, 5, 2), HardState: elected, Sync: true})
	if last.Snapshot.Index != 0 {
		snapshotAt(t, s, last.Snapshot.Index, last.Snapshot.Term)
	}
	name, from = s.log.current.path, s.log.end()
	put(t, s, last)
	end = s.log.end()
	require.NoError(t, s.Seal())
	require.NoError(t, s.Close())
	return fsys, name, from, end
}

// A node that was stopped gracefully notices that its last write has rotted, whatever it was, and
// does not forget it.
func TestDamageToTheLastWriteBeforeASealIsRefused(t *testing.T) {
	for what, last := range lastWrites {
		t.Run(what, func(t *testing.T) {
			whole, name, from, end := writeSealedLog(t, last)
			for off := from; off < end; off++ {
				fsys := whole.Crash(func(int) int { return 0 })
				require.NoError(t, fsys.FlipBit(name, off, uint(off)%8))
				before, err := fsys.ReadFile(name)
				require.NoError(t, err)
				err = recoverError(t, fsys, largeSegmentOptions())
				var damage *CorruptionError
				require.ErrorAs(t, err, &damage, "byte %d", off-from)
				require.Equal(t, []any{name, uint64(2), from}, []any{damage.File, damage.Segment, damage.Offset})
				after, err := fsys.ReadFile(name)
				require.NoError(t, err)
				require.Equal(t, before, after, "nothing was changed")
			}
		})
	}
}

// The seal itself says nothing new, so that its loss costs nothing.
func TestDamagedSealIsCut(t *testing.T) {
	last := lastWrites["entries"]
	whole, name, _, end := writeSealedLog(t, last)
	for off := end; off < end+sealBytes; off++ {
		fsys := whole.Crash(func(int) int { return 0 })
		require.NoError(t, fsys.FlipBit(name, off, uint(off)%8))
		_, r := start(t, fsys, largeSegmentOptions())
		require.Equal(t, last.HardState, r.HardState)
		require.Equal(t, append(formatEntries(entryRun(1, 5, 2)), formatEntries(last.Entries)...),
			formatEntries(r.Entries))
	}
}

func TestSealIsOneOrdinaryFrame(t *testing.T) {
	fsys := newDir(t)
	s, err := Open(fsys, testDir, largeSegmentOptions())
	require.NoError(t, err)
	require.NoError(t, s.Seal(), "before Recover there is nothing to seal")
	_, err = s.Recover()
	require.NoError(t, err)
	calls := fsys.Calls()
	require.NoError(t, s.Seal(), "a new segment is sealed")
	require.Equal(t, calls, fsys.Calls())

	put(t, s, cluster.Append{Entries: entryRun(1, 5, 2), HardState: elected, Sync: true})
	end := s.log.end()
	require.NoError(t, s.Seal())
	require.Equal(t, end+sealBytes, s.log.end())
	calls = fsys.Calls()
	require.NoError(t, s.Seal(), "it is sealed already")
	require.Equal(t, calls, fsys.Calls())
	put(t, s, cluster.Append{Entries: entryRun(6, 6, 2), HardState: elected, Sync: true})
	require.NoError(t, s.Seal())
	require.Less(t, calls, fsys.Calls())

	var text strings.Builder
	require.NoError(t, Dump(fsys, testDir, &text, DumpOptions{}))
	require.Equal(t, 2, strings.Count(text.String(), "append bytes 48 "))
	require.NoError(t, s.Close())
	require.ErrorIs(t, s.Seal(), ErrClosed)
	_, r := start(t, fsys, largeSegmentOptions())
	require.Equal(t, elected, r.HardState)
	require.Len(t, r.Entries, 6)
	require.Zero(t, r.TailCutBytes)
}

// A full disk does not keep a node from sealing its log: each segment has room for a seal, wherever
// its last frame ends.
func TestSealNeedsNoNewSpace(t *testing.T) {
	for spare := range 2 * sealBytes {
		fsys := newDir(t)
		s, _ := start(t, fsys, tinyOptions())
		put(t, s, cluster.Append{Entries: entryRun(1, 5, 2), HardState: elected, Sync: true})
		overhead := frameHeaderBytes + hardStateBytes + entriesHeaderBytes + entryHeaderBytes
		data := strings.Repeat("x", int(s.log.current.bytes-s.log.end())-overhead-spare)
		put(t, s, cluster.Append{Entries: []*raftpb.Entry{entry(6, 2, data)}, HardState: elected, Sync: true})
		fsys.SetCapacity(1) // no file can grow
		require.NoError(t, s.Seal(), "a frame that ends %d bytes before the segment does", spare)
		fsys.SetCapacity(0)
		require.NoError(t, s.Close())
		_, r := start(t, fsys, tinyOptions())
		require.Len(t, r.Entries, 6)
	}
}
