package raftcore

import (
	"encoding/binary"

	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"
)

// Guard stale-read: the library's ReadOnly neither waits for a commit in the leader's term, nor has
// a lease that voters respect. So reads use ReadIndex (Ongaro's thesis, section 6.4): a quorum must
// answer a heartbeat that was sent after the read arrived.

// readsMax bounds the reads that wait at a leader. Each serves all waiting reads of one node,
// which asks again if it gets no answer.
const readsMax = 256

// read is a node's request for the leader's commit index.
type read struct {
	from    uint64
	context []byte
	round   uint64
}

// ReadIndex asks the leader for an index that covers all writes that are acknowledged by now.
func (n *member) ReadIndex(context []byte) {
	if n.isLeader() {
		n.beginRead(n.config.ID, context)
	} else if n.leader != raft.None {
		m := n.newMessage(raftpb.MsgReadIndex, n.leader)
		m.Term, m.Entries = nil, []*raftpb.Entry{{Data: context}}
		n.send(m)
	}
}

func (n *member) beginRead(from uint64, context []byte) {
	l := &n.leadership
	if !n.isLeader() || len(l.reads) >= readsMax {
		return
	}
	l.round++
	l.reads = append(l.reads, read{from, context, l.round})
	for _, p := range n.peers {
		n.sendHeartbeat(p)
	}
}

func (n *member) onHeartbeatResponse(p *peer, m *raftpb.Message) {
	p.heardAt = n.ticks
	if len(m.GetContext()) > 0 { // the node has verified the length
		p.round = max(p.round, binary.BigEndian.Uint64(m.GetContext()))
	}
}

// releaseReads answers the reads that a quorum has confirmed.
func (n *member) releaseReads() {
	l := &n.leadership
	for len(l.reads) > 0 && n.commit >= l.first {
		r := l.reads[0]
		if !n.isQuorum(func(p *peer) bool { return p.round >= r.round }) {
			return
		}
		l.reads = l.reads[1:]
		n.finishRead(r.from, r.context, n.commit)
	}
}

func (n *member) finishRead(from uint64, context []byte, index uint64) {
	if from == n.config.ID {
		n.ready.ReadStates = append(n.ready.ReadStates, raft.ReadState{Index: index, RequestCtx: context})
		return
	}
	m := n.newMessage(raftpb.MsgReadIndexResp, from)
	m.Index, m.Entries = &index, []*raftpb.Entry{{Data: context}}
	n.send(m)
}
