package raftcore

import (
	"encoding/binary"
	"slices"

	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"
	"go.etcd.io/raft/v3/tracker"
)

// peer is what a member knows of another one in the current term.
type peer struct {
	id   uint64
	call *call // the library's latest call to it, until that is answered

	// The other fields serve a leader. Times are in ticks.
	state       tracker.StateType
	match       uint64 // the last index that it has acknowledged
	sent        uint64 // the last index of the last append or snapshot to it
	probeAt     int    // when to ask whether that has arrived
	commit      uint64 // the highest commit index in a heartbeat to it
	heartbeatAt int    // when the next one is due
	heardAt     int
	round       uint64 // the highest leadership.round that it has returned
}

func (p *peer) waitsFor(kind raftpb.MessageType) bool {
	return p.call != nil && p.call.GetType() == kind
}

// respond answers the library's call, if there is one. With nil the call fails.
func (p *peer) respond(response *raftpb.Message) {
	if p.call != nil {
		p.call.response <- response
		p.call = nil
	}
}

// peer returns another voter, or nil.
func (n *member) peer(id uint64) *peer {
	for _, p := range n.peers {
		if p.id == id {
			return p
		}
	}
	return nil
}

func (n *member) resetPeers() {
	for _, p := range n.peers {
		p.respond(nil)
		*p = peer{id: p.id, state: tracker.StateProbe, heardAt: n.ticks}
	}
}

// replicate sends as much of a leader's call as is new to the peer.
//
// Guard unbounded-append: in each round the library sends everything that is not acknowledged,
// including a snapshot, which would flood a slow link. Here each is sent once, within limits.
// Heartbeats are separate, so they wait neither for data nor for the follower's disk.
func (n *member) replicate(p *peer) {
	c := p.call
	n.commitTo(c.GetCommit())
	if n.ticks >= p.heartbeatAt {
		n.sendHeartbeat(p)
	}
	if p.state == tracker.StateReplicate && p.sent < c.GetIndex() {
		p.state = tracker.StateProbe
	}
	switch {
	case p.state == tracker.StateReplicate:
		n.sendEntries(p)
	case p.state == tracker.StateSnapshot || n.ticks < p.probeAt:
	case c.GetType() == raftpb.MsgApp:
		n.sendAppend(p, max(c.GetIndex(), p.match), nil)
		p.probeAt = n.ticks + n.config.HeartbeatTick
	case p.match < c.GetIndex() && n.isActive(p):
		n.sendSnapshot(p)
	}
	n.acknowledge(p)
	if p.state == tracker.StateReplicate && c.last == c.GetIndex() {
		p.respond(nil) // the library has nothing to learn
	}
}

// sendEntries sends the entries of the library's call that were not sent yet. If earlier ones stay
// unacknowledged, it sends an empty append, which the follower rejects if they were lost.
func (n *member) sendEntries(p *peer) {
	if p.sent > p.match && n.ticks >= p.probeAt {
		n.sendAppend(p, p.sent, nil)
	}
	if p.sent == p.match || n.ticks >= p.probeAt {
		p.probeAt = n.ticks + n.config.ElectionTick
	}
	if p.sent >= p.call.last {
		return
	}
	window := n.journal.between(p.match, p.call.last, n.config.MaxInflightBytes)
	for end := p.match + uint64(len(window)); p.sent < end; {
		n.sendAppend(p, p.sent, n.journal.between(p.sent, end, n.config.MaxSizePerMsg))
	}
}

// isIdle reports whether a leader has nothing to send or to commit before the next tick.
func (n *member) isIdle() bool {
	isBusy := func(p *peer) bool {
		return p.state != tracker.StateReplicate || p.match < n.commit || n.ticks >= p.heartbeatAt
	}
	return n.isLeader() && n.commit == n.journal.last() && !slices.ContainsFunc(n.peers, isBusy)
}

