package grpcapi

import (
	"time"

	"github.com/lockstepdb/lockstep/cluster/server/internal/admission"
	"github.com/lockstepdb/lockstep/cluster/server/internal/service"
)

// A stream takes memory from its first frame until its last one is written, which may be long after
// its handler has returned. This file counts it for all that time: against a quota or, if it needs
// no token, against the budget Anonymous.

const (
	// uncountedStreamsMax bounds the streams of a connection that no quota counts, because they are
	// being refused. At the bound the connection is not read, so a client that reads no refusals
	// can't have more.
	uncountedStreamsMax = 16
	// uncountedWaitMax bounds that pause for each stream, in case gRPC ends a stream without a
	// frame.
	uncountedWaitMax = time.Second
)

// openStream counts the stream whose headers were just read. c is nil if its method does not exist.
// If the stream does not fit, its handler will refuse it.
func (f *frameConn) openStream(c *callState) {
	switch {
	case c == nil:
	case c.method.IsPublic():
		c.anonymous = &anonymousStream{call: c}
		c.anonymous.claim.Init(c.s.Anonymous, c.anonymous, f)
		c.anonymous.claim.Progress(0, c.overheadBytes(), false)
	default:
		bytes := c.overheadBytes()
		refusal := service.QuotaFull
		switch {
		case c.method == service.MethodWatch:
			refusal = service.WatchersFull
			fallthrough
		case c.method == service.MethodLock, c.method == service.MethodCampaign:
			bytes -= callBytes / 2 // its watch counts the stack
		case c.method.IsLongLived():
			bytes += callBytes // for its further goroutines
		}
		if !c.hold.Grow(bytes) {
			if c.hold.Quota == c.s.Calls { // responses that are not read may hold it
				c.s.Leaving.Hurry()
			}
			c.refusal, c = refusal(c.hold.Quota), nil
		}
	}
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.streams[f.lastOpened] = c; c == nil {
		f.uncounted.Add(1)
	}
	if f.closed {
		f.closeStream(f.lastOpened)
	}
}

// closeStream frees the memory of a stream that has ended. The caller holds f.mu.
func (f *frameConn) closeStream(id uint32) {
	f.senders[id].close()
	c, open := f.streams[id]
	delete(f.streams, id)
	switch {
	case !open:
	case c == nil:
		f.uncounted.Add(-1)
		signal(f.uncountedEnded)
	default:
		c.closeHold()
	}
}

// uncount frees the memory that an open stream has of a quota or budget. From now on only
// uncountedStreamsMax bounds it. It is for streams of callers without a token, who must not be able
// to keep others out by not reading.
func (f *frameConn) uncount(c *callState) {
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.streams[c.stream] == c {
		c.closeHold()
		f.streams[c.stream] = nil
		f.uncounted.Add(1)
	}
}

func (c *callState) closeHold() {
	if c.hold.Close(); c.anonymous != nil {
		c.anonymous.claim.Close()
	}
}

// awaitRefusals pauses the reading goroutine while the connection is at uncountedStreamsMax. Flow
// control does not hold up a refusal, so the client can end the pause by reading.
func (f *frameConn) awaitRefusals() {
	for f.uncounted.Load() >= uncountedStreamsMax {
		select {
		case <-f.uncountedEnded:
		case <-time.After(uncountedWaitMax):
			return
		}
	}
}

// anonymousStream is the claim of a call that needs no token. Anyone may keep such a call open, so
// the oldest ones are evicted. With a quota they could lock out all logins.
type anonymousStream struct {
	call  *callState
	claim admission.Claim
}

// answeredBytes is the memory of a stream whose small response waits to be written.
const answeredBytes = 4 << 10

// Evict implements admission.Holder. A call that is being answered gets the usual time to be read
// if its quota can spare that, since clientv3 gives up its watches if a login is reset.
func (a *anonymousStream) Evict(_, _ bool) {
	c, f, id := a.call, a.call.conn, a.call.stream
	reset := func() { // its timer must not keep the call in memory
		f.mu.Lock()
		open := f.streams[id]
		if f.mu.Unlock(); open != nil {
			f.resetStream(id)
			f.uncount(open)
		}
	}
	go func() {
		switch {
		case c.refuse(service.BudgetFull(c.s.Anonymous)):
			c.conn.uncount(c)
		case !c.hold.Quota.IsHalfUsed():
			c.hold.Add(answeredBytes)
			time.AfterFunc(c.s.BodyTimeout, reset)
		default:
			reset()
		}
	}()
}
