package cluster

import (
	"testing"

	"github.com/lockstepdb/lockstep/kv"
	"github.com/stretchr/testify/require"
)

func aTxn() *kv.Command {
	return &kv.Command{
		Kind: kv.Transaction, Txn: &kv.Txn{Then: []kv.Op{{Kind: kv.OpPut, Key: []byte("k"), Value: []byte("v")}}},
	}
}

// The first entry that needs version 2 switches the state to it; entries before it are written as
// the release before reads them.
func TestTheFirstTransactionSwitchesTheVersion(t *testing.T) {
	node := soloNode(t)
	id := uint64(0)
	propose := func(c *kv.Command) (kv.Batch, Reply) {
		id++
		e := node.Step(Event{Kind: EventPropose, ID: id, Command: c})
		require.Len(t, e.Appends, 1)
		batch, err := kv.DecodeBatch(e.Appends[0].Entries[0].GetData())
		require.NoError(t, err)
		e = node.Step(Event{Kind: EventPersisted, ID: e.Appends[0].ID})
		require.Len(t, e.Replies, 1, "the switch has no reply of its own")
		require.Equal(t, id, e.Replies[0].ID)
		return batch, e.Replies[0]
	}
	put := &kv.Command{Kind: kv.Put, Key: []byte("k"), Value: []byte("v")}
	batch, _ := propose(put)
	require.EqualValues(t, 1, batch.Version)
	require.EqualValues(t, 1, node.machine.Version())

	batch, reply := propose(aTxn())
	require.EqualValues(t, 2, batch.Version)
	require.Equal(t, []kv.CommandKind{kv.Upgrade, kv.Transaction},
		[]kv.CommandKind{batch.Commands[0].Kind, batch.Commands[1].Kind})
	require.EqualValues(t, 2, node.machine.Version())
	require.Equal(t, kv.OK, reply.Result.Status)
	require.NotNil(t, reply.Txn)
	require.True(t, reply.Txn.Succeeded)

	batch, _ = propose(put)
	require.EqualValues(t, 2, batch.Version, "log time goes along")
	require.Len(t, batch.Commands, 1)
}

// A transaction waits for every member, a learner too, to say that it knows transactions.
func TestATransactionNamesTheMembersThatAreTooOld(t *testing.T) {
	node := soloNode(t)
	node.members.Members = append(node.members.Members, Member{ID: 7}, Member{ID: 8, Learner: true}, Member{ID: 9})
	node.Step(Event{Kind: EventMemberVersion, Peer: 9, Index: kv.BatchVersion},
		Event{Kind: EventMemberVersion, Peer: 8, Index: 1})
	e := node.Step(Event{Kind: EventPropose, ID: 1, Command: aTxn()})
	require.Equal(t, []Reply{{ID: 1, Outcome: Refused, Reason: ReasonMembersBehind, Leader: 1, Behind: []uint64{7, 8}}},
		e.Replies)
	node.Step(Event{Kind: EventMemberVersion, Peer: 7, Index: kv.BatchVersion},
		Event{Kind: EventMemberVersion, Peer: 8, Index: kv.BatchVersion})
	require.Empty(t, node.outdatedMembers(aTxn().BatchVersion()))
}

// A learner that is added while a transaction waits in the queue counts as well: its release may
// not know transactions.
func TestAnUpgradeLooksAgainAtTheMembers(t *testing.T) {
	node := soloNode(t)
	queue := func(id uint64) {
		node.effects = Effects{}
		node.onPropose(id, aTxn(), 0)
		require.Empty(t, node.effects.Replies)
	}
	queue(1)
	node.proposals.confChangeTerm = node.term
	require.False(t, node.propose(), "the change may bring a member that nobody has asked yet")
	require.Len(t, node.proposals.queue, 1)
	node.proposals.confChangeTerm = 0
	node.members.Members = append(node.members.Members, Member{ID: 7, Learner: true})
	require.False(t, node.propose())
	require.Equal(t, []Reply{{ID: 1, Outcome: Refused, Reason: ReasonMembersBehind, Leader: 1, Behind: []uint64{7}}},
		node.effects.Replies)
	node.handle(new(MemberVersionEvent(7, kv.BatchVersion, false)))
	queue(2)
	require.True(t, node.propose())
}

// settleSoleVoter steps a single voter until its appends are durable and applied.
func settleSoleVoter(node *Node, events ...Event) {
	for e := node.Step(events...); len(e.Appends) > 0; {
		e = node.Step(Event{Kind: EventPersisted, ID: e.Appends[len(e.Appends)-1].ID})
	}
}

func TestANewClusterSwitchesOnceAllFoundersCan(t *testing.T) {
	node := soloNode(t)
	node.config.FoundingVersion, node.config.Limits = 4, kv.FoundingLimits()
	node.members.Members = append(node.members.Members, Member{ID: 7})
	settleSoleVoter(node)
	settleSoleVoter(node, Event{Kind: EventMemberVersion, Peer: 7, Index: 3})
	require.EqualValues(t, 1, node.machine.Version())

	last := node.Marks().Last
	settleSoleVoter(node, Event{Kind: EventMemberVersion, Peer: 7, Index: 4})
	require.EqualValues(t, 4, node.machine.Version())
	require.Equal(t, kv.FoundingLimits(), node.machine.Limits())
	require.Equal(t, last+1, node.Marks().Last, "one entry")
}

