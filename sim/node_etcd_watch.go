package sim

import (
	"maps"
	"slices"

	"github.com/lockstepdb/lockstep/cluster/etcd"
	"github.com/lockstepdb/lockstep/cluster/watch"
	"github.com/lockstepdb/lockstep/kv"
	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
)

// etcdStream drives etcd.Watches as the real watch service does. All etcd watchers of a process
// share one stream, as if they connected through a proxy.
type etcdStream struct {
	p           *process
	incarnation uint64
	watches     *etcd.Watches
	streams     map[int64]*watchStream
	interrupted bool
}

// etcdWatch is one watch within an etcdStream.
type etcdWatch struct {
	request *pb.WatchCreateRequest
	stream  *etcdStream // nil until the watch is created
	id      int64
}

// etcdStream returns the stream that new watches join.
func (p *process) etcdStream() *etcdStream {
	e := p.watchServer.etcd
	if e == nil || e.interrupted {
		e = &etcdStream{p: p, incarnation: p.incarnation, streams: map[int64]*watchStream{}}
		e.watches, p.watchServer.etcd = etcd.NewWatches(e), e
	}
	return e
}

// request simulates a client's request on the stream by calling the function handle later. The
// parameter after is the delay in nanoseconds, which is extended while the process is paused or the
// stream has a progress request pending.
func (e *etcdStream) request(after int64, handle func()) {
	e.p.w.after(after, func(*World, *event) {
		switch {
		case !e.p.isRunning(e.incarnation):
		case e.p.paused > 0 || e.watches.Waits():
			e.request(pausePollNanos, handle)
		default:
			handle()
		}
	}, 0, 0, nil)
}

// sendAsEtcd passes a batch from the watch hub to the etcd stream. The first batch creates the
// watch.
func (s *watchStream) sendAsEtcd(b *watch.Batch) {
	switch e := s.etcd.stream; {
	case e == nil:
		e = s.node.etcdStream()
		e.request(0, func() { e.begin(s, b) })
	case b.Compacted != 0:
		e.watches.Compacted(s.etcd.id)
	default:
		e.watches.Take(s.etcd.id, b)
		if random := e.p.watchServer.random; len(b.Changes) > 0 && random.Below(8) == 0 && !e.p.w.healed {
			e.request(random.Between(0, 100_000_000), e.watches.RequestProgress)
		}
	}
}

func (e *etcdStream) begin(s *watchStream, first *watch.Batch) {
	if s.broken || e.interrupted {
		s.drop()
		return
	}
	id, refusal := e.watches.ChooseID(s.etcd.request)
	if refusal != "" {
		e.p.w.fail("watch", "n%d refuses a watch of %s: %s", e.p.number, s.watcher.subject(), refusal)
		return
	}
	s.etcd.stream, s.etcd.id, e.streams[id] = e, id, s
	if e.watches.Begin(id, s.etcd.request, first.Revision); first.Compacted != 0 {
		e.watches.Compacted(id)
	}
}

// cancel asks the stream to end the watch.
func (w *etcdWatch) cancel() {
	w.stream.request(0, func() { w.stream.watches.Cancel(w.id, "") })
}

func (e *etcdStream) Machine() *kv.Machine          { return e.p.machine }
func (e *etcdStream) WithMemory(_ int, send func()) { send() }
func (e *etcdStream) Ready(id int64)                { e.streams[id].scheduleReady() }

func (e *etcdStream) Header(revision uint64) *pb.ResponseHeader {
	return &pb.ResponseHeader{Revision: int64(revision) + 1}
}

// Send delivers a response to its watcher. A response to a progress request goes to all watchers,
// as in clientv3.
func (e *etcdStream) Send(r *pb.WatchResponse) {
	for _, id := range slices.Sorted(maps.Keys(e.streams)) {
		if s := e.streams[id]; !s.broken && (r.WatchId == id || r.WatchId == -1) {
			s.transmit(batchOf(r))
		}
	}
}

func (e *etcdStream) Ask(id int64) {
	e.p.watchServer.hub.Ask(e.streams[id].number)
	e.p.serveWatchers()
}

func (e *etcdStream) Cancel(id int64) {
	e.streams[id].leaveHub()
	delete(e.streams, id)
}

func (e *etcdStream) Interrupt() {
	e.interrupted = true
	for _, id := range slices.Sorted(maps.Keys(e.streams)) {
		e.streams[id].drop()
	}
}
