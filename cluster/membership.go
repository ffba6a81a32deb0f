package cluster

import (
	"bytes"
	"fmt"
	"slices"
	"sort"

	"github.com/lockstepdb/lockstep/kv"
	"go.etcd.io/raft/v3/raftpb"
	"go.etcd.io/raft/v3/tracker"
	"google.golang.org/protobuf/proto"
)

// Instance is a random id that is generated when a node's data directory is created. A node that
// lost its directory returns with another Instance and is refused under its old node id, because
// the votes and entries that it promised to keep are gone.
type Instance [16]byte

// Member is one node in the replicated membership.
type Member struct {
	ID       uint64
	Instance Instance
	Learner  bool
	// Peer, HTTP and GRPC are host:port addresses. Other nodes connect to Peer, and clients to the
	// other two.
	Peer, HTTP, GRPC string

	// The remaining fields record a replacement, and are zero otherwise. Only the node sets them.

	// Lost is true if the member waits for a successor, or has one that is catching up.
	Lost bool
	// Predecessor is the id of the member that this learner replaces, until that one is removed.
	Predecessor uint64
	// BecomesVoter is true if this learner replaces a voter, so that the leader will promote it.
	BecomesVoter bool
}

// Membership lists the members of the cluster by ascending id. It is part of every snapshot.
type Membership struct {
	Members []Member
	// Removed lists the ids of former members, which are never used again.
	Removed []uint64
}

// FoundingIndex and FoundingTerm are the log position at which every founding node bootstraps a
// cluster. The first real entry has the next index, and the first election the next term. A node
// that joins later with an empty log therefore cannot catch up from the log alone, which does not
// record the founding members. It gets a snapshot, which does.
const (
	FoundingIndex = 1
	FoundingTerm  = 1
)

// Founding returns the initial membership with which every founding node bootstraps a cluster.
func Founding(members []Member) (Membership, *raftpb.ConfState) {
	m := Membership{Members: slices.Clone(members)}
	sort.Slice(m.Members, func(i, j int) bool { return m.Members[i].ID < m.Members[j].ID })
	return m, m.confState()
}

// confState converts the membership to raft's representation.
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

// matches reports whether the membership is well formed and cs describes the same voters and
// learners. Raft panics on an impossible ConfState. And if the node validated changes against other
// members than raft has, it could pass raft an impossible change.
func (m *Membership) matches(cs *raftpb.ConfState) bool {
	for i := range m.Members {
		if m.Members[i].ID == 0 || i > 0 && m.Members[i].ID <= m.Members[i-1].ID {
			return false
		}
	}
	return bytes.Equal(appendConfState(nil, m.confState()), appendConfState(nil, cs))
}

// Find returns the member with the given id, and whether there is one.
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
	// Replace marks a member as lost, so that the leader accepts a successor for it. It is refused
	// with ReasonBehind while the leader hears from that member.
	Replace

	// Only the leader itself proposes the following changes; see replacement.go.
	addSuccessor
	cancelReplace
)

// MemberChange adds, promotes, removes or replaces one member. Only AddLearner needs more than
// Member.ID, which in a request is the node's number.
type MemberChange struct {
	Kind   ChangeKind
	Member Member
}

// check returns why a change cannot be applied to the membership, or "".
func (m *Membership) check(c *MemberChange) string {
	member, known := m.Find(c.Member.ID)
	switch c.Kind {
	case AddLearner:
		return m.checkAdd(c, known)
	case Promote:
		if !known || !member.Learner || member.Lost || member.Predecessor != 0 {
			return fmt.Sprintf("node %d is no learner", c.Member.ID)
		}
	case Remove:
		if !known {
			return fmt.Sprintf("node %d is no member", c.Member.ID)
		}
		if !member.Learner && m.voters() == 1 {
			return fmt.Sprintf("node %d is the last voter", c.Member.ID)
		}
	case Replace, cancelReplace:
		if !known || member.Predecessor != 0 || NodeNumber(member.ID) > ReplaceableNumberMax {
			return fmt.Sprintf("node %d can't be replaced", c.Member.ID)
		}
	case addSuccessor:
		return m.checkSuccessor(c, known)
	default:
		return fmt.Sprintf("unknown change %d", c.Kind)
	}
	return ""
}

// checkAdd returns why the learner in c cannot be added, or "". The argument known is true if a
// member already has the learner's id.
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

