package raftcore

import (
	"bytes"
	"slices"

	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"

	"github.com/lockstepdb/lockstep/kv"
)

// quorumElections is how many election timeouts a leader stays without responses from a quorum.
const quorumElections = 2

// deferElections is for how many election timeouts a former leader lets the others campaign first.
const deferElections = 6

// leadership is the state that only a leader has.
type leadership struct {
	first   uint64 // the index of its first entry
	durable uint64 // the index of its last entry that is durable on its own disk
	round   uint64 // the number of its latest read, which every heartbeat carries
	reads   []read // oldest first; at most readsMax

	transferee uint64 // not raft.None once it has resigned
	resignedAt int    // in ticks
}

// becomeLeader begins a term with an empty batch, whose commit also commits all earlier entries.
//
// Guard no-op-race: the library skips an entry without data by writing under a read lock.
func (n *member) becomeLeader() {
	n.leader = n.config.ID
	n.leadership = leadership{first: n.journal.last() + 1}
	n.resetPeers()
	empty := kv.AppendBatch(nil, kv.BatchID{}, nil)
	_ = n.submit([]*raftpb.Entry{{Data: empty}}) // fails only in a later term
}

func (n *member) propose(entries []*raftpb.Entry) error {
	last := n.journal.last()
	withinLimit := n.journal.between(n.commit, last, n.config.MaxUncommittedEntriesSize)
	changesMembers := slices.ContainsFunc(entries, func(e *raftpb.Entry) bool {
		return e.GetType() != raftpb.EntryNormal
	})
	if !n.isLeader() || changesMembers || n.commit+uint64(len(withinLimit)) < last {
		return raft.ErrProposalDropped
	}
	return n.submit(entries)
}

// submit appends the data of the entries to the library's log, and saves them. It returns an error
// only if it has appended none. If the term ends midway, the rest is lost like any entry that was
// not replicated.
func (n *member) submit(entries []*raftpb.Entry) error {
	n.library.idle.Store(false) // Submit begins a round
	var added []*raftpb.Entry
	for _, e := range entries {
		data := bytes.Clone(e.GetData()) // the node reuses its buffer
		r := n.library.Submit(commandOf(data))
		if !r.IsLeader {
			break
		}
		added = append(added, newEntry(uint64(r.LogIndex), uint64(r.Term), data))
	}
	if len(added) == 0 {
		return raft.ErrProposalDropped
	}
	n.save(added, n.newAcknowledgement(n.config.ID, added[len(added)-1].GetIndex()))
	return nil
}

func (n *member) onOwnSync(index uint64) {
	n.leadership.durable = index
	for _, p := range n.peers {
		n.acknowledge(p)
	}
}

// acknowledge answers the library's call to a peer, if the peer has what the call offers or a part.
func (n *member) acknowledge(p *peer) {
	// Guard unsynced-leader: the library counts the leader's own copy from the moment of Submit. So
	// it learns of a follower's copy only when the leader's is durable.
	index := min(p.match, n.leadership.durable)
	if p.waitsFor(raftpb.MsgApp) && index > p.call.GetIndex() ||
		p.waitsFor(raftpb.MsgSnap) && index >= p.call.GetIndex() {
		p.respond(&raftpb.Message{Index: &index})
	}
}

// Tick counts time for a leader. The library's timers run on the real clock.
//
// Guard no-quorum-check: a leader that hears from no quorum would remain one. Its clients would
// wait, and followers that still hear it would elect no other.
func (n *member) Tick() {
	n.ticks++
	n.deferCampaign()
	ticksMax := quorumElections * n.config.ElectionTick
	responsive := func(p *peer) bool { return n.ticks-p.heardAt <= ticksMax }
	if n.isLeader() && !n.isQuorum(responsive) {
		n.stepDown(n.term + 1)
	}
	// Appends can keep the followers of a resigned leader from campaigning.
	if l := &n.leadership; l.transferee != raft.None && n.ticks-l.resignedAt > ticksMax {
		n.stepDown(n.term + 1)
	}
}

// deferCampaign keeps the library of a leader that had to step down from campaigning, until another
// leader is known. It has the longest log, so it would win again. To drop its requests for votes
// would not do: without pre-vote it would still raise its term, and so depose its successor.
func (n *member) deferCampaign() {
	if n.leader != raft.None || n.vote == n.config.ID {
		n.deferUntil = 0
	}
	if n.ticks < n.deferUntil {
		n.library.resetElectionTimer(n.term)
	}
}

// TransferLeader resigns, for a node that stops or whose disk hangs. The library can't choose a
// successor. So the leader ends its heartbeats, and the followers elect one after their timeout.
func (n *member) TransferLeader(to uint64) {
	if n.isLeader() {
		n.leadership.transferee, n.leadership.resignedAt = to, n.ticks
	}
}

// isQuorum reports whether this member and the peers that count are a majority.
func (n *member) isQuorum(counts func(*peer) bool) bool {
	members := 1
	for _, p := range n.peers {
		if counts(p) {
			members++
		}
	}
	return members > len(n.library.voters)/2
}
