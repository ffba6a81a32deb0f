package grpcapi

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/lockstepdb/lockstep/cluster/server/access"
	"github.com/lockstepdb/lockstep/cluster/server/internal/admission"
	"github.com/lockstepdb/lockstep/cluster/server/internal/service"
	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/encoding"
	"google.golang.org/grpc/metadata"
	"google.golang.org/grpc/peer"
	"google.golang.org/grpc/status"
	"google.golang.org/grpc/tap"
)

// incoming is a gRPC call while its messages come: what it holds of Options.ReceivingBytesMax, and since when its client has owed the rest. It is the
// context of the call.
type incoming struct {
	context.Context
	s        *Server
	frames   *frames
	stream   uint32
	method   service.Method
	began    time.Time
	headers  metadata.MD
	grant    *access.Grant      // set by permit
	account  *admission.Uploads // where its messages count
	upload   admission.Upload
	counted  bool        // the upload has begun
	complete atomic.Bool // all of the call has arrived, so that it needs no timer

	transport service.Transport // OverGRPC or OverEtcd
	next      encoded           // the message that the handler is receiving

	mu        sync.Mutex
	finished  bool
	receives  bool                       // it counts in frames.unfinished
	handler   grpc.ServerTransportStream // gRPC's side of the stream; nil until there is a handler
	timer     *time.Timer                // of the handler
	forgotten func() bool                // ends the wait for the end of the call; nil for calls that came at once
	over      chan struct{}              // of calls that last: closed when they are refused. nil for others
	why       *service.Failure           // of the refusal
	detail    string
	queued    uint32    // bytes of the window that the client gets when it is its turn; 0: it has what it needs
	waits     bool      // the handler waits for a message
	since     time.Time // then: from when on the client has owed it
	pending   int       // bytes that have come, and that the handler has not taken
}

// What an unfinished call holds besides its messages and headers: the call itself with its goroutine.
const callBytes = 16 << 10

// openMessageBytesMax bounds the messages of calls that are open to everybody: the name of a service or of a file.
const openMessageBytesMax = 4 << 10

// messagePrefixBytes are those before each gRPC message.
const messagePrefixBytes = 5

// unusedMax is how long a connection stays after a call that was refused on its way, when it is not used otherwise.
const unusedMax = 2 * time.Second

type incomingKey struct{}

// Value finds the incoming itself as well.
func (c *incoming) Value(key any) any {
	if key == (incomingKey{}) {
		return c
	}
	return c.Context.Value(key)
}

func incomingOf(ctx context.Context) *incoming {
	c, _ := ctx.Value(incomingKey{}).(*incoming)
	return c
}

// opened is called with the headers of each call. It refuses nothing itself: gRPC would keep the timer of the caller's deadline.
func (s *Server) opened(ctx context.Context, info *tap.Info) (context.Context, error) {
	k := service.MethodOf(info.FullMethodName)
	p, ok := peer.FromContext(ctx)
	if k == service.MethodOther || !ok {
		return ctx, nil // it gets no handler
	}
	now := time.Now()
	c := &incoming{Context: ctx, s: s, frames: p.AuthInfo.(accountedInfo).frames, method: k, began: now, headers: info.Header, account: s.Uploads,
		transport: transportOf(info.FullMethodName), waits: true, since: now}
	if k.IsPublic() {
		c.account = s.openCalls
	}
	c.frames.open(c)
	return c, nil
}

// came counts a frame, which has bytes of messages and of padding.
func (c *incoming) came(bytes, padding int) {
	c.mu.Lock()
	if c.pending == 0 && c.mayRest() {
		c.since = time.Now()
	}
	c.pending += bytes
	large := c.method.IsPublic() && c.pending > openMessageBytesMax
	c.mu.Unlock()
	if large {
		go c.refuse(service.FailOverloaded, messageLong(openMessageBytesMax))
		return
	}
	cost := admission.HeldBytes(bytes + padding)
	if !c.counted { // this goroutine alone sets it
		c.counted = true
		var g *access.Grant
		if c.s.Access != nil {
			g = c.s.Access.Of(credentialsOf(c))
		}
		c.account.Begin(&c.upload, admission.ClientOf(g, peerAddress(c)), &c.frames.line, c)
		cost += c.ownBytes()
	}
	c.account.Came(&c.upload, cost)
}

