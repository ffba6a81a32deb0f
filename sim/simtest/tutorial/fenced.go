package main

import (
	"context"
	"strconv"

	"github.com/lockstepdb/lockstep/cluster/client"
	"github.com/lockstepdb/lockstep/cluster/client/portable"
)

// nextFenced returns an invoice number that no other call returns.
func nextFenced(ctx context.Context, c *portable.Client) (int, error) {
	lease, err := lock(ctx, c)
	if err != nil {
		return 0, err
	}
	defer lease.Revoke(ctx)
	n, err := lastNumber(ctx, c)
	if err != nil {
		return 0, err
	}
	r, err := c.Txn().
		If(client.CompareLease(lockKey, "=", lease.ID())). // the fence
		Then(client.OpPut(counterKey, []byte(strconv.Itoa(n+1)))).
		Commit(ctx)
	if err == nil && !r.Succeeded {
		err = client.ErrLeaseLost
	}
	return n + 1, err
}
