package main

import (
	"context"
	"fmt"
	"hash/crc32"
	"maps"
	"slices"
	"sync"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/mvccpb"
)

// quiet is how long etcd may take until it looks after watches that begin in the past; it does so every tenth of a second.
const quiet = 250 * time.Millisecond

// watches are all on one stream. Events are kept until they are compared: how many come in one message is up to the server.
type watches struct {
	stream   pb.Watch_WatchClient
	lockstep bool
	answers  chan *pb.WatchResponse // to requests that create or cancel

	mu        sync.Mutex
	creating  *pb.WatchCreateRequest
	open      map[int64]*watch
	events    map[int64][]string
	progress  int64   // the last that was reported for all
	compacted []int64 // watches that ended so
	failed    error   // valid once answers is closed
}

type watch struct {
	request *pb.WatchCreateRequest
	through int64 // its client would resume after this revision
}

func newWatches(ctx context.Context, at *node, lockstep bool) (*watches, error) {
	stream, err := pb.NewWatchClient(at.plain).Watch(ctx)
	if err != nil {
		return nil, err
	}
	w := &watches{stream: stream, lockstep: lockstep, answers: make(chan *pb.WatchResponse, 16), open: map[int64]*watch{}, events: map[int64][]string{}}
	go func() {
		for w.failed == nil {
			w.failed = w.receive()
		}
		close(w.answers)
	}()
	return w, nil
}

// receive takes a response with all its fragments.
func (w *watches) receive() error {
	r, err := w.stream.Recv()
	fragmented := r.GetFragment()
	for last := r; err == nil && last.Fragment; r.Events = append(r.Events, last.GetEvents()...) {
		if last, err = w.stream.Recv(); err == nil && last.WatchId != r.WatchId {
			err = fmt.Errorf("a response for watch %d between the fragments of %d", last.WatchId, r.WatchId)
		}
	}
	if err != nil {
		return err
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	id, revision := r.WatchId, r.Header.Revision
	switch {
	case r.Created:
		if start := w.creating.StartRevision; start > 0 {
			revision = start - 1
		}
		if !r.Canceled {
			w.open[id] = &watch{w.creating, revision}
		}
		w.answers <- r
	case r.CompactRevision != 0:
		if !w.lockstep {
			w.compacted = append(w.compacted, id)
		}
		w.note(id, "compacted at %d, canceled %t %q, header %d", r.CompactRevision, r.Canceled, r.CancelReason, revision)
		delete(w.open, id)
	case r.Canceled:
		delete(w.open, id)
		w.answers <- r
	case id == -1:
		w.progress = revision
		for id := range w.open {
			w.advance(id, revision+1, revision)
		}
	case len(r.Events) == 0:
		w.advance(id, revision+1, revision)
	default:
		last := r.Events[len(r.Events)-1].Kv.ModRevision
		w.advance(id, r.Events[0].Kv.ModRevision, last)
		if one := w.open[id]; revision < last || fragmented && one != nil && !one.request.Fragment {
			w.note(id, "events up to %d with header %d, fragments %t", last, revision, fragmented)
		}
		for _, e := range r.Events {
			w.note(id, "%v %s, before %s", e.Type, describe(e.Kv), describe(e.PrevKv))
		}
	}
	return nil
}

func (w *watches) note(id int64, format string, args ...any) {
	w.events[id] = append(w.events[id], fmt.Sprintf(format, args...))
}

// advance checks that a response of Lockstep divides no revision and does not set its watch back.
func (w *watches) advance(id, first, last int64) {
	switch one := w.open[id]; {
	case !w.lockstep:
	case one == nil:
		w.note(id, "a response for a watch that is not open")
	case first <= one.through:
		w.note(id, "a response that continues at %d, after one up to %d", first, one.through)
	default:
		one.through = last
	}
}

func describe(k *mvccpb.KeyValue) string {
	if k == nil {
		return "none"
	}
	return fmt.Sprintf("%q=%.24q (CRC %x) create %d mod %d version %d lease %d", k.Key, k.Value, crc32.ChecksumIEEE(k.Value), k.CreateRevision, k.ModRevision, k.Version, k.Lease)
}

// ask creates or cancels a watch.
func (w *watches) ask(ctx context.Context, q *pb.WatchRequest) (*pb.WatchResponse, error) {
	w.mu.Lock()
	w.creating = q.GetCreateRequest()
	w.mu.Unlock()
	_ = w.stream.Send(q) // receive gets the error
	select {
	case r := <-w.answers:
		if r == nil {
			return nil, w.failed
		}
		return r, nil
	case <-ctx.Done():
		return nil, ctx.Err()
	}
}

func (w *watches) requestProgress() {
	_ = w.stream.Send(&pb.WatchRequest{RequestUnion: &pb.WatchRequest_ProgressRequest{ProgressRequest: &pb.WatchProgressRequest{}}}) // receive gets the error
}

// awaitProgress asks Lockstep once. etcd drops the request while a watch catches up, or was compacted and not canceled.
func (w *watches) awaitProgress(ctx context.Context, revision int64) error {
	w.mu.Lock()
	w.progress = 0
	w.mu.Unlock()
	for round := 0; ctx.Err() == nil; round++ {
		if round == 0 || !w.lockstep && round%10 == 0 {
			w.requestProgress()
		}
		time.Sleep(2 * time.Millisecond)
		w.mu.Lock()
		reached, compacted := w.progress == revision, w.compacted
		w.compacted = nil
		w.mu.Unlock()
		for _, id := range compacted {
			if _, err := w.ask(ctx, cancelRequest(id)); err != nil {
				return err
			}
		}
		if reached {
			return nil
		}
	}
	return fmt.Errorf("no such progress (from Lockstep: %t)", w.lockstep)
}

// take moves the events so far.
func (w *watches) take(into map[int64][]string) {
	w.mu.Lock()
	defer w.mu.Unlock()
	for id, events := range w.events {
		into[id] = append(into[id], events...)
	}
	clear(w.events)
}

// settled waits until the events of both are the same. If Lockstep has reported progress, none of its own may follow. Different texts are the first difference.
func settled(ctx context.Context, etcd, lockstep *watches, complete bool) (events int, ofEtcd, ofLockstep string) {
	a, b := map[int64][]string{}, map[int64][]string{}
	for lockstep.take(b); ; time.Sleep(quiet / 10) {
		if etcd.take(a); !complete {
			lockstep.take(b)
		}
		if ofEtcd, ofLockstep = apart(a, b); ofEtcd == ofLockstep || ctx.Err() != nil {
			break
		}
	}
	for _, of := range a {
		events += len(of)
	}
	return events, ofEtcd, ofLockstep
}

// apart returns the first event of each that is not the same.
func apart(a, b map[int64][]string) (ofA, ofB string) {
	ids := slices.Concat(slices.Collect(maps.Keys(a)), slices.Collect(maps.Keys(b)))
	slices.Sort(ids)
	for _, id := range slices.Compact(ids) {
		for i := range max(len(a[id]), len(b[id])) {
			if ofA, ofB := at(a[id], i), at(b[id], i); ofA != ofB {
				place := fmt.Sprintf("watch %d, event %d since the last comparison: ", id, i)
				return place + ofA, place + ofB
			}
		}
	}
	return "", ""
}

func at(events []string, i int) string {
	if i < len(events) {
		return events[i]
	}
	return "none"
}
