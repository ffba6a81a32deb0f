package client

import (
	"context"
	"fmt"
	"iter"
	"math/rand/v2"
	"time"

	"github.com/lockstepdb/lockstep/cluster/client/policy"
	"github.com/lockstepdb/lockstep/kv/kvpb"
	"google.golang.org/grpc"
)

// watchHoldMax is how long a watch keeps its stream while the caller works on a change. After that it continues from the same place with a new stream:
// one that is not read fills the buffers on its way, and the node would end it.
const watchHoldMax = 10 * time.Second

// watchesMax bounds the watches of a client. They share a connection with its other calls, and by default a node takes 1,024 streams on one: beyond that
// everything would wait.
const watchesMax = 1000

// Change is what a revision did to a key.
type Change struct {
	// KeyValue is what the key has since. Of a deleted key it is only the Key and the ModRevision of the delete.
	KeyValue
	Deleted bool
	// Previous is what the key had before, with the option WithPrevious; nil if it did not exist.
	Previous *KeyValue
}

// WatchBatch is a part of what changed. Its changes are in the order in which they took effect.
type WatchBatch struct {
	// Revision up to which everything was delivered, with this batch. With More it is the revision before that of the last changes.
	// While a watch waits for a future revision, it is the store's revision.
	Revision uint64
	Changes  []Change
	More     bool // the last change's revision continues in the next batch
}

// Watch reports changes of the keys that begin with prefix, each once and in the order in which they took effect; an empty prefix stands for all keys.
// It returns when the watch is in place: every write that is acknowledged after that is reported.
//
//	for change, err := range c.Watch(ctx, []byte("orders/")) {
//		if err != nil {
//			return err
//		}
//		fmt.Printf("%s = %s\n", change.Key, change.Value)
//	}
//
// When a node fails, the watch continues on another one. It ends with the context, whose error is the last element. Other errors end it, too: if the
// caller is so slow, or Since names a revision so old, that changes are no longer in the store's history, the error is ErrCompacted. Then read the
// keys again, and watch from the revision after that of the list:
//
//	page, err := c.Range(ctx, prefix)
//	changes := c.Watch(ctx, prefix, client.Since(page.Revision+1))
//
// If the cluster was set up anew meanwhile, the error is ErrOtherCluster. The watch must begin
// within Config.Timeout; after that it outlasts any outage, which Config.OnRetry reports.
//
// A slow caller holds up nothing and takes no more memory than a fast one. Use the sequence in one goroutine; a second loop continues after the first.
func (c *Client) Watch(ctx context.Context, prefix []byte, options ...WatchOption) iter.Seq2[Change, error] {
	batches := c.WatchBatches(ctx, prefix, options...)
	var rest []Change
	return func(yield func(Change, error) bool) {
		deliver := func(changes []Change) bool {
			for i := range changes {
				if !yield(changes[i], nil) {
					rest = changes[i+1:]
					return false
				}
			}
			return true
		}
		if before := rest; len(before) > 0 {
			if rest = nil; !deliver(before) {
				return
			}
		}
		for batch, err := range batches {
			if err != nil {
				yield(Change{}, err)
				return
			}
			if !deliver(batch.Changes) {
				return
			}
		}
	}
}

// WatchKey is Watch for a single key.
func (c *Client) WatchKey(ctx context.Context, key []byte, options ...WatchOption) iter.Seq2[Change, error] {
	return c.Watch(ctx, key, append(options[:len(options):len(options)], keyOption{})...)
}

// WatchBatches is Watch for programs that must know which changes belong together, or how far they are: all changes of a revision are in one batch, or in
// several of which all but the last have More. Some batches have no changes and only say how far the watch is. The first one comes at once.
func (c *Client) WatchBatches(ctx context.Context, prefix []byte, options ...WatchOption) iter.Seq2[WatchBatch, error] {
	w := &watching{client: c, cancel: func() {}}
	w.request, w.address = watchRequest(prefix, options)
	w.rule = policy.NewWatch(w.request.Revision)
	var first *kvpb.WatchResponse
	var err error = &RefusedError{Operation: "watch", Reason: policy.ReasonTooMany,
		Message: fmt.Sprintf("a client has at most %d watches at a time: watch a range instead of many keys, or make another client", watchesMax)}
	if c.watches.Load() < watchesMax {
		first, err = w.open(ctx)
	}
	w.hold = time.AfterFunc(c.config.watchHold, w.cancel)
	return func(yield func(WatchBatch, error) bool) {
		defer func() { w.cancel() }()
		for {
			w.hold.Stop()
			r := first
			if first = nil; r == nil && err == nil {
				r, err = w.next(ctx)
			}
			if err != nil {
				yield(WatchBatch{}, err)
				return
			}
			batch := w.take(r)
			w.hold = time.AfterFunc(c.config.watchHold, w.cancel)
			if !yield(batch, nil) {
				w.hold.Stop()
				return
			}
		}
	}
}

// watching is a watch on its way.
type watching struct {
	client  *Client
	request *kvpb.WatchRequest
	address string // of the one node to ask, if any
	rule    policy.Watch
	stream  grpc.ServerStreamingClient[kvpb.WatchResponse] // nil: none
	node    int                                            // that it comes from
	context context.Context                                // the stream's
	cancel  context.CancelFunc                             // ends it, also when nothing failed: the next one continues
	hold    *time.Timer                                    // ends it when the caller takes too long
	numbers []uint64                                       // for reuse
}

