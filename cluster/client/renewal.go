package client

import (
	"context"
	"slices"
	"sync"
	"time"

	"github.com/lockstepdb/lockstep/cluster/client/policy"
	"github.com/lockstepdb/lockstep/kv/kvpb"
	"google.golang.org/grpc"
)

// renewal is the keep-alives of some leases, over all attempts. They travel on a Pipeline stream of their own: many share a message, and none waits
// after the client's large values.
type renewal struct {
	client  *Client
	leases  []uint64
	decided []bool // by place in leases
	// done gets the results that decide, once for each lease. Their ids are places in leases. sent is when the attempt began.
	done func(sent int64, node string, results []result)
}

// renew sends keep-alives until each lease is renewed or known not to exist. The error says why some are neither.
// left is how long the first of them lasts.
func (c *Client) renew(ctx context.Context, leases []uint64, left time.Duration,
	done func(sent int64, node string, results []result)) error {
	r := &renewal{client: c, leases: leases, decided: make([]bool, len(leases)), done: done}
	one := newCall(policy.Write)
	defer one.release()
	one.op.Sessionless, one.op.Repeatable, one.op.Urgent = true, true, true
	one.op.AttemptTime = policy.KeepAliveAttemptTime(int64(left), int64(c.config.AttemptTimeout))
	one.invoke = r.attempt
	return c.run(ctx, "keep-alive", one)
}

// keepAliveError is why a result that decides did not renew its lease; nil: it did.
func (r *result) keepAliveError(node string) error {
	if r.code == 0 {
		return nil
	}
	return &RefusedError{Operation: "keep-alive", Reason: policy.ReasonLeaseNotFound, Node: node, Message: r.message}
}

var renewalResponses = sync.Pool{New: func() any { return new(response) }}

func (r *renewal) attempt(ctx context.Context, n *node, one *call, _ *policy.Decision) {
	var sender sync.WaitGroup
	defer sender.Wait()
	ctx, cancel := context.WithCancel(ctx) // ends the stream
	defer cancel()
	stream, err := n.conn.NewStream(ctx, &kvpb.KV_ServiceDesc.Streams[0], kvpb.KV_Pipeline_FullMethodName, grpc.ForceCodecV2(codec{}))
	if err != nil {
		one.concludeSent(err, false)
		return
	}
	messages, open := r.encode()
	sent := r.client.keeper.now()
	sender.Go(func() { // while results are received: a node stops reading from a client that does not take them
		for i := range messages {
			if stream.SendMsg(&messages[i]) != nil {
				return // RecvMsg says why
			}
		}
	})
	received := renewalResponses.Get().(*response)
	defer renewalResponses.Put(received)
	var failed result
	for answered := slices.Clone(r.decided); open > 0; {
		if err := stream.RecvMsg(received); err != nil {
			one.concludeSent(err, true)
			return
		}
		decisive := received.results[:0]
		for i := range received.results {
			got := &received.results[i]
			if got.id >= uint64(len(answered)) || answered[got.id] {
				continue
			}
			answered[got.id] = true
			open--
			if got.code != 0 && got.reason != kvpb.Reason_REASON_LEASE_NOT_FOUND {
				failed = *got
				continue
			}
			r.decided[got.id] = true
			decisive = append(decisive, *got)
		}
		r.done(sent, n.address, decisive)
	}
	one.settle(answerOfResult(&failed), failed)
}

// encode returns the keep-alives of the leases that are not decided, and their number.
func (r *renewal) encode() (messages []message, count int) {
	for place, id := range r.leases {
		if r.decided[place] {
			continue
		}
		if count%messageOperationsMax == 0 {
			messages = append(messages, message{bytes: messageBuffers.Get().(*[]byte)})
		}
		m, o := &messages[len(messages)-1], operation{kind: kvpb.OperationKind_OPERATION_KIND_KEEP_ALIVE, lease: id}
		*m.bytes = o.appendTo(*m.bytes, uint64(place))
		count++
	}
	return messages, count
}
