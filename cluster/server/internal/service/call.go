package service

import (
	"context"
	"net/http"
	"sync"
	"sync/atomic"
	"time"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/server/internal/admission"
)

// Call is one Request that one goroutine waits for. Calls are pooled: a call that is waited for goes back when its
// answer was taken; one that was abandoned goes back when its Done ran, never earlier, since until then the node may
// read it and what it points to.
type Call struct {
	Request
	state atomic.Uint32
	ready chan struct{} // one element: Done ran
	timer *time.Timer   // stopped while the call is not waited for

	Service       *Service
	ReservedBytes int64  // reserved of Options.InflightBytesMax until the call is released
	KeyBuffer     []byte // buffers of HTTP requests, kept with the call
	Body          []byte

	HoldsTurn bool             // the upload is large, and counts until release
	Upload    admission.Upload // while the value arrives over HTTP, for w
	Writer    http.ResponseWriter
}

// States of a call.
const (
	callWaiting uint32 = iota
	callAnswered
	callAbandoned
)

// PooledBufferBytesMax bounds the buffer that a pooled call keeps; a larger one is dropped.
const PooledBufferBytesMax = 64 << 10

// ReplyGrace is how much longer than the request's deadline the server waits for the node to tell its outcome, since
// the node counts in ticks. It only matters when the node hangs.
const ReplyGrace = time.Second

var callPool = sync.Pool{New: func() any {
	c := &Call{ready: make(chan struct{}, 1), timer: time.NewTimer(time.Hour)}
	c.timer.Stop()
	return c
}}

func (s *Service) NewCall(kind RequestKind) *Call {
	c := callPool.Get().(*Call)
	c.Service = s
	c.Kind = kind
	c.Caller = c
	c.Done = callDone
	c.state.Store(callWaiting)
	return c
}

// callDone runs on the node's goroutine. Nothing may touch the call after the send: its waiter may have released it.
func callDone(r *Request) {
	c := r.Caller.(*Call)
	if c.state.CompareAndSwap(callWaiting, callAnswered) {
		c.ready <- struct{}{}
		return
	}
	c.Release()
}

// Release gives the call back. Only its owner may: who took the answer, who never submitted it, or an abandoned call's Done.
func (c *Call) Release() {
	if c.ReservedBytes != 0 {
		c.Service.Admission.Bytes().Release(c.ReservedBytes)
		c.ReservedBytes = 0
	}
	if c.HoldsTurn {
		c.Service.Uploads.Finish(&c.Upload)
		c.HoldsTurn = false
	}
	c.Request = Request{}
	c.Service, c.Writer = nil, nil
	if cap(c.Body) > PooledBufferBytesMax {
		c.Body = nil
	}
	callPool.Put(c)
}

// await submits the call and waits for its reply, for at most timeout and the grace. It returns false when the caller's
// context ended or no answer came: the call is then abandoned and must not be touched any more.
func (c *Call) await(ctx context.Context, timeout time.Duration) bool {
	b := c.Service.Backend
	c.DeadlineNanos = b.Now() + int64(timeout)
	if t := c.Service.Tracer; t != nil {
		c.Trace = t.Request(ctx)
	}
	c.timer.Reset(timeout + ReplyGrace)
	b.Submit(&c.Request)
	select {
	case <-c.ready:
		c.timer.Stop()
		return true
	case <-ctx.Done():
	case <-c.timer.C:
	}
	// Once the call is abandoned it may be another's at any moment, so that the timer is stopped before.
	c.timer.Stop()
	if c.state.CompareAndSwap(callWaiting, callAbandoned) {
		return false
	}
	<-c.ready
	return true
}

// Submit waits for the reply to a call. The reply of one without an answer is unknown for a write. released says that
// the call is no longer the caller's; otherwise the caller releases it.
func (c *Call) Submit(ctx context.Context, timeout time.Duration) (reply cluster.Reply, released bool) {
	kind := c.Kind
	if c.await(ctx, timeout) {
		return c.Reply, false
	}
	if kind == Read {
		return cluster.Reply{Outcome: cluster.Refused, Reason: cluster.ReasonExpired}, true
	}
	return cluster.Reply{Outcome: cluster.Unknown, Reason: cluster.ReasonExpired}, true
}
