package grpcapi

import (
	"sync"
	"time"

	"github.com/lockstepdb/lockstep/cluster/server/internal/service"
	"github.com/lockstepdb/lockstep/kv"
	"github.com/lockstepdb/lockstep/kv/kvpb"
)

// resultBytes bounds the encoded size of a result without its value and message: sixteen fields of
// at most twelve bytes.
const resultBytes = 192

// resultsPool reuses the results of messages that were sent; nothing reads a message after Send.
// All streams share it, because a stream of keep-alives may need thousands of results only once.
var resultsPool = sync.Pool{New: func() any { return new([]*kvpb.OperationResult) }}

// sendAnswered sends all queued results, in as few messages as Options.ResponseBytes allows.
func (p *pipeline) sendAnswered() error {
	p.mu.Lock()
	p.writing, p.answered = p.answered, p.writing[:0]
	p.mu.Unlock()
	if len(p.writing) == 0 {
		return nil
	}
	b := responseBatch{p: p, now: time.Now(), results: resultsPool.Get().(*[]*kvpb.OperationResult)}
	defer resultsPool.Put(b.results)
	for i, head := range p.writing {
		p.writing[i] = nil
		for o := head; o != nil; {
			next := o.next
			if next != nil {
				next.Reply = o.Reply
			}
			if err := b.add(o); err != nil {
				return err
			}
			o.release()
			o = next
		}
	}
	return b.send()
}

// responseBatch packs results into response messages.
type responseBatch struct {
	p        *pipeline
	results  *[]*kvpb.OperationResult // those from index count on are empty, for reuse
	now      time.Time
	size     int // upper bound on the encoded size of the current message
	count    int // results in the current message
	accepted int // the current message's part of pipeline.accepted
	bytes    int // the current message's part of pipeline.bytes
	keyBytes int // the current message's part of pipeline.backlogBytes
	sent     int // bytes of values in the current message, for metrics
	// the Reply.Leader for which hint was computed
	hintedLeader uint64
	hint         *kvpb.LeaderHint
}

// add builds an operation's result, and for a get reads the key. It first sends the current message
// if the result does not fit.
func (b *responseBatch) add(o *operation) error {
	s := b.p.s
	var item kv.Item
	var revision uint64
	var found bool
	f := o.outcome()
	if f == nil && o.method == service.MethodGet {
		item, revision, found, f = s.Get(o.op.Key)
	}
	if b.count > 0 && b.size+resultBytes+len(item.Value) > s.ResponseBytes {
		if err := b.send(); err != nil {
			return err
		}
	}
	r := b.next(o.op.Id)
	if o.method == service.MethodKeepAlive {
		r.Lease = o.op.Lease
	}
	code := 0
	switch {
	case f != nil:
		b.fail(r, f, o)
		code = int(f.Code)
	case o.method == service.MethodGet:
		r.Revision, r.Found, r.Value = revision, found, item.Value
		r.CreateRevision, r.ModRevision, r.Version, r.Lease =
			item.CreateRevision, item.ModRevision, item.Version, item.Lease
	default:
		s.fillWrite(r, &o.Reply.Result, o.method)
	}
	b.size += resultBytes + len(item.Value) + len(r.Message)
	b.sent += len(item.Value)
	b.bytes += o.bytes
	b.keyBytes += len(o.op.Key)
	if o.accepted {
		b.accepted++
	}
	s.Metrics.CountRequest(service.OverPipeline, o.method, code)
	s.Metrics.ObserveDuration(service.OverPipeline, o.method, b.now.Sub(o.start))
	return nil
}

// outcome returns the failure of an answered operation, or nil if it was done.
func (o *operation) outcome() *service.Failure {
	switch {
	case o.failure != nil:
		return o.failure
	case o.method == service.MethodGet:
		return service.ReadFailure(&o.Reply)
	}
	return service.FailureOf(&o.Reply)
}

// next appends a result that has only its id set.
func (b *responseBatch) next(id uint64) *kvpb.OperationResult {
	if b.count == len(*b.results) {
		*b.results = append(*b.results, new(kvpb.OperationResult))
	}
	r := (*b.results)[b.count]
	b.count++
	r.Id = id
	return r
}

// fail fills in the result of a failed operation. The leader hint is computed once for a batch.
func (b *responseBatch) fail(r *kvpb.OperationResult, f *service.Failure, o *operation) {
	s := b.p.s
	s.Metrics.CountFailure(f)
	r.Code, r.Reason, r.Message = uint32(f.Code), f.Reason, statusMessage(f.Title, s.FailureDetail(f))
	if !f.NeedsLeaderHint() {
		return
	}
	if b.hint == nil || b.hintedLeader != o.Reply.Leader {
		b.hint, b.hintedLeader = s.LeaderHint(o.Reply.Leader), o.Reply.Leader
	}
	r.Leader = b.hint
	s.Log.Failure(service.Origin{Transport: service.OverPipeline, Method: o.method, RequestID: b.p.requestID}, f)
}

// fillWrite fills in the result of a write.
func (s *Server) fillWrite(r *kvpb.OperationResult, result *kv.Result, k service.Method) {
	r.Revision = result.Revision
	switch k {
	case service.MethodOpenSession:
		r.Session, r.Window = result.Session, uint64(s.SessionWindow)
	case service.MethodKeepAlive:
		r.TtlMillis = result.TTLMillis
	case service.MethodPut, service.MethodDelete:
		r.ConditionFailed, r.Found = result.Status == kv.ConditionFailed, result.Existed
		r.ModRevision = result.ModRevision
		if k == service.MethodPut {
			r.CreateRevision, r.Version = result.CreateRevision, result.Version
		}
	}
}

// send sends the current message unless it is empty, and frees its operations' capacity on the
// stream.
func (b *responseBatch) send() error {
	if b.count == 0 {
		return nil
	}
	p := b.p
	p.response.Results = (*b.results)[:b.count]
	err := p.stream.Send(&p.response)
	p.s.Metrics.SentBytes[service.OverPipeline].Add(float64(b.sent))
	p.s.Metrics.Inflight[service.OverPipeline].Sub(float64(b.count))
	p.mu.Lock()
	p.operations -= b.count
	p.bytes -= b.bytes
	p.accepted -= b.accepted
	p.addBacklog(-b.keyBytes)
	p.mu.Unlock()
	signal(p.capacityFreed)
	for _, r := range p.response.Results {
		r.Reset() // otherwise the pool would keep the values alive
	}
	p.response.Results = nil
	b.size, b.count, b.accepted, b.bytes, b.keyBytes, b.sent = 0, 0, 0, 0, 0, 0
	return err
}
