package grpcapi

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/netip"
	"sync"
	"time"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/server/access"
	"github.com/lockstepdb/lockstep/cluster/server/internal/admission"
	"github.com/lockstepdb/lockstep/cluster/server/internal/service"
	"github.com/lockstepdb/lockstep/kv"
	"github.com/lockstepdb/lockstep/kv/kvpb"
	"google.golang.org/grpc"
	"google.golang.org/grpc/status"
)

// operation is one pipelined operation from its message to its result.
type operation struct {
	service.Request
	p      *pipeline
	op     *kvpb.Operation
	next   *operation // the next linearizable read of the same message, which shares this one's Request
	method service.Method
	bytes  int // of key and value
	start  time.Time
	// failure is set if the server refuses the operation itself. Otherwise Reply has the outcome.
	failure *service.Failure
	// accepted: it came before the server began to stop, so that the stream does not end without its result.
	accepted bool
}

// Operations and their decoded requests are reused, by all streams. They take far more memory than a keep-alive or a small write itself, and each
// collection that they cause marks the whole store.
var (
	operationPool        = sync.Pool{New: func() any { return new(operation) }}
	operationRequestPool = sync.Pool{New: func() any { return new(kvpb.Operation) }}
)

// release is for an operation whose result is made, so that the node is done with it. The bytes of its key and value are not reused.
func (o *operation) release() {
	o.op.Reset()
	operationRequestPool.Put(o.op)
	*o = operation{}
	operationPool.Put(o)
}

// backlogBytesMin keeps pipelines whose clients read their results away from the budget's lock.
const backlogBytesMin = 64 << 10

// pipeline is one stream. Its handler's goroutine writes, a second one reads; the node's goroutine only appends to
// answered. What is counted as in flight has no result on the wire yet.
type pipeline struct {
	s         *Server
	stream    grpc.BidiStreamingServer[kvpb.PipelineRequest, kvpb.PipelineResponse]
	ctx       context.Context
	refused   <-chan struct{} // closed when the client has left a message unfinished for too long
	caller    *access.Caller  // the reader's; nil when everybody may do everything
	from      netip.Addr
	requestID string // of the stream, as its client sent it

	wake          chan struct{} // one element: answered is not empty any more
	capacityFreed chan struct{} // one element: something left, or the handler returned
	readerDone    chan struct{} // closed by the reader, after readErr was set

	readErr error // nil: the client is done sending

	mu              sync.Mutex
	answered        []*operation // at most operations long
	operations      int          // in flight, <= Options.PipelineOperationsMax
	bytes           int          // of those, <= Options.PipelineBytesMax
	accepted        int          // of operations: those that came before the server began to stop
	readerPanicked  bool         // the reader had a defect: the accounts above cannot be trusted
	handlerReturned bool         // the handler returned: an answer has nobody to go to

	// The keys of answered gets stay in memory until their results are sent. From backlogBytesMin
	// on they are charged to the budget for responses.
	backlogBytes int
	backlog      admission.Claim

	writing  []*operation // the writer's, swapped with answered
	response kvpb.PipelineResponse
}

// Pipeline serves one stream until the client is done and everything is answered, the client is gone, or everything that was submitted is answered after
// the server began to stop or the client left a message unfinished.
func (k kvService) Pipeline(stream grpc.BidiStreamingServer[kvpb.PipelineRequest, kvpb.PipelineResponse]) error {
	k.s.Metrics.PipelineStreams.Inc()
	defer k.s.Metrics.PipelineStreams.Dec()
	return k.s.servePipeline(stream)
}

func (s *Server) servePipeline(stream grpc.BidiStreamingServer[kvpb.PipelineRequest, kvpb.PipelineResponse]) error {
	ctx := stream.Context()
	p := &pipeline{s: s, stream: stream, ctx: ctx, refused: callOf(ctx).refused, caller: s.newCaller(ctx), from: peerAddress(ctx),
		requestID: requestID(ctx), wake: make(chan struct{}, 1), capacityFreed: make(chan struct{}, 1), readerDone: make(chan struct{})}
	c := callOf(ctx)
	p.backlog.Init(s.Leaving, c.sender(), c.conn)
	defer p.close()
	go p.readLoop()
	return p.writeLoop()
}

