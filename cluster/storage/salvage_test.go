package storage

import (
	"bytes"
	"fmt"
	"io"
	"math/rand"
	"path"
	"syscall"
	"testing"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/storage/vfs"
	"github.com/lockstepdb/lockstep/internal/testutil/short"
	"github.com/stretchr/testify/require"
)

func salvageDir(fsys vfs.FS) (Salvaged, error) {
	return Salvage(fsys, testDir, nil, func(int64, int64) error { return nil })
}

func TestSalvage(t *testing.T) {
	hard := func(term, commit uint64) cluster.Append {
		return cluster.Append{HardState: cluster.HardState{Term: term, Commit: commit}, Sync: true}
	}
	run := func(first, last, term uint64) cluster.Append { return synced(entryRun(first, last, term)) }
	lost := hard(1, 9)
	lost.Lost = true
	// Each log follows the entries 1 and 2, and has a snapshot at 2. Want is the terms of the
	// salvaged entries, Commit and Reached.
	for name, c := range map[string]struct {
		log     []cluster.Append
		damaged int // the frame of this append, counted from 1 with that of the entries 1 and 2
		want    string
	}{
		"above the commit index":      {[]cluster.Append{run(3, 4, 1), hard(1, 3), run(5, 5, 1)}, 0, "[1 1 1] 3 5"},
		"damage below the snapshot":   {[]cluster.Append{run(3, 4, 1), hard(1, 4)}, 1, "[1 1] 4 4"},
		"a gap":                       {[]cluster.Append{run(3, 3, 1), run(4, 4, 1), run(5, 5, 1), hard(1, 5)}, 3, "[1] 2 5"},
		"a lost hard state":           {[]cluster.Append{run(3, 3, 1), hard(1, 3), run(4, 4, 1), hard(1, 4)}, 3, "[1 1] 4 4"},
		"a lost overwrite":            {[]cluster.Append{run(3, 4, 1), run(4, 4, 2), run(5, 5, 2), hard(2, 5)}, 3, "[1 1] 2 5"},
		"an overwrite":                {[]cluster.Append{run(3, 5, 1), run(4, 4, 2)}, 0, "[1 2] 2 4"},
		"a record of lost entries":    {[]cluster.Append{run(3, 4, 1), hard(1, 3), lost}, 0, "[1 1] 3 9"},
		"a snapshot not yet accepted": {[]cluster.Append{run(2, 4, 2)}, 0, "[] 2 4"},
		"a lost vote after a commit": {
			[]cluster.Append{run(3, 3, 1), hard(1, 3), hard(2, 3), run(4, 4, 2)}, 4, "[1 2] 3 4",
		},
	} {
		t.Run(name, func(t *testing.T) {
			fsys := newDir(t)
			s, _ := start(t, fsys, largeSegmentOptions())
			snapshotAt(t, s, 2, 1)
			for i, a := range append([]cluster.Append{run(1, 2, 1)}, c.log...) {
				at := s.log.end()
				if put(t, s, a); i+1 == c.damaged {
					require.NoError(t, fsys.FlipBit(s.log.current.path, at+frameHeaderBytes, 0))
				}
			}
			found, err := salvageDir(fsys)
			require.NoError(t, err)
			terms := []uint64{}
			for _, e := range found.Entries {
				terms = append(terms, e.GetTerm())
			}
			require.Equal(t, c.want, fmt.Sprint(terms, found.Commit, found.Reached))
			require.Equal(t, c.damaged != 0 || name == "a record of lost entries", len(found.Defects) > 0)
		})
	}
}

func TestSalvageOfASetOfOldFiles(t *testing.T) {
	fsys := newDir(t)
	s, _ := start(t, fsys, tinyOptions())
	put(t, s, synced(entryRun(1, 3, 1)))
	snapshotAt(t, s, 2, 1)
	require.NoError(t, s.Close())
	found, err := Salvage(fsys, setAside(t, fsys), nil, func(int64, int64) error { return nil })
	require.NoError(t, err)
	require.Len(t, found.Entries, 1)
	require.Empty(t, found.Defects, "the end record has moved with the log")
}

// Salvage finds in a healthy directory what Recover finds. After damage anywhere in the log, what
// it reports as committed is a prefix of that.
func TestSalvageAgreesWithRecovery(t *testing.T) {
	short.SkipRace(t, "computes in one goroutine")
	compared := 0
	for seed := range int64(300) {
		random := rand.New(rand.NewSource(seed))
		c := newCrasher(random.Intn, t.Fatalf)
		c.run(30)
		found, err := salvageDir(c.fs)
		if c.snapshot.Index == 0 || err == nil && found.Snapshot != c.snapshot {
			continue // no state to start from, or a received snapshot that is ahead of the log
		}
		require.NoError(t, err)
		m := c.now()
		want := formatEntries(m.entries[c.snapshot.Index-m.base.Index:])
		require.Equal(t, want, formatEntries(found.Entries), "seed %d", seed)
		require.Equal(t, m.hard.Commit, found.Commit, "seed %d", seed)
		require.Empty(t, found.Defects)

		seg := c.store.segments[random.Intn(len(c.store.segments))]
		require.NoError(t, c.fs.FlipBit(seg.path, random.Int63n(seg.end), 0))
		found, err = salvageDir(c.fs)
		require.NoError(t, err)
		require.NotEmpty(t, found.Defects)
		n := found.Commit - c.snapshot.Index
		require.Equal(t, want[:n], formatEntries(found.Entries[:n]), "seed %d", seed)
		compared++
	}
	require.Greater(t, compared, 100)
}

// Two segments name different owners, so the end record decides. A failed read of it is no vote.
func TestSalvageFindsTheOwnerDespiteAReadError(t *testing.T) {
	fsys, _, _ := writeLog(t, largeSegmentOptions())
	s, _ := start(t, fsys, largeSegmentOptions())
	edit(t, fsys, s.segments[0].path, func(b []byte) []byte {
		foreign := segmentHeader{owner: fileOwner{cluster: 1, node: 1}, seq: s.segments[0].seq}
		head, _ := appendSegmentHead(nil, foreign, s.segments[0].checkpoint)
		return head
	})
	snapshotAt(t, s, 9, 1)
	require.NoError(t, fsys.Remove(path.Join(testDir, identityName)))
	failed := false
	fsys.SetHook(func(op vfs.Op) error {
		if path.Base(op.Name) != endName || failed {
			return nil
		}
		failed = true
		return syscall.EIO
	})
	found, err := salvageDir(fsys)
	require.NoError(t, err)
	require.EqualValues(t, 9, found.Snapshot.Index)
}

func TestASalvagedBackupCanBeReadToItsEnd(t *testing.T) {
	var backup bytes.Buffer
	require.NoError(t, Salvaged{cluster: 1}.WriteBackup(&backup, cluster.SnapshotMark{Index: 2, Term: 1},
		func(b []byte) ([]byte, bool) { return append(b, "state"...), true }))
	fsys := vfs.NewMem()
	require.NoError(t, fsys.WriteFile("/backup", backup.Bytes()))
	_, err := readBackup(fsys, "/backup")
	require.Equal(t, io.EOF, err)
}
