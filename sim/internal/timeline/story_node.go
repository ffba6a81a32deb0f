package timeline

import (
	"cmp"
	"fmt"
	"path"
	"slices"
	"strings"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/internal/lib/human"
	"github.com/lockstepdb/lockstep/sim/internal/subject"
	"github.com/lockstepdb/lockstep/sim/internal/trace"
)

const (
	// lastStepNanos is how long before a failure a message or disk operation counts as part of the
	// failing step. The trace does not mark steps.
	lastStepNanos = 1e6
	// listedMax bounds the messages or disk operations in one sentence.
	listedMax = 3
	// errorColumnsMax bounds a quoted error, which may end with long advice.
	errorColumnsMax = 180
)

func isElection(e *trace.Event) bool { return e.Kind == trace.Role && e.What == "leader" }
func isStop(e *trace.Event) bool     { return e.Kind == trace.Crash || e.Kind == trace.Exit }

// statusBefore returns the last event before event i that started or stopped a node or set its
// role, or an empty event. A fault is recorded after the crash that it causes, which is skipped.
func (b *storyBuilder) statusBefore(node uint64, i int) *trace.Event {
	mayBeCaused := i < len(b.events) && b.events[i].Kind == trace.Fault
	j := b.before(i, func(e *trace.Event) bool {
		mayBeCaused = mayBeCaused && e.Kind != trace.Fault && e.At == b.events[i].At
		if isStop(e) && mayBeCaused {
			return false
		}
		return e.Node == node && (e.Kind == trace.Role || e.Kind == trace.Start || isStop(e))
	})
	if j < 0 {
		return &trace.Event{}
	}
	return &b.events[j]
}

// nodeAt names a node as it is just before event i. An old leader still acts as the leader,
// although another node has been elected in a higher term.
func (b *storyBuilder) nodeAt(node uint64, i int) string {
	name, status := fmt.Sprint("n", node), b.statusBefore(node, i)
	isSuccessor := func(e *trace.Event) bool { return isElection(e) && e.Number("term") > status.Number("term") }
	switch {
	case isElection(status) && b.before(i, isSuccessor) >= 0:
		return "the old leader " + name
	case isElection(status):
		return "the leader " + name
	case status.Kind == trace.Role && b.events[i].Kind != trace.Fault:
		return "the " + status.What + " " + name
	case isStop(status) && b.events[i].Kind == trace.Fault:
		return name + " (not serving)"
	}
	return name
}

// roleSentence describes event i if a node becomes the leader or steps down. Before the event
// `begin` it describes only the terms that the failure names.
func (b *storyBuilder) roleSentence(i, begin int) *Sentence {
	e := &b.events[i]
	term := e.Number("term")
	if e.Kind != trace.Role || (i < begin && !slices.Contains(b.Terms, term)) {
		return nil
	}
	if !isElection(e) {
		if slices.Contains(b.Nodes, e.Node) && isElection(b.statusBefore(e.Node, i)) {
			return b.sentence(i, "n%d steps down, and is a %s in term %d", e.Node, e.What, term)
		}
		return nil
	}
	text := fmt.Sprintf("n%d becomes the leader of term %d", e.Node, term)
	asked := b.before(i, func(m *trace.Event) bool {
		return m.Kind == trace.Receive && m.What == "MsgTimeoutNow" && m.Node == e.Node && m.Number("term")+1 == term
	})
	if asked >= 0 {
		text += fmt.Sprintf(", after n%d has asked it to take over", b.events[asked].Peer)
	}
	return b.sentence(i, "%s", text)
}

// processSentence describes event i if a process stops, restarts or asks to be replaced.
func (b *storyBuilder) processSentence(i int) *Sentence {
	switch e := &b.events[i]; {
	case e.Kind == trace.Replace && e.What == "waits":
	case e.Kind == trace.Replace:
		return b.sentence(i, "n%d %s", e.Node, strings.Replace(e.What, "applies", "asks to be replaced", 1))
	case e.Kind == trace.Exit:
		return b.sentence(i, "n%d stops serving: “%s”", e.Node, strings.Join(human.Wrap(e.Text, errorColumnsMax, 1), ""))
	case e.Kind == trace.Crash && b.after(i, func(f *trace.Event) bool { return includesCrash(f, e) }) < 0:
		return b.sentence(i, "%s crashes: %s", b.nodeAt(e.Node, i), e.Text)
	case e.Kind == trace.Start && isStop(b.statusBefore(e.Node, i)):
		text := fmt.Sprintf("n%d restarts in term %d with commit index %d", e.Node, e.Number("term"), e.Number("commit"))
		if index := e.Number("snapshot"); index > 0 {
			text += fmt.Sprintf(", from its snapshot of index %d", index)
		}
		return b.sentence(i, "%s", text)
	}
	return nil
}

