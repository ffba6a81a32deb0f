package sim

import (
	"github.com/lockstepdb/lockstep/cluster/etcd"
	"github.com/lockstepdb/lockstep/cluster/watch"
	"github.com/lockstepdb/lockstep/kv"
	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/mvccpb"
	"google.golang.org/protobuf/proto"
)

// Watchers that follow the rules of etcd's clientv3. etcdStream serves them.

// etcdRequest is a watch as etcd's clients ask for it.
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

// resumeAsEtcd sets the request for the next stream, and expects changes from its start revision on.
func (c *watcher) resumeAsEtcd(s *feed) {
	if start := c.etcd.StartRevision; start > 0 {
		c.next, c.had, c.clear = uint64(max(start-1, 1)), 0, 0
	}
	s.request, s.etcd = etcd.WatchRequest(c.etcd), &etcdWatch{request: proto.CloneOf(c.etcd)}
}

// takeAsEtcd checks a response, and notes where clientv3 would resume.
func (c *watcher) takeAsEtcd(s *feed, b *watch.Batch, first bool) (wrong string) {
	switch q, header := c.etcd, int64(b.Revision)+1; {
	case first && q.StartRevision != 0:
		return "" // its header means nothing to the client
	case first:
		q.StartRevision = header // not the next one: clientv3 gets this revision's events if its stream breaks now
	case len(b.Changes) > 0:
		q.StartRevision = int64(b.Changes[len(b.Changes)-1].ModRevision) + 2
	default:
		q.StartRevision = header + 1
	}
	return c.take(s, b, first)
}

// lacksPrevious says that a change may come without the value before it, and does: etcd has none at the compacted revision.
func (s *feed) lacksPrevious(c *kv.Change) bool {
	return s.etcd != nil && c.Previous == nil && c.ModRevision == s.request.From && c.ModRevision <= s.node.w.checks.replay.settings.floor
}

// batchOf is a response in the form that watchers check.
func batchOf(r *pb.WatchResponse) *watch.Batch {
	if r.CompactRevision != 0 { // the last revision whose changes are gone; the store has no number for etcd's first
		return &watch.Batch{Compacted: uint64(max(r.CompactRevision-2, 1))}
	}
	b := &watch.Batch{Revision: uint64(r.Header.Revision - 1)}
	for _, e := range r.Events {
		b.Changes = append(b.Changes, &kv.Change{KeyValue: *storeForm(e.Kv), Previous: storeForm(e.PrevKv), Deleted: e.Type == mvccpb.Event_DELETE})
	}
	return b
}

// storeForm has those fields of a key that watchers check.
func storeForm(v *mvccpb.KeyValue) *kv.KeyValue {
	if v == nil {
		return nil
	}
	return &kv.KeyValue{Key: v.Key, Item: kv.Item{Value: v.Value, ModRevision: uint64(v.ModRevision - 1)}}
}