// readLoop takes messages until the stream ends.
func (p *pipeline) readLoop() {
	defer close(p.readerDone)
	defer func() {
		if v := recover(); v != nil {
			p.readErr = p.s.panicError(p.ctx, v)
			p.mu.Lock()
			p.readerPanicked = true
			p.mu.Unlock()
		}
	}()
	for {
		message, err := p.stream.Recv()
		select {
		case <-p.refused:
			return // the stream ends behind what came before
		default:
		}
		if err == nil {
			err = p.admitMessage(message.Operations)
		}
		if err != nil {
			if !errors.Is(err, io.EOF) {
				p.readErr = err
			}
			return
		}
	}
}

// admitMessage brings a message's operations on their way. A message with too many is taken in parts, which bounds what it holds.
func (p *pipeline) admitMessage(ops []*kvpb.Operation) error {
	p.s.Metrics.PipelineMessageSizes.Observe(float64(len(ops)))
	limit := p.s.MessageOperationsMax
	for first := true; len(ops) > 0; first = false {
		part := ops[:min(limit, len(ops))]
		ops = ops[len(part):]
		if err := p.admitPart(part, !first); err != nil {
			return err
		}
	}
	return nil
}

func (p *pipeline) admitPart(ops []*kvpb.Operation, excess bool) error {
	bytes := 0
	for _, op := range ops {
		bytes += len(op.Key) + len(op.Value)
	}
	refusal, err := p.reserve(len(ops), bytes)
	if err != nil {
		return err
	}
	m := p.s.Metrics
	m.Inflight[service.OverPipeline].Add(float64(len(ops)))
	m.ReceivedBytes[service.OverPipeline].Add(float64(bytes))
	part := make([]*operation, len(ops))
	start := time.Now()
	for i, op := range ops {
		o := operationPool.Get().(*operation)
		part[i] = o
		o.p, o.op, o.start, o.bytes, o.method = p, op, start, len(op.Key)+len(op.Value), OperationMethod(op.Kind)
		o.Caller, o.Done = o, operationDone
		o.accepted = refusal != service.FailStopping
	}
	if excess {
		refusal = service.Invalid(fmt.Sprintf("a message holds at most %d operations", p.s.MessageOperationsMax))
	}
	if refusal == nil {
		p.submit(part)
		return nil
	}
	for _, o := range part {
		o.failure = refusal
		p.queueResult(o)
	}
	return nil
}

// reserve waits until n operations have room. A refusal is for all of them.
func (p *pipeline) reserve(n, bytes int) (refusal *service.Failure, err error) {
	for {
		p.mu.Lock()
		fits := p.operations+n <= p.s.PipelineOperationsMax && p.bytes+bytes <= p.s.PipelineBytesMax
		closing := p.s.IsDraining() // within the lock, see isFinished
		if fits && !p.handlerReturned {
			p.operations += n
			p.bytes += bytes
			if !closing {
				p.accepted += n
			}
		}
		gone := p.handlerReturned
		p.mu.Unlock()
		switch {
		case gone:
			return nil, context.Canceled
		case fits && closing:
			p.s.Admission.Bytes().Take(int64(bytes)) // given back with the refusal, like any other
			return service.FailStopping, nil
		case fits && !p.s.Admission.Bytes().Reserve(int64(bytes)):
			p.s.Admission.Bytes().Take(int64(bytes))
			return service.FailOverloaded, nil
		case fits:
			return nil, nil
		}
		select {
		case <-p.capacityFreed:
		case <-p.ctx.Done():
			return nil, p.ctx.Err()
		}
	}
}