// ownBytes is what the call holds besides its messages.
func (c *incoming) ownBytes() int64 {
	n := callBytes
	for name, values := range c.headers {
		for _, v := range values {
			n += len(name) + len(v)
		}
	}
	return int64(n)
}

// await says that the handler waits for the next message.
func (c *incoming) await() {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.waits, c.since = true, time.Now()
}

// took says that the handler has got a message.
func (c *incoming) took(bytes int) {
	c.mu.Lock()
	c.waits = false
	c.pending = max(0, c.pending-messagePrefixBytes-bytes)
	held := int64(c.pending)
	c.mu.Unlock()
	if c.method.IsPublic() { // everybody may leave it open, so it stays in the account
		held += c.ownBytes()
	}
	c.account.Keep(&c.upload, held)
}

// mayRest says that the client may leave time between two messages.
func (c *incoming) mayRest() bool {
	return c.method == service.MethodPipeline || c.method == service.MethodKeepAlive || c.method == service.MethodWatches
}

// late runs when the client's time may be over.
func (c *incoming) late() {
	c.mu.Lock()
	left := c.s.BodyTimeout
	if c.waits && c.queued == 0 && (c.pending > 0 || !c.mayRest()) {
		left -= time.Since(c.since)
	}
	finished := c.finished
	if !finished && left > 0 {
		c.timer.Reset(left)
	}
	c.mu.Unlock()
	if finished || left > 0 {
		return
	}
	c.refuse(service.FailDeadline, fmt.Sprintf("the rest of the message has not come within %v (server.body-timeout)", c.s.BodyTimeout))
}

// queue keeps the client from sending the rest of a message until it is its turn.
func (c *incoming) queue(window uint32) {
	c.mu.Lock()
	c.queued += window
	c.mu.Unlock()
	c.account.Ask(&c.upload, admission.MessageCost(int64(window)))
}

// ReadOn gives the client the window that it waits for.
func (c *incoming) ReadOn() { go c.widen() }

func (c *incoming) widen() {
	c.mu.Lock()
	window := c.queued
	c.queued, c.since = 0, time.Now() // it could not send before
	finished := c.finished
	c.mu.Unlock()
	if !finished && window > 0 {
		c.frames.widen(c.stream, window)
	}
}

// GiveUp ends the call for want of room.
func (c *incoming) GiveUp() {
	go c.refuse(service.FailOverloaded, c.s.ReceivingFull())
}

// refuse ends the call, whose handler may be waiting for the rest of a message.
func (c *incoming) refuse(f *service.Failure, detail string) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.finished || c.why != nil {
		return
	}
	c.why, c.detail = f, detail
	c.frames.closeUnlessUsed(unusedMax)
	if c.over == nil {
		c.abort()
		return
	}
	// The handler first sends the results that it owes, unless its client does not read them.
	close(c.over)
	c.timer.Stop()
	c.timer = time.AfterFunc(c.s.RequestTimeout+service.ReplyGrace, func() {
		c.mu.Lock()
		defer c.mu.Unlock()
		if !c.finished {
			c.abort()
		}
	})
}

// abort sends the refusal, under mu. Only gRPC's own stream can end a call from outside of its
// handler. That cancels the handler's context and ends its receives and sends.
func (c *incoming) abort() {
	if stream, ok := c.handler.(interface{ WriteStatus(*status.Status) error }); ok {
		stream.WriteStatus(status.Convert(c.translateError(statusError(c.why.WithDetail(c.detail), nil))))
	}
}

// errRefused stands for the refusal that finish returns.
var errRefused = errors.New("refused")

