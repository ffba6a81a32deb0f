package kubeload

import (
	"context"
	"errors"
	"fmt"
	"strconv"
	"sync/atomic"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/mvccpb"
	"google.golang.org/grpc"
)

// watcher is one watch of a prefix, on a stream of its own. It verifies each event against the
// previous one of the same object, and records its delay.
type watcher struct {
	name     string      // of the resource
	of       *collection // empty for an idle resource
	stream   pb.Watch_WatchClient
	revision atomic.Int64 // of the last event or progress notification

	// These fields belong to the goroutine that receives.
	objects           []watchedObject
	delays            latencies
	progressResponses int
	expiring          bool // the last event was an expiry, whose revision may have further events
}

// watchedObject is what a watcher knows of an object.
type watchedObject struct {
	revision int64 // 0 if it is absent
	stamp    stamp
	events   int
}

// newWatcher returns a watcher that knows the objects of c, which are those at the given revision.
func newWatcher(name string, c *collection, revision int64) *watcher {
	w := &watcher{name: name, of: c, objects: make([]watchedObject, len(c.objects))}
	w.revision.Store(revision)
	for i := range c.objects {
		w.objects[i] = watchedObject{revision: c.objects[i].revision, stamp: initialStamp(i)}
	}
	return w
}

// open starts the watch, which lasts until ctx ends.
func (w *watcher) open(ctx context.Context, c *grpc.ClientConn) (err error) {
	if w.stream, err = pb.NewWatchClient(c).Watch(ctx); err != nil {
		return err
	}
	q := &pb.WatchCreateRequest{StartRevision: w.revision.Load() + 1, PrevKv: true, ProgressNotify: true}
	q.Key, q.RangeEnd = rangeOf(prefixOf(w.name))
	// If a send fails, Recv returns the reason.
	_ = w.stream.Send(&pb.WatchRequest{RequestUnion: &pb.WatchRequest_CreateRequest{CreateRequest: q}})
	r, err := w.stream.Recv()
	if err == nil && r.Canceled {
		err = errors.New(r.CancelReason)
	}
	return err
}

func (w *watcher) requestProgress() {
	// If a send fails, receive returns the reason.
	_ = w.stream.Send(&pb.WatchRequest{
		RequestUnion: &pb.WatchRequest_ProgressRequest{ProgressRequest: &pb.WatchProgressRequest{}},
	})
}

// receive verifies responses until the stream ends or one is wrong. It records the delays of the
// writes that were due from warmup on; all times count from start.
func (w *watcher) receive(start time.Time, warmup time.Duration) error {
	for {
		r, err := w.stream.Recv()
		if err == nil {
			err = w.take(r, time.Since(start), warmup)
		}
		if err != nil {
			return err
		}
	}
}

func (w *watcher) take(r *pb.WatchResponse, now, warmup time.Duration) error {
	switch {
	case r.CompactRevision != 0:
		return fmt.Errorf("the store canceled it, because revision %d is compacted", w.revision.Load()+1)
	case r.Canceled:
		return fmt.Errorf("the store canceled it: %s", r.CancelReason)
	case len(r.Events) == 0:
		w.progressResponses++
		w.revision.Store(max(w.revision.Load(), r.GetHeader().GetRevision()))
	}
	w.expiring = false // a revision is never split over responses
	for _, e := range r.Events {
		s, err := w.verify(e)
		if err != nil {
			return fmt.Errorf("the event of %q at revision %d %w",
				e.GetKv().GetKey(), e.GetKv().GetModRevision(), err)
		}
		if e.Type == mvccpb.Event_PUT && s.due >= warmup {
			w.delays.add(s, now)
		}
	}
	return nil
}

// verify checks an event and applies it to w.objects. It returns the stamp of a put. The error is
// the predicate of a sentence about the event.
func (w *watcher) verify(e *mvccpb.Event) (s stamp, _ error) {
	key, revision, deleted := e.GetKv().GetKey(), e.GetKv().GetModRevision(), e.Type == mvccpb.Event_DELETE
	number, err := strconv.Atoi(string(key[max(0, len(key)-keyDigits):]))
	if err != nil || number < 0 || number >= len(w.objects) {
		return s, errors.New("has a key that was not written")
	}
	if last := w.revision.Load(); revision < last || revision == last && !(w.expiring && deleted) {
		return s, fmt.Errorf("is repeated or out of order: it follows revision %d", last)
	}
	o := &w.objects[number]
	if previous := e.GetPrevKv().GetModRevision(); previous != o.revision {
		return s, fmt.Errorf("has the previous revision %d instead of %d: an event or a previous value is missing",
			previous, o.revision)
	}
	previous, intact := w.of.parseValue(e.GetPrevKv().GetValue())
	if o.revision != 0 && (!intact || previous != o.stamp) {
		return s, errors.New("has a wrong previous value")
	}
	if o.revision = 0; !deleted {
		if s, intact = w.of.parseValue(e.GetKv().GetValue()); !intact {
			return s, errors.New("has a wrong value")
		}
		o.revision, o.stamp = revision, s
	}
	o.events++
	w.expiring = deleted && w.of.expires
	w.revision.Store(revision)
	return s, nil
}

// verifyComplete checks that no object's last event is missing, which verify cannot notice. The
// watcher must have passed the last write, and all objects that expire must have been deleted.
func (w *watcher) verifyComplete() error {
	for i, o := range w.objects {
		if o.events < w.of.objects[i].acknowledged || w.of.expires && o.revision != 0 {
			return fmt.Errorf("an event of %q is missing", w.of.key(i))
		}
	}
	return nil
}
