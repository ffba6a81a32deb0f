package driver

import (
	"context"
	"errors"
	"fmt"
	"iter"
	"sync"

	"github.com/lockstepdb/lockstep/cluster/client"
	etcdpb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/mvccpb"
)

// Range selects the keys of a watch: from Key up to End, exclusive, or only Key if End is empty.
type Range struct{ Key, End []byte }

// Watcher is a client that can watch keys.
type Watcher interface {
	// Watch opens one watch per range and returns when all are established. They last until ctx is
	// done. seen receives the value of each put and the index of the watch that delivered it, and
	// is called from several goroutines. wait blocks until all watches have stopped, and returns
	// the first error.
	Watch(ctx context.Context, ranges []Range, seen func(watch int, value []byte)) (wait func() error, err error)
}

const (
	// concurrentOpensMax limits how many watches are being opened at once.
	concurrentOpensMax = 64
	// clientWatchesMax limits the watches per client, because nodes limit the streams per
	// connection. Several clients are realistic too: in practice, many watchers are many processes.
	clientWatchesMax = 500
)

// Watch uses one stream per watch, as the Go client does, and one client per clientWatchesMax
// watches.
func (l lockstepClient) Watch(
	ctx context.Context, ranges []Range, seen func(watch int, value []byte),
) (func() error, error) {
	watches := &watchGroup{}
	var opening sync.WaitGroup
	semaphore := make(chan struct{}, concurrentOpensMax)
	var c *client.Client
	for i, r := range ranges {
		if i%clientWatchesMax == 0 {
			next, err := client.New(l.config)
			if err != nil {
				return watches.wait, err
			}
			// The error is ignored: the client only reads, so nothing can be lost.
			context.AfterFunc(ctx, func() { _ = next.Close() })
			c = next
		}
		c := c
		semaphore <- struct{}{}
		opening.Add(1)
		watches.running.Go(func() {
			var changes iter.Seq2[client.Change, error]
			if len(r.End) > 0 {
				changes = c.Watch(ctx, nil, client.From(r.Key), client.To(r.End))
			} else {
				changes = c.WatchKey(ctx, r.Key)
			}
			<-semaphore
			opening.Done()
			for change, err := range changes {
				if err != nil {
					watches.fail(ctx, err)
					return
				}
				if !change.Deleted {
					seen(i, change.Value)
				}
			}
		})
	}
	opening.Wait()
	return watches.wait, watches.firstError()
}

// watchGroup tracks the goroutines of one call to Watch.
type watchGroup struct {
	running sync.WaitGroup
	mu      sync.Mutex
	err     error // the first error
}

// fail records why a watch stopped, unless it was canceled through ctx.
func (w *watchGroup) fail(ctx context.Context, err error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if ctx.Err() == nil && w.err == nil {
		w.err = fmt.Errorf("a watch has ended: %w", err)
	}
}

func (w *watchGroup) firstError() error {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.err
}

func (w *watchGroup) wait() error {
	w.running.Wait()
	return w.firstError()
}

// Watch multiplexes the watches on one stream per node, as etcd's clientv3 does for the watches of
// one context.
func (e *etcdClient) Watch(
	ctx context.Context, ranges []Range, seen func(watch int, value []byte),
) (func() error, error) {
	watches, created := &watchGroup{}, make(chan bool, len(ranges)+len(e.connections))
	for node, connection := range e.connections {
		stream, err := etcdpb.NewWatchClient(connection).Watch(ctx)
		if err != nil {
			return watches.wait, err
		}
		watches.running.Go(func() {
			for i := node; i < len(ranges); i += len(e.connections) {
				q := &etcdpb.WatchCreateRequest{Key: ranges[i].Key, RangeEnd: ranges[i].End, WatchId: int64(i) + 1}
				if err := stream.Send(&etcdpb.WatchRequest{
					RequestUnion: &etcdpb.WatchRequest_CreateRequest{CreateRequest: q},
				}); err != nil {
					return // Recv reports the error
				}
			}
		})
		watches.running.Go(func() {
			for {
				r, err := stream.Recv()
				if err == nil && r.Canceled {
					err = errors.New(r.CancelReason)
				}
				if err != nil {
					watches.fail(ctx, err)
					created <- false
					return
				}
				if r.Created {
					created <- true
				}
				for _, event := range r.Events {
					if event.Type == mvccpb.Event_PUT {
						seen(int(r.WatchId)-1, event.Kv.Value)
					}
				}
			}
		})
	}
	for range ranges {
		if !<-created {
			return watches.wait, watches.firstError()
		}
	}
	return watches.wait, nil
}