// handle begins the handler's part, and returns an error if the call is refused before its message has come. A handler that lasts watches over.
func (c *incoming) handle(ctx context.Context, lasts bool) error {
	if service.CountHeaders(c.headers) > c.s.HeadersMax {
		return status.Errorf(codes.ResourceExhausted, "more than %d fields of metadata", c.s.HeadersMax)
	}
	handler := grpc.ServerTransportStreamFromContext(ctx)
	// gRPC would compress responses like the request, into a copy that no budget counts.
	if stream, ok := handler.(interface{ SendCompress() string }); ok && stream.SendCompress() != "" {
		grpc.SetSendCompressor(ctx, encoding.Identity) // it fails only after the headers were sent
	}
	c.mu.Lock()
	c.handler = handler
	refused := c.why != nil
	if lasts {
		c.over = make(chan struct{})
	}
	if !c.finished {
		c.frames.unfinished.Add(1)
		c.receives = true
		if lasts || !c.complete.Load() {
			c.timer = time.AfterFunc(c.s.BodyTimeout, c.late)
		}
	}
	c.mu.Unlock()
	if refused {
		return errRefused
	}
	err := c.s.authorizeCall(ctx, c)
	if err != nil { // its message may be on its way, and never arrive
		c.frames.closeUnlessUsed(c.s.BodyTimeout)
	}
	return err
}

// finish ends the account, and returns the error of a call that was refused on its way. After it that can't happen.
func (c *incoming) finish() error {
	f, detail := c.release()
	if f == nil {
		return nil
	}
	return c.s.fail(c, f.WithDetail(detail))
}

func (c *incoming) release() (why *service.Failure, detail string) {
	c.mu.Lock()
	if !c.finished {
		c.finished = true
		if c.timer != nil {
			c.timer.Stop()
		}
		if c.receives {
			c.frames.unfinished.Add(-1)
		}
	}
	why, detail = c.why, c.detail
	forgotten := c.forgotten
	c.mu.Unlock()
	c.frames.forget(c)
	if holds, _ := c.account.Arrived(&c.upload); !holds && forgotten != nil {
		forgotten()
	}
	return why, detail
}

// withAuth returns a service whose unary calls receive nothing before the caller is known: gRPC itself asks an interceptor only after that.
func (s *Server) withAuth(d *grpc.ServiceDesc) *grpc.ServiceDesc {
	out := *d
	out.Methods = slices.Clone(d.Methods)
	for i := range out.Methods {
		handle := out.Methods[i].Handler
		out.Methods[i].Handler = func(impl any, ctx context.Context, receive func(any) error, intercept grpc.UnaryServerInterceptor) (any, error) {
			return handle(impl, ctx, func(message any) error { return s.receive(ctx, message, receive) }, intercept)
		}
	}
	return &out
}

// receive waits for the message of a unary call.
func (s *Server) receive(ctx context.Context, message any, next func(any) error) error {
	c := incomingOf(ctx)
	err := c.handle(ctx, false)
	if err == nil {
		_, err = c.receiveMessage(next, message)
	}
	if refusal := c.finish(); refusal != nil { // also if the last byte came meanwhile, since the client has its answer
		err = refusal
	}
	if err != nil {
		err = c.translateError(err)
		s.recordCall(ctx, c.method, c.began, err)
	} else {
		c.frames.client.BeginRequest() // unary ends it
	}
	return err
}

// incomingStream counts what the handler of a stream takes.
type incomingStream struct {
	grpc.ServerStream
	call  *incoming
	works atomic.Bool
}

// RecvMsg is called by one goroutine at a time.
func (s *incomingStream) RecvMsg(message any) error {
	s.call.await()
	bytes, err := s.call.receiveMessage(s.ServerStream.RecvMsg, message)
	s.call.took(bytes)
	if err == nil && !s.call.method.IsPublic() && !s.works.Swap(true) { // what is open to everybody keeps no connection from others
		s.call.frames.client.BeginRequest()
	}
	return err
}

// end is called when the handler has returned; a pipeline's reader may still receive.
func (s *incomingStream) end() {
	if s.works.Swap(true) {
		s.call.frames.client.EndRequest()
	}
}
