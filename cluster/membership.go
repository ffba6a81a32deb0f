package cluster

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"slices"
	"sort"

	"github.com/lockstepdb/lockstep/kv"
	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"
	"go.etcd.io/raft/v3/tracker"
	"google.golang.org/protobuf/proto"
)

// Instance is drawn at random when a node's directory is made. A node that lost its directory comes back with another
// one and is refused under its old id, since the votes and entries that it promised to keep are gone.
type Instance [16]byte

// Member is one node of the cluster as the replicated membership states it.
type Member struct {
	ID       uint64
	Instance Instance
	Learner  bool
	// Addresses as host:port. Peer is where other nodes connect; HTTP and GRPC are what clients are told.
	Peer, HTTP, GRPC string
}

// Membership is who belongs to the cluster, by id in ascending order. It is part of every snapshot.
type Membership struct {
	Members []Member
	// Removed ids are never used again.
	Removed []uint64
}

// A cluster is founded at this place of its log, on every founding node alike: its first real entry has the next index,
// its first election the next term. So a node that joins later, whose log is empty, can never be served from the log
// alone, which does not tell whom the cluster was founded by: it gets a snapshot, which does.
const (
	FoundingIndex = 1
	FoundingTerm  = 1
)

// Founding is the membership that every founding node starts a cluster from.
func Founding(members []Member) (Membership, *raftpb.ConfState) {
	m := Membership{Members: slices.Clone(members)}
	sort.Slice(m.Members, func(i, j int) bool { return m.Members[i].ID < m.Members[j].ID })
	return m, m.confState()
}

// confState is raft's form of the membership.
func (m *Membership) confState() *raftpb.ConfState {
	cs := &raftpb.ConfState{AutoLeave: new(false)}
	for _, member := range m.Members {
		if member.Learner {
			cs.Learners = append(cs.Learners, member.ID)
		} else {
			cs.Voters = append(cs.Voters, member.ID)
		}
	}
	return cs
}

// matches says whether a ConfState is the membership's. Raft panics on one that can't be, and a node that checks changes by other members than
// raft has would hand it changes that can't be made.
func (m *Membership) matches(cs *raftpb.ConfState) bool {
	for i := range m.Members {
		if m.Members[i].ID == 0 || i > 0 && m.Members[i].ID <= m.Members[i-1].ID {
			return false
		}
	}
	return bytes.Equal(appendConfState(nil, m.confState()), appendConfState(nil, cs))
}

// Find returns the member of an id.
func (m *Membership) Find(id uint64) (Member, bool) {
	for _, member := range m.Members {
		if member.ID == id {
			return member, true
		}
	}
	return Member{}, false
}

func (m *Membership) clone() Membership {
	return Membership{Members: slices.Clone(m.Members), Removed: slices.Clone(m.Removed)}
}

// ChangeKind says how the membership changes.
type ChangeKind uint8

const (
	AddLearner ChangeKind = iota + 1
	Promote
	Remove
)

// MemberChange is one change; Promote and Remove need only Member.ID.
type MemberChange struct {
	Kind   ChangeKind
	Member Member
}

// check says why a change does not fit, "" if it does.
func (m *Membership) check(c *MemberChange) string {
	member, known := m.Find(c.Member.ID)
	switch c.Kind {
	case AddLearner:
		return m.checkAdd(c, known)
	case Promote:
		if !known || !member.Learner {
			return fmt.Sprintf("node %d is no learner", c.Member.ID)
		}
	case Remove:
		if !known {
			return fmt.Sprintf("node %d is no member", c.Member.ID)
		}
		if !member.Learner && m.voters() == 1 {
			return fmt.Sprintf("node %d is the last voter", c.Member.ID)
		}
	default:
		return fmt.Sprintf("unknown change %d", c.Kind)
	}
	return ""
}

func (m *Membership) checkAdd(c *MemberChange, known bool) string {
	switch {
	case c.Member.ID == 0:
		return "node id 0"
	case known:
		return fmt.Sprintf("node %d is a member already", c.Member.ID)
	case slices.Contains(m.Removed, c.Member.ID):
		return fmt.Sprintf("node id %d was removed; ids are not used twice", c.Member.ID)
	case c.Member.Instance == Instance{}:
		return fmt.Sprintf("node %d without an instance", c.Member.ID)
	case len(m.Members) >= MembersMax:
		return fmt.Sprintf("%d members already", len(m.Members))
	}
	return ""
}

// MembersMax bounds the members of a cluster.
const MembersMax = 64

