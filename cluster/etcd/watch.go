package etcd

import (
	"context"
	"errors"
	"io"
	"slices"
	"sync"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	"google.golang.org/grpc"

	"github.com/lockstepdb/lockstep/cluster/outcome"
	"github.com/lockstepdb/lockstep/cluster/watch"
	"github.com/lockstepdb/lockstep/kv"
)

type watchService struct {
	pb.UnimplementedWatchServer
	*service
}

// watchStream drives the Watches of a gRPC stream. One goroutine handles the client's requests, one after the other, and each watcher has one that
// waits for its batches.
type watchStream struct {
	*service
	ctx    context.Context
	fail   context.CancelCauseFunc // ends the stream
	stream grpc.BidiStreamingServer[pb.WatchRequest, pb.WatchResponse]

	mu       sync.Mutex // guards sends, and what follows
	watches  *Watches
	open     map[int64]*subscription
	answered chan struct{} // closed when the progress request is; nil: none waits
}

// subscription is a watcher at the node.
type subscription struct {
	changes Watcher
	cancel  context.CancelFunc
	ready   chan struct{} // has room for one; closed when the watcher ends
}

// Watch serves all watches of a stream. It does not wait for its goroutines: only its return ends a send to a client that does not read.
func (s watchService) Watch(stream grpc.BidiStreamingServer[pb.WatchRequest, pb.WatchResponse]) error {
	ctx, fail := context.WithCancelCause(stream.Context())
	defer fail(nil)
	w := &watchStream{service: s.service, ctx: ctx, fail: fail, stream: stream, open: map[int64]*subscription{}}
	w.watches = NewWatches(w)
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
			w.catchUp(w.ctx)
			w.step(func() { w.watches.Cancel(q.CancelRequest.GetWatchId(), "") })
		case *pb.WatchRequest_ProgressRequest:
			w.reportProgress()
		}
	}
}

// step is the only way to use watches.
func (w *watchStream) step(do func()) {
	w.mu.Lock()
	defer w.mu.Unlock()
	do()
	if w.answered != nil && !w.watches.Waits() {
		close(w.answered)
		w.answered = nil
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
	var id int64
	var refusal string
	if w.step(func() { id, refusal = w.watches.ChooseID(q) }); refusal != "" {
		w.refuse(refusal)
		return
	}
	ctx, cancel := context.WithCancel(w.ctx)
	changes, after, err := w.subscribe(ctx, q)
	one := &subscription{changes: changes, cancel: cancel, ready: make(chan struct{}, 1)}
	if err != nil {
		cancel()
	}
	switch {
	case resumable(err):
		w.fail(w.interrupted(err))
		return
	case err != nil && reasonOf(err) != outcome.ReasonCompacted:
		w.refuse(Error(err).Error())
		return
	}
	w.step(func() {
		w.open[id] = one
		w.watches.Begin(id, q, after)
		if err != nil {
			w.watches.Compacted(id)
		} else {
			go w.follow(id, one)
		}
	})
}

func (w *watchStream) refuse(why string) {
	w.catchUp(w.ctx)
	w.step(func() { w.watches.Refuse(why) })
}

// silent says that a watch's filters leave no event. It still reports progress.
func silent(q *pb.WatchCreateRequest) bool {
	return slices.Contains(q.Filters, pb.WatchCreateRequest_NOPUT) && slices.Contains(q.Filters, pb.WatchCreateRequest_NODELETE)
}

// WatchRequest is a watch in the node's form.
func WatchRequest(q *pb.WatchCreateRequest) watch.Request {
	r := watch.Request{Key: q.Key, End: q.RangeEnd, Previous: q.PrevKv, Progress: q.ProgressNotify}
	r.NoPuts = slices.Contains(q.Filters, pb.WatchCreateRequest_NOPUT)
	r.NoDeletes = !r.NoPuts && slices.Contains(q.Filters, pb.WatchCreateRequest_NODELETE) // the node refuses both; see silent
	if q.StartRevision > 0 {
		r.From = uint64(max(q.StartRevision-1, 1))
	}
	r.AtFloor = q.StartRevision != 1 // 1 is before the store's first revision
	return r
}

// subscribe begins a watch at the node, and returns the revision after which it does.
func (w *watchStream) subscribe(ctx context.Context, q *pb.WatchCreateRequest) (Watcher, uint64, error) {
	if err := w.upgrade(ctx); err != nil {
		return nil, 0, err
	}
	changes, err := w.node.Watch(ctx, WatchRequest(q))
	if err != nil {
		return nil, w.Machine().Revision(), err
	}
	first, err := changes.Next()
	if err != nil {
		changes.Close()
		return nil, w.Machine().Revision(), err
	}
	return changes, first.Revision, nil
}

// resumable says whether another node, or this one later, continues a watch.
func resumable(err error) bool {
	switch reasonOf(err) {
	case outcome.ReasonNoLeader, outcome.ReasonStopping, outcome.ReasonNotLeader, outcome.ReasonDeadline, outcome.ReasonOverloaded, outcome.ReasonSuperseded, outcome.ReasonOutcomeUnknown:
		return true
	}
	return false
}

// interrupted is how a stream ends whose watches continue elsewhere. A client takes "no leader" for the end of its watches, and gets it only if it asked for that.
func (w *watchStream) interrupted(err error) error {
	if reasonOf(err) == outcome.ReasonNoLeader && requiresLeader(w.ctx) {
		return rpctypes.ErrGRPCNoLeader
	}
	return rpctypes.ErrGRPCStopped
}

// follow passes a watcher's batches on, until it ends.
func (w *watchStream) follow(id int64, one *subscription) {
	defer one.changes.Close()
	for {
		select {
		case _, open := <-one.ready:
			if !open {
				return
			}
		case <-w.ctx.Done():
			return
		}
		batch, err := one.changes.Next()
		if resumable(err) {
			w.fail(w.interrupted(err))
			return
		}
		w.step(func() {
			switch {
			case w.open[id] != one: // the client has canceled it
			case err == nil:
				w.watches.Take(id, batch)
			case reasonOf(err) == outcome.ReasonCompacted:
				w.watches.Compacted(id)
			default:
				w.watches.Cancel(id, Error(err).Error())
			}
		})
	}
}

// reportProgress returns when the response is sent, so that no watcher begins meanwhile.
func (w *watchStream) reportProgress() {
	w.catchUp(w.ctx)
	answered := make(chan struct{})
	w.step(func() {
		w.answered = answered
		w.watches.RequestProgress()
	})
	select {
	case <-answered:
	case <-w.ctx.Done():
	}
}

// The methods of WatchDriver are called within a step.

func (w *watchStream) Machine() *kv.Machine                      { return w.node.Machine() }
func (w *watchStream) Header(revision uint64) *pb.ResponseHeader { return w.header(revision) }
func (w *watchStream) Ready(id int64)                            { w.open[id].ready <- struct{}{} }
func (w *watchStream) Ask(id int64)                              { w.open[id].changes.Progress() }
func (w *watchStream) Interrupt()                                { w.fail(rpctypes.ErrGRPCStopped) }

func (w *watchStream) Cancel(id int64) {
	w.open[id].cancel()
	close(w.open[id].ready)
	delete(w.open, id)
}

func (w *watchStream) Send(r *pb.WatchResponse) {
	if w.ctx.Err() != nil {
		return
	}
	if err := w.stream.Send(r); err != nil {
		w.fail(err)
	}
}

func (w *watchStream) WithMemory(bytes int, send func()) {
	if release := w.node.ReserveEvents(w.ctx, bytes); release != nil {
		defer release()
		send()
	}
}
