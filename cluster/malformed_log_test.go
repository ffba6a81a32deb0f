package cluster

import (
	"encoding/binary"
	"math"
	"strings"
	"testing"

	"github.com/lockstepdb/lockstep/kv"
	"github.com/stretchr/testify/require"
	"go.etcd.io/raft/v3/raftpb"
	"google.golang.org/protobuf/proto"
	"pgregory.net/rapid"
)

// oddNumber draws a number, with a bias towards boundary values.
func oddNumber(t *rapid.T, label string) uint64 {
	return rapid.OneOf(rapid.Uint64Range(0, 4),
		rapid.SampledFrom([]uint64{indexMax, indexMax + 1, math.MaxInt64, math.MaxUint64 - 1, math.MaxUint64}),
		rapid.Uint64()).Draw(t, label)
}

// oddBatch draws a batch that can be decoded, but whose commands may be invalid.
func oddBatch(t *rapid.T) []byte {
	var commands []*kv.Command
	for range rapid.IntRange(0, 4).Draw(t, "commands") {
		c := &kv.Command{
			Kind:      kv.CommandKind(rapid.IntRange(0, int(kv.CloseSession)).Draw(t, "kind")),
			Condition: kv.Condition(rapid.IntRange(0, 3).Draw(t, "condition")),
			Key:       []byte(rapid.SampledFrom([]string{"", "a", "b", strings.Repeat("k", 2000)}).Draw(t, "key")),
			Value:     []byte(rapid.StringN(0, 3, -1).Draw(t, "value")),
		}
		for _, field := range []*uint64{&c.ConditionRevision, &c.Session, &c.Sequence, &c.Acknowledged} {
			if rapid.Bool().Draw(t, "set") {
				*field = oddNumber(t, "field")
			}
		}
		c.Nonce[0] = rapid.Byte().Draw(t, "nonce")
		if c.Kind != kv.OpenSession && c.Nonce[0] == 0 {
			c.Nonce = [kv.NonceBytes]byte{}
		}
		commands = append(commands, c)
	}
	id := kv.BatchID{
		Node: rapid.Uint64Range(0, 2).Draw(t, "node"), Epoch: rapid.Uint64Range(0, 2).Draw(t, "epoch"),
		Sequence: oddNumber(t, "sequence"),
	}
	return kv.AppendBatch(nil, id, commands)
}

// oddChange draws a membership change that can be decoded. Raft's part of it may contradict the
// node's part.
func oddChange(t *rapid.T) []byte {
	addresses := rapid.SampledFrom([]string{"", "h:1", "\x00", strings.Repeat("x", 70_000) + ":1"})
	change := MemberChange{Kind: ChangeKind(rapid.IntRange(0, int(Remove)).Draw(t, "kind")), Member: Member{
		ID: oddNumber(t, "id"), Instance: Instance{rapid.Byte().Draw(t, "instance")},
		Learner: rapid.Bool().Draw(t, "learner"), Peer: addresses.Draw(t, "peer"), HTTP: addresses.Draw(t, "http"),
		GRPC: addresses.Draw(t, "grpc"),
	}}
	context := binary.AppendUvarint(nil, rapid.Uint64Range(0, 2).Draw(t, "from node"))
	context = binary.AppendUvarint(context, rapid.Uint64Range(0, 2).Draw(t, "from epoch"))
	cc := change.confChange(AppendMemberChange(binary.AppendUvarint(context, oddNumber(t, "from sequence")), &change))
	if rapid.Bool().Draw(t, "another change for raft") {
		cc.Transition = rapid.SampledFrom([]raftpb.ConfChangeTransition{0, 1, 2}).Draw(t, "transition").Enum()
		cc.Changes = nil
		for range rapid.IntRange(0, 3).Draw(t, "changes") {
			cc.Changes = append(cc.Changes, &raftpb.ConfChangeSingle{
				Type:   raftpb.ConfChangeType(rapid.IntRange(0, 4).Draw(t, "type")).Enum(),
				NodeId: new(oddNumber(t, "raft's id")),
			})
		}
	}
	data, err := proto.Marshal(cc)
	require.NoError(t, err)
	return data
}

// oddLog runs a node that finds odd entries in its log: it applies them, takes a snapshot,
// starts from that, and continues.
func oddLog(t *rapid.T) {
	s := &interactionEnv{check: t, nodes: map[uint64]*testNode{}, quiet: true}
	replies := map[uint64]Reply{}
	s.onReply = func(_ uint64, r *Reply) { replies[r.ID] = *r }
	founding, conf := Founding(testMembers(1))
	d := disk{founding: founding, conf: conf, files: map[SnapshotMark][][]byte{}, epoch: 2}
	term, index := uint64(FoundingTerm), uint64(FoundingIndex)
	for range rapid.IntRange(1, 8).Draw(t, "entries") {
		index++
		term += rapid.Uint64Range(0, 1).Draw(t, "term")
		e := &raftpb.Entry{Index: new(index), Term: new(term), Type: raftpb.EntryNormal.Enum()}
		if rapid.Bool().Draw(t, "change") {
			e.Type, e.Data = raftpb.EntryConfChangeV2.Enum(), oddChange(t)
		} else {
			e.Data = oddBatch(t)
		}
		d.entries = append(d.entries, e)
	}
	d.hardState = HardState{Term: term, Commit: index}
	s.nodes[1] = &testNode{config: testConfig(1), disk: d}
	s.start(1)
	only := map[uint64]bool{1: true}
	s.settle(only)
	n := s.nodes[1].node
	require.NoError(t, n.failed)
	require.Equal(t, index, n.machine.Applied())
	members, state := n.members.clone(), n.machine.StateHash()

	s.step(1, Event{Kind: EventSnapshotWanted, Index: index})
	require.NotNil(t, s.nodes[1].snapshot, "no snapshot")
	s.saveSnapshot(1)
	s.start(1)
	s.settle(only)
	n = s.nodes[1].node
	require.NoError(t, n.failed)
	require.Equal(t, index, n.log.snapshot.Index)
	require.Equal(t, state, n.machine.StateHash())
	require.Len(t, n.members.Members, len(members.Members))
	if members.voters() > 1 {
		return // the others are not there
	}
	for range n.config.ElectionTicks {
		s.tickOnce(1)
	}
	s.settle(only)
	s.step(1, Event{
		Kind: EventPropose, ID: 1, Command: &kv.Command{Kind: kv.Put, Key: []byte("k"), Value: []byte("v")},
	})
	s.settle(only)
	require.Equal(t, Done, replies[1].Outcome)
}

// TestNoLogEndsANode: what an earlier version accepted, or a faulty one wrote, is applied and saved
// like anything else.
func TestNoLogEndsANode(t *testing.T) { rapid.Check(t, oddLog) }

func FuzzOddLog(f *testing.F) { f.Fuzz(rapid.MakeFuzz(oddLog)) }
