package readers

import (
	"strconv"

	"github.com/lockstepdb/lockstep/linearizability/history"
)

// lockKey is the key of all operations in a history of a single lock.
const lockKey = "lock"

// lockLayout holds what is known about the :value of the events in a history of locks.
//
// Knossos' mutex model considers only :acquire and :release. Models with owners and fencing tokens,
// such as those of Jepsen's Hazelcast tests, have them in the value of a completion: {:client "a",
// :fence 7}. If owners have no names, the owner is the process. After an unknown outcome Jepsen
// continues the thread with a new process, perhaps on the same client, so another process may
// release a lock that the crashed process holds.
type lockLayout struct {
	named bool // owners have names
	keyed bool // :value is [lock argument]
	line  int  // the line that revealed whether :value names a lock
}

// addLockEvent processes an event in a history of locks.
func (j *jepsenReader) addLockEvent(e *event) error {
	kind := history.Acquire
	switch {
	case j.rules == maelstromRules || e.f != "acquire" && e.f != "release":
		return failAt(e.line, ":f is :%s, in a history of %s", e.f, j.workloadName())
	case j.locks == nil && (len(j.operations) > 0 || len(j.buffered) > 0):
		return failAt(e.line, ":f is :%s, in a history of registers", e.f)
	case e.f == "release":
		kind = history.Release
	}
	_, _, isPair := e.value.pair()
	isPair = isPair || isTuple(&e.value)
	if j.locks == nil {
		j.locks = &lockLayout{keyed: isPair, line: e.line}
	}
	key, owner, fence, err := j.locks.split(e, isPair)
	if err != nil {
		return err
	}
	if e.phase == phaseInvoke {
		return j.invoke(e, history.Operation{Kind: kind, Key: key, Value: owner})
	}
	o, err := j.complete(e)
	switch {
	case err != nil:
		return err
	case o.Kind != kind:
		return failAt(e.line, "process %d completes :%s, but invoked %s in line %d", e.process, e.f, o.Call(), o.Line)
	case key != o.Key && !e.value.isNil():
		return failAt(e.line, "process %d completes an operation on lock %s, but invoked one on %s in line %d",
			e.process, quoteShort(key), quoteShort(o.Key), o.Line)
	}
	if owner.Present {
		o.Value = owner
	}
	switch e.phase {
	case phaseOk:
		o.Revision = fence
		setOutcome(o, history.Done, e.at)
	case phaseFail:
		setOutcome(o, history.Refused, e.at)
	default:
		setOutcome(o, history.Unknown, e.at)
	}
	return nil
}

// workloadName returns what the history's earlier operations act on, for error messages.
func (j *jepsenReader) workloadName() string {
	if j.locks != nil {
		return "locks"
	}
	return "registers"
}

// split extracts the lock's name, the owner and the fencing token from the value of an event.
// isPair is true if that value has the form [lock argument].
func (l *lockLayout) split(e *event, isPair bool) (key string, owner history.Value, fence uint64, err error) {
	v := &e.value
	switch {
	case !l.keyed && isPair:
		return "", owner, 0, failAt(e.line, ":%s with a lock's name, %s, but that in line %d had none",
			e.f, quoteShort(v.canonical()), l.line)
	case !l.keyed:
		key = lockKey
	case isPair:
		if isTuple(v) {
			v = &v.items[0]
		}
		name, argument, _ := v.pair()
		key, v = name.canonical(), argument
	case e.phase == phaseInvoke || !v.isNil():
		return "", owner, 0, failAt(e.line, ":%s with %s, where [lock argument] was expected as in line %d",
			e.f, quoteShort(v.canonical()), l.line)
	}
	if v.kind != kindMap {
		return key, owner, 0, nil // nil, or a number that identifies the operation
	}
	for i := 0; i+1 < len(v.items); i += 2 {
		name, value := &v.items[i], &v.items[i+1]
		if name.kind != kindKeyword || value.isNil() {
			continue
		}
		switch name.text {
		case "client", "owner":
			owner, l.named = history.Of(value.canonical()), true
			if value.kind == kindString {
				owner.Data = value.text
			}
		case "fence":
			// Hazelcast uses 0 or -1 for no token.
			n, err := strconv.ParseInt(value.text, 10, 64)
			if value.kind != kindAtom || err != nil || n < -1 {
				return key, owner, 0, failAt(value.line, ":fence is %s, where a number from 0 was expected",
					quoteShort(value.canonical()))
			}
			fence = uint64(max(n, 0))
		}
	}
	return key, owner, fence, nil
}

// assignProcessOwners makes each process the owner in its operations, if the history does not name
// owners. The acquires of a crashed process get no owner, because the process that replaces it may
// release the lock.
func (j *jepsenReader) assignProcessOwners() {
	if j.locks.named {
		return
	}
	replaced := map[int32]bool{} // crashed processes, whose thread a new process may continue
	for i := range j.operations {
		if o := &j.operations[i]; o.Outcome == history.Unknown {
			replaced[o.Client] = true
		}
	}
	for i := range j.operations {
		if o := &j.operations[i]; !replaced[o.Client] || o.Kind == history.Release {
			o.Value = history.ProcessOwner(o.Client)
		}
	}
}
