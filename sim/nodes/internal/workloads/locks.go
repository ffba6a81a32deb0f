package workloads

import (
	"context"
	"encoding/json"
	"net/http"
	"strconv"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/concurrency"
)

const lockName = ownPrefix + "lock"

// runLocks lets programs take turns at one lock, with clientv3's own recipe or with the server's
// Lock service. They log in with a password. Each holder writes its fencing token, which must never
// decrease, and after the faults each program must get the lock again.
func (c *Clients) runLocks(ctx context.Context) {
	c.spawn(3, func(int) {
		config := etcdConfig(c.addresses(Admin))
		if config.DialTimeout = callTimeout; config.Token != "" {
			config.Username, config.Password, config.Token = Admin, config.Token, ""
		}
		h := newHTTPClient(c.addresses(Admin))
		defer h.Close()
		var etcd *clientv3.Client
		turn := func(ctx context.Context) (err error) {
			if etcd == nil {
				if etcd, err = clientv3.New(config); err != nil {
					return err
				}
			}
			return c.holdLock(ctx, etcd, h)
		}
		for pause(ctx, time.Second) {
			call, cancel := c.call(ctx)
			_ = turn(call) // during the faults, only the fencing tokens count
			cancel()
		}
		if c.eventually("locks", "a program can't get the lock", turn); etcd != nil {
			etcd.Close()
		}
	})
}

// holdLock acquires the lock, writes under it, and releases it.
func (c *Clients) holdLock(ctx context.Context, etcd *clientv3.Client, h *httpClient) error {
	session, err := concurrency.NewSession(etcd, concurrency.WithTTL(2), concurrency.WithContext(ctx))
	if err != nil {
		return err
	}
	defer session.Close() // that releases the lock, unless ctx has ended; the lease then expires
	var held struct{ Key []byte }
	if mutex := concurrency.NewMutex(session, lockName); pick(true, false) {
		err = mutex.Lock(ctx)
		held.Key = []byte(mutex.Key())
	} else {
		body, _ := json.Marshal(object{"name": []byte(lockName), "lease": session.Lease()})
		if body, err = h.fetch(ctx, http.MethodPost, h.at(0).Etcd, "/v3/lock/lock", body); err == nil {
			err = json.Unmarshal(body, &held)
		}
	}
	if err != nil {
		return err
	}
	own, err := etcd.Get(ctx, string(held.Key))
	if err != nil || len(own.Kvs) == 0 {
		return err
	}
	fence := own.Kvs[0].CreateRevision
	for range 2 {
		pause(ctx, 200*time.Millisecond)
		r, err := etcd.Txn(ctx).If(clientv3.Compare(clientv3.CreateRevision(string(held.Key)), "=", fence)).
			Then(clientv3.OpPut(lockName+"-fence", strconv.FormatInt(fence, 10), clientv3.WithPrevKV())).Commit()
		if err != nil || !r.Succeeded {
			return err
		}
		before := r.Responses[0].GetResponsePut().GetPrevKv().GetValue()
		if other, _ := strconv.ParseInt(string(before), 10, 64); other > fence {
			c.failf("locks", "the holder with fencing token %d wrote after the one with %d", fence, other)
		}
	}
	return nil
}