// submit gives the node all that needs it by one call, and answers the rest.
func (p *pipeline) submit(part []*operation) {
	s := p.s
	requests := make([]*service.Request, 0, len(part))
	deadline := s.Backend.Now() + int64(s.EffectiveTimeout(p.ctx))
	refusesReads := s.RefusesReads()
	var inDoubt []*operation
	var reads *operation // the first linearizable read; the others hang on it
	for _, o := range part {
		o.failure = p.prepare(o, refusesReads)
		if o.Kind == 0 {
			p.queueResult(o)
			continue
		}
		o.DeadlineNanos = deadline
		if o.Kind == service.Read && reads != nil {
			o.next, reads.next = reads.next, o
			continue
		}
		if o.Kind == service.Read {
			reads = o
		}
		if s.Tracer != nil {
			o.Trace = s.startRootTrace(o.method)
		}
		if p.caller != nil && o.Command.Lease != 0 && s.NeedsLeaseCheck(p.caller.Grant(), &o.Command) {
			inDoubt = append(inDoubt, o)
			continue
		}
		requests = append(requests, &o.Request)
	}
	if len(inDoubt) > 0 {
		go p.submitAfterLeaseCheck(p.caller.Grant(), inDoubt)
	}
	if len(requests) > 0 {
		s.Backend.Submit(requests...)
	}
}

// prepare checks an operation and fills in its Request. If the node is not needed, as for a refusal
// or a stale read, the Request has no kind.
func (p *pipeline) prepare(o *operation, refusesReads bool) *service.Failure {
	op, s := o.op, p.s
	if !s.IsUnrestricted() {
		if f := s.Admit(p.origin(o.method), p.from, op.Key, o.start); f != nil {
			return f
		}
	}
	if o.method != service.MethodGet {
		f := s.fillCommand(op, &o.Command)
		if f == nil {
			o.Kind, o.NoForward = service.Write, s.RedirectsWrites(service.OverPipeline)
		}
		return f
	}
	switch f := service.Invalid(s.Admission.InvalidKey(op.Key)); {
	case f != nil:
		return f
	case op.Consistency == kvpb.Consistency_CONSISTENCY_STALE:
		o.Reply.Outcome = cluster.Done
	case op.Consistency != kvpb.Consistency_CONSISTENCY_LINEARIZABLE:
		return failConsistency
	case refusesReads:
		return service.FailNotLeader
	default:
		o.Kind, o.Get = service.Read, true
	}
	return nil
}

// fillCommand fills the command of a write and says what is wrong with it.
func (s *Server) fillCommand(op *kvpb.Operation, c *kv.Command) *service.Failure {
	c.Condition, c.ConditionRevision = kv.Condition(op.Condition), op.ConditionRevision
	c.Session, c.Sequence, c.Acknowledged = op.Session, op.Sequence, op.Acknowledged
	switch op.Kind {
	case kvpb.OperationKind_OPERATION_KIND_PUT:
		c.Kind, c.Key, c.Value, c.Lease = kv.Put, op.Key, op.Value, op.Lease
	case kvpb.OperationKind_OPERATION_KIND_DELETE:
		c.Kind, c.Key = kv.Delete, op.Key
	case kvpb.OperationKind_OPERATION_KIND_OPEN_SESSION:
		if len(op.Nonce) != kv.NonceBytes {
			return failNonce
		}
		*c = kv.Command{Kind: kv.OpenSession, Nonce: [kv.NonceBytes]byte(op.Nonce)}
	case kvpb.OperationKind_OPERATION_KIND_CLOSE_SESSION:
		*c = kv.Command{Kind: kv.CloseSession, Session: op.Session}
	case kvpb.OperationKind_OPERATION_KIND_KEEP_ALIVE:
		*c = kv.Command{Kind: kv.KeepAlive, Lease: op.Lease}
	default:
		return service.Invalid("unknown kind of operation")
	}
	return service.Invalid(s.Admission.InvalidCommand(c, uint32(op.Condition)))
}

