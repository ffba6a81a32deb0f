package transport

import (
	"sync"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/internal/lib/knobs"
	"github.com/lockstepdb/lockstep/internal/peering"
)

// Answers sends the replies to the calls that a peer forwarded on one stream. Its methods never
// block.
type Answers struct {
	signal chan struct{}

	mu    sync.Mutex
	queue peering.AnswerQueue
}

// Answer queues the reply to one call. Reply.ID must be the Call.ID. If the stream has ended, the
// reply is dropped.
func (a *Answers) Answer(r cluster.Reply) {
	a.mu.Lock()
	a.queue.Answer(r)
	a.mu.Unlock()
	a.wake()
}

func (a *Answers) wake() {
	select {
	case a.signal <- struct{}{}:
	default:
	}
}

// admit returns the newly forwarded calls that the stream's limit allows, and refuses the others.
func (a *Answers) admit(calls []Call) []Call {
	a.mu.Lock()
	defer a.mu.Unlock()
	admitted := a.queue.Admit(calls)
	if len(admitted) < len(calls) {
		a.wake()
	}
	return admitted
}

func (a *Answers) take(spare []cluster.Reply) []cluster.Reply {
	a.mu.Lock()
	defer a.mu.Unlock()
	return a.queue.Take(spare)
}

// acceptForwards receives forwarded calls and passes them to the handler until the stream ends. A
// second goroutine sends the replies.
func (t *Transport) acceptForwards(from uint64, s stream) error {
	a := &Answers{signal: make(chan struct{}, 1), queue: peering.NewAnswerQueue(knobs.OfProcess())}
	ended := make(chan struct{})
	var sending sync.WaitGroup
	sending.Go(func() { a.sendLoop(s, ended) })
	defer sending.Wait()
	defer close(ended)
	for {
		var p packet
		if err := s.RecvMsg(&p); err != nil {
			return err
		}
		calls, err := peering.DecodeCalls(from, p.frames)
		if err != nil {
			t.log.Error("peer broke the protocol", "peer", cluster.NodeNumber(from), "link", Forward.String(),
				"error", err.Error())
			return err
		}
		t.countReceived(from, Forward, len(calls), len(p.frames))
		t.handler.Forwarded(from, a.admit(calls), a)
	}
}

// sendLoop sends the queued replies in packets until the stream ends.
func (a *Answers) sendLoop(s stream, ended <-chan struct{}) {
	var buffer []byte
	var replies []cluster.Reply
	for {
		select {
		case <-ended:
			return
		case <-s.Context().Done():
			return
		case <-a.signal:
		}
		replies = a.take(replies)
		for rest := replies; len(rest) > 0; {
			buffer, rest = a.queue.Pack(buffer[:0], rest)
			if err := s.SendMsg(&packet{buffer}); err != nil {
				return
			}
		}
		buffer = reusableBuffer(buffer)
	}
}
