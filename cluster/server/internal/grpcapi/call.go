package grpcapi

import (
	"cmp"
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

// callState is the state of a gRPC call or stream, and is its context. This file has the receiving
// side: the call's claim on the budget for arriving requests, and how it is refused while its
// handler waits for a message. sender.go has the other side.
type callState struct {
	context.Context
	s         *Server
	conn      *frameConn
	stream    uint32
	method    service.Method
	transport service.Transport // OverGRPC or OverEtcd
	began     time.Time
	headers   metadata.MD
	grant     *access.Grant // set by authorizeCall
	complete  atomic.Bool   // all of the call has arrived in one frame

	next receivedMessage // the message that the handler is receiving
	out  *sender         // nil until it is needed

	claim admission.Claim // on the budget for arriving requests

	mu       sync.Mutex // taken before frameConn.mu and the budgets' locks
	reserved bool       // claim has asked for a reservation
	awaiting bool       // the handler waits for a message, or has not begun
	pending  int        // bytes of messages that have arrived, and that the handler has not taken
	finished bool       // the call receives nothing more

	// gRPC's side of the stream; nil until there is a handler
	handler     grpc.ServerTransportStream
	stopCleanup func() bool // see beginCounting
	refusal     *service.Failure
	// refused is closed when a stream is refused whose handler ends by itself; nil for other calls.
	refused chan struct{}
}

const (
	// callBytes is what an unfinished call holds besides its messages and headers, mostly its
	// stack.
	callBytes = 16 << 10
	// frameRecordBytes is gRPC's record of a frame that it has not passed on yet.
	frameRecordBytes = 64
	// publicMessageBytesMax bounds the messages of calls that need no token. They have the name of
	// a service or of a file.
	publicMessageBytesMax = 4 << 10
	// messagePrefixBytes precede each gRPC message.
	messagePrefixBytes = 5
	// refusedLinger is how long a connection stays open after an unfinished call was refused, if it
	// has no other calls.
	refusedLinger = 2 * time.Second
)

type callKey struct{}

// Value also returns the call itself, for callOf.
func (c *callState) Value(key any) any {
	if key == (callKey{}) {
		return c
	}
	return c.Context.Value(key)
}

func callOf(ctx context.Context) *callState {
	c, _ := ctx.Value(callKey{}).(*callState)
	return c
}

// openCall is gRPC's tap: it runs on the connection's reading goroutine with the headers of each
// call. It refuses nothing, since gRPC would then keep the timer of the caller's deadline.
func (s *Server) openCall(ctx context.Context, info *tap.Info) (context.Context, error) {
	k := service.MethodOf(info.FullMethodName)
	p, ok := peer.FromContext(ctx)
	if k == service.MethodOther || !ok {
		return ctx, nil // it gets no handler
	}
	f := p.AuthInfo.(frameAuthInfo).conn
	c := &callState{
		Context: ctx, s: s, conn: f, stream: f.lastOpened, method: k, transport: transportOf(info.FullMethodName),
		began: time.Now(), headers: info.Header, awaiting: true,
	}
	budget := s.Arriving
	if k.IsPublic() {
		budget = s.Anonymous
	}
	c.claim.Init(budget, c, f)
	f.fresh = c
	f.callsOpened.Add(1)
	return c, nil
}

// mayPause reports whether the client may pause between two messages.
func (c *callState) mayPause() bool {
	return c.method == service.MethodPipeline || c.method == service.MethodKeepAlive ||
		c.method == service.MethodWatches
}

// expectsBytes reports whether the client has to send more. The caller holds c.mu.
func (c *callState) expectsBytes() bool {
	return c.awaiting && !c.finished && (c.pending > 0 || !c.mayPause())
}

// overheadBytes is what the call holds besides its messages.
func (c *callState) overheadBytes() int64 {
	n := callBytes
	for name, values := range c.headers {
		for _, v := range values {
			n += len(name) + len(v)
		}
	}
	return int64(n)
}

// beginCounting has the connection report the frames of a call that does not arrive in one.
func (c *callState) beginCounting() {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.finished {
		return
	}
	if c.handler == nil { // some calls never get one, such as those whose deadline has passed
		c.stopCleanup = context.AfterFunc(c.Context, func() {
			c.markFinished()
			c.claim.Close()
		})
	}
	c.claim.Progress(0, c.overheadBytes(), c.expectsBytes())
	c.conn.mu.Lock()
	defer c.conn.mu.Unlock()
	c.conn.receivers[c.stream] = c
}

// countFrame charges a DATA frame with a payload of which so many bytes belong to messages.
func (c *callState) countFrame(bytes, payload int) {
	c.mu.Lock()
	defer c.mu.Unlock()
	switch c.pending += bytes; {
	case c.finished:
	case c.method.IsPublic() && c.pending > publicMessageBytesMax:
		go c.refuse(service.FailOverloaded.WithDetail(messageTooLong(publicMessageBytesMax)))
	default:
		c.claim.Progress(bytes, frameMemory(payload), c.expectsBytes())
	}
}

// frameMemory is what gRPC holds for a frame. Above 1 KiB it uses a buffer of one of two sizes.
func frameMemory(payload int) int64 {
	switch {
	case payload > 4<<10:
		payload = 16 << 10
	case payload > 1<<10:
		payload = 4 << 10
	}
	return frameRecordBytes + int64(payload)
}

// requestWindow reserves memory for a large message, and then gives the client the window to send
// it. It returns false if the message has arrived without that, against the rules of HTTP/2.
func (c *callState) requestWindow(size uint32) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	if !c.expectsBytes() {
		return false
	}
	c.reserved = true
	bytes := c.overheadBytes() + (int64(size)/frameBytesMax+2)*frameMemory(frameBytesMax)
	c.claim.Request(admission.Size{Own: bytes}, func(granted bool) {
		if granted {
			go c.conn.sendWindow(c.stream, size)
		}
	})
	return true
}

