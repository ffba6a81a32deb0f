package recipes

import (
	"bytes"
	"context"
	"iter"

	"github.com/lockstepdb/lockstep/cluster/client"
)

// Leadership is a won election. Release resigns.
type Leadership struct{ Held }

// Campaign waits until this client leads. Options.Value is what the others read of it, such as its address.
func Campaign(ctx context.Context, c *client.Client, name string, o Options) (Leadership, error) {
	h, err := Lock(ctx, c, name, o)
	return Leadership{h}, err
}

// Announce changes the leader's value. It fails with client.ErrLeaseLost if this client does not lead any more.
func (l Leadership) Announce(ctx context.Context, value []byte) error {
	r, err := l.client.Txn().If(l.Holds()).Then(client.OpPut(l.key, value, client.WithLease(l.lease.ID()))).Commit(ctx)
	if err == nil && !r.Succeeded {
		err = client.ErrLeaseLost
	}
	return err
}

// Leader reads who leads, or who holds the lock with the name. Its Value is Options.Value; Found is false if there is none.
func Leader(ctx context.Context, c *client.Client, name string) (client.KeyValue, error) {
	var first client.KeyValue
	for one, err := range c.List(ctx, queueOf(name)) {
		if err != nil {
			return client.KeyValue{}, err
		}
		if isPlace(queueOf(name), &one) && (!first.Found || one.CreateRevision < first.CreateRevision) {
			first = one
		}
	}
	return first, nil
}

// Observe reports who leads, now and after each change, as Leader does; one who led for a moment only may be left out. It ends with the context, whose
// error is the last element.
func Observe(ctx context.Context, c *client.Client, name string) iter.Seq2[client.KeyValue, error] {
	return func(yield func(client.KeyValue, error) bool) {
		ctx, cancel := context.WithCancel(ctx)
		defer cancel()
		candidates, err := Follow(ctx, c, queueOf(name))
		if err != nil {
			yield(client.KeyValue{}, err)
			return
		}
		var last client.KeyValue
		for told := false; ; told = true {
			changed := candidates.Changed()
			var first client.KeyValue
			for one := range candidates.All() {
				if isPlace(queueOf(name), &one) && (!first.Found || one.CreateRevision < first.CreateRevision) {
					first = one
				}
			}
			if err := candidates.Err(); err != nil {
				yield(client.KeyValue{}, err)
				return
			}
			if !told || first.Found != last.Found || first.ModRevision != last.ModRevision || !bytes.Equal(first.Key, last.Key) {
				if last = first; !yield(first, nil) {
					return
				}
			}
			<-changed
		}
	}
}
