package storage

import (
	"sync"
	"testing"

	"github.com/stretchr/testify/require"
	"go.etcd.io/raft/v3/raftpb"
	"pgregory.net/rapid"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/storage/vfs"
	"github.com/lockstepdb/lockstep/internal/lib/knobs"
)

// The segments also hold overwritten entries, and recycled ones the frames of earlier segments.
func TestReadEntriesReturnsTheCurrentLog(t *testing.T) {
	rapid.Check(t, func(r *rapid.T) {
		fsys, options := newDir(t), tinyOptions()
		options.SnapshotsKept = 1
		options.Knobs.LogSpanBytes = knobs.Knob(rapid.IntRange(0, 400).Draw(r, "span bytes"))
		s, _ := start(t, fsys, options)
		var log []*raftpb.Entry // log[i] has the index i+1
		term, compacted := uint64(1), uint64(0)
		draw := func(least, most uint64) uint64 { return rapid.Uint64Range(least, most).Draw(r, "index") }
		write := func(after uint64) {
			entries := entryRun(after+1, draw(after+1, after+8), term)
			put(t, s, synced(entries))
			log = append(log[:after], entries...)
		}
		write(0)
		r.Repeat(map[string]func(*rapid.T){
			"append": func(*rapid.T) { write(uint64(len(log))) },
			"overwrite": func(*rapid.T) {
				term++
				write(draw(compacted, uint64(len(log))))
			},
			"compact": func(*rapid.T) {
				if index := draw(compacted, uint64(len(log))-1); index > compacted {
					compacted = index
					snapshotAt(t, s, index, log[index-1].GetTerm())
					require.NoError(r, s.Compact(index))
				}
			},
			"receive a snapshot": func(*rapid.T) {
				term++
				compacted = draw(compacted+1, uint64(len(log)))
				snapshotAt(t, s, compacted, term)
				put(t, s, cluster.Append{Snapshot: cluster.SnapshotMark{Index: compacted, Term: term}, Sync: true})
				write(compacted)
			},
			"restart": func(*rapid.T) {
				require.NoError(r, s.Close())
				s, _ = start(t, fsys, options)
			},
			"": func(*rapid.T) {
				first := draw(compacted+1, uint64(len(log)))
				last := draw(first, uint64(len(log)))
				all, err := s.ReadEntries(first, last, 1<<20)
				require.NoError(r, err)
				require.Equal(r, formatEntries(log[first-1:last]), formatEntries(all))
				some, err := s.ReadEntries(first, last, 1)
				require.NoError(r, err)
				require.Equal(r, formatEntries(all[:max(1, len(some))]), formatEntries(some))
			},
		})
	})
}

// No segment is recycled during a read: it returns the entries, or says that they are gone.
func TestReadEntriesDuringWritesAndCompactions(t *testing.T) {
	const last = 400
	s, _ := start(t, newDir(t), tinyOptions())
	written := make(chan uint64, last)
	var reader sync.WaitGroup
	reader.Go(func() {
		for index := range written {
			first := max(index, 40) - 39
			entries, err := s.ReadEntries(first, index, 1<<20)
			if err != ErrCompacted && (err != nil || len(entries) != int(index-first+1)) {
				t.Errorf("%d entries from %d to %d: %v", len(entries), first, index, err)
			}
		}
	})
	for i := uint64(1); i <= last; i++ {
		put(t, s, synced(entryRun(i, i, 1)))
		written <- i
		if i%20 == 0 {
			snapshotAt(t, s, i, 1)
			require.NoError(t, s.Compact(i))
		}
	}
	close(written)
	reader.Wait()
	_, err := s.ReadEntries(1, last, 1<<20)
	require.ErrorIs(t, err, ErrCompacted)
}

func TestAFailedReadOfEntriesDoesNotStopTheStore(t *testing.T) {
	fsys := newDir(t)
	s, _ := start(t, fsys, tinyOptions())
	put(t, s, synced(entryRun(1, 3, 1)))
	failOps(fsys, vfs.OpRead, segmentSuffix)
	_, err := s.ReadEntries(1, 3, 1<<20)
	require.True(t, Unreadable(err), err)
	put(t, s, synced(entryRun(4, 4, 1)))
}