// awaitMessage starts the client's clock, if it has to send a message or the rest of one.
func (c *callState) awaitMessage() {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.awaiting = true; c.expectsBytes() && !c.complete.Load() {
		c.claim.Progress(0, 0, true)
	}
}

// takeMessage returns the memory of a message that a stream's handler has received.
func (c *callState) takeMessage(bytes int) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.awaiting = false
	c.pending = max(0, c.pending-messagePrefixBytes-bytes)
	held := int64(c.pending)
	if c.method.IsPublic() { // anyone may keep such a stream open, so it stays charged
		held += c.overheadBytes()
	}
	c.claim.Release(held)
}

// Evict refuses the call.
func (c *callState) Evict(stalled, _ bool) {
	f := service.BudgetFull(c.s.Arriving)
	if stalled {
		detail := fmt.Sprintf("no byte of the message has come for %v (server.body-timeout)", c.s.BodyTimeout)
		f = service.FailDeadline.WithDetail(detail)
	}
	go c.refuse(f)
}

// refuse ends a call whose handler may be waiting for the rest of a message. A handler that watches
// c.refused first sends its outstanding results.
func (c *callState) refuse(f *service.Failure) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.finished || c.refusal != nil {
		return
	}
	c.refusal = f
	c.conn.closeUnlessUsed(refusedLinger)
	if c.refused != nil {
		close(c.refused)
	} else if stream, ok := c.handler.(interface{ WriteStatus(*status.Status) error }); ok {
		// Only gRPC's internal stream can end a call from outside its handler. That cancels the
		// handler's context, and ends its receives and sends.
		stream.WriteStatus(status.Convert(c.translateError(statusError(f, nil))))
	}
}

// errRefused stands for the refusal that finishReceiving returns.
var errRefused = errors.New("refused")

