package linearizability

import (
	"errors"
	"fmt"
	"io"
	"sync"
	"time"

	"github.com/lockstepdb/lockstep/linearizability/history"
)

const (
	// recorderFlushEvery is the default of RecorderOptions.FlushEvery.
	recorderFlushEvery = 100 * time.Millisecond
	// recorderBufferBytes is the default of RecorderOptions.BufferBytes.
	recorderBufferBytes = 1 << 20
)

// ErrRecorderClosed is returned for events after Close. They are not recorded.
var ErrRecorderClosed = errors.New("the recorder is closed")

// RecorderOptions configures a Recorder. The zero value has the defaults.
type RecorderOptions struct {
	// Origin is written to the file's header: store, command, seed, guarantees of revisions, and
	// the initial value of keys. Started is filled in if it is empty.
	Origin history.Origin
	// FlushEvery is about how long an event stays in memory before it is written. 0: 100 ms. A
	// program that is killed loses about this much of the end of the history, and never anything
	// before.
	FlushEvery time.Duration
	// BufferBytes bounds the buffer of unwritten events; one event may exceed it. A second such
	// buffer is written meanwhile. When both are full, callers block. 0: 1 MiB.
	BufferBytes int
	// Keep also keeps the operations in memory, for Recorder.History. Each takes about 200 bytes
	// plus its key and value, without a bound.
	Keep bool
}

// Recorder records a history: the invocations and returns of client operations. It is safe for
// concurrent use.
//
// Call Invoke before sending a request and Return after receiving the response. Both read one
// monotonic clock, so the recorded interval contains the real one. Events are written in a single
// order in which time never decreases, so if the program dies, the file holds a prefix of the run.
// Such a prefix can be checked like any other history: it shows no effect without the invocation
// that caused it, which came earlier, and an operation without a return counts as unknown. This
// holds for one recorder, not across the files of several.
//
// The recorder never calls fsync: events survive a crash of the program, but not of the machine.
// The first error, whether of the writer or of a caller that breaks the rules, ends the recording
// permanently. Return, Flush, Err and Close return that error, and no call blocks from then on.
type Recorder struct {
	w           io.Writer
	bufferBytes int
	start       time.Time
	wake        chan struct{} // capacity 1: signals that there is something to write
	closing     chan struct{}
	done        chan struct{} // closed after the last write

	mu sync.Mutex
	// stateChanged is signaled when buf has space again, written has grown, or err is set.
	stateChanged sync.Cond
	// Callers append to buf while writeLoop writes the other buffer. len(buf) < bufferBytes before
	// an event is added.
	buf, spare        []byte
	appended, written uint64 // bytes; written <= appended
	lines             int32
	calls             openCalls
	marks             uint64 // id of the last fault or leader mark
	openSpans         map[Span]struct{}
	leader            Span // the current leader's span, or 0
	named             map[int32]struct{}
	// builder keeps the operations in memory. It is nil unless RecorderOptions.Keep is set.
	builder      *history.Builder
	err          error
	closed       bool
	writeFailed  bool // the writer failed, so nothing more is written
	transactions bool // the header allows multi-key operations
}

// Call identifies an operation that was invoked. It is valid only for the Recorder that returned
// it.
type Call struct {
	id          uint64 // from 1; 0: not recorded
	slot        int32
	kind        history.Kind
	condition   history.ConditionKind
	transaction *history.Transaction
}

// Span identifies a fault that has begun and not ended. It is valid only for the Recorder that
// returned it.
type Span uint64

