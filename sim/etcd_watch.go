package sim

import (
	"github.com/lockstepdb/lockstep/cluster/etcd"
	"github.com/lockstepdb/lockstep/cluster/watch"
	"github.com/lockstepdb/lockstep/kv"
	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/mvccpb"
)

// Watchers that follow the rules of etcd's clientv3. Package etcd translates their requests and events. Its stream, which joins many watchers, needs
// goroutines and is not run: here each watcher has a stream of its own, and a batch without changes is the response to a progress request.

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

// resumeAsEtcd returns the request for the next stream, and expects changes from its start revision on.
func (c *watcher) resumeAsEtcd() watch.Request {
	if start := c.etcd.StartRevision; start > 0 {
		c.next, c.had, c.clear = uint64(max(start-1, 1)), 0, 0
	}
	return etcd.WatchRequest(c.etcd)
}

// takeAsEtcd checks a batch as the events that it results in, and notes where clientv3 would resume.
func (c *watcher) takeAsEtcd(s *feed, b *watch.Batch, first bool) (wrong string) {
	q, header := c.etcd, int64(b.Revision)+1
	if first { // only its revision is sent on
		if q.StartRevision == 0 {
			q.StartRevision = header // not the next one: clientv3 gets this revision's events if its stream breaks now
		}
		return c.take(s, &watch.Batch{Revision: b.Revision}, true)
	}
	if s.held = append(s.held, b.Changes...); b.More { // a revision is never divided
		return ""
	}
	got := &watch.Batch{Revision: b.Revision}
	q.StartRevision = header + 1
	for _, e := range etcd.Events(s.held, q.PrevKv) {
		got.Changes = append(got.Changes, &kv.Change{KeyValue: *storeForm(e.Kv), Previous: storeForm(e.PrevKv), Deleted: e.Type == mvccpb.Event_DELETE})
		q.StartRevision = e.Kv.ModRevision + 1
	}
	s.held = nil
	return c.take(s, got, false)
}

// storeForm has those fields of a key that watchers check.
func storeForm(v *mvccpb.KeyValue) *kv.KeyValue {
	if v == nil {
		return nil
	}
	return &kv.KeyValue{Key: v.Key, Item: kv.Item{Value: v.Value, ModRevision: uint64(v.ModRevision - 1)}}
}
