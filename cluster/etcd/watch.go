package etcd

import (
	"bytes"
	"context"
	"errors"
	"io"
	"slices"
	"sort"
	"sync"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/mvccpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	"google.golang.org/grpc"

	"github.com/lockstepdb/lockstep/cluster/watch"
	"github.com/lockstepdb/lockstep/kv"
)

type watchService struct {
	pb.UnimplementedWatchServer
	*service
}

// watchStream has the watchers of one stream. One goroutine handles the client's requests, one after the other, and each watcher has one that sends its events.
//
// After a broken connection a client resumes from the header of the last response without events. So such a header is exact: a later revision would lose
// events, and an earlier one repeat them.
type watchStream struct {
	*service
	ctx    context.Context
	fail   context.CancelCauseFunc // ends the stream
	stream grpc.BidiStreamingServer[pb.WatchRequest, pb.WatchResponse]
	nextID int64 // of the goroutine that handles requests

	mu      sync.Mutex // guards sends, and what follows
	open    map[int64]*watcher
	barrier *barrier // nil unless a progress request waits
}

// watcher sends the changes of one range.
type watcher struct {
	id      int64
	request *pb.WatchCreateRequest
	changes Watcher
	cancel  context.CancelFunc
	silent  bool // its filters leave no event
	atFloor bool // it began at the compacted revision
	awaited bool // by the barrier; guarded by watchStream.mu
}

// barrier answers a progress request. The one response counts for all watchers, so each sends its events up to the revision, and none after it until all have.
type barrier struct {
	revision uint64
	awaited  int           // watchers that have not reached it
	passed   chan struct{} // closed when the response is sent
}

// noWatcher is the id in responses that are about all watchers, or about one that was refused.
const noWatcher = -1

// Watch serves all watches of a stream. It does not wait for its goroutines: only its return ends a send to a client that does not read.
func (s watchService) Watch(stream grpc.BidiStreamingServer[pb.WatchRequest, pb.WatchResponse]) error {
	ctx, fail := context.WithCancelCause(stream.Context())
	defer fail(nil)
	w := &watchStream{service: s.service, ctx: ctx, fail: fail, stream: stream, open: map[int64]*watcher{}}
	go w.receive()
	select {
	case <-ctx.Done():
		if stream.Context().Err() != nil {
			return rpctypes.ErrGRPCWatchCanceled
		}
		return context.Cause(ctx)
	case <-s.node.Draining():
		return rpctypes.ErrGRPCStopped
	}
}

func (w *watchStream) receive() {
	for w.ctx.Err() == nil {
		q, err := w.stream.Recv()
		if errors.Is(err, io.EOF) {
			return // the client has no more requests, and its watches continue
		}
		if err != nil {
			w.fail(err)
			return
		}
		switch q := q.RequestUnion.(type) {
		case *pb.WatchRequest_CreateRequest:
			w.create(q.CreateRequest)
		case *pb.WatchRequest_CancelRequest:
			w.cancel(q.CancelRequest.GetWatchId())
		case *pb.WatchRequest_ProgressRequest:
			w.reportProgress()
		}
	}
}

// send ends the stream if it fails. The caller holds mu.
func (w *watchStream) send(r *pb.WatchResponse) {
	if w.ctx.Err() != nil {
		return
	}
	if err := w.stream.Send(r); err != nil {
		w.fail(err)
	}
}

// create begins a watch, or reports why not.
func (w *watchStream) create(q *pb.WatchCreateRequest) {
	if len(q.Key) == 0 {
		q.Key = []byte{0}
	}
	if q.StartRevision < 0 {
		w.refuse(rpctypes.ErrCompacted.Error())
		return
	}
	if err := w.node.Admit(w.ctx, q); err != nil {
		w.refuse(Error(err).Error()) // with gRPC's prefix: clients look for it
		return
	}
	if len(q.RangeEnd) > 0 && !bytes.Equal(q.RangeEnd, []byte{0}) && bytes.Compare(q.Key, q.RangeEnd) >= 0 {
		w.refuse("mvcc: watcher range is empty")
		return
	}
	id, free := w.chooseID(q.WatchId)
	if !free {
		w.refuse("mvcc: duplicate watch ID provided on the WatchStream")
		return
	}
	ctx, cancel := context.WithCancel(w.ctx)
	one := &watcher{id: id, request: q, cancel: cancel}
	revision, err := w.subscribe(ctx, one)
	if err != nil {
		cancel()
	}
	switch {
	case resumable(err):
		w.fail(w.interrupted(err))
		return
	case err != nil && reasonOf(err) != "COMPACTED":
		w.refuse(Error(err).Error())
		return
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	w.send(&pb.WatchResponse{Header: w.header(revision), WatchId: id, Created: true})
	if err != nil {
		w.send(w.compacted(id))
		return
	}
	w.open[id] = one
	go w.follow(one)
}

func (w *watchStream) refuse(why string) {
	w.catchUp(w.ctx)
	w.mu.Lock()
	defer w.mu.Unlock()
	w.send(&pb.WatchResponse{Header: w.now(), WatchId: noWatcher, Created: true, Canceled: true, CancelReason: why})
}

// chooseID returns the client's id for a watcher, or for 0 the next one.
func (w *watchStream) chooseID(id int64) (chosen int64, free bool) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if id != 0 {
		return id, w.open[id] == nil
	}
	for w.open[w.nextID] != nil {
		w.nextID++
	}
	w.nextID++
	return w.nextID - 1, true
}

