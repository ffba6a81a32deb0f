package sim

import (
	"errors"
	"fmt"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/storage"
	"github.com/lockstepdb/lockstep/kv"
	"github.com/lockstepdb/lockstep/sim/trace"
)

// This file simulates package host's handshake between peers, and its handling of a directory that
// is empty or belongs to another node. See "Formation" in that package.

// errUnformed means that a founding node has a new directory. Such a node takes part in nothing
// until all other founding nodes have shaken hands with it.
var errUnformed = errors.New("the directory is new, and its cluster was founded long ago")

// directoryError means that a node was started on another node's directory.
type directoryError struct{ found, want uint64 }

func (e *directoryError) Error() string {
	return fmt.Sprintf("the directory belongs to node %d, and not to node %d", e.found, e.want)
}

// checkIdentity returns an error if the process may not use a directory with that identity.
func (p *process) checkIdentity(id storage.Identity) error {
	switch {
	case id.Node != p.number:
		return &directoryError{found: id.Node, want: p.number}
	case !id.Formed && !id.Join:
		return errUnformed
	}
	return nil
}

// peerAdmission decides from a peer's handshake whether the process accepts or rejects the peer, by
// the same rule as a real server.
func (p *process) peerAdmission(of cluster.Introduction) cluster.PeerAdmission {
	return p.members.PeerAdmission(p.instance, of)
}

// acceptsPeer reports whether the process accepts messages from a peer.
func (p *process) acceptsPeer(of cluster.Introduction) bool {
	switch p.peerAdmission(of) {
	case cluster.KnownPeer, cluster.Guest:
		return true
	case cluster.Expelled:
		p.w.probe(probeRemovedPeerRejected)
		return false
	case cluster.Stranger:
		// A joining node without a membership accepts the founding nodes, which are its configured
		// peers.
		return len(p.members.Members) == 0 && int(of.Node) <= p.w.plan.Nodes
	}
	return false
}

// introduction returns what the process sends to a peer in the handshake.
func (p *process) introduction(to uint64) cluster.Introduction {
	known, _ := p.members.Find(to)
	return cluster.Introduction{Node: p.number, Instance: p.instance, Target: known.Instance}
}

// rejectsPeer reports whether p permanently rejects q, because q was removed or has lost its
// directory.
func (p *process) rejectsPeer(q *process) bool {
	s := p.peerAdmission(q.introduction(p.number))
	return s == cluster.Replaced || s == cluster.Expelled
}

// handshake passes a peer's memory budget and format version to the node, once for each start of
// either process.
func (p *process) handshake(peer uint64) {
	if incarnation := p.w.process(peer).incarnation; p.handshakes[peer-1] != incarnation {
		p.handshakes[peer-1] = incarnation
		if bytes := p.w.process(peer).memoryBytes(); bytes > 0 {
			p.enqueue(cluster.Event{Kind: cluster.EventMemberMemory, Peer: peer, Index: bytes})
		}
		p.enqueue(cluster.Event{Kind: cluster.EventMemberVersion, Peer: peer, Index: kv.BatchVersion})
	}
}

// handshakeRetryNanos is how often a node without a membership shakes hands with the founding
// nodes.
const handshakeRetryNanos = 500_000_000

// onHandshakeRetry makes a process without a membership shake hands with each reachable founding
// node, and exit if one rejects it. The simulator leaves out the case that all founding nodes have
// new directories and found a new cluster: the data is gone then, and nothing is left to check.
func onHandshakeRetry(w *World, ev *event) {
	p := w.process(ev.a)
	if p.incarnation != ev.b || len(p.members.Members) > 0 {
		return
	}
	for _, q := range w.processes[:w.plan.Nodes] {
		if q != p && q.up && q.paused == 0 && w.network.cut[p.number][q.number] == 0 &&
			w.network.cut[q.number][p.number] == 0 && q.rejectsPeer(p) {
			p.exitRejected(q)
			return
		}
	}
	w.reschedule(ev, handshakeRetryNanos)
}

// exitRejected stops a process permanently because a peer has rejected it.
func (p *process) exitRejected(by *process) {
	p.w.emit(trace.Event{
		Kind: trace.Exit, Node: p.number, Peer: by.number,
		Text: fmt.Sprintf("refused by n%d: it has lost its directory, or was removed", by.number),
	})
	p.w.probe(probeRejectedByPeers)
	p.closeStore()
	p.halt()
}
