package transport

import (
	"sync"

	"github.com/lockstepdb/lockstep/cluster"
)

// Answers sends the replies to the calls that a peer forwarded on one stream. Its methods never
// block.
type Answers struct {
	signal chan struct{}

	mu         sync.Mutex
	unanswered int // calls whose reply is not sent yet
	replies    []cluster.Reply
}

// Answer queues the reply to one call. Reply.ID must be the Call.ID. If the stream has ended, the
// reply is dropped.
func (a *Answers) Answer(r cluster.Reply) {
	a.mu.Lock()
	a.replies = append(a.replies, r)
	a.mu.Unlock()
	select {
	case a.signal <- struct{}{}:
	default:
	}
}

// admit returns how many of n newly forwarded calls may be accepted without exceeding answersMax
// unanswered calls on this stream, and counts those as unanswered.
func (a *Answers) admit(n int) int {
	a.mu.Lock()
	defer a.mu.Unlock()
	// a.unanswered may exceed answersMax, because it also counts refused calls until their replies
	// are sent.
	n = max(0, min(n, answersMax-a.unanswered))
	a.unanswered += n
	return n
}

// take removes and returns the queued replies. It reuses the array of spare, a slice that the
// caller has finished with, as the new queue.
func (a *Answers) take(spare []cluster.Reply) []cluster.Reply {
	a.mu.Lock()
	defer a.mu.Unlock()
	out := a.replies
	a.replies = spare[:0]
	a.unanswered -= len(out)
	return out
}

// acceptForwards receives forwarded calls and passes them to the handler until the stream ends. A
// second goroutine sends the replies.
func (t *Transport) acceptForwards(from uint64, s stream) error {
	a := &Answers{signal: make(chan struct{}, 1)}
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
		calls, err := decodeCalls(from, p.frames)
		if err != nil {
			t.log.Error("peer broke the protocol", "peer", from, "link", Forward.String(), "error", err.Error())
			return err
		}
		t.countReceived(from, Forward, len(calls), len(p.frames))
		n := a.admit(len(calls))
		for _, c := range calls[n:] {
			a.refuseOverloaded(c.ID)
		}
		t.handler.Forwarded(from, calls[:n], a)
	}
}

// refuseOverloaded answers a call that was not admitted with ReasonOverloaded.
func (a *Answers) refuseOverloaded(id uint64) {
	a.mu.Lock()
	a.unanswered++ // Answers.take subtracts every reply, including this one
	a.mu.Unlock()
	a.Answer(cluster.Reply{ID: id, Outcome: cluster.Refused, Reason: cluster.ReasonOverloaded})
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
		buffer = buffer[:0]
		for i := range replies {
			buffer = appendReply(buffer, &replies[i])
			if len(buffer) < packetBytesTarget && i < len(replies)-1 {
				continue
			}
			if err := s.SendMsg(&packet{buffer}); err != nil {
				return
			}
			buffer = buffer[:0]
		}
		buffer = reusableBuffer(buffer)
	}
}