// NewRecorder starts a recording, and writes the header before it returns. The recorder uses w from
// one goroutine at a time and does not close it. A nil writer implies Keep: the recording is then
// available only from Recorder.History.
func NewRecorder(w io.Writer, o RecorderOptions) (*Recorder, error) {
	if o.FlushEvery < 0 || o.BufferBytes < 0 {
		return nil, fmt.Errorf("recorder: flush every %v, buffer of %d bytes: neither can be negative",
			o.FlushEvery, o.BufferBytes)
	}
	if o.FlushEvery == 0 {
		o.FlushEvery = recorderFlushEvery
	}
	if o.BufferBytes == 0 {
		o.BufferBytes = recorderBufferBytes
	}
	start := time.Now()
	if o.Origin.Started == "" {
		o.Origin.Started = start.UTC().Format(time.RFC3339)
	}
	r := &Recorder{
		w: w, bufferBytes: o.BufferBytes, start: start, lines: 1,
		wake: make(chan struct{}, 1), closing: make(chan struct{}), done: make(chan struct{}),
		openSpans: map[Span]struct{}{}, named: map[int32]struct{}{}, transactions: o.Origin.Transactions,
	}
	r.stateChanged.L = &r.mu
	if w == nil {
		r.w = io.Discard
	}
	if o.Keep || w == nil {
		o.Origin.Format = "lockstep"
		r.builder = history.NewBuilder(o.Origin)
	}
	header, err := history.AppendHeader(nil, &o.Origin)
	if err == nil {
		_, err = r.w.Write(header)
	}
	if err != nil {
		return nil, fmt.Errorf("recorder: header: %w", err)
	}
	go r.writeLoop(o.FlushEvery)
	return r, nil
}

// Invoke records the invocation of an operation; call it before sending the request. It reads the
// fields Client, Kind, Stale, Key, Value, Condition and Transaction. Multi-key operations need
// Origin.Transactions. Pass the result to Return once, unless the client died.
func (r *Recorder) Invoke(o history.Operation) Call {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.waitForSpace() != nil {
		return Call{}
	}
	if o.Kind == history.Transact && !r.transactions {
		_ = r.fail(errors.New("recorder: an operation on several keys needs RecorderOptions.Origin.Transactions"))
		return Call{}
	}
	at := r.now()
	id := r.calls.last + 1
	if !r.acceptEvent(history.AppendInvoke(r.buf, id, &o, at)) {
		return Call{}
	}
	if r.builder != nil {
		o.Line = r.lines
		r.failOnError(r.builder.Invoke(id, &o, at))
	}
	return Call{id: id, slot: r.calls.begin(), kind: o.Kind, condition: o.Condition.Kind, transaction: o.Transaction}
}

// Return records the result of an operation; call it after receiving the response. It reads the
// fields Outcome, Observed, HasObserved, Existed, Revision, KeyRevision and the result in
// Transaction. The outcome is Unknown if the client stopped waiting without a response.
func (r *Recorder) Return(c Call, result history.Operation) error {
	r.mu.Lock()
	defer r.mu.Unlock()
	if err := r.waitForSpace(); err != nil {
		return err
	}
	at := r.now()
	if !r.calls.end(c) {
		return r.fail(fmt.Errorf("recorder: a return of operation %d, which is not under way", c.id))
	}
	result.Kind, result.Condition.Kind = c.kind, c.condition
	if c.transaction != nil && result.Transaction != nil {
		result.Transaction = c.transaction.Answer(result.Transaction)
	}
	if r.acceptEvent(history.AppendReturn(r.buf, c.id, &result, at)) && r.builder != nil {
		r.failOnError(r.builder.Return(c.id, &result, at))
	}
	return r.err
}

// Name records the name by which reports refer to a client. Each client can be named once.
func (r *Recorder) Name(client int32, name string) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.waitForSpace() != nil {
		return
	}
	if _, there := r.named[client]; there {
		_ = r.fail(fmt.Errorf("recorder: client %d is named twice", client))
		return
	}
	r.named[client] = struct{}{}
	if r.acceptEvent(history.AppendName(r.buf, client, name)) && r.builder != nil {
		r.failOnError(r.builder.Name(client, name))
	}
}

// Fault records the start of an injected fault, which lasts until End. node is empty if the fault
// affects all nodes.
func (r *Recorder) Fault(node, text string) Span {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.waitForSpace() != nil {
		return 0
	}
	return r.beginSpan(history.Mark{Kind: history.Fault, Node: node, Text: text})
}