// next returns what comes next, from another node if need be, for as long as the context lasts.
func (w *watching) next(ctx context.Context) (*kvpb.WatchResponse, error) {
	for {
		if w.stream == nil {
			r, err := w.open(ctx)
			if err == nil {
				return r, nil
			}
			if refused, ok := err.(*RefusedError); !ok || refused.Reason.Next() == policy.Stop {
				return nil, err
			}
		} else {
			r, err := w.stream.Recv()
			if err == nil {
				return r, nil
			}
			w.stream = nil
			if w.context.Err() != nil && ctx.Err() == nil {
				continue // the caller was slow, or is in another loop
			}
			w.cancel()
			if err := w.broken(ctx, err); err != nil {
				return nil, err
			}
		}
		if err := w.pause(ctx); err != nil {
			return nil, err
		}
	}
}

// broken returns an error if no other stream can continue.
func (w *watching) broken(ctx context.Context, err error) error {
	var said result
	a := answerOfError(err, true, &said)
	c := w.client
	now := c.now()
	c.mu.Lock()
	defer c.mu.Unlock()
	switch {
	case ctx.Err() != nil:
		return ended(ctx)
	case a.Outcome == policy.Refused && a.Reason.Next() == policy.Stop:
		return &RefusedError{Operation: "watch", Reason: a.Reason, Node: c.nodes[w.node].address, Message: said.message, OldestRevision: said.oldestRevision}
	}
	c.policy.Left(now, w.node)
	return nil
}

func ended(ctx context.Context) error {
	return fmt.Errorf("lockstep: the watch has ended with its context: %w", context.Cause(ctx))
}

// pause waits before the next stream.
func (w *watching) pause(ctx context.Context) error {
	config := &w.client.config
	select {
	case <-time.After(time.Duration(w.rule.Ended(rand.Uint64(), int64(config.BackoffMin), int64(config.BackoffMax)))):
		return nil
	case <-ctx.Done():
		return ended(ctx)
	}
}

// open begins a stream and returns its first response, within Config.Timeout.
func (w *watching) open(ctx context.Context) (r *kvpb.WatchResponse, err error) {
	one := newCall(policy.Read)
	defer one.release()
	one.op.Urgent = true
	w.client.pinTo(one, w.address)
	one.invoke = func(attempt context.Context, n *node, one *call, d *policy.Decision) {
		w.node = d.Node
		r = w.begin(ctx, attempt, n, one)
	}
	limited, cancel := context.WithTimeout(ctx, w.client.config.Timeout)
	defer cancel()
	if err := w.client.run(limited, "watch", one); err != nil {
		if ctx.Err() != nil {
			return nil, ended(ctx)
		}
		return nil, err
	}
	return r, nil
}

// begin is one attempt at open.
func (w *watching) begin(ctx, attempt context.Context, n *node, one *call) *kvpb.WatchResponse {
	w.context, w.cancel = context.WithCancel(ctx)
	stop := context.AfterFunc(attempt, w.cancel)
	w.client.watches.Add(1)
	context.AfterFunc(w.context, func() { w.client.watches.Add(-1) })
	w.request.Revision = w.rule.Begin()
	var r *kvpb.WatchResponse
	stream, err := kvpb.NewKVClient(n.conn).Watch(w.context, w.request)
	if err == nil {
		r, err = stream.Recv()
	}
	if !stop() && err == nil {
		err = context.DeadlineExceeded // the stream has ended with the attempt
	}
	one.concludeSent(err, stream != nil)
	if err != nil {
		w.cancel()
		return nil
	}
	w.stream, w.request.Instance = stream, r.Instance
	return r
}

// take notes what was received, and returns what is new in it.
func (w *watching) take(r *kvpb.WatchResponse) WatchBatch {
	// Earlier releases send no instance, and report a future revision if they were asked for one.
	if q := w.request; q.Instance != "" || r.Revision >= q.Revision {
		q.SeenRevision = max(q.SeenRevision, r.Revision)
	}
	w.numbers = w.numbers[:0]
	for _, one := range r.Changes {
		w.numbers = append(w.numbers, one.GetItem().GetModRevision())
	}
	fresh := r.Changes[w.rule.Take(policy.Batch{Revision: r.Revision, More: r.More, Revisions: w.numbers}):]
	b := WatchBatch{Revision: r.Revision, More: r.More}
	if len(fresh) > 0 {
		b.Changes = make([]Change, len(fresh))
	}
	for i, one := range fresh {
		item := one.GetItem()
		b.Changes[i] = Change{KeyValue: keyValueOf(item, item.GetModRevision()), Deleted: one.Deleted}
		b.Changes[i].Found = !one.Deleted
		if before := one.Previous; before != nil {
			previous := keyValueOf(before, item.GetModRevision()-1)
			b.Changes[i].Previous = &previous
		}
	}
	return b
}

// watchRequest is what the arguments ask for. address is empty if any node may serve it.
func watchRequest(prefix []byte, options []WatchOption) (q *kvpb.WatchRequest, address string) {
	q = &kvpb.WatchRequest{Progress: true} // so that a watch of quiet keys can continue from a revision that is still in the history
	var from, to []byte
	single := false
	for _, o := range options {
		switch o := o.(type) {
		case nodeOption:
			address = string(o)
		case fromOption:
			from = o
		case toOption:
			to = o
		case keyOption:
			single = true
		case watchChange:
			o(q)
		}
	}
	if single {
		q.Key = prefix
		return q, address
	}
	q.Key, q.RangeEnd = kvpb.Bounds(prefix, from, to)
	return q, address
}