// beginHandler authorizes the call by its headers, before any of its message is awaited. If
// watchesRefused is set, the handler ends by itself when c.refused is closed.
func (c *callState) beginHandler(ctx context.Context, watchesRefused bool) error {
	if service.CountHeaders(c.headers) > c.s.HeadersMax {
		return status.Errorf(codes.ResourceExhausted, "more than %d fields of metadata", c.s.HeadersMax)
	}
	handler := grpc.ServerTransportStreamFromContext(ctx)
	// gRPC would compress responses like the request, into a copy that no budget counts.
	if stream, ok := handler.(interface{ SendCompress() string }); ok && stream.SendCompress() != "" {
		grpc.SetSendCompressor(ctx, encoding.Identity) // it fails only after the headers were sent
	}
	c.mu.Lock()
	if watchesRefused {
		c.refused = make(chan struct{})
	}
	if !c.finished {
		c.handler = handler
		c.conn.receiving.Add(1)
	}
	refused := c.refusal != nil
	c.mu.Unlock()
	if refused {
		return errRefused
	}
	err := c.s.authorizeCall(ctx, c)
	if err != nil { // its message may be on its way, and never arrive
		c.conn.closeUnlessUsed(c.s.BodyTimeout)
	}
	return err
}

// finishReceiving returns the error of a call that was refused while it received. After it the call
// can't be refused any more.
func (c *callState) finishReceiving() error {
	if f := c.markFinished(); f != nil {
		return c.s.fail(c, f)
	}
	return nil
}

// markFinished stops the call's clock. A reservation stays until the handler returns, so that the
// node gets no more large writes at a time than it accepts.
func (c *callState) markFinished() (refusal *service.Failure) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.finished {
		return c.refusal
	}
	c.finished = true
	if c.handler != nil {
		c.conn.receiving.Add(-1)
	}
	if c.stopCleanup != nil {
		c.stopCleanup()
	}
	if c.reserved {
		c.claim.Progress(0, 0, false)
	} else {
		c.claim.Close()
	}
	c.conn.mu.Lock()
	defer c.conn.mu.Unlock()
	delete(c.conn.receivers, c.stream)
	return c.refusal
}

// withAuth returns a service whose unary calls are authorized before their message is received.
// gRPC itself runs interceptors only after that.
func (s *Server) withAuth(d *grpc.ServiceDesc) *grpc.ServiceDesc {
	out := *d
	out.Methods = slices.Clone(d.Methods)
	for i := range out.Methods {
		handle := out.Methods[i].Handler
		out.Methods[i].Handler = func(
			impl any, ctx context.Context, receive func(any) error, intercept grpc.UnaryServerInterceptor,
		) (any, error) {
			return handle(impl, ctx, func(message any) error {
				return s.receiveUnary(ctx, message, receive)
			}, intercept)
		}
	}
	return &out
}

// receiveUnary waits for the message of a unary call. If it succeeds, interceptUnary runs next.
func (s *Server) receiveUnary(ctx context.Context, message any, receive func(any) error) error {
	c := callOf(ctx)
	err := c.beginHandler(ctx, false)
	if err == nil {
		c.awaitMessage()
		_, err = c.receiveMessage(receive, message)
	}
	// A refusal counts even if the last byte came meanwhile, since the client has received it.
	if err = cmp.Or(c.finishReceiving(), err); err != nil {
		c.claim.Close()
		err = c.translateError(err)
		s.recordCall(ctx, c.method, c.began, err)
	} else {
		c.conn.client.BeginRequest()
	}
	return err
}

// budgetedStream applies both budgets to the messages of a stream.
type budgetedStream struct {
	grpc.ServerStream
	call *callState
	busy atomic.Bool // it counts as a request of its connection
}

// RecvMsg is called by one goroutine at a time.
func (s *budgetedStream) RecvMsg(message any) error {
	s.call.awaitMessage()
	bytes, err := s.call.receiveMessage(s.ServerStream.RecvMsg, message)
	s.call.takeMessage(bytes)
	// A stream that needs no token must not protect its connection from being replaced.
	if err == nil && !s.call.method.IsPublic() && !s.busy.Swap(true) {
		s.call.conn.client.BeginRequest()
	}
	return err
}

// SendMsg is called by one goroutine at a time.
func (s *budgetedStream) SendMsg(message any) error { return s.call.out.send(s.ServerStream, message) }

// end is called when the handler has returned. A pipeline's reader may still be receiving.
func (s *budgetedStream) end() {
	if s.busy.Swap(true) {
		s.call.conn.client.EndRequest()
	}
}