// End records that a fault is over. Each fault can end once; without End it lasts until the end of
// the run.
func (r *Recorder) End(s Span) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.waitForSpace() == nil {
		r.endSpan(s)
	}
}

// Leader records that node is the leader from now on, and that the previous leader no longer is. An
// empty node means that no leader is known.
func (r *Recorder) Leader(node string) {
	r.mu.Lock()
	defer r.mu.Unlock()
	// Leader records two events, the end of the old leader's span and the start of the new one, but
	// waits for space only once. Waiting between the events would release mu, and another call
	// could then end the same leader's span.
	if r.waitForSpace() != nil {
		return
	}
	r.endSpan(r.leader)
	r.leader = 0
	if node != "" && r.err == nil {
		r.leader = r.beginSpan(history.Mark{Kind: history.Leader, Node: node})
	}
}

// Note records any other event that a report should show. node is empty if the note is about all
// nodes.
func (r *Recorder) Note(node, text string) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.waitForSpace() != nil {
		return
	}
	at := r.now()
	m := history.Mark{Kind: history.Note, Node: node, Text: text, From: at, To: at}
	if r.acceptEvent(history.AppendMark(r.buf, 0, &m)) && r.builder != nil {
		r.failOnError(r.builder.Mark(0, m))
	}
}

// beginSpan records that m, a fault or a node's leadership, starts now, and returns the handle that
// ends it. The caller holds mu and has called waitForSpace.
func (r *Recorder) beginSpan(m history.Mark) Span {
	m.From, m.To = r.now(), history.Forever
	r.marks++
	r.openSpans[Span(r.marks)] = struct{}{}
	if r.acceptEvent(history.AppendMark(r.buf, r.marks, &m)) && r.builder != nil {
		r.failOnError(r.builder.Mark(r.marks, m))
	}
	return Span(r.marks)
}

// endSpan records that the fault or leadership s ends now. It does nothing if s is 0, and fails the
// recording if s is not open. The caller holds mu and has called waitForSpace.
func (r *Recorder) endSpan(s Span) {
	if s == 0 {
		return
	}
	if _, there := r.openSpans[s]; !there {
		_ = r.fail(fmt.Errorf("recorder: the end of span %d, which is over or never began", s))
		return
	}
	delete(r.openSpans, s)
	at := r.now()
	if r.acceptEvent(history.AppendEnd(r.buf, uint64(s), at)) && r.builder != nil {
		r.failOnError(r.builder.End(uint64(s), at))
	}
}

// waitForSpace blocks until the buffer has space for an event, or returns the error that ended the
// recording. The caller holds mu. Waiting releases mu, so the caller must read the recorder's state
// only afterwards.
func (r *Recorder) waitForSpace() error {
	for r.err == nil && !r.closed && len(r.buf) >= r.bufferBytes {
		r.stateChanged.Wait()
	}
	if r.err == nil && r.closed {
		return ErrRecorderClosed
	}
	return r.err
}

// now returns the nanoseconds since the start. The caller holds mu until it has appended the event,
// so that the file is ordered by time.
func (r *Recorder) now() int64 { return int64(time.Since(r.start)) }

// acceptEvent takes the results of an encoder such as history.AppendInvoke. If err is nil, buf,
// which is r.buf with one more line, becomes the buffer. Otherwise acceptEvent ends the recording
// with err and returns false.
func (r *Recorder) acceptEvent(buf []byte, err error) bool {
	if err != nil {
		r.failOnError(err)
		return false
	}
	r.appended += uint64(len(buf) - len(r.buf))
	r.lines++
	r.buf = buf
	if len(buf) >= r.bufferBytes/2 {
		r.wakeWriter()
	}
	return true
}

// wakeWriter makes writeLoop write the buffer soon.
func (r *Recorder) wakeWriter() {
	select {
	case r.wake <- struct{}{}:
	default: // a signal is pending already
	}
}

