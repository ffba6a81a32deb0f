package storage

import (
	"bytes"
	"errors"
	"math/rand/v2"
	"path"
	"syscall"
	"testing"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/storage/vfs"
	"github.com/stretchr/testify/require"
)

var endPath = path.Join(testDir, endName)

// recordedLog returns a closed directory with two entries and then a vote, all of them recorded,
// and the path of its newest segment and the end of the frames.
func recordedLog(t *testing.T) (fsys *vfs.Mem, segment string, end int64) {
	fsys = newDir(t)
	s, _ := start(t, fsys, tinyOptions())
	put(t, s, synced(entryRun(1, 2, 1)))
	require.NoError(t, s.RecordEnd())
	put(t, s, cluster.Append{HardState: cluster.HardState{Term: 2, Vote: 7}, Sync: true})
	require.NoError(t, s.RecordEnd())
	require.NoError(t, s.Close())
	return fsys, s.log.current.path, s.log.end()
}

// runEarlierRelease changes the log as the start of a release without end records does.
func runEarlierRelease(t *testing.T, fsys *vfs.Mem) {
	id, err := Inspect(fsys, testDir)
	require.NoError(t, err)
	r := &recovery{fs: fsys, dir: testDir, owner: id.owner()}
	require.NoError(t, errors.Join(r.listSegments(), r.followLinks(), r.replay()))
	last := r.chain[len(r.chain)-1]
	r.state.epoch++
	head, _ := appendSegmentHead(nil, segmentHeader{owner: r.owner, seq: last.seq + 1},
		r.state.checkpoint(segmentLink{last.seq, r.tail.end}))
	require.NoError(t, fsys.WriteFile(r.segmentPath(last.seq+1), head))
}

func TestALogThatEndsBelowItsRecordIsDamaged(t *testing.T) {
	_, _, end := recordedLog(t)
	for at := int64(segmentHeaderBytes); at < end; at++ {
		for _, change := range []func([]byte) []byte{
			func(b []byte) []byte { return b[:at] },
			func(b []byte) []byte { return append(b[:at], bytes.Repeat([]byte{0xaa}, int(end-at))...) },
		} {
			fsys, segment, _ := recordedLog(t)
			edit(t, fsys, segment, change)
			require.True(t, IsDamage(recoverError(t, fsys, tinyOptions())), "from offset %d", at)
		}
	}
}

func TestTheLossOfTheNewestSegmentIsDamage(t *testing.T) {
	fsys, _, _ := recordedLog(t)
	s, _ := start(t, fsys, tinyOptions())
	require.NoError(t, s.Close())
	require.NoError(t, fsys.Remove(s.log.current.path))
	err := recoverError(t, fsys, tinyOptions())
	require.True(t, IsDamage(err))
	require.ErrorContains(t, err, "the segment is missing, but LOG-END records")
}

func TestTheRecordIsRequiredOnlyAfterARunThatKeptOne(t *testing.T) {
	other := testIdentity
	other.Instance[0]++
	slot := encodeEndSlot(other.owner(), segmentLink{900, 900})
	for name, c := range map[string]struct {
		change func([]byte) []byte
		want   string
	}{
		"missing": {nil, "the file is missing"},
		"cut":     {func(b []byte) []byte { return b[:endSlotDistance] }, "ends too early"},
		"zeroed":  {func(b []byte) []byte { clear(b); return b }, "neither slot"},
		"a predecessor's": {
			func(b []byte) []byte { copy(b, slot); copy(b[endSlotDistance:], slot); return b }, "another instance",
		},
	} {
		t.Run(name, func(t *testing.T) {
			fsys, _, _ := recordedLog(t)
			for range 2 { // the second round finds a record that recovery has created anew
				if c.change == nil {
					require.NoError(t, fsys.Remove(endPath))
				} else {
					edit(t, fsys, endPath, c.change)
				}
				require.ErrorContains(t, recoverError(t, fsys, tinyOptions()), c.want)
				runEarlierRelease(t, fsys)
				s, r := start(t, fsys, tinyOptions())
				require.Len(t, r.Entries, 2)
				require.NoError(t, s.Close())
			}
		})
	}
}

