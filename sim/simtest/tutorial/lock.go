package main

import (
	"context"
	"errors"
	"strconv"
	"time"

	"github.com/lockstepdb/lockstep/cluster/client"
	"github.com/lockstepdb/lockstep/cluster/client/portable"
)

var lockKey, counterKey = []byte("invoices/lock"), []byte("invoices/last")

// lock waits for the lock. It is held until the lease is revoked or expires.
func lock(ctx context.Context, c *portable.Client) (*client.Lease, error) {
	lease, err := c.Grant(ctx, 2*time.Second)
	if err != nil {
		return nil, err
	}
	lease.KeepAlive()
	for {
		_, err := c.Put(ctx, lockKey, nil, client.IfAbsent(), client.WithLease(lease.ID()))
		if errors.Is(err, client.ErrCondition) { // another client has the lock
			if err = c.Sleep(ctx, 200*time.Millisecond); err == nil {
				continue
			}
		}
		if err != nil {
			return nil, errors.Join(err, lease.Revoke(ctx))
		}
		return lease, nil
	}
}

// lastNumber reads the last invoice number, which is 0 at first.
func lastNumber(ctx context.Context, c *portable.Client) (int, error) {
	item, err := c.Get(ctx, counterKey)
	if err != nil || !item.Found {
		return 0, err
	}
	c.Logf("read %s", item.Value)
	return strconv.Atoi(string(item.Value))
}
