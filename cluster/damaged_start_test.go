package cluster

import (
	"slices"
	"testing"

	"github.com/lockstepdb/lockstep/kv"
	"github.com/stretchr/testify/require"
	"go.etcd.io/raft/v3/raftpb"
	"google.golang.org/protobuf/proto"
)

// runAlone starts a node with an empty state machine, and lets it apply what is committed. It
// returns the error of the start or of a step.
func runAlone(t *testing.T, r Recovered) (applied uint64, err error) {
	r.Machine, err = kv.New(kv.Options{})
	require.NoError(t, err)
	n, err := New(Config{ID: 9, Epoch: 1}, r)
	for more := true; more && err == nil; {
		effects := n.Step()
		more, err = effects.More, effects.Fatal
	}
	return r.Machine.Applied(), err
}

// Checksums don't reveal these defects: memory has failed before the write, or a later release has
// written. A node that skipped the entry would silently differ from its peers.
func TestANodeStopsAtADamagedEntry(t *testing.T) {
	const at = FoundingIndex + 1
	run := func(damage func(*Recovered, *raftpb.Entry)) (uint64, error) {
		r := Recovered{HardState: HardState{Term: FoundingTerm, Commit: at + 1}}
		r.Membership, r.ConfState = Founding(testMembers(1, 2, 3))
		for i := range uint64(2) {
			data := kv.AppendBatch(nil, kv.BatchID{Node: 1, Epoch: 1, Sequence: 1 + i},
				[]*kv.Command{{Kind: kv.Put, Key: []byte("k")}})
			r.Entries = append(r.Entries, &raftpb.Entry{Index: new(at + i), Term: new(r.HardState.Term), Data: data})
		}
		damage(&r, r.Entries[0])
		return runAlone(t, r)
	}
	applied, err := run(func(*Recovered, *raftpb.Entry) {})
	require.NoError(t, err)
	require.EqualValues(t, at+1, applied)
	for name, damage := range map[string]func(*Recovered, *raftpb.Entry){
		"missing":         func(r *Recovered, _ *raftpb.Entry) { r.Entries = r.Entries[1:] },
		"the log is gone": func(r *Recovered, _ *raftpb.Entry) { r.Entries = nil },
		"of another type": func(_ *Recovered, e *raftpb.Entry) { e.Type = raftpb.EntryConfChange.Enum() },
		"cut":             func(_ *Recovered, e *raftpb.Entry) { e.Data = e.Data[:len(e.Data)-1] },
		"a later field":   func(_ *Recovered, e *raftpb.Entry) { e.Data = append(e.Data, 15<<3, 1) },
		"an empty change": func(_ *Recovered, e *raftpb.Entry) { e.Type, e.Data = raftpb.EntryConfChangeV2.Enum(), nil },
	} {
		applied, err := run(damage)
		require.Error(t, err, name)
		require.LessOrEqual(t, applied, uint64(at), name)
	}
}

// Damage to an address can't be noticed, but no node may start with other voters than were encoded.
func TestADamagedMembershipHasNoOtherVoters(t *testing.T) {
	founding, want := Founding(testMembers(1, 2, 3))
	encoded := AppendMembership(nil, founding, want)
	for at, was := range encoded {
		for _, b := range []byte{0, 0xff, was + 1, was - 1} {
			damaged := slices.Clone(encoded)
			damaged[at] = b
			members, conf, err := DecodeMembership(damaged)
			if err == nil {
				_, err = runAlone(t, Recovered{Membership: members, ConfState: conf})
			}
			if err == nil {
				require.True(t, proto.Equal(want, conf), "byte %d", at)
				require.Len(t, members.Members, len(want.Voters), "byte %d", at)
				for _, m := range members.Members {
					require.True(t, !m.Learner && slices.Contains(want.Voters, m.ID), "byte %d", at)
				}
			}
		}
	}
}