// sendAppend sends entries that follow an index, with the commit index of the library's call.
func (n *member) sendAppend(p *peer, after uint64, entries []*raftpb.Entry) {
	if after < n.journal.base() {
		return // the call is older than the last compaction
	}
	m := n.newMessage(raftpb.MsgApp, p.id)
	m.Index, m.LogTerm, m.Commit, m.Entries = &after, new(n.journal.termAt(after)), p.call.Commit, entries
	p.sent = lastIndex(m)
	n.send(m)
}

// sendSnapshot makes the node stream its newest snapshot, which covers what the library asks for.
//
// Guard mislabelled-snapshot: the library takes a snapshot's index from its log and the data from
// its storage, which may be older. Here both come from the node's file.
func (n *member) sendSnapshot(p *peer) {
	snapshot, err := n.config.Storage.Snapshot()
	if err != nil {
		p.sent = p.match // so that the node sees for whom it writes one
		return
	}
	m := n.newMessage(raftpb.MsgSnap, p.id)
	m.Snapshot = snapshot
	p.state, p.sent = tracker.StateSnapshot, snapshot.GetMetadata().GetIndex()
	n.send(m)
}

func (n *member) sendHeartbeat(p *peer) {
	p.commit, p.heartbeatAt = min(n.commit, p.match), n.ticks+n.config.HeartbeatTick
	if n.leadership.transferee != raft.None {
		return
	}
	m := n.newMessage(raftpb.MsgHeartbeat, p.id)
	m.Commit, m.Context = new(p.commit), binary.BigEndian.AppendUint64(nil, n.leadership.round)
	n.send(m)
}

// announceCommit sends a new commit index at once, since followers' reads and watches wait for it.
func (n *member) announceCommit() {
	for _, p := range n.peers {
		if min(n.commit, p.match) > p.commit {
			n.sendHeartbeat(p)
		}
	}
}

func (n *member) onAppendResponse(p *peer, m *raftpb.Message) {
	p.heardAt = n.ticks
	index := m.GetIndex()
	switch {
	case !m.GetReject():
		if index >= p.sent {
			p.state = tracker.StateReplicate
		}
		p.match = max(p.match, index)
		p.sent = max(p.sent, p.match)
		n.acknowledge(p)
	case index <= p.match: // a late response
	case p.state == tracker.StateReplicate:
		p.state, p.probeAt = tracker.StateProbe, 0
	case p.waitsFor(raftpb.MsgApp) && p.call.GetIndex() == index:
		p.probeAt = 0
		p.respond(m)
	}
}

func (n *member) isActive(p *peer) bool { return n.ticks-p.heardAt <= n.config.ElectionTick }

// ReportUnreachable makes a leader find out what the peer has, before it sends more.
func (n *member) ReportUnreachable(id uint64) {
	if p := n.peer(id); p != nil && p.state == tracker.StateReplicate {
		p.state, p.probeAt = tracker.StateProbe, 0
	}
}

// ReportSnapshot ends the transfer of a snapshot. One that has arrived is then in flight like an
// append, and is sent again only if the follower turns out to lack it.
func (n *member) ReportSnapshot(id uint64, status raft.SnapshotStatus) {
	p := n.peer(id)
	if p == nil || p.state != tracker.StateSnapshot {
		return
	}
	p.state = tracker.StateProbe
	if status == raft.SnapshotFinish {
		p.state, p.probeAt = tracker.StateReplicate, n.ticks+n.config.ElectionTick
	}
}

// WithProgress visits all voters by ascending id.
func (n *member) WithProgress(visit func(uint64, raft.ProgressType, tracker.Progress)) {
	for _, id := range n.library.voters {
		p := n.peer(id)
		if p == nil {
			p = &peer{state: tracker.StateReplicate, match: n.leadership.durable, heardAt: n.ticks}
		}
		visit(id, raft.ProgressTypePeer, tracker.Progress{
			State: p.state, Match: p.match, Next: max(p.match, p.sent) + 1, RecentActive: n.isActive(p),
		})
	}
}