// failOnError ends the recording if err is not nil. The caller holds mu.
func (r *Recorder) failOnError(err error) {
	if err != nil {
		_ = r.fail(fmt.Errorf("recorder: %w", err))
	}
}

// fail ends the recording, and returns its first error. The caller holds mu.
func (r *Recorder) fail(err error) error {
	if r.err == nil {
		r.err = err
	}
	r.stateChanged.Broadcast()
	return r.err
}

// writeLoop writes the buffer periodically and whenever it is woken, until Close.
func (r *Recorder) writeLoop(every time.Duration) {
	defer close(r.done)
	ticker := time.NewTicker(every)
	defer ticker.Stop()
	for {
		select {
		case <-ticker.C:
		case <-r.wake:
		case <-r.closing:
			r.writeBuffer()
			return
		}
		r.writeBuffer()
	}
}

// writeBuffer swaps the buffers and writes the filled one without holding mu. Only writeLoop calls
// it.
func (r *Recorder) writeBuffer() {
	r.mu.Lock()
	full := r.buf
	if len(full) == 0 {
		r.mu.Unlock()
		return
	}
	r.buf, r.spare = r.spare[:0], nil
	r.stateChanged.Broadcast()
	failed := r.writeFailed
	r.mu.Unlock()

	var err error
	if !failed {
		_, err = r.w.Write(full)
	}

	r.mu.Lock()
	defer r.mu.Unlock()
	r.written += uint64(len(full))
	if cap(full) <= 2*r.bufferBytes { // drop a buffer that one huge event enlarged
		r.spare = full[:0]
	}
	if err != nil {
		r.writeFailed = true
		r.failOnError(err)
	}
	r.stateChanged.Broadcast()
}

// Flush blocks until all events recorded so far are written.
func (r *Recorder) Flush() error {
	r.mu.Lock()
	defer r.mu.Unlock()
	until := r.appended
	for r.written < until && !r.writeFailed {
		r.wakeWriter()
		r.stateChanged.Wait()
	}
	return r.err
}

// Err returns the error that ended the recording, or nil.
func (r *Recorder) Err() error {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.err
}

// Close writes the remaining events and ends the recording. Operations without a return have an
// unknown outcome. Close returns the first error of the recording, also when it is called again.
func (r *Recorder) Close() error {
	r.mu.Lock()
	if !r.closed {
		r.closed = true
		close(r.closing)
		r.stateChanged.Broadcast()
	}
	r.mu.Unlock()
	<-r.done
	return r.Err()
}

// openCalls tracks the ids of the pending operations. Each occupies an element of the field slots
// until it returns, so that slice grows only to the peak number of concurrent operations.
type openCalls struct {
	last  uint64   // id of the last operation
	slots []uint64 // the ids of the pending operations; 0 marks an unused element
	free  []int32
}

// begin registers a pending operation under the next id, which it stores in c.last, and returns the
// operation's index in c.slots.
func (c *openCalls) begin() int32 {
	c.last++
	if n := len(c.free); n > 0 {
		slot := c.free[n-1]
		c.free = c.free[:n-1]
		c.slots[slot] = c.last
		return slot
	}
	c.slots = append(c.slots, c.last)
	return int32(len(c.slots) - 1)
}

// end removes a call from the pending operations. It returns false if the call is not pending.
func (c *openCalls) end(call Call) bool {
	if call.id == 0 || int(call.slot) >= len(c.slots) || c.slots[call.slot] != call.id {
		return false
	}
	c.slots[call.slot] = 0
	c.free = append(c.free, call.slot)
	return true
}

// History returns the history so far, as history.Read would return it from the file. It needs
// RecorderOptions.Keep.
func (r *Recorder) History() (*history.History, error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.builder == nil {
		return nil, errors.New("recorder: the operations were not kept: RecorderOptions.Keep asks for it")
	}
	return r.builder.History(), r.err
}
