package recipes

import (
	"bytes"
	"context"
	"iter"

	"github.com/lockstepdb/lockstep/cluster/client"
	"github.com/lockstepdb/lockstep/cluster/client/portable"
)

// Leadership is held by the winner of an election. Release resigns.
type Leadership struct{ Held }

// Campaign waits until this client is the leader. Other clients can read Options.Value, which may
// hold the leader's address, for example.
func Campaign(ctx context.Context, c *client.Client, name string, o Options) (Leadership, error) {
	h, err := Lock(ctx, c, name, o)
	return Leadership{h}, err
}

// Announce changes the leader's value. It fails with client.ErrLeaseLost if this client does not
// lead any more, or with client.ErrOtherCluster.
func (l Leadership) Announce(ctx context.Context, value []byte) error {
	r, err := l.client.Txn().If(l.Holds()).Then(client.OpPut(l.key, value, client.WithLease(l.lease.ID()))).Commit(ctx)
	if err == nil && !r.Succeeded {
		err = client.ErrLeaseLost
	}
	return err
}

// Leader returns the key of the current leader, or of the holder of the lock with that name. Its
// Value is Options.Value. Found is false if there is no leader.
func Leader(ctx context.Context, c *client.Client, name string) (client.KeyValue, error) {
	var first client.KeyValue
	hint := queueHint{revision: 1} // any revision selects the holder
	for item, err := range c.List(ctx, queuePrefix(name), hint) {
		if err != nil {
			return client.KeyValue{}, err
		}
		if isQueueEntry(queuePrefix(name), &item) && (!first.Found || item.CreateRevision < first.CreateRevision) {
			first = item
		}
	}
	return first, nil
}

// Observe yields the key of the election's current leader, in the form that the function Leader
// returns, and then again after each change. A leader that held office only briefly may be skipped.
// The sequence ends with the context's error, or with a permanent error.
func Observe(ctx context.Context, c *client.Client, name string) iter.Seq2[client.KeyValue, error] {
	return func(yield func(client.KeyValue, error) bool) {
		ctx, cancel := context.WithCancel(ctx)
		defer cancel()
		candidates, err := Follow(ctx, c, queuePrefix(name))
		if err != nil {
			yield(client.KeyValue{}, err)
			return
		}
		var last client.KeyValue
		for reported := false; ; reported = true {
			changed := candidates.Changed()
			first := holderOf(candidates)
			if err := candidates.Err(); err != nil {
				yield(client.KeyValue{}, err)
				return
			}
			if !reported || first.Found != last.Found || first.ModRevision != last.ModRevision ||
				!bytes.Equal(first.Key, last.Key) {
				if last = first; !yield(first, nil) {
					return
				}
			}
			_, _, _ = portable.Receive(context.WithoutCancel(ctx), portable.New(c), changed)
		}
	}
}

// holderOf returns the oldest key in a copy of a queue. It avoids Copy.All, which would copy and
// sort the queue at each change. Of several keys from one transaction, it returns the lowest.
func holderOf(queue *Copy) (first client.KeyValue) {
	queue.mu.RLock()
	defer queue.mu.RUnlock()
	for _, item := range queue.keys {
		isOlder := !first.Found || item.CreateRevision < first.CreateRevision ||
			(item.CreateRevision == first.CreateRevision && bytes.Compare(item.Key, first.Key) < 0)
		if isOlder && isQueueEntry(queue.prefix, &item) {
			first = item
		}
	}
	return first
}
