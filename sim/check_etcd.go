package sim

import (
	"fmt"
	"slices"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
)

// etcdObject is a key as etcd's clients see it. The zero value is an absent key.
type etcdObject struct {
	key, value                 string
	created, modified, version int64
}

// committedRevision returns the store's revision after the committed log, in etcd's numbering.
func (c *controller) committedRevision() int64 { return int64(c.w.checks.model.Summary().Revision) + 1 }

// objectAt returns a key's state at a revision in etcd's numbering, according to the reference
// model.
func (c *controller) objectAt(key string, revision int64) etcdObject {
	if h := c.w.checks.model.Keys[key]; h != nil {
		for _, s := range slices.Backward(h.Versions) {
			switch {
			case int64(s.Revision) >= revision:
			case s.Exists:
				return etcdObject{
					key, string(s.Item.Value), int64(s.Item.CreateRevision) + 1, int64(s.Item.ModRevision) + 1,
					int64(s.Item.Version),
				}
			default:
				return etcdObject{}
			}
		}
	}
	return etcdObject{}
}

// checkRange describes how a response differs from the reference model at a revision, or returns
// "". It also updates the controller's known mod revisions.
func (c *controller) checkRange(q *pb.RangeRequest, r *pb.RangeResponse, revision int64) string {
	var want, got []etcdObject
	for _, key := range objectKeys {
		if key == string(q.Key) || key > string(q.Key) && key < string(q.RangeEnd) {
			o := c.objectAt(key, revision)
			if c.known[key] = o.modified; o.modified != 0 {
				want = append(want, o)
			}
		}
	}
	count := int64(len(want))
	more := q.Limit > 0 && count > q.Limit
	if more {
		want = want[:q.Limit]
	}
	for _, v := range r.GetKvs() {
		got = append(got, etcdObject{string(v.Key), string(v.Value), v.CreateRevision, v.ModRevision, v.Version})
	}
	if !slices.Equal(got, want) || r.GetCount() != count || r.GetMore() != more {
		return fmt.Sprintf("at revision %d it reads %+v of %d (more: %t); by the log it is %+v of %d",
			revision, got, r.GetCount(), r.GetMore(), want, count)
	}
	return ""
}

// checkRefusals verifies, at the end of a run, that no write took effect that was reported to the
// controller as refused.
func (c *controller) checkRefusals() {
	for _, value := range c.refused {
		if index, ok := c.w.checks.model.WrittenAt[value]; ok {
			c.w.fail("etcd", "the write of %s by controller %d was reported as refused, and took effect at index %d",
				value, c.number, index)
		}
	}
}

// isRefusal reports whether an etcd client may conclude from err that its write has no effect. Some
// clients retry after any UNAVAILABLE.
func isRefusal(err error) bool {
	return status.Code(err) == codes.Unavailable ||
		slices.Contains([]error{
			rpctypes.ErrGRPCNotLeader, rpctypes.ErrGRPCRequestTooManyRequests, rpctypes.ErrGRPCNoSpace,
		}, err)
}
