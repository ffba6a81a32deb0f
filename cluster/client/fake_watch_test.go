package client

import (
	"bytes"
	"errors"
	"fmt"
	"sync"

	"github.com/lockstepdb/lockstep/kv"
	"github.com/lockstepdb/lockstep/kv/kvpb"
	"google.golang.org/genproto/googleapis/rpc/errdetails"
	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
)

// fakeWatches is what the nodes do with watches. Responses have two changes at most, so that
// transactions are divided.
type fakeWatches struct {
	mu     sync.Mutex
	breaks int // each stream breaks after this many responses; 0: none does
	denied bool
	begun  int
	// progress makes a stream report the revisions that changed only other keys.
	progress bool
}

func (w *fakeWatches) set(change func(*fakeWatches)) {
	w.mu.Lock()
	defer w.mu.Unlock()
	change(w)
}

// upgrade gives the store a history and leases.
func (f *fakeCluster) upgrade() {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.upgradeLocked()
}

func (f *fakeCluster) upgradeLocked() {
	if f.machine.Version() == 1 {
		limits := kv.DefaultLimits()
		limits.LeaseMillisMin = 1
		f.applyCommand(&kv.Command{Kind: kv.Upgrade, Limits: &limits, Version: 3})
	}
}

func refusedAs(code codes.Code, reason string, metadata map[string]string) error {
	st, err := status.New(code, "injected").
		WithDetails(&errdetails.ErrorInfo{Domain: "lockstep", Reason: reason, Metadata: metadata})
	if err != nil {
		return err
	}
	return st.Err()
}

func (n *fakeNode) Watch(q *kvpb.WatchRequest, stream grpc.ServerStreamingServer[kvpb.WatchResponse]) error {
	f := n.cluster
	n.serves.Add(1)
	f.watches.set(func(w *fakeWatches) { w.begun++ })
	f.mu.Lock()
	after := f.machine.Revision()
	if q.Revision > 0 {
		after = q.Revision - 1
	}
	reader, err := f.machine.Changes(after)
	f.mu.Unlock()
	for sent := 1; ; sent++ {
		var breaks int
		var denied, progress bool
		f.watches.set(func(w *fakeWatches) { breaks, denied, progress = w.breaks, w.denied, w.progress })
		var compacted *kv.CompactedError
		switch {
		case errors.As(err, &compacted):
			return refusedAs(codes.OutOfRange, "COMPACTED",
				map[string]string{"oldest_revision": fmt.Sprint(compacted.Oldest)})
		case denied:
			return refusedAs(codes.PermissionDenied, "PERMISSION_DENIED", nil)
		case breaks > 0 && sent > breaks:
			return status.Error(codes.Unavailable, "injected: the stream breaks")
		}
		r := &kvpb.WatchResponse{Revision: after}
		if sent > 1 {
			for r.Changes == nil {
				if stream.Context().Err() != nil {
					return stream.Context().Err()
				}
				f.mu.Lock()
				for len(r.Changes) < 2 && reader.Next() {
					after, r.More = reader.Revision(), !reader.Last()
					if key := reader.Key(); bytes.Equal(key, q.Key) || len(q.RangeEnd) > 0 &&
						bytes.Compare(key, q.Key) >= 0 && (q.RangeEnd[0] == 0 || bytes.Compare(key, q.RangeEnd) < 0) {
						r.Changes = append(r.Changes, changeOf(reader.Change(), q.Previous))
					}
				}
				err = reader.Err()
				if f.news == nil {
					f.news = make(chan struct{})
				}
				news := f.news
				f.mu.Unlock()
				if err != nil || (progress && after > r.Revision) {
					break
				}
				if r.Changes == nil {
					select {
					case <-news:
					case <-stream.Context().Done():
					}
				}
			}
			if r.Revision = after; r.More {
				r.Revision--
			}
		}
		if err == nil {
			if err := stream.Send(r); err != nil {
				return err
			}
		}
	}
}

func changeOf(c *kv.Change, previous bool) *kvpb.Change {
	of := func(one *kv.KeyValue) *kvpb.KeyValue {
		return &kvpb.KeyValue{
			Key: one.Key, Value: one.Value, CreateRevision: one.CreateRevision, ModRevision: one.ModRevision,
			Version: one.Version, Lease: one.Lease,
		}
	}
	out := &kvpb.Change{Item: of(&c.KeyValue), Deleted: c.Deleted}
	if previous && c.Previous != nil {
		out.Previous = of(c.Previous)
	}
	return out
}
