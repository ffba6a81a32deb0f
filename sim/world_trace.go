package sim

import (
	"io"

	"github.com/lockstepdb/lockstep/sim/trace"
	"go.etcd.io/raft/v3/raftpb"
)

// eventLog adds every trace event to the trace hash, and passes it to the reader if there is one.
type eventLog struct {
	hash   trace.Hash
	reader func(*trace.Event)
	// event is the copy that reader sees. Passing a pointer to emit's parameter would allocate for
	// each event, even without a reader.
	event trace.Event
}

func (t *eventLog) init(o *Options) {
	t.reader = o.Events
	if o.Trace != nil {
		t.reader = chainReaders(t.reader, func(e *trace.Event) { writeLine(o.Trace, e) })
	}
}

// writeLine writes an event as a line of text. It ignores errors, because a trace that cannot be
// written must not change the run.
func writeLine(out io.Writer, e *trace.Event) { _ = trace.Write(out, e) }

func chainReaders(a, b func(*trace.Event)) func(*trace.Event) {
	if a == nil {
		return b
	}
	return func(e *trace.Event) { a(e); b(e) }
}

// isTraced reports whether trace events have a reader. Without a reader, callers skip formatting an
// event's text.
func (w *World) isTraced() bool { return w.eventLog.reader != nil }

// emit records a trace event at the current time.
func (w *World) emit(e trace.Event) {
	e.At = w.now
	w.eventLog.hash.Add(&e)
	if w.isTraced() {
		w.eventLog.event = e
		w.eventLog.reader(&w.eventLog.event)
	}
}

// numbers holds the numeric fields of a trace event, in the order that its kind defines.
type numbers = [trace.NumbersMax]uint64

// messageNames holds the names of raft's message types. It avoids the map lookup of their String
// method.
var messageNames = func() (names [64]string) {
	for number, name := range raftpb.MessageType_name {
		names[number] = name
	}
	return names
}()

// emitMessage records a trace event for message m in packet k.
func (w *World) emitMessage(kind trace.Kind, node, peer uint64, k *packet, m *raftpb.Message) {
	w.emit(trace.Event{Kind: kind, Node: node, Peer: peer, What: messageNames[k.kind],
		Numbers: numbers{m.GetTerm(), m.GetIndex(), uint64(len(m.GetEntries())), m.GetCommit(), k.number, k.hash}})
}