// Full returns why no member can be added, or "". The membership has at most MembersMax members,
// and its encoding, which every snapshot holds, at most kv.ClusterBytesMax bytes. That encoding
// includes the ids of removed members.
func (m *Membership) Full() string {
	if len(m.Members) >= MembersMax {
		return fmt.Sprintf("the cluster has %d members, at most %d", len(m.Members), MembersMax)
	}
	// Reserve space for a member with the longest fields, and for the marks of replacements.
	// Promotions and removals need no more.
	if size := len(m.encode(m.confState())) + memberBytesMax + MembersMax; size > kv.ClusterBytesMax {
		return fmt.Sprintf("the cluster has removed %d members, more than it can remember with another one",
			len(m.Removed))
	}
	return ""
}

// voters returns the number of members that are not learners.
func (m *Membership) voters() int {
	n := 0
	for _, member := range m.Members {
		if !member.Learner {
			n++
		}
	}
	return n
}

// position returns the place in m.Members at which the member with the given id is or belongs.
func (m *Membership) position(id uint64) int {
	return sort.Search(len(m.Members), func(i int) bool { return m.Members[i].ID >= id })
}

// apply applies a change that check has accepted.
func (m *Membership) apply(c *MemberChange) {
	at := m.position(c.Member.ID)
	switch c.Kind {
	case AddLearner:
		member := c.Member
		member.Learner = true
		m.Members = slices.Insert(m.Members, at, member)
	case addSuccessor:
		successor := m.markPredecessor(c.Member.ID, c.Member.Instance)
		m.Members = slices.Insert(m.Members, at, successor)
	case Promote:
		m.Members[at].Learner, m.Members[at].BecomesVoter = false, false
	case Replace, cancelReplace:
		m.Members[at].Lost = c.Kind == Replace
	case Remove:
		if successor, ok := m.FindSuccessor(c.Member.ID); ok {
			m.Members[m.position(successor.ID)].Predecessor = 0
		}
		m.Members = slices.Delete(m.Members, at, at+1)
		m.Removed = append(m.Removed, c.Member.ID)
		slices.Sort(m.Removed)
	}
}

// confChange converts the change to raft's representation. context holds the request's origin and
// the encoded MemberChange.
func (c *MemberChange) confChange(context []byte) *raftpb.ConfChangeV2 {
	kind, id := raftpb.ConfChangeAddLearnerNode, c.Member.ID
	switch c.Kind {
	case Replace, cancelReplace:
		kind, id = raftpb.ConfChangeUpdateNode, 0 // raft's configuration stays as it is
	case Promote:
		kind = raftpb.ConfChangeAddNode
	case Remove:
		kind = raftpb.ConfChangeRemoveNode
	}
	return &raftpb.ConfChangeV2{
		Changes: []*raftpb.ConfChangeSingle{{Type: kind.Enum(), NodeId: new(id)}},
		Context: context,
	}
}

func (n *Node) isLearner(id uint64) bool {
	member, known := n.members.Find(id)
	return known && member.Learner
}

// onChangeMember proposes a membership change. It allows only one at a time, because raft would
// silently replace a second one with an empty entry.
//
// A leader that is asked to remove itself transfers leadership instead, and leaves the change to
// its successor. If it committed its own removal and only one voter remained, that voter would need
// the old leader's vote to learn that the removal is committed.
func (n *Node) onChangeMember(id uint64, requested *MemberChange) {
	p := &n.proposals
	c := &MemberChange{Kind: requested.Kind, Member: requested.Member}
	if c.Kind != AddLearner {
		c.Member.ID = n.members.idOf(c.Member.ID)
	}
	member, _ := n.members.Find(c.Member.ID)
	successor, hasSuccessor := n.members.FindSuccessor(member.ID)
	switch reason := n.whyNoChange(); {
	case reason != ReasonNone:
		n.refuse(id, reason)
		return
	case len(p.queue)+p.open >= n.config.PendingMax:
		n.refuse(id, ReasonOverloaded)
		return
	case c.Validate() != nil:
		n.refuse(id, ReasonInvalid)
		return
	case c.Kind > Replace || n.members.check(c) != "" ||
		(c.Kind == AddLearner || c.Kind == Replace && !member.IsBeingReplaced()) && n.members.Full() != "":
		n.refuse(id, ReasonMembership)
		return
	case c.Kind == Promote && n.config.FoundsAlone:
		n.refuse(id, ReasonFoundsAlone)
		return
	case c.Kind == Promote && !n.canPromoteLearner(c.Member.ID):
		n.refuse(id, ReasonBehind)
		return
	case c.Kind == Remove && !n.hasQuorumWithout(c.Member.ID):
		n.refuse(id, ReasonQuorum)
		return
	case c.Kind == Remove && c.Member.ID == n.config.ID:
		n.transferLeadership(id, 0, transferRemoval)
		return
	case c.Kind == Remove && hasSuccessor:
		// The successor would inherit the number. Remove it first, and let the client repeat.
		n.proposeChange(&MemberChange{Kind: Remove, Member: Member{ID: successor.ID}}, changeOrigin{})
		n.refuse(id, ReasonOverloaded)
		return
	case c.Kind == Replace && !n.admitReplace(id, member):
		return
	}
	if !n.proposeChange(c, changeOrigin{n.config.ID, n.config.Epoch, p.next}) {
		n.refuse(id, ReasonOverloaded)
		return
	}
	p.batches = append(p.batches, proposedBatch{term: n.term, first: p.next, last: p.next})
	p.pending = append(p.pending, pendingProposal{id: id, deadline: n.deadline()})
	p.next++
	p.open++
}

