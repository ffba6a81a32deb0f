package recipes

import (
	"bytes"
	"context"
	"iter"
	"maps"
	"slices"
	"sync"

	"github.com/lockstepdb/lockstep/cluster/client"
	"github.com/lockstepdb/lockstep/cluster/client/portable"
)

// Copy is an in-memory cache of the keys with a prefix, which a watch keeps up to date. Reads need
// no request and may be slightly stale: Revision returns the copy's revision, and Wait waits for a
// given one. The changes of a revision become visible atomically. A Copy is safe for concurrent
// use. Callers must not modify what it returns.
type Copy struct {
	client *client.Client
	prefix []byte

	mu       sync.RWMutex
	keys     map[string]client.KeyValue
	revision uint64
	updated  chan struct{} // closed and replaced at each update, also of the revision alone
	changed  chan struct{} // closed and replaced when a key changes or the copy stops
	err      error
}

// Follow returns a Copy of the keys that begin with prefix, and keeps it up to date until the
// context ends. During an outage it waits for the cluster, also for the first read.
func Follow(ctx context.Context, c *client.Client, prefix []byte) (*Copy, error) {
	f := &Copy{client: c, prefix: slices.Clone(prefix), updated: make(chan struct{}), changed: make(chan struct{})}
	if err := f.load(ctx); err != nil {
		return nil, err
	}
	portable.New(c).Go(func() { f.run(ctx) })
	return f, nil
}

// Get returns a key. Found is false if it does not exist.
func (f *Copy) Get(key []byte) client.Item {
	f.mu.RLock()
	defer f.mu.RUnlock()
	return f.keys[string(key)].Item
}

// All returns a snapshot of all keys, in byte order.
func (f *Copy) All() iter.Seq[client.KeyValue] {
	f.mu.RLock()
	all := slices.Collect(maps.Values(f.keys))
	f.mu.RUnlock()
	slices.SortFunc(all, func(a, b client.KeyValue) int { return bytes.Compare(a.Key, b.Key) })
	return slices.Values(all)
}

// Revision returns the store revision that the copy reflects.
func (f *Copy) Revision() uint64 {
	f.mu.RLock()
	defer f.mu.RUnlock()
	return f.revision
}

// Changed returns a channel that is closed when a key of the copy is next written or deleted, or
// the copy stops. Call it before you read, so that you miss no change.
func (f *Copy) Changed() <-chan struct{} {
	f.mu.RLock()
	defer f.mu.RUnlock()
	return f.changed
}

// Err returns why the copy has stopped following the store, or nil if it still follows.
func (f *Copy) Err() error {
	f.mu.RLock()
	defer f.mu.RUnlock()
	return f.err
}

// Wait returns when the copy has reached a revision, such as that of a Put. For a revision that
// changed only other keys this may take some seconds.
func (f *Copy) Wait(ctx context.Context, revision uint64) error {
	for {
		f.mu.RLock()
		updated, isReached, err := f.updated, f.revision >= revision, f.err
		f.mu.RUnlock()
		if err != nil || isReached {
			return err
		}
		if _, _, err := portable.Receive(ctx, portable.New(f.client), updated); err != nil {
			return err
		}
	}
}

// run keeps the copy up to date until the context ends or an error is permanent. After a temporary
// error it reads all keys again, since the store may have compacted the changes in between.
func (f *Copy) run(ctx context.Context) {
	var err error
	for err == nil {
		if err = f.follow(ctx); ctx.Err() == nil && isTemporary(err) {
			err = f.load(ctx)
		}
	}
	f.update(true, func() { f.err = err })
}

// load replaces the copy's contents with the store's current keys. It retries until that succeeds,
// the error is permanent or the context ends.
func (f *Copy) load(ctx context.Context) error {
	for {
		if err := f.read(ctx); err == nil || ctx.Err() != nil || !isTemporary(err) {
			return err
		}
		pause(ctx, f.client)
	}
}

// read replaces the copy's contents with the store's current keys.
func (f *Copy) read(ctx context.Context) error {
	keys := map[string]client.KeyValue{}
	page, err := f.client.Range(ctx, f.prefix)
	for {
		if err != nil {
			return err
		}
		for _, item := range page.Items {
			keys[string(item.Key)] = item
		}
		if !page.More {
			break
		}
		page, err = f.client.Range(ctx, f.prefix, page.Next())
	}
	// Only this goroutine writes f.keys, so it may read them without the lock.
	isSame := maps.EqualFunc(f.keys, keys, func(a, b client.KeyValue) bool {
		// The backup of another cluster may have other values at the same revisions.
		return a.ModRevision == b.ModRevision && bytes.Equal(a.Value, b.Value)
	})
	f.update(!isSame, func() { f.keys, f.revision = keys, page.Revision })
	return nil
}

// follow watches the prefix and applies the changes of each revision atomically.
func (f *Copy) follow(ctx context.Context) error {
	var gathered []client.Change // the changes of a revision that is not complete yet
	for batch, err := range f.client.WatchBatches(ctx, f.prefix, client.Since(f.Revision()+1)) {
		if err != nil {
			return err
		}
		if gathered = append(gathered, batch.Changes...); batch.More {
			continue
		}
		if batch.Revision <= f.Revision() {
			continue
		}
		f.update(len(gathered) > 0, func() {
			for _, item := range gathered {
				if item.Deleted {
					delete(f.keys, string(item.Key))
				} else {
					f.keys[string(item.Key)] = item.KeyValue
				}
			}
			f.revision = batch.Revision
		})
		gathered = gathered[:0]
	}
	return ctx.Err()
}

// update calls apply under the lock, and wakes the callers of Wait. If isChange is set, it also
// wakes those that wait on Changed.
func (f *Copy) update(isChange bool, apply func()) {
	f.mu.Lock()
	defer f.mu.Unlock()
	apply()
	close(f.updated)
	f.updated = make(chan struct{})
	if isChange {
		close(f.changed)
		f.changed = make(chan struct{})
	}
}
