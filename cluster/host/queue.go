package host

import (
	"sync"
	"time"

	"go.etcd.io/raft/v3/raftpb"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/replica"
	"github.com/lockstepdb/lockstep/cluster/server"
)

// queue is the replica's inbox, for all goroutines.
type queue struct {
	wake chan struct{} // has room for one

	mu      sync.Mutex
	inbox   replica.Inbox
	tryTurn func() bool // of the loop; nil until it runs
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

// open lets requests and events in.
func (q *queue) open(tryTurn func() bool) {
	q.mu.Lock()
	q.tryTurn = tryTurn
	q.inbox.Open()
	q.mu.Unlock()
}

// close refuses all further requests with the reason and returns what was waiting.
func (q *queue) close(reason cluster.Reason) replica.Batch {
	q.mu.Lock()
	defer q.mu.Unlock()
	return q.inbox.Close(reason)
}

// requestOf is a client's request as the replica takes it.
func requestOf(r *server.Request) replica.Request {
	q := replica.Request{Kind: replica.Write, Stays: r.NoForward, Get: r.Get, Command: &r.Command, Deadline: r.DeadlineNanos, Owner: r}
	if r.Kind == server.Read {
		q.Kind, q.Stays, q.Command = replica.Read, false, nil
	}
	return q
}

// submit takes requests in, or answers those that are refused at once.
func (q *queue) submit(requests []*server.Request) {
	n, reason := 0, cluster.ReasonNone
	q.mu.Lock()
	for ; n < len(requests); n++ {
		if reason = q.inbox.Admit(requestOf(requests[n])); reason != cluster.ReasonNone {
			break // and so would be those that follow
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

// call takes in a request of which done is called once, from the loop or from here. It must not block.
func (q *queue) call(r replica.Request, done func(cluster.Reply)) {
	r.Owner = &done
	if reason := q.admit(r); reason != cluster.ReasonNone {
		done(cluster.Reply{Outcome: cluster.Refused, Reason: reason})
	}
}

// admit takes a request in, or says why it is refused.
func (q *queue) admit(r replica.Request) cluster.Reason {
	q.mu.Lock()
	reason := q.inbox.Admit(r)
	q.mu.Unlock()
	if reason == cluster.ReasonNone {
		q.signal()
	}
	return reason
}

// put has the inbox take something in, and wakes the loop.
func (q *queue) put(put func(*replica.Inbox)) {
	q.mu.Lock()
	put(&q.inbox)
	q.mu.Unlock()
	q.signal()
}

// deliver is put for a goroutine that holds no lock and would sleep next. It makes the turn itself if it can: waking the loop wakes a thread, which
// costs more than a small turn. Requests that wait are left to the loop, which is gathering them.
func (q *queue) deliver(put func(*replica.Inbox)) {
	q.mu.Lock()
	put(&q.inbox)
	tryTurn, requests := q.tryTurn, q.inbox.Requests()
	q.mu.Unlock()
	if tryTurn == nil || requests > 0 || !tryTurn() {
		q.signal()
	}
}

// push takes an event in; it is lost when the loop does not run.
func (q *queue) push(e cluster.Event) { q.put(func(i *replica.Inbox) { i.Event(e) }) }

// receive takes raft messages in.
func (q *queue) receive(messages []*raftpb.Message) {
	q.deliver(func(i *replica.Inbox) {
		for _, m := range messages {
			i.Receive(m)
		}
	})
}

// answer takes in replies to forwarded requests.
func (q *queue) answer(replies []cluster.Reply) {
	q.put(func(i *replica.Inbox) {
		for _, r := range replies {
			i.Answer(r)
		}
	})
}

// tick marks time as due. Unlike deliver it makes the turn even if requests wait, since the loop
// may not be scheduled for a while on a busy node, and heartbeats must leave.
func (q *queue) tick() {
	q.mu.Lock()
	q.inbox.Tick()
	tryTurn := q.tryTurn
	q.mu.Unlock()
	if tryTurn == nil || !tryTurn() {
		q.signal()
	}
}

// gather lets callers who are ready to run put their requests in, too, as long as more come: answers wake many callers at once, and the first
// of their next requests would otherwise take an entry, two messages and three syncs for itself. With nobody else to run it costs next to nothing.
//
// It yields for at most gatherTimeMax and one more time slice. When all CPUs have work, each yield
// lasts a time slice, in which another request always comes.
func (q *queue) gather(yield func()) {
	for n, began := 0, time.Now(); ; {
		now := look(q, (*replica.Inbox).Requests)
		if now <= n || now >= gatheredMax || n > 0 && time.Since(began) >= gatherTimeMax {
			return
		}
		n = now
		yield()
	}
}

// take gives what is waiting for the batch of the last turn, and counts requests that were answered since.
func (q *queue) take(spare replica.Batch, answered int) replica.Batch {
	q.mu.Lock()
	defer q.mu.Unlock()
	return q.inbox.Take(spare, answered)
}

// look reads a number of the inbox.
func look[T any](q *queue, number func(*replica.Inbox) T) T {
	q.mu.Lock()
	defer q.mu.Unlock()
	return number(&q.inbox)
}

// waiting is the number of requests without an answer.
func (q *queue) waiting() int { return look(q, (*replica.Inbox).Unanswered) }

// overflow is the number of received messages that were dropped for want of room.
func (q *queue) overflow() uint64 { return look(q, (*replica.Inbox).Dropped) }
