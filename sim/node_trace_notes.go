package sim

import (
	"fmt"
	"slices"
	"strings"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/sim/internal/trace"
	"github.com/lockstepdb/lockstep/sim/plan"
	"go.etcd.io/raft/v3/raftpb"
)

// nodeNotes adds to a trace what a reader needs, and no message or disk operation shows: the inputs
// of the failing step, the beginning of a write, and a compaction. It is used only if the trace has
// a reader, and nothing in it influences the run or its hash.
type nodeNotes struct {
	// stepping is the process that is in a step, or nil, and inputs describes that step's events.
	stepping *process
	inputs   []string
	floors   [plan.NodesMax + plan.SparesMax + 1]uint64 // the last compaction floor, by process
	rounds   map[string]int                             // by the context of a MsgReadIndex
}

// eventNames holds the names of the constants of cluster.EventKind, so that a search finds their
// handlers.
var eventNames = strings.Fields(`Tick Receive Persisted Propose Read ChangeMember Transfer SnapshotSaved SnapshotSent
	Unreachable DiskReserve Cancel SnapshotWanted SnapshotUnreadable SnapshotInstalled Get Backup
	BackupWritten MemberMemory Applicant MemberReport Crowded Heap LinkProgress ForwardLink AppendLink LogRead
	DiskTight`)

// inputsShownMax bounds the different inputs that the trace lists for a step.
const inputsShownMax = 6

func (p *process) emitNote(what, format string, args ...any) {
	p.w.emit(trace.Event{Kind: trace.Log, Node: p.number, What: what, Text: fmt.Sprintf(format, args...)})
}

// beginStep describes the events of a step before the node owns them, and may change them.
func (n *nodeNotes) beginStep(p *process, events []cluster.Event) {
	n.stepping, n.inputs = p, n.inputs[:0]
	for i := range events {
		e := &events[i]
		text := fmt.Sprint("an event of kind ", e.Kind)
		if int(e.Kind) <= len(eventNames) {
			text = "Event" + eventNames[e.Kind-1]
		}
		if m := e.Message; m != nil {
			text = fmt.Sprintf("%s from n%d", cluster.KindOf(m), p.w.numberOf(m.GetFrom()))
		}
		if len(n.inputs) == inputsShownMax {
			n.inputs = append(n.inputs, "more")
			return
		}
		if !slices.Contains(n.inputs, text) {
			n.inputs = append(n.inputs, text)
		}
	}
}

func (n *nodeNotes) endStep() { n.stepping = nil }

// emitFailingStep records the inputs of the step that is in progress, if there is one.
func (w *World) emitFailingStep() {
	if n := &w.eventLog.notes; n.stepping != nil {
		n.stepping.emitNote(trace.LogStep, "%s", strings.Join(n.inputs, " + "))
		n.endStep()
	}
}

// emitCompaction records the compaction floor of the node's state machine if a compaction or a
// snapshot has raised it.
func (n *nodeNotes) emitCompaction(p *process) {
	floor := p.node.Machine().Compacted()
	if floor > n.floors[p.number] && p.node.Machine().Version() > 1 {
		p.emitNote(trace.LogCompaction, "at revision %d, and can't read older ones", floor)
	}
	n.floors[p.number] = floor
}

// emitWriteBegin records that p.writing is on its way to the log, unless it has nothing that must
// be durable.
func (p *process) emitWriteBegin(sync bool) {
	var first, last uint64
	for i := range p.writing {
		if entries := p.writing[i].Entries; len(entries) > 0 {
			if index := entries[0].GetIndex(); first == 0 || index < first {
				first = index
			}
			last = entries[len(entries)-1].GetIndex()
		}
	}
	what := fmt.Sprintf("entries %d to %d", first, last)
	switch {
	case last == 0 && !sync:
		return
	case last == 0:
		what = "a record without entries"
	case first == last:
		what = fmt.Sprint("entry ", last)
	}
	if sync {
		p.emitNote(trace.LogWrite, "%s to its log, with a sync", what)
	} else {
		p.emitNote(trace.LogWrite, "%s to its log, without a sync", what)
	}
}

// describeRound returns the same text for a request for a read index and for its response, and ""
// for other messages.
func (n *nodeNotes) describeRound(m *raftpb.Message) string {
	isRead := m.GetType() == raftpb.MsgReadIndex || m.GetType() == raftpb.MsgReadIndexResp
	if !isRead || len(m.GetEntries()) == 0 {
		return ""
	}
	if n.rounds == nil {
		n.rounds = map[string]int{}
	}
	context := string(m.GetEntries()[0].GetData())
	if n.rounds[context] == 0 {
		n.rounds[context] = len(n.rounds) + 1
	}
	return fmt.Sprintf("(round %d)", n.rounds[context])
}
