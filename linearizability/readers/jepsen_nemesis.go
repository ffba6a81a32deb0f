package readers

import (
	"strings"
	"unicode/utf8"

	"github.com/lockstepdb/lockstep/linearizability/history"
)

// markBytesMax bounds the text of a fault's annotation in the timeline (history.Mark). A nemesis
// may return the state of the entire cluster.
const markBytesMax = 200

// nemesis converts the actions of Jepsen's nemesis to marks, the annotated intervals of a timeline.
// Each action has two events of type :info, its invocation and its completion. The mark of an
// action that starts a fault lasts until the action that stops the fault has completed. The mark of
// any other action lasts from its invocation to its completion.
type nemesis struct {
	marks      []history.Mark
	openFaults map[string]int // maps the action that stops a fault to the fault's mark
	// These fields describe the nemesis action whose completion is pending: its name, the index in
	// the field marks of its interval in the timeline, and whether it starts a fault.
	action  string
	mark    int
	opening bool
}

// stopAction returns the action that stops the fault that act starts. It returns false if act
// starts no fault.
func stopAction(act string) (string, bool) {
	if rest, ok := strings.CutPrefix(act, "start"); ok {
		return "stop" + rest, true
	}
	switch act {
	case "kill", "crash":
		return "start", true
	case "pause":
		return "resume", true
	case "partition", "isolate":
		return "heal", true
	}
	return "", false
}

// addEvent records the invocation or completion of a nemesis action as the start or end of a fault
// in the timeline. act is the event's :f, value its :value as text, and `at` its time.
func (n *nemesis) addEvent(act, value string, at int64) {
	if n.action == act {
		n.complete(value, at)
		return
	}
	n.action = act
	if i, ok := n.openFaults[act]; ok {
		delete(n.openFaults, act)
		n.mark, n.opening = i, false
		n.marks[i].To = at
		return
	}
	m := history.Mark{Kind: history.Fault, From: at, To: at, Text: markText(act, value)}
	n.mark, n.opening = len(n.marks), false
	if end, ok := stopAction(act); ok {
		m.To, n.opening = history.Forever, true
		n.openFaults[end] = n.mark
	}
	n.marks = append(n.marks, m)
}

// complete records that the pending nemesis action completed at the time `at`. If the action starts
// a fault, the completion's :value (`value`), if any, goes into the fault's text. Otherwise the
// action's interval in the timeline ends at `at`.
func (n *nemesis) complete(value string, at int64) {
	m := &n.marks[n.mark]
	if n.opening && value != "" {
		m.Text = markText(n.action, value)
	}
	if !n.opening {
		m.To = at
	}
	n.action = ""
}

func markText(act, value string) string {
	s := strings.TrimSpace(act + " " + value)
	if len(s) <= markBytesMax {
		return s
	}
	cut := markBytesMax
	for cut > 0 && !utf8.RuneStart(s[cut]) {
		cut--
	}
	return s[:cut] + "…"
}