var snapshotPhrases = map[string]string{
	"save":     "n%[1]d begins to save a snapshot of index %[2]d",
	"saved":    "n%[1]d has saved a snapshot of index %[2]d",
	"send":     "n%[1]d begins to send n%[3]d a snapshot of index %[2]d",
	"received": "n%[1]d has received a snapshot of index %[2]d from n%[3]d",
	"install":  "n%[1]d begins to install a snapshot of index %[2]d",
}

// snapshotSentence describes event i if it is the last step that a node takes with a snapshot.
func (b *storyBuilder) snapshotSentence(i int) *Sentence {
	e := &b.events[i]
	isLaterStep := func(l *trace.Event) bool { return l.Kind == e.Kind && l.Node == e.Node && l.Numbers == e.Numbers }
	if e.Kind != trace.Snapshot || snapshotPhrases[e.What] == "" || !b.concerns(e) || b.after(i, isLaterStep) >= 0 {
		return nil
	}
	return b.sentence(i, snapshotPhrases[e.What], e.Node, e.Number("index"), e.Peer)
}

// lastStepSentences describes the last messages and disk operations of the node that acted last.
func (b *storyBuilder) lastStepSentences() (list []Sentence) {
	switch topic := b.in.Failure.Topic; {
	case topic == subject.Stall:
		return b.latest(2, b.stallSentence)
	case topic == subject.Watch && len(b.Watchers) == 0:
		return b.latest(2, b.watchSentence)
	}
	last := b.before(len(b.events), func(e *trace.Event) bool { return e.Node != 0 && b.concerns(e) })
	if last < 0 {
		return nil
	}
	node, now := b.events[last].Node, b.record.Failure.At
	add := func(kind trace.Kind, since int64, format string, describe func(*trace.Event) string) {
		var events []int
		var items []string
		for i := last; i >= 0 && b.events[i].At >= since && len(events) < listedMax; i-- {
			if e := &b.events[i]; e.Kind == kind && e.Node == node && !isPeriodic(e) {
				events, items = append(events, i), slices.Insert(items, 0, describe(e))
			}
		}
		if len(events) > 0 {
			who := b.nodeAt(node, events[0])
			if kind == trace.Send && b.statusBefore(node, events[0]).At == now {
				// The step may have created the messages in its former role.
				who = fmt.Sprint("n", node)
			}
			s := b.sentence(events[0], format, who, joinWithAnd(items))
			s.Events = events
			list = append(list, *s)
		}
	}
	disk := b.before(last+1, func(e *trace.Event) bool { return e.Kind == trace.Disk && e.Node == node })
	endsAtDisk := disk >= 0 && b.events[disk].At == now && b.events[last].Kind == trace.Crash
	if b.in.Failure.Topic == subject.Disk || endsAtDisk {
		add(trace.Disk, 0, "the last disk operations that %s has completed: %s", func(e *trace.Event) string {
			// An open segment is traced under its first name, even after a rename.
			if path.Base(path.Dir(e.Text)) == "log" {
				return fmt.Sprintf("%s a log segment (%s)", e.What, seconds(e.At))
			}
			return fmt.Sprintf("%s %s (%s)", e.What, path.Base(e.Text), seconds(e.At))
		})
	}
	add(trace.Receive, now-lastStepNanos, "%s receives %s", describeMessage)
	add(trace.Send, now, "%s sends %s", describeMessage)
	return list
}

// isPeriodic reports whether e is about a message that nodes send regardless of what happens.
func isPeriodic(e *trace.Event) bool {
	return e.What == cluster.MsgHealth.String() || e.What == cluster.MsgProgress.String()
}