func TestAFounderThatIsDownDoesNotDelayTheSwitch(t *testing.T) {
	for reported, want := range map[uint64]uint64{0: 4, 3: 1} { // 3: it was downgraded since
		node := soloNode(t)
		node.config.FoundingVersion, node.config.FoundersVersion = 4, 4
		node.config.Limits = kv.FoundingLimits()
		node.members.Members = append(node.members.Members, Member{ID: 7})
		settleSoleVoter(node, Event{Kind: EventMemberVersion, Peer: 7, Index: reported})
		require.Equal(t, want, node.machine.Version())
	}
}

func TestAMemberInASnapshotIsNotTakenForAFounder(t *testing.T) {
	machine, err := kv.New(kv.Options{})
	require.NoError(t, err)
	snapshot := SnapshotMark{Index: 2, Term: 1}
	for index := range snapshot.Index {
		_, _, err = machine.Apply(index+1, nil, nil)
		require.NoError(t, err)
	}
	members, conf := Founding(testMembers(2))
	config := testConfig(1)
	config.FoundingVersion, config.FoundersVersion = 4, 4
	node, err := New(config, Recovered{
		Machine: machine, Membership: members, ConfState: conf, Snapshot: snapshot, HardState: HardState{Term: 1},
	})
	require.NoError(t, err)
	require.False(t, node.isFounding())
	node.Step(Event{Kind: EventSnapshotUnreadable, Index: snapshot.Index})
	require.False(t, node.isFounding(), "the members still came from that snapshot")
	node.Step(Event{Kind: EventMemberVersion, Peer: 2, Index: 4})
	require.True(t, node.isFounding())
}

func TestAnUpgradedClusterSwitchesOnlyAsFarAsNeeded(t *testing.T) {
	node := soloNode(t)
	node.config.Limits = kv.FoundingLimits()
	long := &kv.Command{Kind: kv.Put, Key: make([]byte, 2000)}
	settleSoleVoter(node, Event{Kind: EventPropose, ID: 1, Command: &kv.Command{Kind: kv.KeepAlive, Lease: 1}})
	e := node.Step(Event{Kind: EventPropose, ID: 2, Command: long})
	require.Equal(t, ReasonInvalid, e.Replies[0].Reason)
	require.EqualValues(t, 3, node.machine.Version())
	require.Zero(t, node.machine.Limits().HistorySpareBytes)

	set := &kv.Command{Kind: kv.SetLimits, Limits: new(kv.FoundingLimits())}
	settleSoleVoter(node, Event{Kind: EventPropose, ID: 3, Command: set})
	require.EqualValues(t, 4, node.machine.Version())
	require.Equal(t, kv.FoundingLimits(), node.machine.Limits())
}

func TestTheBudgetFollowsTheSmallestMember(t *testing.T) {
	node := soloNode(t)
	node.config.FoundingVersion, node.peers.update(1).memoryBytes = 4, 900
	budget := func(events ...Event) uint64 {
		settleSoleVoter(node, events...)
		return node.machine.Limits().MemoryBytes
	}
	reports := func(peer, bytes uint64) Event { return Event{Kind: EventMemberMemory, Peer: peer, Index: bytes} }
	require.EqualValues(t, 900, budget())
	require.EqualValues(t, 900, budget(reports(7, 500)), "it is no member yet")
	node.members.Members = append(node.members.Members, Member{ID: 7, Learner: true}, Member{ID: 8})
	require.EqualValues(t, 500, budget())
	require.EqualValues(t, 500, budget(reports(7, 800)), "node 8 may be the smallest")
	require.EqualValues(t, 800, budget(reports(8, 1000)))
	node.members.Members = node.members.Members[:1]
	require.EqualValues(t, 900, budget())
}

// The floor stays below the newest revision, and while puts are refused no other one follows.
func TestADeleteFreesALowDisk(t *testing.T) {
	for _, spareBytes := range []uint64{0, 2 << 30} {
		node := soloNode(t)
		node.config.FoundingVersion, node.config.Limits = 4, kv.FoundingLimits()
		node.config.Limits.HistoryBytes, node.config.Limits.HistorySpareBytes = 100_000, spareBytes
		settleSoleVoter(node)
		put := &kv.Command{Kind: kv.Put, Key: []byte("k"), Value: make([]byte, 500_000)}
		settleSoleVoter(node, Event{Kind: EventPropose, ID: 1, Command: put})
		require.EqualValues(t, 4, node.machine.Version())
		settleSoleVoter(node, Event{Kind: EventDiskReserve, Failed: true},
			Event{Kind: EventPropose, ID: 2, Command: &kv.Command{Kind: kv.Delete, Key: put.Key}})
		require.Less(t, node.machine.SnapshotBytes(), int64(1000), spareBytes)
	}
}