// whyNoChange returns why this node can't propose a membership change now, or ReasonNone.
func (n *Node) whyNoChange() Reason {
	switch p := &n.proposals; {
	case !n.isLeader():
		return n.notLeaderReason()
	case n.transfer.active:
		return ReasonTransferring
	case n.applies.term != n.term: // the leader has just been elected
		return ReasonNoLeader
	case p.confChangeTerm == n.term || n.machine.Applied() < p.confChangeFrom:
		return ReasonOverloaded
	}
	return ReasonNone
}

// proposeChange proposes a membership change, and reports whether raft accepted it. The origin is
// zero if no request waits for the change.
func (n *Node) proposeChange(c *MemberChange, o changeOrigin) bool {
	n.assertMayChange(c)
	p := &n.proposals
	context := appendUvarints(nil, o.node, o.epoch, o.sequence)
	data, err := proto.MarshalOptions{Deterministic: true}.Marshal(c.confChange(AppendMemberChange(context, c)))
	if err != nil {
		panic(err) // marshalling a ConfChangeV2 cannot fail
	}
	prop := &raftpb.Message{Type: raftpb.MsgProp.Enum(), From: new(n.config.ID), Entries: []*raftpb.Entry{
		{Type: raftpb.EntryConfChangeV2.Enum(), Data: data},
	}}
	if n.raw.Step(prop) != nil {
		return false
	}
	if prop.Entries[0].GetType() != raftpb.EntryConfChangeV2 {
		// Raft has replaced this membership change with an empty entry, because it does not know
		// yet that the previous change is applied. While the disk hangs, each retry would add
		// another such entry.
		p.confChangeFrom = n.machine.Applied() + 1
		return false
	}
	p.confChangeTerm, p.confChangeBlocks = n.term, n.isRemovalFromEven(c)
	return true
}

// canPromoteLearner reports whether a learner follows the log closely enough to become a voter. A
// voter that still lags would delay commits.
func (n *Node) canPromoteLearner(learner uint64) bool {
	pr, _ := n.progressOf(learner)
	return pr.RecentActive && pr.State == tracker.StateReplicate && pr.Match+readyLagMax >= n.commit
}

// hasQuorumWithout reports whether a quorum of the remaining voters is responding. Removing a
// healthy voter while others are down would stop the cluster permanently: nothing could be
// committed, not even another membership change. Raft resets its record of active peers every
// election timeout, so until the next heartbeat the result may be a false negative.
func (n *Node) hasQuorumWithout(removed uint64) bool {
	remaining := slices.DeleteFunc(slices.Clone(n.conf.GetVoters()), func(id uint64) bool { return id == removed })
	return n.isLearner(removed) || isQuorum(remaining, func(id uint64) bool {
		// A peer whose link has broken is still recently active, but raft probes it.
		pr, _ := n.progressOf(id)
		return id == n.config.ID || (pr.RecentActive && pr.State != tracker.StateProbe)
	})
}

// isRemovalFromEven reports whether a change removes one of an even number of voters. No entry may
// follow such a change until it is applied.
//
// If power is lost right after the commit, the remaining voters may not know that the removal is
// committed, and then need the removed voter's vote. The removed voter knows, so it never
// campaigns, and it does not vote for a shorter log than its own. It must therefore not receive
// entries after its removal. With an odd number of voters there is no problem, because a quorum of
// the remaining voters is also a quorum of all.
func (n *Node) isRemovalFromEven(c *MemberChange) bool {
	return c.Kind == Remove && !n.isLearner(c.Member.ID) && n.members.voters()%2 == 0
}

