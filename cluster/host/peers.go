package host

import (
	"errors"
	"sync"
	"time"

	"go.etcd.io/raft/v3/raftpb"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/loglimit"
	"github.com/lockstepdb/lockstep/cluster/replica"
	"github.com/lockstepdb/lockstep/cluster/server"
	"github.com/lockstepdb/lockstep/cluster/transport"
)

// peers is the host as the transport sees it.
type peers struct{ *Host }

var _ transport.Handler = peers{}

// Hello is what this node says of itself.
func (p peers) Hello(target uint64) transport.Hello {
	h := p.identity.hello(target)
	h.Etcd, h.MemoryBytes = p.etcdAddresses()[p.config.Node], p.memoryBytes
	if m := p.Machine(); m != nil {
		h.Commands.Oldest = m.Version() // a release that does not know what is in the log by now is refused by name
	}
	return h
}

// Verify judges a peer, and records it while the cluster forms.
func (p peers) Verify(h transport.Hello) error {
	err := p.identity.verify(h)
	if r := (*transport.Refusal)(nil); errors.As(err, &r) {
		p.refusals.log(r)
		if r.Code == transport.RefusedUnknown {
			p.acquaintances.note(&h, false)
		}
	}
	if err == nil {
		p.acquaintances.note(&h, true)
		p.formation.retryNow(h)
		p.queue.push(cluster.Event{Kind: cluster.EventMemberMemory, Peer: h.Node, Index: h.MemoryBytes})
		p.queue.push(cluster.Event{Kind: cluster.EventMemberVersion, Peer: h.Node, Index: h.Commands.Newest})
		if p.identity.newGuest() {
			p.work.Go(p.connect) // not here: a link that connect ends may be waiting for this very answer
		}
	}
	return err
}

// Refused follows handshakes that this node began. It ends a node that joins and finds that the cluster knows another instance under its
// id, since it has lost its directory; and a node that was removed: that is final, since ids are not used again, and nobody will talk to it.
func (p peers) Refused(peer uint64, r *transport.Refusal) {
	if r.Node != p.config.Node {
		return
	}
	lost := r.Code == transport.RefusedInstance && len(p.Status().Membership.Members) == 0
	if lost || r.Code == transport.RefusedRemoved {
		p.fail(r)
	}
}

func (p peers) Receive(_ uint64, messages []*raftpb.Message) { p.queue.receive(messages) }

func (p peers) Unreachable(peer uint64) {
	p.queue.push(cluster.Event{Kind: cluster.EventUnreachable, Peer: peer})
}

func (p peers) Ended(peer uint64) {
	p.queue.push(cluster.Event{Kind: cluster.EventUnreachable, Peer: peer, Failed: true})
}

func (p peers) Answered(replies []cluster.Reply) { p.queue.answer(replies) }

// forwarded is a request of another node's client.
type forwarded struct {
	request server.Request
	id      uint64
	answers *transport.Answers
}

func (f *forwarded) answer(r cluster.Reply) {
	r.ID = f.id
	f.answers.Answer(r)
}

func forwardedDone(r *server.Request) { r.Caller.(*forwarded).answer(r.Reply) }

// requestKinds are the replica's names of what a forwarded request asks for.
var requestKinds = [...]replica.Kind{
	transport.CallWrite: replica.Write, transport.CallChangeMember: replica.ChangeMember, transport.CallTransfer: replica.Transfer,
}

// Forwarded takes requests of other nodes in.
func (p peers) Forwarded(_ uint64, calls []transport.Call, answers *transport.Answers) {
	requests := make([]*server.Request, 0, len(calls))
	for i := range calls {
		c := &calls[i]
		f := &forwarded{id: c.ID, answers: answers}
		r := replica.Request{Kind: requestKinds[c.Kind], Change: &c.Change, Peer: c.Peer}.Received(p.Now(), int64(c.Timeout))
		if c.Kind != transport.CallWrite {
			p.queue.call(r, f.answer)
			continue
		}
		f.request = server.Request{Kind: server.Write, Command: *c.Command, DeadlineNanos: r.Deadline, NoForward: r.Stays, Done: forwardedDone, Caller: f,
			Trace: p.tracer.Forwarded(c.Trace.Parent, c.Trace.State)}
		requests = append(requests, &f.request)
	}
	p.queue.submit(requests)
}

// refusalLog limits the lines about refused peers, for each of them: one that is not a member connects again every second.
type refusalLog struct {
	host *Host

	mu    sync.Mutex
	peers map[uint64]*loglimit.Limiter
}

// refusalsMax bounds the peers that are remembered.
const refusalsMax = 1024

// refusalEvery is how often the same refusal is logged.
const refusalEvery = 30 * time.Second

func (l *refusalLog) log(r *transport.Refusal) {
	l.mu.Lock()
	defer l.mu.Unlock()
	limit := l.peers[r.Node]
	if limit == nil {
		if len(l.peers) >= refusalsMax {
			clear(l.peers)
		}
		limit = &loglimit.Limiter{Every: refusalEvery}
		l.peers[r.Node] = limit
	}
	if _, ok := limit.Admit(time.Now(), r.Text); ok {
		l.host.log.Error("refused a peer", "peer", r.Node, "error", r.Error())
	}
}

// connect gives the transport the peers as they are now.
func (h *Host) connect() {
	h.connecting.Lock()
	defer h.connecting.Unlock()
	h.transport.SetPeers(h.identity.addresses())
}
