package client

import (
	"context"
	"errors"
	"io"
	"iter"
	"time"

	"github.com/lockstepdb/lockstep/cluster/client/policy"
	"github.com/lockstepdb/lockstep/kv/kvpb"
	"google.golang.org/grpc"
	"google.golang.org/grpc/peer"
)

// listHoldMax is how long a list keeps its stream while the caller works on a page. After that it reads on at the same revision, perhaps from another
// node: a stream that is not read would be ended by the node, and its connection with it.
const listHoldMax = 10 * time.Second

// KeyValue is a key with what it has. Found is always true, and Revision is the same for all keys of a list.
type KeyValue struct {
	Key []byte
	Item
}

// Page is a part of a range.
type Page struct {
	Items    []KeyValue
	Revision uint64 // of the store at which the range was read
	Count    uint64 // keys in the range, whatever the limit
	More     bool   // there are keys after these: see Next
}

// Next has a Range return the page after this one, at the same revision. It is added to the options of the first page.
func (p *Page) Next() RangeOption {
	if len(p.Items) == 0 {
		return pageOption{revision: p.Revision}
	}
	return pageOption{after: p.Items[len(p.Items)-1].Key, revision: p.Revision}
}

// Range reads one page of the keys that begin with prefix, in the order of their bytes; an empty prefix stands for all keys. A page has up to 1 MiB,
// or as many keys as Limit says. List reads all of them.
func (c *Client) Range(ctx context.Context, prefix []byte, options ...RangeOption) (Page, error) {
	q, address := rangeRequest(prefix, options)
	one := newCall(policy.Read)
	defer one.release()
	c.pinTo(one, address)
	var r *kvpb.RangeResponse
	one.invoke = func(ctx context.Context, n *node, one *call, _ *policy.Decision) {
		var p peer.Peer
		var err error
		r, err = kvpb.NewKVClient(n.conn).Range(ctx, q, readsPages, grpc.Peer(&p))
		one.conclude(err, &p)
	}
	if err := c.run(ctx, "range", one); err != nil {
		return Page{}, err
	}
	return pageOf(r), nil
}

func pageOf(r *kvpb.RangeResponse) Page {
	page := Page{Revision: r.Revision, Count: r.Count, More: r.More}
	if len(r.Items) > 0 {
		page.Items = make([]KeyValue, len(r.Items))
	}
	for i, one := range r.Items {
		page.Items[i] = keyValueOf(one, r.Revision)
	}
	return page
}

// keyValueOf is a key as it was at a revision of the store.
func keyValueOf(one *kvpb.KeyValue, revision uint64) KeyValue {
	return KeyValue{one.GetKey(), Item{Found: true, Value: one.GetValue(), Revision: revision, CreateRevision: one.GetCreateRevision(),
		ModRevision: one.GetModRevision(), Version: one.GetVersion(), Lease: one.GetLease()}}
}

// List reads the keys that begin with prefix, in the order of their bytes, all of them at one revision; an empty prefix stands for all keys. It holds
// one page at a time, and continues on another node when one fails. An error is the last element: what came before it is right, and not complete.
//
//	for item, err := range c.List(ctx, []byte("orders/")) {
//		if err != nil {
//			return err
//		}
//		fmt.Printf("%s = %s\n", item.Key, item.Value)
//	}
//
// Without a deadline of the context, Config.Timeout bounds the wait for each page. If others write so much meanwhile that the revision is no longer
// readable, the error is ErrCompacted.
func (c *Client) List(ctx context.Context, prefix []byte, options ...RangeOption) iter.Seq2[KeyValue, error] {
	return func(yield func(KeyValue, error) bool) {
		l := &listing{client: c, cancel: func() {}}
		l.request, l.address = rangeRequest(prefix, options)
		defer func() { l.cancel() }()
		for !l.ended {
			page, err := l.next(ctx)
			if err != nil {
				yield(KeyValue{}, err)
				return
			}
			hold := time.AfterFunc(listHoldMax, l.cancel)
			for _, one := range page.Items {
				if !yield(one, nil) {
					hold.Stop()
					return
				}
			}
			hold.Stop()
		}
	}
}

