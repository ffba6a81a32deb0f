package workloads

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"math/rand/v2"
	"net/http"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/lockstepdb/lockstep/cluster/client"
	"github.com/lockstepdb/lockstep/cluster/client/policy"
	"github.com/lockstepdb/lockstep/linearizability/history"
)

// leaseAPI is the calls on a lease, in one API.
type leaseAPI interface {
	// putWithTTL grants a lease, and attaches a key to it.
	putWithTTL(ctx context.Context, key string, ttl time.Duration) (lease uint64, err error)
	renew(ctx context.Context, lease uint64) error
	// leaseKeys returns the number of keys that are attached to a lease.
	leaseKeys(ctx context.Context, lease uint64) (int, error)
	revoke(ctx context.Context, lease uint64) error
}

func (c *Clients) openLeaseAPIs(caller string) (all []leaseAPI, closeAll func()) {
	a := c.addresses(caller)
	g, h, e, j := c.openGo(caller), newHTTPClient(a), newEtcdClient(a, false), newEtcdClient(a, true)
	return []leaseAPI{g, h, e, j}, func() { _ = errors.Join(g.Close(), h.Close(), e.Close(), j.Close()) }
}

// runLeases uses a random API for each call on a lease. Its key must exist until the TTL has passed
// since the last renewal was sent, and be gone after a revocation, or eventually.
func (c *Clients) runLeases(ctx context.Context) {
	c.spawn(1, func(int) {
		apis, closeAll := c.openLeaseAPIs(tenant)
		defer closeAll()
		kv := c.open(wayHTTP, tenant)
		defer kv.Close()
		try := func(f func(context.Context, leaseAPI) error) bool {
			call, cancel := c.call(ctx)
			defer cancel()
			return f(call, pick(apis...)) == nil
		}
		for n := 0; pause(ctx, 200*time.Millisecond); n++ {
			key, ttl, sent := fmt.Sprint(tenantPrefix, "lease-", n), pick(time.Second, 2*time.Second), time.Now()
			var lease uint64
			if !try(func(ctx context.Context, a leaseAPI) (err error) {
				lease, err = a.putWithTTL(ctx, key, ttl)
				return err
			}) {
				continue
			}
			mustLive := func() bool { return time.Since(sent) < ttl-ttl/policy.LeaseDrift }
			for range rand.N(4) {
				pause(ctx, ttl/2)
				now, keys := time.Now(), 0
				if try(func(ctx context.Context, a leaseAPI) error { return a.renew(ctx, lease) }) {
					sent = now
				}
				if try(func(ctx context.Context, a leaseAPI) (err error) {
					keys, err = a.leaseKeys(ctx, lease)
					return err
				}) && keys != 1 && mustLive() {
					c.failf("leases", "the lease of %s has %d keys, %v after a renewal for %v", key, keys, time.Since(sent), ttl)
				}
			}
			revoking := rand.N(2) == 0
			revoked := revoking && try(func(ctx context.Context, a leaseAPI) error { return a.revoke(ctx, lease) })
			try(func(ctx context.Context, _ leaseAPI) error {
				r, err := kv.Do(ctx, get(key), 0)
				if revoked && r.KeyRevision != 0 {
					c.failf("leases", "%s exists after its lease was revoked", key)
				} else if err == nil && r.KeyRevision == 0 && !revoking && mustLive() {
					c.failf("leases", "%s is gone, %v after a renewal for %v", key, time.Since(sent), ttl)
				}
				return err
			})
		}
		c.eventually("leases", "keys have not expired", func(ctx context.Context) error {
			r, err := kv.execute(ctx, transaction(onPrefix(history.Get, tenantPrefix+"lease-")), 0)
			if err == nil && r.Transaction.Results[0].Count > 0 {
				err = errors.New(r.Transaction.Results[0].Pairs[0].Key)
			}
			return err
		})
	})
}

