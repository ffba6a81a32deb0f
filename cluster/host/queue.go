package host

import (
	"sync"
	"time"

	"go.etcd.io/raft/v3/raftpb"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/replica"
	"github.com/lockstepdb/lockstep/cluster/server"
)

// queue wraps the replica's inbox for concurrent use, and wakes the event loop.
type queue struct {
	wake chan struct{} // capacity 1

	mu    sync.Mutex
	inbox replica.Inbox
	// tryTurn runs one iteration of the event loop if none is in progress. It is nil until the loop
	// runs.
	tryTurn func() bool
}

func newQueue(pendingMax int) *queue {
	return &queue{wake: make(chan struct{}, 1), inbox: replica.NewInbox(pendingMax)}
}

func (q *queue) signal() {
	select {
	case q.wake <- struct{}{}:
	default:
	}
}

// open makes the queue accept requests and events. tryTurn runs one iteration of the event loop on
// the caller's goroutine, and returns false if another is in progress.
func (q *queue) open(tryTurn func() bool) {
	q.mu.Lock()
	q.tryTurn = tryTurn
	q.inbox.Open()
	q.mu.Unlock()
}

// close makes the queue refuse all further requests with reason, and returns what was waiting.
func (q *queue) close(reason cluster.Reason) replica.Batch {
	q.mu.Lock()
	defer q.mu.Unlock()
	return q.inbox.Close(reason)
}

// toReplicaRequest converts a client's request for the replica.
func toReplicaRequest(r *server.Request) replica.Request {
	q := replica.Request{
		Kind: replica.Write, Stays: r.NoForward, Get: r.Get, Command: &r.Command, Deadline: r.DeadlineNanos, Owner: r,
		WaitForLeader: r.WaitForLeader,
	}
	if r.Kind == server.Read {
		q.Kind, q.Stays, q.Command = replica.Read, false, nil
	}
	return q
}

// submit queues requests. It answers those that the inbox refuses immediately.
func (q *queue) submit(requests []*server.Request) {
	n, reason := 0, cluster.ReasonNone
	q.mu.Lock()
	for ; n < len(requests); n++ {
		if reason = q.inbox.Admit(toReplicaRequest(requests[n])); reason != cluster.ReasonNone {
			break // the remaining requests are refused for the same reason
		}
	}
	q.mu.Unlock()
	if n > 0 {
		q.signal()
	}
	for _, r := range requests[n:] {
		r.Reply = cluster.Reply{Outcome: cluster.Refused, Reason: reason}
		if r.Trace != nil {
			r.Trace.Finish(failureName(&r.Reply))
		}
		r.Done(r)
	}
}

// call queues a request. done is called once with the reply, by the event loop or by call itself,
// and must not block.
func (q *queue) call(r replica.Request, done func(cluster.Reply)) {
	r.Owner = &done
	if reason := q.admit(r); reason != cluster.ReasonNone {
		done(cluster.Reply{Outcome: cluster.Refused, Reason: reason})
	}
}

// admit queues a request, or returns the reason for refusing it.
func (q *queue) admit(r replica.Request) cluster.Reason {
	q.mu.Lock()
	reason := q.inbox.Admit(r)
	q.mu.Unlock()
	if reason == cluster.ReasonNone {
		q.signal()
	}
	return reason
}

// update calls the function put with the inbox, under the queue's lock, and then wakes the event
// loop.
func (q *queue) update(put func(*replica.Inbox)) {
	q.mu.Lock()
	put(&q.inbox)
	q.mu.Unlock()
	q.signal()
}

// updateAndTurn calls put with the inbox, under the queue's lock, and then runs one iteration of
// the event loop (a turn) on the caller's goroutine, because waking the loop's thread costs more
// than a small turn. The caller must hold no lock, and should have nothing else to do. It only
// wakes the loop if a turn is in progress, or if client requests are waiting, which the loop is
// then batching.
func (q *queue) updateAndTurn(put func(*replica.Inbox)) {
	q.mu.Lock()
	put(&q.inbox)
	tryTurn, requests := q.tryTurn, q.inbox.Requests()
	q.mu.Unlock()
	if tryTurn == nil || requests > 0 || !tryTurn() {
		q.signal()
	}
}

// pushEvent queues an event. The event is dropped if the event loop is not running.
func (q *queue) pushEvent(e cluster.Event) { q.update(func(i *replica.Inbox) { i.Event(e) }) }

// receive queues Raft messages from a peer.
func (q *queue) receive(messages []*raftpb.Message) {
	q.updateAndTurn(func(i *replica.Inbox) {
		for _, m := range messages {
			i.Receive(m)
		}
	})
}

// answer queues, for the event loop, the leader's replies to the requests that this node has
// forwarded.
func (q *queue) answer(replies []cluster.Reply) {
	q.update(func(i *replica.Inbox) {
		for _, r := range replies {
			i.Answer(r)
		}
	})
}

// tick marks a Raft tick as due, and runs the event loop on the caller's goroutine if it can.
// Unlike updateAndTurn it does so even if requests are waiting, because on a busy node the loop may
// not be scheduled for a while, and heartbeats must be sent.
func (q *queue) tick() {
	q.mu.Lock()
	q.inbox.Tick()
	tryTurn := q.tryTurn
	q.mu.Unlock()
	if tryTurn == nil || !tryTurn() {
		q.signal()
	}
}

// gather delays the event loop to batch requests: it calls yield, which lets other goroutines run,
// for as long as they add requests to the inbox. Responses wake many clients at once, and the first
// of their next requests would otherwise cost a log entry, two Raft messages and three fsyncs by
// itself. If no other goroutine is runnable, gather costs almost nothing.
//
// It stops at gatherRequestsMax requests, and after at most gatherTimeMax plus one time slice. The
// time limit is needed when all CPUs are busy: each yield then lasts a time slice, in which another
// request always arrives.
func (q *queue) gather(yield func()) {
	for n, began := 0, time.Now(); ; {
		now := readInbox(q, (*replica.Inbox).Requests)
		if now <= n || now >= gatherRequestsMax || n > 0 && time.Since(began) >= gatherTimeMax {
			return
		}
		n = now
		yield()
	}
}

// take removes all requests and events from the inbox and returns them as a batch. spare is an
// earlier batch whose memory is reused. `answered` is the number of requests that were answered
// since the last call.
func (q *queue) take(spare replica.Batch, answered int) replica.Batch {
	q.mu.Lock()
	defer q.mu.Unlock()
	return q.inbox.Take(spare, answered)
}

// readInbox reads a value from the inbox under the queue's lock.
func readInbox[T any](q *queue, read func(*replica.Inbox) T) T {
	q.mu.Lock()
	defer q.mu.Unlock()
	return read(&q.inbox)
}

// unanswered returns the number of admitted requests without a response.
func (q *queue) unanswered() int { return readInbox(q, (*replica.Inbox).Unanswered) }

// droppedMessages returns the number of received messages that were dropped because the inbox was
// full.
func (q *queue) droppedMessages() uint64 { return readInbox(q, (*replica.Inbox).Dropped) }