func TestOneIntactSlotIsEnough(t *testing.T) {
	for slot := range int64(2) {
		fsys, segment, _ := recordedLog(t)
		require.NoError(t, fsys.FlipBit(endPath, slot*endSlotDistance+45, 0))
		s, _ := start(t, fsys.Crash(func(int) int { return 0 }), tinyOptions())
		require.NoError(t, s.Close())
		edit(t, fsys, segment, func(b []byte) []byte { return b[:segmentFirstFrame] })
		require.ErrorContains(t, recoverError(t, fsys, tinyOptions()), "LOG-END records")
	}
}

// An upgrade is interrupted at each operation, by an error alone or with a power loss.
func TestAnInterruptedUpgradeLeavesAHealthyDirectory(t *testing.T) {
	for ops, done := 0, false; !done; ops++ {
		for seed := range uint64(12) {
			fsys, _, _ := recordedLog(t)
			runEarlierRelease(t, fsys)
			if seed%2 == 0 { // otherwise the record of a run before a downgrade is there
				require.NoError(t, errors.Join(fsys.Remove(endPath), fsys.SyncDir(testDir)))
			}
			left := ops
			fsys.SetHook(func(vfs.Op) error {
				if left--; left < 0 {
					return []error{syscall.EIO, syscall.ENOSPC}[seed/2%2]
				}
				return nil
			})
			if s, err := Open(fsys, testDir, tinyOptions()); err == nil {
				_, err = s.Recover()
				require.False(t, IsDamage(err))
				require.NoError(t, s.Close())
			}
			done = left >= 0
			if fsys.SetHook(nil); seed >= 4 {
				fsys = fsys.Crash(rand.New(rand.NewPCG(seed, 0)).IntN)
			}
			_, r := start(t, fsys, tinyOptions())
			require.Len(t, r.Entries, 2)
		}
	}
}

func TestRecordEndNamesOnlyWhatIsDurableAndSurvivesAFullDisk(t *testing.T) {
	fsys := newDir(t)
	s, _ := start(t, fsys, tinyOptions())
	var calls int
	var failure error
	fsys.SetHook(func(op vfs.Op) error {
		if op.Name != endPath {
			return nil
		}
		calls++
		return failure
	})
	put(t, s, cluster.Append{Entries: entryRun(1, 1, 1)})
	require.NoError(t, s.RecordEnd())
	for i := uint64(2); i < 50; i++ {
		put(t, s, synced(entryRun(i, i, 1)))
	}
	require.Zero(t, calls, "neither an append nor a new segment waits for the record")

	failure = syscall.ENOSPC
	require.NoError(t, s.RecordEnd())
	failure, calls = nil, 0
	fsys.SetCapacity(1)
	require.NoError(t, errors.Join(s.RecordEnd(), s.RecordEnd()))
	require.Equal(t, 2, calls, "one write and one sync")
	require.Equal(t, segmentLink{s.log.current.seq, s.log.end()}, s.end.end)

	fsys.SetCapacity(0)
	put(t, s, synced(entryRun(50, 50, 1)))
	failure = syscall.EIO
	require.ErrorIs(t, s.RecordEnd(), syscall.EIO)
	require.ErrorIs(t, s.Err(), syscall.EIO)
}

// FuzzEndRecord: a record that decodes is, byte for byte, one of the slots.
func FuzzEndRecord(f *testing.F) {
	owner := testIdentity.owner()
	f.Add(encodeEndSlot(owner, segmentLink{2, 176}), encodeEndSlot(owner, segmentLink{3, 400}))
	f.Fuzz(func(t *testing.T, first, second []byte) {
		b := make([]byte, endSlotDistance)
		copy(b, first)
		b = append(b, second...)
		if r, err := decodeEndRecord("x", b, owner); err == nil {
			require.Equal(t, encodeEndSlot(owner, r.end), b[r.slot*endSlotDistance:][:endSlotBytes])
		}
	})
}