// Full says why the cluster takes no more members, "" if it does. Removed ids count, too, since every snapshot names them.
func (m *Membership) Full() string {
	if len(m.Members) >= MembersMax {
		return fmt.Sprintf("the cluster has %d members, at most %d", len(m.Members), MembersMax)
	}
	// Room for one with the longest fields; a promotion and a removal take none.
	if size := len(m.encode(m.confState())) + memberBytesMax; size > kv.ClusterBytesMax {
		return fmt.Sprintf("the cluster has removed %d members, more than it can remember with another one", len(m.Removed))
	}
	return ""
}

func (m *Membership) voters() int {
	n := 0
	for _, member := range m.Members {
		if !member.Learner {
			n++
		}
	}
	return n
}

// apply makes a change that fits.
func (m *Membership) apply(c *MemberChange) {
	at := sort.Search(len(m.Members), func(i int) bool { return m.Members[i].ID >= c.Member.ID })
	switch c.Kind {
	case AddLearner:
		member := c.Member
		member.Learner = true
		m.Members = slices.Insert(m.Members, at, member)
	case Promote:
		m.Members[at].Learner = false
	case Remove:
		m.Members = slices.Delete(m.Members, at, at+1)
		m.Removed = append(m.Removed, c.Member.ID)
		slices.Sort(m.Removed)
	}
}

// confChange is raft's form of the change; its context carries ours and the number of the request.
func (c *MemberChange) confChange(context []byte) *raftpb.ConfChangeV2 {
	kind := raftpb.ConfChangeAddLearnerNode
	switch c.Kind {
	case Promote:
		kind = raftpb.ConfChangeAddNode
	case Remove:
		kind = raftpb.ConfChangeRemoveNode
	}
	return &raftpb.ConfChangeV2{
		Changes: []*raftpb.ConfChangeSingle{{Type: kind.Enum(), NodeId: new(c.Member.ID)}},
		Context: context,
	}
}

func (n *Node) isLearner(id uint64) bool {
	member, known := n.members.Find(id)
	return known && member.Learner
}

// onChangeMember proposes a change. One at a time: raft would turn a second one into an empty entry without a word. A leader that is to
// go hands leadership over first, and leaves the change to the next one: were it to go by itself, the one voter that may be left would
// need its vote to learn that the removal is committed.
func (n *Node) onChangeMember(id uint64, c *MemberChange) {
	p := &n.proposals
	switch {
	case !n.isLeader():
		n.refuse(id, n.notLeaderReason())
		return
	case n.transfer.active:
		n.refuse(id, ReasonTransferring)
		return
	case n.applies.term != n.term: // it has just been elected
		n.refuse(id, ReasonNoLeader)
		return
	case p.confChangeTerm == n.term || len(p.queue)+p.open >= n.config.PendingMax:
		n.refuse(id, ReasonOverloaded)
		return
	case c.Validate() != nil:
		n.refuse(id, ReasonInvalid)
		return
	case n.members.check(c) != "" || c.Kind == AddLearner && n.members.Full() != "":
		n.refuse(id, ReasonMembership)
		return
	case c.Kind == Promote && !n.isCaughtUp(c.Member.ID):
		n.refuse(id, ReasonBehind)
		return
	case c.Kind == Remove && !n.hasQuorumWithout(c.Member.ID):
		n.refuse(id, ReasonQuorum)
		return
	case c.Kind == Remove && c.Member.ID == n.config.ID:
		n.transferLeadership(id, 0, transferRemoval)
		return
	}
	context := binary.AppendUvarint(nil, n.config.ID)
	context = binary.AppendUvarint(context, n.config.Epoch)
	context = binary.AppendUvarint(context, p.next)
	data, err := proto.MarshalOptions{Deterministic: true}.Marshal(c.confChange(AppendMemberChange(context, c)))
	if err != nil {
		panic(err) // no field of a ConfChangeV2 can fail
	}
	prop := &raftpb.Message{Type: raftpb.MsgProp.Enum(), From: new(n.config.ID), Entries: []*raftpb.Entry{
		{Type: raftpb.EntryConfChangeV2.Enum(), Data: data},
	}}
	if n.raw.Step(prop) != nil {
		n.refuse(id, ReasonOverloaded)
		return
	}
	if prop.Entries[0].GetType() != raftpb.EntryConfChangeV2 {
		// Raft has not been told yet that an earlier change is applied, and put an empty entry in this one's place.
		n.refuse(id, ReasonOverloaded)
		return
	}
	p.confChangeTerm, p.confChangeBlocks = n.term, n.isRemovalFromEven(c)
	p.batches = append(p.batches, proposedBatch{term: n.term, first: p.next, last: p.next})
	p.pending = append(p.pending, pendingProposal{id: id, deadline: n.deadline()})
	p.next++
	p.open++
}