// WatchRequest is a watch in the node's form.
func WatchRequest(q *pb.WatchCreateRequest) watch.Request {
	r := watch.Request{Key: q.Key, End: q.RangeEnd, Previous: q.PrevKv, Progress: q.ProgressNotify}
	r.NoPuts, r.NoDeletes = slices.Contains(q.Filters, pb.WatchCreateRequest_NOPUT), slices.Contains(q.Filters, pb.WatchCreateRequest_NODELETE)
	if q.StartRevision > 0 {
		r.From = uint64(max(q.StartRevision-1, 1))
		r.AtFloor = q.StartRevision > 1 // 1 is before the store's first revision
	}
	return r
}

// subscribe begins a watch at the node, and returns the revision for the header of the first response.
func (w *watchStream) subscribe(ctx context.Context, one *watcher) (revision uint64, err error) {
	if err := w.upgrade(ctx); err != nil {
		return 0, err
	}
	q := one.request
	r := WatchRequest(q)
	if r.NoPuts && r.NoDeletes { // the node refuses that, but such a watch still reports progress
		one.silent, r.NoDeletes = true, false
	}
	if one.changes, err = w.node.Watch(ctx, r); err != nil {
		return w.node.Machine().Revision(), err
	}
	one.atFloor = r.AtFloor && r.From <= w.node.Machine().Compacted()
	first, err := one.changes.Next()
	if err != nil {
		one.changes.Close()
	} else if q.StartRevision == 0 {
		return first.Revision, nil
	}
	return w.node.Machine().Revision(), err
}

// compacted ends a watch whose changes are gone. Clients watch again from the revision that it names, so it is the first one whose changes are there.
func (w *watchStream) compacted(id int64) *pb.WatchResponse {
	return &pb.WatchResponse{Header: w.bare(), WatchId: id, Canceled: true, CompactRevision: revisionOut(w.node.Machine().OldestChange())}
}

// resumable says whether another node, or this one later, continues a watch.
func resumable(err error) bool {
	switch reasonOf(err) {
	case "NO_LEADER", "STOPPING", "NOT_LEADER", "DEADLINE", "OVERLOADED", "SUPERSEDED", "OUTCOME_UNKNOWN":
		return true
	}
	return false
}

// interrupted is how a stream ends whose watches continue elsewhere. A client takes "no leader" for the end of its watches, and gets it only if it asked for that.
func (w *watchStream) interrupted(err error) error {
	if reasonOf(err) == "NO_LEADER" && requiresLeader(w.ctx) {
		return rpctypes.ErrGRPCNoLeader
	}
	return rpctypes.ErrGRPCStopped
}

func (w *watchStream) cancel(id int64) {
	w.catchUp(w.ctx)
	w.mu.Lock()
	defer w.mu.Unlock()
	if one := w.open[id]; one != nil {
		delete(w.open, id)
		one.cancel()
		w.send(&pb.WatchResponse{Header: w.now(), WatchId: id, Canceled: true})
	}
}

// follow sends what a watcher gets, until it ends.
func (w *watchStream) follow(one *watcher) {
	defer one.cancel()
	defer one.changes.Close()
	var changes []*kv.Change
	for {
		batch, err := one.changes.Next()
		if err != nil {
			w.ended(one, err)
			return
		}
		if one.silent && len(batch.Changes) > 0 && !w.awaits(one) {
			continue
		}
		if !one.silent {
			changes = append(changes, batch.Changes...)
		}
		if !batch.More { // even fragments wait for the rest of their revision: clientv3 drops any other response that comes between them
			w.deliver(one, changes, batch.Revision)
			changes = nil
		}
	}
}