// stallSentence describes event i if a message arrives or is lost that could have ended a wait.
// Heartbeats and reads are left out, because they continue during most stalls.
func (b *storyBuilder) stallSentence(i int) *Sentence {
	switch e := &b.events[i]; {
	case e.Node == 0, isPeriodic(e):
	case strings.HasPrefix(e.What, "MsgHeartbeat"), strings.HasPrefix(e.What, "MsgReadIndex"):
	case e.Kind == trace.Receive:
		return b.sentence(i, "%s receives %s", b.nodeAt(e.Node, i), describeMessage(e))
	case e.Kind == trace.Lose: // its event may lack the message's numbers
		return b.sentence(i, "a %s from n%d to n%d is lost", e.What, e.Node, e.Peer)
	}
	return nil
}

var messagePhrases = map[string]string{
	"MsgApp":     "an append after index {index} (entries: {entries})",
	"MsgAppResp": "an append response of term {term} for index {index}",
	"MsgVote":    "a vote request for term {term}", "MsgVoteResp": "a vote response for term {term}",
	"MsgPreVote": "a pre-vote request for term {term}", "MsgPreVoteResp": "a pre-vote response for term {term}",
	"MsgHeartbeat": "a heartbeat of term {term}", "MsgHeartbeatResp": "a heartbeat response",
	"MsgReadIndex": "a request for a read index", "MsgReadIndexResp": "the read index {index}",
	"MsgTimeoutNow": "a request to take over",
}

func describeMessage(e *trace.Event) string {
	text := cmp.Or(messagePhrases[e.What], e.What)
	for _, field := range e.Kind.Fields() {
		text = strings.ReplaceAll(text, "{"+field+"}", fmt.Sprint(e.Number(field)))
	}
	text = strings.TrimSpace(text + " " + e.Text)
	if e.Kind == trace.Send {
		return fmt.Sprintf("%s to n%d", text, e.Peer)
	}
	return fmt.Sprintf("%s from n%d", text, e.Peer)
}

// closingSentence states the failure, and the state of the nodes that it concerns.
func (b *storyBuilder) closingSentence() *Sentence {
	f := b.record.Failure
	text := "the check “" + f.Kind + "” fails" + b.describeFailingStep() + b.describeLastStates()
	switch f.Kind {
	case "panic": // it interrupts a step, whose changes are never recorded
		text = "the code panics" + b.describeFailingStep() +
			strings.Replace(b.describeLastStates(), "Last recorded state", "State before that", 1)
	case userCheck:
		text = "Your test fails"
	}
	s := b.sentence(len(b.events)-1, "%s", text)
	s.At = max(s.At, f.At)
	if f.Event >= 0 { // a panic has no event
		s.Events[0] = f.Event
	}
	return s
}

// describeLastStates returns a further sentence with the states of the nodes, or "". Any node may
// be the reason for a stall.
func (b *storyBuilder) describeLastStates() string {
	var states []string
	nodes := map[string][]string{} // by state
	isStall := b.in.Failure.Topic == subject.Stall
	for node := uint64(1); node <= uint64(b.record.Nodes); node++ {
		status, state := b.statusBefore(node, len(b.events)), "not serving"
		i := b.before(len(b.events), func(e *trace.Event) bool { return e.Node == node && e.Kind == trace.State })
		isUnusedSpare := status.Kind == 0 && node > uint64(b.record.Founders)
		switch {
		case !isStall && !slices.Contains(b.Nodes, node), isUnusedSpare, status.Kind == trace.Start:
			continue
		case status.Kind == trace.Role && i < 0:
			state = status.What
		case status.Kind == trace.Role:
			e := &b.events[i]
			state = fmt.Sprintf("%s in term %d, commit index %d, applied %d",
				status.What, status.Number("term"), e.Number("commit"), e.Number("applied"))
		}
		if nodes[state] == nil {
			states = append(states, state)
		}
		nodes[state] = append(nodes[state], fmt.Sprint("n", node))
	}
	if len(states) == 0 {
		return ""
	}
	for i, state := range states {
		states[i] = joinWithAnd(nodes[state]) + " (" + state + ")"
	}
	return ". Last recorded state: " + strings.Join(states, ", ")
}