// isCaughtUp says whether a learner follows the log closely: as a voter it must not hold up a commit while it catches up.
func (n *Node) isCaughtUp(learner uint64) (ok bool) {
	n.raw.WithProgress(func(id uint64, _ raft.ProgressType, pr tracker.Progress) {
		if id == learner {
			ok = pr.RecentActive && pr.State == tracker.StateReplicate && pr.Match+readyLagMax >= n.commit
		}
	})
	return ok
}

// hasQuorumWithout says whether a quorum of the voters that are left without one answers. Removing one that works while others are down
// would stop the cluster for good: nothing could be committed any more, not even a change of members. Raft forgets now and then who
// answered, until the next heartbeat: then the answer may be no where yes would be right.
func (n *Node) hasQuorumWithout(removed uint64) bool {
	voters, active := 0, 0
	n.raw.WithProgress(func(id uint64, kind raft.ProgressType, pr tracker.Progress) {
		if kind == raft.ProgressTypeLearner || id == removed {
			return
		}
		voters++
		if pr.RecentActive || id == n.config.ID {
			active++
		}
	})
	return 2*active > voters || n.isLearner(removed)
}

// isRemovalFromEven says whether a change removes one of an even number of voters. If power is lost just then, the voters that are left may not know that the
// removal is committed, and need the vote of the removed one. That one knows, never campaigns, and gives its vote to no shorter log: so it must not
// get entries after its removal. After a removal from an odd number, a quorum of those that are left is also one of all.
func (n *Node) isRemovalFromEven(c *MemberChange) bool {
	return c.Kind == Remove && !n.isLearner(c.Member.ID) && n.members.voters()%2 == 0
}

// mustBeDurableFirst says whether an append waits until its entries are durable on this leader: those that begin its term, for one of an even number of
// voters. It may be one whose removal this node forgot when it lost power, and which must not get entries after that: see isRemovalFromEven.
func (n *Node) mustBeDurableFirst(m *raftpb.Message) bool {
	entries := len(m.GetEntries())
	return m.GetType() == raftpb.MsgApp && entries > 0 && m.GetIndex()+uint64(entries) > n.log.last() && n.mustWithholdEntries(m.GetTerm())
}

func (n *Node) mustWithholdEntries(term uint64) bool {
	return n.applies.term != term && n.members.voters()%2 == 0
}

// applyConfChange applies a committed change of the membership. One that does not fit any more changes nothing, on any node.
func (n *Node) applyConfChange(e *raftpb.Entry) {
	if _, _, err := n.machine.Apply(e.GetIndex(), nil, nil); err != nil {
		n.fail(err)
		return
	}
	cc := &raftpb.ConfChangeV2{}
	if err := proto.Unmarshal(e.GetData(), cc); err != nil {
		n.fail(fmt.Errorf("cluster: entry %d: %w", e.GetIndex(), err))
		return
	}
	origin, change, err := decodeChange(cc.GetContext())
	if err != nil {
		n.fail(fmt.Errorf("cluster: entry %d: %w", e.GetIndex(), err))
		return
	}
	n.proposals.confChangeTerm = 0
	fits := n.members.check(&change) == ""
	// Raft's part of an entry says the same as ours. It is not believed: raft panics on a change that can't be made.
	cc = change.confChange(nil)
	if !fits { // for raft, node 0 means that the change is void
		cc.Changes = []*raftpb.ConfChangeSingle{{Type: raftpb.ConfChangeUpdateNode.Enum(), NodeId: new(uint64(0))}}
	}
	n.conf = n.raw.ApplyConfChange(cc)
	n.leaderLease.invalidate()
	if fits {
		n.members.apply(&change)
		n.log.confIndex = e.GetIndex()
		published := n.members.clone()
		n.effects.Members = &published
		n.onRole(nil)
	}
	n.settleChange(origin, fits)
}

// changeOrigin names the request behind a conf change.
type changeOrigin struct{ node, epoch, sequence uint64 }

// settleChange answers the request if it is this start's.
func (n *Node) settleChange(o changeOrigin, fits bool) {
	p := &n.proposals
	base := p.next - uint64(len(p.pending))
	if o.node != n.config.ID || o.epoch != n.config.Epoch || o.sequence < base || o.sequence >= p.next {
		return
	}
	r := Reply{Outcome: Done, Leader: n.role.Leader}
	if !fits {
		r.Outcome, r.Reason = Refused, ReasonMembership
	}
	n.settle(int(o.sequence-base), r)
	n.popSettled()
}
