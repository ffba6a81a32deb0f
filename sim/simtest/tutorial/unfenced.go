package main

import (
	"context"
	"strconv"

	"github.com/lockstepdb/lockstep/cluster/client/portable"
)

// nextUnfenced returns an invoice number that no other call returns. It has a bug.
func nextUnfenced(ctx context.Context, c *portable.Client) (int, error) {
	lease, err := lock(ctx, c)
	if err != nil {
		return 0, err
	}
	defer lease.Revoke(ctx)
	n, err := lastNumber(ctx, c)
	if err != nil {
		return 0, err
	}
	if err := lease.Err(); err != nil { // is the lock still held?
		return 0, err
	}
	_, err = c.Put(ctx, counterKey, []byte(strconv.Itoa(n+1)))
	return n + 1, err
}
