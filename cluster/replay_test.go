package cluster

import (
	"errors"
	"fmt"
	"testing"

	"github.com/lockstepdb/lockstep/kv"
	"github.com/stretchr/testify/require"
	"go.etcd.io/raft/v3/raftpb"
)

// recoveredLog returns a sole voter's state with entries of 100 KiB, of which the last is not known
// to be committed.
func recoveredLog(t *testing.T, entries uint64) Recovered {
	m, err := kv.New(kv.Options{})
	require.NoError(t, err)
	r := Recovered{
		Machine: m, Membership: Membership{Members: []Member{{ID: 1}}},
		ConfState: &raftpb.ConfState{Voters: []uint64{1}},
		HardState: HardState{Term: 2, Commit: FoundingIndex + entries - 1},
	}
	for i := range entries {
		put := &kv.Command{Kind: kv.Put, Key: fmt.Append(nil, i), Value: make([]byte, 100<<10)}
		r.Entries = append(r.Entries, &raftpb.Entry{
			Index: new(FoundingIndex + 1 + i), Term: new(uint64(2)), Type: raftpb.EntryNormal.Enum(),
			Data: kv.AppendBatch(nil, kv.BatchID{}, []*kv.Command{put}),
		})
	}
	return r
}

func TestNewReplaysOnlyALongLogUpToItsCommitOrAMembershipChange(t *testing.T) {
	keysAfterNew := func(r Recovered) int {
		n, err := New(Config{ID: 1, Epoch: 2}, r)
		require.NoError(t, err)
		require.Equal(t, n.machine.Applied(), n.raw.BasicStatus().Applied)
		require.EqualValues(t, n.machine.Stats().Keys, n.snapshots.since.entries)
		return n.machine.Stats().Keys
	}
	require.Zero(t, keysAfterNew(recoveredLog(t, 5)))
	require.Equal(t, 29, keysAfterNew(recoveredLog(t, 30)))
	changed := recoveredLog(t, 30)
	changed.Entries[20].Type = raftpb.EntryConfChangeV2.Enum()
	require.Equal(t, 20, keysAfterNew(changed))
}

func TestAnErrorOfProgressEndsTheReplay(t *testing.T) {
	r, stopped := recoveredLog(t, 30), errors.New("stopped")
	r.Progress = func(bytes, total int64) error {
		if bytes > total/2 {
			return stopped
		}
		return nil
	}
	_, err := New(Config{ID: 1, Epoch: 2}, r)
	require.ErrorIs(t, err, stopped)
	require.Equal(t, 15, r.Machine.Stats().Keys)
}

func TestASoleVoterCampaignsAtOnceIfNoOtherCanLead(t *testing.T) {
	n, err := New(Config{ID: 1, Epoch: 2}, recoveredLog(t, 1))
	require.NoError(t, err)
	n.Step(Event{Kind: EventTick, Now: 1}, Event{Kind: EventUnreachable, Failed: true})
	n.Step(Event{Kind: EventTick, Now: 1 + n.config.TickNanos})
	require.NotEqual(t, Follower, n.role.State)
}

func TestAReplayKeepsFewerEntriesIfMemoryIsShort(t *testing.T) {
	keptMiB := func(memoryLimit uint64) uint64 {
		n, err := New(Config{ID: 1, Epoch: 2, MemoryLimit: memoryLimit}, recoveredLog(t, 120))
		require.NoError(t, err)
		require.Zero(t, n.heap)
		return n.log.bytes >> 20
	}
	require.EqualValues(t, 7, keptMiB(0))
	require.EqualValues(t, 7, keptMiB(256<<20))
	require.EqualValues(t, 1, keptMiB(32<<20))
}
