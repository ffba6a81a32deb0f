package sim

import (
	"errors"
	"fmt"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
)

// useLease grants a lease if the controller has none. Otherwise it renews the lease, asks for its
// time to live, or revokes it.
func (c *controller) useLease() {
	id, reference := c.lease, &c.w.checks.model
	if id == 0 {
		c.grant()
		return
	}
	existed, began := reference.Lease(uint64(id)) != nil, reference.Settings.Millis
	checkExistence := func(exists bool) (wrong string) {
		switch {
		case exists && !existed:
			return fmt.Sprintf("lease %d exists, and by the log it ended before the call", id)
		case !exists && reference.Lease(uint64(id)) != nil:
			return fmt.Sprintf("lease %d has ended, and by the log it exists", id)
		case !exists:
			c.lease = 0
		}
		return ""
	}
	switch n := c.random.Below(5); {
	case n < 2:
		r := &pb.LeaseKeepAliveResponse{}
		c.send("LeaseKeepAlive", &pb.LeaseKeepAliveRequest{ID: id}, r, func(err error) string {
			if err != nil {
				return ""
			}
			if l := reference.Lease(uint64(id)); l != nil && r.TTL > 0 && l.Expiry < began+l.TTL {
				return fmt.Sprintf("lease %d is renewed for %d ms after log time %d, and by the log it ends at %d",
					id, l.TTL, began, l.Expiry)
			}
			return checkExistence(r.TTL > 0)
		})
	case n < 4:
		r := &pb.LeaseTimeToLiveResponse{}
		c.send("LeaseTimeToLive", &pb.LeaseTimeToLiveRequest{ID: id}, r, func(err error) string {
			if err != nil {
				return ""
			}
			return checkExistence(r.TTL >= 0)
		})
	default:
		c.send("LeaseRevoke", &pb.LeaseRevokeRequest{ID: id}, &pb.LeaseRevokeResponse{}, func(err error) string {
			if err != nil && !errors.Is(err, rpctypes.ErrGRPCLeaseNotFound) {
				return ""
			}
			return checkExistence(false)
		})
	}
}

func (c *controller) grant() {
	q, r := &pb.LeaseGrantRequest{TTL: c.random.Between(1, 10)}, &pb.LeaseGrantResponse{}
	c.send("LeaseGrant", q, r, func(err error) string {
		c.lease = r.ID
		if l := c.w.checks.model.Lease(uint64(r.ID)); l != nil && (r.TTL < q.TTL || l.TTL < uint64(q.TTL)*1000) {
			return fmt.Sprintf("a lease of %d s is granted for %d s, and by the log for %d ms", q.TTL, r.TTL, l.TTL)
		}
		return ""
	})
}

// isExpiredKeepAlive reports whether r answers a keep-alive of a lease that does not exist. As in
// etcd, its header has the node's local revision, which may be stale.
func isExpiredKeepAlive(r etcdResponse) bool {
	renewal, ok := r.(*pb.LeaseKeepAliveResponse)
	return ok && renewal.TTL == 0
}