// listing is a List on its way. Its request is what was not received yet.
type listing struct {
	client  *Client
	request *kvpb.RangeRequest
	address string // of the one node to ask, if any
	stream  grpc.ServerStreamingClient[kvpb.RangeResponse]
	node    *node              // that the stream comes from
	cancel  context.CancelFunc // ends the stream
	begun   bool               // there was a page
	ended   bool
}

// next returns the next page. Whatever ends a stream early, the next one tells whether it is final.
func (l *listing) next(ctx context.Context) (Page, error) {
	if l.stream != nil && ctx.Err() == nil {
		r, err := l.receive(ctx)
		if err == nil || errors.Is(err, io.EOF) {
			return l.take(r), nil
		}
		l.cancel()
		l.stream = nil
	}
	one := newCall(policy.Read)
	defer one.release()
	l.client.pinTo(one, l.address)
	var r *kvpb.RangeResponse
	one.invoke = func(attempt context.Context, n *node, one *call, _ *policy.Decision) {
		r = l.open(ctx, attempt, n, one)
	}
	if err := l.client.run(ctx, "list", one); err != nil {
		return Page{}, err
	}
	return l.take(r), nil
}

// receive waits for the stream's next page until its connection has been silent for AttemptTimeout.
func (l *listing) receive(ctx context.Context) (*kvpb.RangeResponse, error) {
	c := l.client
	began, wait := c.now(), int64(c.config.AttemptTimeout)
	_, bounded := ctx.Deadline()
	defer c.startWatchdog(began+wait, func() int64 {
		end := l.node.observed().SilentAt(began, wait)
		if !bounded {
			end = min(end, began+int64(c.config.Timeout))
		}
		return end
	}, l.cancel).stop()
	return l.stream.Recv()
}

// open opens a stream and waits for its first page for as long as the attempt lasts.
func (l *listing) open(ctx, attempt context.Context, n *node, one *call) *kvpb.RangeResponse {
	ctx, l.cancel = context.WithCancel(ctx)
	stop := context.AfterFunc(attempt, l.cancel)
	var r *kvpb.RangeResponse
	stream, err := kvpb.NewKVClient(n.conn).List(ctx, l.request, readsPages)
	if err == nil {
		r, err = stream.Recv()
	}
	if !stop() && err == nil {
		err = context.DeadlineExceeded // the stream has ended with the attempt
	}
	one.concludeSent(err, stream != nil)
	if err != nil {
		l.cancel()
		if l.begun && one.answer.Reason == policy.ReasonFutureRevision { // it is behind the node that was read before; another one may not be
			one.answer.Reason = policy.ReasonUnreachable
		}
		return nil
	}
	l.stream, l.node = stream, n
	return r
}

// take notes what was received; nil: nothing more comes.
func (l *listing) take(r *kvpb.RangeResponse) Page {
	if r == nil {
		l.ended = true
		return Page{}
	}
	l.begun = true
	page, q := pageOf(r), l.request
	q.Revision = r.Revision
	if n := len(page.Items); n > 0 {
		(&pageOption{after: page.Items[n-1].Key, revision: r.Revision}).apply(q)
	}
	limited := q.Limit > 0
	if limited {
		q.Limit -= min(q.Limit, uint64(len(page.Items)))
	}
	l.ended = !page.More || limited && q.Limit == 0
	return page
}

// rangeRequest is what the arguments ask for. address is empty if any node may answer.
func rangeRequest(prefix []byte, options []RangeOption) (q *kvpb.RangeRequest, address string) {
	q = &kvpb.RangeRequest{}
	var from, to []byte
	var page *pageOption
	for _, o := range options {
		switch o := o.(type) {
		case nodeOption:
			address = string(o)
		case consistencyOption:
			q.Consistency = kvpb.Consistency(o)
		case fromOption:
			from = o
		case toOption:
			to = o
		case pageOption:
			page = &o
		case changeOption:
			o(q)
		}
	}
	q.Key, q.RangeEnd = kvpb.Bounds(prefix, from, to)
	if page != nil {
		page.apply(q)
	}
	return q, address
}