// operationDone runs on the node's goroutine.
func operationDone(r *service.Request) {
	o := r.Caller.(*operation)
	o.p.queueResult(o)
}

// queueResult hands an answered operation, and the reads that hang on it, to the writer, which may release them at once.
//
// The operations stop counting against Options.InflightBytesMax here, and drop their bytes. If that
// waited until the results are sent, a client that reads none could block all writes of the node.
func (p *pipeline) queueResult(o *operation) {
	bytes, kept := 0, 0
	for each := o; each != nil; each = each.next {
		each.Command, each.op.Value = kv.Command{}, nil
		if each.method != service.MethodGet {
			each.op.Key = nil
		}
		bytes, kept = bytes+each.bytes, kept+len(each.op.Key)
	}
	p.s.Admission.Bytes().Release(int64(bytes))
	p.mu.Lock()
	p.addBacklog(kept)
	p.answered = append(p.answered, o)
	first := len(p.answered) == 1
	p.mu.Unlock()
	if first {
		signal(p.wake)
	}
}

// addBacklog changes backlogBytes. The caller holds p.mu.
func (p *pipeline) addBacklog(bytes int) {
	before := p.backlogBytes / backlogBytesMin
	p.backlogBytes += bytes
	if after := p.backlogBytes / backlogBytesMin; after != before {
		p.backlog.Release(int64(after) * backlogBytesMin)
	}
}

// signal sends to a channel of one element unless it is full.
func signal(c chan struct{}) {
	select {
	case c <- struct{}{}:
	default:
	}
}

// writeLoop sends what is answered until the stream is to end.
func (p *pipeline) writeLoop() error {
	draining, ended, over := p.s.Draining, p.readerDone, p.refused
	for {
		if err := p.sendAnswered(); err != nil {
			return err
		}
		if end, err := p.isFinished(); end {
			return err
		}
		select {
		case <-p.wake:
		case <-draining:
			draining = nil
		case <-ended:
			ended = nil
		case <-over:
			over = nil
		case <-p.ctx.Done():
			return status.FromContextError(p.ctx.Err()).Err()
		}
	}
}

// isFinished says whether everything that can be answered was, and what the stream ends with. While the server stops that
// is what was accepted: a client that goes on sending gets refusals, and must not keep the stream open by it.
func (p *pipeline) isFinished() (bool, error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if len(p.answered) > 0 && !p.readerPanicked {
		return false, nil
	}
	if p.s.IsDraining() && p.accepted == 0 {
		return true, nil
	}
	select {
	case <-p.readerDone:
		return p.operations == 0 || p.readerPanicked, p.readErr
	case <-p.refused:
		return p.operations == 0 || p.readerPanicked, errRefused
	default:
		return false, nil
	}
}

// close is called when the handler returns. The results that are outstanding will never be sent.
func (p *pipeline) close() {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.handlerReturned = true
	p.s.Metrics.Inflight[service.OverPipeline].Sub(float64(p.operations))
	p.backlog.Close()
	signal(p.capacityFreed)
}

// OperationMethod folds kinds.
func OperationMethod(k kvpb.OperationKind) service.Method {
	switch k {
	case kvpb.OperationKind_OPERATION_KIND_GET:
		return service.MethodGet
	case kvpb.OperationKind_OPERATION_KIND_PUT:
		return service.MethodPut
	case kvpb.OperationKind_OPERATION_KIND_DELETE:
		return service.MethodDelete
	case kvpb.OperationKind_OPERATION_KIND_OPEN_SESSION:
		return service.MethodOpenSession
	case kvpb.OperationKind_OPERATION_KIND_CLOSE_SESSION:
		return service.MethodCloseSession
	case kvpb.OperationKind_OPERATION_KIND_KEEP_ALIVE:
		return service.MethodKeepAlive
	}
	return service.MethodOther
}
