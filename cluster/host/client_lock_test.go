package host

import (
	"fmt"
	"regexp"
	"strconv"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/lockstepdb/lockstep/cluster/client"
	"github.com/lockstepdb/lockstep/cluster/client/recipes"
	"github.com/lockstepdb/lockstep/kv/kvpb"
)

// Clients of the recipe and of etcd's Lock service take turns in a long queue, and the recipe reads
// a few keys for each waiter.
func TestALockWaiterDoesNotReadItsQueue(t *testing.T) {
	const waiters, name = 100, "a/lock"
	etcd, ctx := newGroup(t, 1, nil).withEtcd().start().leader().locks(), t.Context()
	etcd.grantLeases(ctx, waiters)
	c := newClientWith(t, client.Config{}, etcd.config.GRPCAddress)
	keysRead := func() int {
		n, err := strconv.Atoi(regexp.MustCompile(`\nlockstep_range_keys_total (\d+)`).
			FindStringSubmatch(etcd.metrics())[1])
		require.NoError(t, err)
		return n
	}
	options := recipes.Options{TTL: time.Hour, Value: []byte("first")}
	first, err := recipes.Lock(ctx, c, name, options)
	require.NoError(t, err)

	order := make(chan int64, waiters)
	options.Value = nil
	options.Waiting = func(holder client.KeyValue) { assert.Equal(t, "first", string(holder.Value)) }
	var results []<-chan error
	for i := range int64(waiters) {
		results = append(results, etcd.inBackground(func() error {
			if i%10 == 5 {
				err := etcd.lock(ctx, i)
				order <- i
				etcd.unlock(ctx, i)
				return err
			}
			held, err := recipes.Lock(ctx, c, name, options)
			if err != nil {
				return err
			}
			order <- i
			return held.Release()
		}))
	}
	_, err = recipes.TryLock(ctx, c, name, options)
	require.EqualError(t, err, fmt.Sprintf("lockstep: the lock %q is held by first", name))

	// A transaction ignores the hint, since the log has no field for it.
	all := &kvpb.RangeRequest{QueueRevision: 1}
	all.Key, all.RangeEnd = kvpb.Bounds([]byte(name+"/"), nil, nil)
	read := &kvpb.TxnOperation{Operation: &kvpb.TxnOperation_Range{Range: all}}
	r, err := c.Transact(ctx, &kvpb.Transaction{Success: []*kvpb.TxnOperation{read}})
	require.NoError(t, err)
	require.Len(t, r.Results[0].GetRange().Items, waiters+1)

	require.Empty(t, order)
	require.NoError(t, first.Release())
	for i, result := range results {
		require.NoError(t, <-result)
		require.EqualValues(t, i, <-order)
	}
	require.Less(t, keysRead(), 10*waiters)
}