func (g goClient) putWithTTL(ctx context.Context, key string, ttl time.Duration) (uint64, error) {
	if rand.N(2) == 0 {
		r, err := g.Put(ctx, []byte(key), nil, client.WithTTL(ttl))
		return r.Lease, err
	}
	lease, err := g.Grant(ctx, ttl)
	if err != nil {
		return 0, err
	}
	_, err = g.Put(ctx, []byte(key), nil, client.WithLease(lease.ID()))
	return lease.ID(), err
}

func (g goClient) renew(ctx context.Context, lease uint64) error {
	_, err := g.Renew(ctx, lease)
	return err
}

func (g goClient) leaseKeys(ctx context.Context, lease uint64) (int, error) {
	s, err := g.LeaseState(ctx, lease)
	return len(s.Keys), err
}

func (g goClient) revoke(ctx context.Context, lease uint64) error { return g.Revoke(ctx, lease) }

func (h *httpClient) putWithTTL(ctx context.Context, key string, ttl time.Duration) (uint64, error) {
	var granted struct {
		Lease uint64 `json:",string"`
	}
	body, err := h.fetch(ctx, http.MethodPost, h.at(0).HTTP, fmt.Sprint("/leases?ttl=", ttl), nil)
	if err == nil {
		err = json.Unmarshal(body, &granted)
	}
	if err == nil {
		_, err = h.fetch(ctx, http.MethodPut, h.at(0).HTTP, fmt.Sprintf("/v1/%s?lease=%d", key, granted.Lease), nil)
	}
	return granted.Lease, err
}

func (h *httpClient) renew(ctx context.Context, lease uint64) error {
	_, err := h.fetch(ctx, http.MethodPost, h.at(0).HTTP, fmt.Sprintf("/leases/%d/keep-alive", lease), nil)
	return err
}

func (h *httpClient) leaseKeys(ctx context.Context, lease uint64) (int, error) {
	var state struct{ Keys []any }
	body, err := h.fetch(ctx, http.MethodGet, h.at(0).HTTP, fmt.Sprint("/leases/", lease), nil)
	if err == nil {
		err = json.Unmarshal(body, &state)
	}
	return len(state.Keys), err
}

func (h *httpClient) revoke(ctx context.Context, lease uint64) error {
	_, err := h.fetch(ctx, http.MethodDelete, h.at(0).HTTP, fmt.Sprint("/leases/", lease), nil)
	return err
}

func (e *etcdClient) leases() pb.LeaseClient { return pb.NewLeaseClient(e.conn(0)) }

func (e *etcdClient) putWithTTL(ctx context.Context, key string, ttl time.Duration) (uint64, error) {
	r, err := e.leases().LeaseGrant(ctx, &pb.LeaseGrantRequest{TTL: int64(ttl.Seconds())})
	if err == nil {
		_, err = e.kv(0).Put(ctx, key, "", clientv3.WithLease(clientv3.LeaseID(r.ID)))
	}
	return uint64(r.GetID()), err
}

func (e *etcdClient) renew(ctx context.Context, lease uint64) error {
	stream, err := e.leases().LeaseKeepAlive(ctx)
	if err == nil {
		err = stream.Send(&pb.LeaseKeepAliveRequest{ID: int64(lease)})
	}
	if err != nil {
		return err
	}
	r, err := stream.Recv()
	if err == nil && r.TTL <= 0 {
		err = errors.New("the lease has expired")
	}
	return err
}

func (e *etcdClient) leaseKeys(ctx context.Context, lease uint64) (int, error) {
	r, err := e.leases().LeaseTimeToLive(ctx, &pb.LeaseTimeToLiveRequest{ID: int64(lease), Keys: true})
	return len(r.GetKeys()), err
}

func (e *etcdClient) revoke(ctx context.Context, lease uint64) error {
	_, err := e.leases().LeaseRevoke(ctx, &pb.LeaseRevokeRequest{ID: int64(lease)})
	return err
}