// mustBeDurableFirst reports whether the append message m must wait until its entries are durable
// on this leader. That applies if the number of voters is even and the leader has applied no entry
// of its term yet. The recipient may then be a removed voter, whose removal this node does not know
// to be committed after a power loss. Such a voter must not get a longer log than this node's, or
// it would deny this node its vote; see isRemovalFromEven.
func (n *Node) mustBeDurableFirst(m *raftpb.Message) bool {
	entries := len(m.GetEntries())
	return m.GetType() == raftpb.MsgApp && entries > 0 && m.GetIndex()+uint64(entries) > n.log.lastDurable &&
		n.mustWithholdEntries(m.GetTerm())
}

// mustWithholdEntries reports whether a leader must make its entries durable before it sends them:
// it has applied no entry of term yet, and the number of voters is even. See mustBeDurableFirst for
// the reason.
func (n *Node) mustWithholdEntries(term uint64) bool {
	return n.applies.term != term && n.members.voters()%2 == 0
}

// applyConfChange applies a committed membership change. A change that is not valid any more is a
// no-op on every node.
func (n *Node) applyConfChange(e *raftpb.Entry) {
	if _, _, err := n.machine.Apply(e.GetIndex(), nil, nil); err != nil {
		n.fail(err)
		return
	}
	origin, change, err := decodeChangeEntry(e)
	if err != nil {
		n.fail(fmt.Errorf("cluster: entry %d: %w", e.GetIndex(), err))
		return
	}
	n.proposals.confChangeTerm = 0
	valid := n.members.check(&change) == ""
	// Rebuild raft's change from the MemberChange instead of trusting the copy in the entry,
	// because raft panics on an impossible change.
	cc := change.confChange(nil)
	if !valid { // raft treats a change of node 0 as a no-op
		cc.Changes = []*raftpb.ConfChangeSingle{{Type: raftpb.ConfChangeUpdateNode.Enum(), NodeId: new(uint64(0))}}
	}
	n.conf = n.raw.ApplyConfChange(cc)
	n.leaderLease.invalidate()
	if valid {
		n.members.apply(&change)
		n.log.confIndex = e.GetIndex()
		published := n.members.clone()
		n.effects.Members = &published
		n.onRole(nil)
		n.assertMembers(e.GetIndex())
	}
	n.settleChange(origin, valid)
}

func decodeChangeEntry(e *raftpb.Entry) (changeOrigin, MemberChange, error) {
	cc := &raftpb.ConfChangeV2{}
	if err := proto.Unmarshal(e.GetData(), cc); err != nil {
		return changeOrigin{}, MemberChange{}, err
	}
	return decodeChange(cc.GetContext())
}

// LoggedMembership returns the membership that results from all changes in the log. New applies
// none of them, so the Status of a node that has just started has the members of its snapshot.
func (n *Node) LoggedMembership() Membership {
	m := n.members.clone()
	for _, e := range n.log.entries {
		if e.GetIndex() <= n.machine.Applied() || e.GetType() != raftpb.EntryConfChangeV2 {
			continue
		}
		// An entry that can't be decoded stops the node when it is applied.
		if _, change, err := decodeChangeEntry(e); err == nil && m.check(&change) == "" {
			m.apply(&change)
		}
	}
	return m
}

// changeOrigin identifies the request that caused a membership change: the proposing node's id, its
// Config.Epoch, and the proposal's sequence number.
type changeOrigin struct{ node, epoch, sequence uint64 }

// settleChange replies to the request for a membership change that was just applied, if this node
// has proposed it since its last start. If valid is false, the change did not fit the membership
// and had no effect, so the request is refused.
func (n *Node) settleChange(o changeOrigin, valid bool) {
	p := &n.proposals
	base := p.next - uint64(len(p.pending))
	if o.node != n.config.ID || o.epoch != n.config.Epoch || o.sequence < base || o.sequence >= p.next {
		return
	}
	r := Reply{Outcome: Done, Leader: n.role.Leader}
	if !valid {
		r.Outcome, r.Reason = Refused, ReasonMembership
	}
	n.settle(int(o.sequence-base), r)
	n.popSettled()
}
