package sim

import (
	"maps"
	"slices"

	"github.com/lockstepdb/lockstep/cluster/etcd"
	"github.com/lockstepdb/lockstep/cluster/watch"
	"github.com/lockstepdb/lockstep/kv"
	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
)

// etcdStream drives etcd.Watches, as the watch service does. All of etcd's watchers at a process share one, as if they came through a proxy.
type etcdStream struct {
	p           *process
	life        uint64
	watches     *etcd.Watches
	feeds       map[int64]*feed
	interrupted bool
}

// etcdWatch is a feed's part of an etcdStream.
type etcdWatch struct {
	request *pb.WatchCreateRequest
	stream  *etcdStream // nil until it has begun
	id      int64
}

// etcdStream returns the stream for new watchers.
func (p *process) etcdStream() *etcdStream {
	e := p.streams.etcd
	if e == nil || e.interrupted {
		e = &etcdStream{p: p, life: p.life, feeds: map[int64]*feed{}}
		e.watches, p.streams.etcd = etcd.NewWatches(e), e
	}
	return e
}

// request handles a request of the client, once the stream takes one.
func (e *etcdStream) request(after int64, handle func()) {
	e.p.w.later(after, func(*World, *task) {
		switch {
		case !e.p.up || e.p.life != e.life:
		case e.p.paused > 0 || e.watches.Waits():
			e.request(stillEvery, handle)
		default:
			handle()
		}
	}, 0, 0, nil)
}

// sendAsEtcd takes a batch of the hub.
func (s *feed) sendAsEtcd(b *watch.Batch) {
	switch e := s.etcd.stream; {
	case e == nil:
		e = s.node.etcdStream()
		e.request(0, func() { e.begin(s, b) })
	case b.Compacted != 0:
		e.watches.Compacted(s.etcd.id)
	default:
		e.watches.Take(s.etcd.id, b)
		if random := e.p.streams.random; len(b.Changes) > 0 && random.Below(8) == 0 && !e.p.w.ended {
			e.request(random.Between(0, 100_000_000), e.watches.RequestProgress)
		}
	}
}

func (e *etcdStream) begin(s *feed, first *watch.Batch) {
	if s.broken || e.interrupted {
		s.lose()
		return
	}
	id, refusal := e.watches.ChooseID(s.etcd.request)
	if refusal != "" {
		e.p.w.fail("watch", "n%d refuses a watch of %s: %s", e.p.number, s.watcher.subject(), refusal)
		return
	}
	s.etcd.stream, s.etcd.id, e.feeds[id] = e, id, s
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
func (e *etcdStream) Ready(id int64)                { e.feeds[id].awaitRoom() }

func (e *etcdStream) Header(revision uint64) *pb.ResponseHeader {
	return &pb.ResponseHeader{Revision: int64(revision) + 1}
}

// Send gives the response to a progress request to all watchers, as clientv3 does.
func (e *etcdStream) Send(r *pb.WatchResponse) {
	for _, id := range slices.Sorted(maps.Keys(e.feeds)) {
		if s := e.feeds[id]; !s.broken && (r.WatchId == id || r.WatchId == -1) {
			s.transmit(batchOf(r))
		}
	}
}

func (e *etcdStream) Ask(id int64) {
	e.p.streams.hub.Ask(e.feeds[id].number)
	e.p.serveWatchers()
}

func (e *etcdStream) Cancel(id int64) {
	e.feeds[id].leaveHub()
	delete(e.feeds, id)
}

func (e *etcdStream) Interrupt() {
	e.interrupted = true
	for _, id := range slices.Sorted(maps.Keys(e.feeds)) {
		e.feeds[id].lose()
	}
}