func (w *watchStream) awaits(one *watcher) bool {
	w.mu.Lock()
	defer w.mu.Unlock()
	return one.awaited
}

// ended reports why a watch is over, unless the client ended it.
func (w *watchStream) ended(one *watcher, err error) {
	if resumable(err) {
		w.fail(w.interrupted(err))
		return
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.open[one.id] != one {
		return
	}
	delete(w.open, one.id)
	if reasonOf(err) == "COMPACTED" {
		w.send(w.compacted(one.id))
	} else {
		w.send(&pb.WatchResponse{Header: w.now(), WatchId: one.id, Canceled: true, CancelReason: Error(err).Error()})
	}
	w.arrive(one)
}

// deliver sends changes, with which the watcher has everything up to a revision.
func (w *watchStream) deliver(one *watcher, changes []*kv.Change, revision uint64) {
	w.mu.Lock()
	defer w.mu.Unlock()
	for b := w.barrier; b != nil && w.open[one.id] == one; b = w.barrier {
		before := sort.Search(len(changes), func(i int) bool { return changes[i].ModRevision > b.revision })
		w.sendEvents(one, changes[:before], min(revision, b.revision))
		if revision < b.revision {
			one.changes.Progress()
			return
		}
		w.arrive(one)
		if changes = changes[before:]; len(changes) == 0 {
			return
		}
		w.mu.Unlock()
		passed := w.await(b)
		w.mu.Lock()
		if !passed {
			return
		}
	}
	switch {
	case w.open[one.id] != one:
	case len(changes) > 0:
		w.sendEvents(one, changes, revision)
	case one.request.ProgressNotify && one.hasStarted(revision):
		w.send(&pb.WatchResponse{Header: w.header(revision), WatchId: one.id})
	}
}

// hasStarted says that the watcher does not wait for a later revision. Progress would have its client resume before that.
func (w *watcher) hasStarted(revision uint64) bool {
	return w.request.StartRevision <= revisionOut(revision)
}

// events at the compacted revision have no previous values, as in etcd: those were compacted.
func (w *watcher) events(changes []*kv.Change) []*mvccpb.Event {
	events := Events(changes, w.request.PrevKv)
	for i := 0; w.atFloor && i < len(events) && events[i].Kv.ModRevision == w.request.StartRevision; i++ {
		events[i].PrevKv = nil
	}
	return events
}

// sendEvents sends one response, or its fragments. The caller holds mu.
func (w *watchStream) sendEvents(one *watcher, changes []*kv.Change, revision uint64) {
	for len(changes) > 0 {
		n := len(changes)
		if one.request.Fragment {
			n = fragmentLength(changes)
		}
		w.send(&pb.WatchResponse{Header: w.header(revision), WatchId: one.id, Events: one.events(changes[:n]), Fragment: n < len(changes)})
		changes = changes[n:]
	}
}

// reportProgress returns when the response is sent, so that no watcher begins meanwhile. As in etcd there is none without watchers, or while one has not started.
func (w *watchStream) reportProgress() {
	w.catchUp(w.ctx)
	if b := w.raiseBarrier(); b != nil {
		w.await(b)
	}
}

func (w *watchStream) raiseBarrier() *barrier {
	w.mu.Lock()
	defer w.mu.Unlock()
	m := w.node.Machine()
	revision := m.Revision() // under mu: nothing later has been sent
	if len(w.open) == 0 || m.Released() {
		return nil
	}
	for _, one := range w.open {
		if !one.hasStarted(revision) {
			return nil
		}
	}
	w.barrier = &barrier{revision: revision, awaited: len(w.open), passed: make(chan struct{})}
	for _, one := range w.open {
		one.awaited = true
		one.changes.Progress()
	}
	return w.barrier
}

// arrive counts a watcher that has reached the barrier or ended, and responds after the last one. The caller holds mu.
func (w *watchStream) arrive(one *watcher) {
	if !one.awaited {
		return
	}
	one.awaited = false
	if w.barrier.awaited--; w.barrier.awaited == 0 {
		w.send(&pb.WatchResponse{Header: w.header(w.barrier.revision), WatchId: noWatcher})
		close(w.barrier.passed)
		w.barrier = nil
	}
}

func (w *watchStream) await(b *barrier) (passed bool) {
	select {
	case <-b.passed:
		return true
	case <-w.ctx.Done():
		return false
	}
}
