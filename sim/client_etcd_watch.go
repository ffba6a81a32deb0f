package sim

import (
	"github.com/lockstepdb/lockstep/cluster/etcd"
	"github.com/lockstepdb/lockstep/cluster/watch"
	"github.com/lockstepdb/lockstep/kv"
	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/mvccpb"
	"google.golang.org/protobuf/proto"
)

// This file holds the client side of watchers that follow the rules of etcd's clientv3. etcdStream
// is the server side.

// etcdRequest converts a watch request to etcd's form.
func etcdRequest(r *watch.Request) *pb.WatchCreateRequest {
	q := &pb.WatchCreateRequest{Key: r.Key, RangeEnd: r.End, PrevKv: r.Previous, ProgressNotify: r.Progress}
	if r.From > 0 {
		q.StartRevision = int64(r.From) + 1
	}
	if r.NoPuts {
		q.Filters = append(q.Filters, pb.WatchCreateRequest_NOPUT)
	}
	if r.NoDeletes {
		q.Filters = append(q.Filters, pb.WatchCreateRequest_NODELETE)
	}
	return q
}

// resumeAsEtcd sets the request of a new stream, and makes the watcher expect changes from that
// request's start revision on.
func (c *watcher) resumeAsEtcd(s *watchStream) {
	if start := c.etcd.StartRevision; start > 0 {
		c.next, c.delivered, c.caughtUpTo = uint64(max(start-1, 1)), 0, 0
	}
	s.request, s.etcd = etcd.WatchRequest(c.etcd), &etcdWatch{request: proto.CloneOf(c.etcd)}
}

// checkEtcdBatch verifies that an etcd watch response holds the changes that the watcher expects,
// and records the revision at which etcd's Go client would resume. first is true for a stream's
// first response. checkEtcdBatch describes the violation, or returns "".
func (c *watcher) checkEtcdBatch(s *watchStream, b *watch.Batch, first bool) (wrong string) {
	switch q, header := c.etcd, int64(b.Revision)+1; {
	case first && q.StartRevision != 0:
		return "" // clientv3 ignores this header
	case first:
		// clientv3 resumes at the header's revision, not at the next one. If the stream breaks
		// here, the client therefore receives that revision's events.
		q.StartRevision = header
	case len(b.Changes) > 0:
		q.StartRevision = int64(b.Changes[len(b.Changes)-1].ModRevision) + 2
	default:
		q.StartRevision = header + 1
	}
	return c.checkBatch(s, b, first)
}

// lacksPrevious reports whether a change on an etcd watch has no previous value and is allowed to
// have none. etcd sends none for a change at the oldest readable revision, because the value before
// it is compacted.
func (s *watchStream) lacksPrevious(c *kv.Change) bool {
	return s.etcd != nil && c.Previous == nil && c.ModRevision == s.request.From &&
		c.ModRevision <= s.node.w.checks.model.Settings.Floor
}

// batchOf converts an etcd watch response to a watch.Batch, so that it can be checked like a native
// one.
func batchOf(r *pb.WatchResponse) *watch.Batch {
	// Compacted is the last revision whose changes are gone. It is at least 1, because the store
	// has no number for etcd's first revision.
	if r.CompactRevision != 0 {
		return &watch.Batch{Compacted: uint64(max(r.CompactRevision-2, 1))}
	}
	b := &watch.Batch{Revision: uint64(r.Header.Revision - 1)}
	for _, e := range r.Events {
		b.Changes = append(b.Changes, &kv.Change{
			KeyValue: *fromEtcdKeyValue(e.Kv), Previous: fromEtcdKeyValue(e.PrevKv),
			Deleted: e.Type == mvccpb.Event_DELETE,
		})
	}
	return b
}

// fromEtcdKeyValue converts the fields of a key that watchers check.
func fromEtcdKeyValue(v *mvccpb.KeyValue) *kv.KeyValue {
	if v == nil {
		return nil
	}
	return &kv.KeyValue{Key: v.Key, Item: kv.Item{Value: v.Value, ModRevision: uint64(v.ModRevision - 1)}}
}
