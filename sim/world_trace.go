package sim

import (
	"fmt"
	"io"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/sim/internal/trace"
	"go.etcd.io/raft/v3/raftpb"
)

// eventLog adds every trace event to the trace hash, and passes it to the reader if there is one.
type eventLog struct {
	hash   trace.Hash
	reader func(*trace.Event)
	// event is the copy that reader sees. Passing a pointer to emit's parameter would allocate for
	// each event, even without a reader.
	event trace.Event
	// clients counts the clients that addTraceClient has numbered, and requests the requests that
	// have a number.
	clients  int
	requests uint64
	steps    stepTracer
	notes    nodeNotes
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
func (w *World) emit(e trace.Event) { w.emitAs(e.What, e) }

// emitAs is emit, except that the trace's reader gets name instead of e.What, which is hashed.
func (w *World) emitAs(name string, e trace.Event) {
	e.At = w.now
	if len(w.successors) > 0 { // the trace has a lane for each process, not for each id
		if e.Peer = w.numberOf(e.Peer); w.isTraced() {
			e.Text = w.nameSuccessors(e.Text)
		}
	}
	w.eventLog.hash.Add(&e)
	if w.isTraced() {
		w.eventLog.event = e
		w.eventLog.event.What = name
		w.eventLog.reader(&w.eventLog.event)
	}
}

// addTraceClient returns the number by which the trace refers to a client other than the plan's
// key-value clients, and records its name, such as "lock client 2". The timeline gives it a lane.
// The client may emit trace.Invoke and trace.Return with operation numbers of its own.
func (w *World) addTraceClient(name string) int {
	w.eventLog.clients++
	number := w.plan.Clients.Count + w.eventLog.clients
	w.emit(trace.Event{Kind: trace.Client, Client: number, What: name})
	return number
}

// emitLog records a line that a client logs. The line is not hashed, and is formatted only if the
// trace has a reader.
func (w *World) emitLog(client int, format string, args ...any) {
	if w.isTraced() {
		w.emit(trace.Event{Kind: trace.Log, Client: client, Text: fmt.Sprintf(format, args...)})
	}
}

// numbers holds the numeric fields of a trace event, in the order that its kind defines.
type numbers = [trace.NumbersMax]uint64

// emitPacket records a trace event about a packet, under the name of its kind. The hash takes all
// of Lockstep's own kinds for one, as the type on the wire does: it covers the bytes anyway.
func (w *World) emitPacket(k *packet, e trace.Event) {
	e.What = k.kind.String()
	if k.kind.IsOwn() {
		e.What = cluster.MsgHealth.String()
	}
	w.emitAs(k.kind.String(), e)
}

// emitMessage records a trace event for message m in packet k.
func (w *World) emitMessage(kind trace.Kind, node, peer uint64, k *packet, m *raftpb.Message) {
	text := ""
	if m.GetReject() {
		text = "(rejected)"
	} else if w.isTraced() {
		text = w.eventLog.notes.describeRound(m)
	}
	w.emitPacket(k, trace.Event{Kind: kind, Node: node, Peer: peer, Text: text,
		Numbers: numbers{m.GetTerm(), m.GetIndex(), uint64(len(m.GetEntries())), m.GetCommit(), k.number, k.hash}})
}
