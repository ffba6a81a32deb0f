package readers

import (
	"bufio"
	"math"

	"github.com/lockstepdb/lockstep/linearizability/history"
)

// registerKey is the key of all operations in a history of a single register.
const registerKey = "register"

// valueLayout is whether the :value of a history's events includes a key.
type valueLayout uint8

const (
	layoutUnknown valueLayout = iota
	layoutSingle              // there is one register, and :value is the argument
	layoutKeyed               // :value is [key argument], as in jepsen.independent
)

// bufferedMax bounds how many events are buffered until an event reveals whether values include a
// key (see valueLayout). If that many events are all writes of pairs, the pairs are taken as [key
// value], since a register of pairs that is never read is less likely.
const bufferedMax = 10_000

// jepsenReader builds a history from Jepsen's events on registers (reads, writes and
// compare-and-sets) or on locks. It maps the type of a completion to an outcome as follows.
//
//   - :ok is Done.
//   - :info is Unknown: the operation may take effect at any later time. So is an invocation that
//     never completes. Jepsen then gives the thread a new process, but a process that continues
//     anyway does no harm.
//   - :fail is Refused: the operation did not happen and reveals nothing. Knossos, and therefore
//     Maelstrom, drops such operations, too. So a failed compare-and-set is Refused even if the
//     cause was a different value. The logs in porcupine's tests are an exception: see readLog.
type jepsenReader struct {
	untimed bool // see history.Origin.Untimed
	operationBuilder
	nemesis nemesis

	format     string
	layoutLine int // the line that revealed whether values include a key
	layout     valueLayout
	// buffered holds the events that arrived before it was known whether values include a key.
	buffered []event
	rules    failRules
	locks    *lockLayout // nil: the history is about registers
}

// failRules selects how :fail is interpreted, which depends on the format.
type failRules uint8

const (
	jepsenRules failRules = iota
	maelstromRules
	logRules
)

func newJepsenReader(format string, r failRules) *jepsenReader {
	return &jepsenReader{
		format: format, rules: r, operationBuilder: newOperationBuilder(),
		nemesis: nemesis{openFaults: map[string]int{}},
	}
}

// readJepsen reads a history.edn.
func readJepsen(r *bufio.Reader, o Options) (*history.History, error) {
	return newJepsenReader("jepsen-edn", jepsenRules).readAll(r, o)
}

// readMaelstrom reads the history.edn of Maelstrom's lin-kv workload, whose values are [key
// argument], or only the argument in the file of one key. Its clients complete an operation with
// :fail if the error is definite or the operation is a read, and otherwise with :info. A read that
// fails because the key does not exist is Refused, as in Maelstrom's own checker.
func readMaelstrom(r *bufio.Reader, o Options) (*history.History, error) {
	return newJepsenReader("maelstrom", maelstromRules).readAll(r, o)
}

func (j *jepsenReader) readAll(r *bufio.Reader, o Options) (*history.History, error) {
	timed, err := readEvents(r, j.addEvent)
	if err != nil {
		return nil, err
	}
	j.untimed = !timed
	return j.finish(o)
}

// finish processes any buffered events and returns the history.
func (j *jepsenReader) finish(o Options) (*history.History, error) {
	if j.locks != nil {
		j.assignProcessOwners()
	}
	if j.layout == layoutUnknown && len(j.buffered) > 0 {
		if err := j.setLayout(layoutKeyed, j.buffered[0].line); err != nil {
			return nil, err
		}
	}
	h := &history.History{
		Origin:     history.Origin{Format: j.format, File: o.File, Revisions: history.NoRevisions, Untimed: j.untimed},
		Operations: j.operations,
		Marks:      j.nemesis.marks,
	}
	if len(h.Operations)+len(h.Marks) == 0 {
		return nil, failAt(0, "there is no operation in it")
	}
	h.Sort()
	return h, nil
}

// addEvent processes the next event.
func (j *jepsenReader) addEvent(e *event) error {
	if e.line > math.MaxInt32 {
		return failAt(0, "more than %d lines", math.MaxInt32)
	}
	if e.nemesis {
		value := ""
		if !e.value.isNil() {
			value = e.value.canonical()
		}
		j.nemesis.addEvent(e.f, value, e.at)
		return nil
	}
	if e.f == "acquire" || e.f == "release" || j.locks != nil {
		return j.addLockEvent(e)
	}
	if err := e.checkRegisterOperation(); err != nil {
		return err
	}
	if j.layout != layoutUnknown {
		return j.apply(e)
	}
	if s := e.layout(); s != layoutUnknown {
		if err := j.setLayout(s, e.line); err != nil {
			return err
		}
		return j.apply(e)
	}
	if j.buffered = append(j.buffered, *e); len(j.buffered) == bufferedMax {
		return j.setLayout(layoutKeyed, e.line)
	}
	return nil
}

// setLayout records whether the history's values include a key, and which line revealed that. It
// then processes the events that were buffered meanwhile.
func (j *jepsenReader) setLayout(s valueLayout, line int) error {
	j.layout, j.layoutLine = s, line
	for i := range j.buffered {
		if err := j.apply(&j.buffered[i]); err != nil {
			return err
		}
	}
	j.buffered = nil
	return nil
}

// layout returns what an event reveals about whether the history's values include a key, which may
// be nothing. A write of a pair reveals nothing: the pair may be [key value], or the value of a
// single register.
func (e *event) layout() valueLayout {
	first, second, isPair := e.value.pair()
	switch {
	case isTuple(&e.value):
		return layoutKeyed
	case e.phase != phaseInvoke:
		return layoutUnknown
	case e.f == "read":
		if isPair {
			return layoutKeyed
		}
		return layoutSingle
	case !isPair:
		return layoutSingle
	case e.f == "cas":
		return layoutOfCAS(first, second)
	}
	return layoutUnknown
}

// layoutOfCAS distinguishes [key [old new]] from [old new].
func layoutOfCAS(first, second *form) valueLayout {
	if _, _, nested := second.pair(); !nested {
		return layoutSingle
	}
	if first.kind != kindSequence {
		return layoutKeyed
	}
	return layoutUnknown
}

// isTuple reports whether a form is a pair with a tag that marks it as a key and a value.
func isTuple(f *form) bool {
	if f.kind != kindTagged {
		return false
	}
	name := lastSegment(f.text)
	_, _, isPair := f.items[0].pair()
	return isPair && (name == "MapEntry" || name == "Tuple" || name == "tuple" || name == "kv")
}

// split divides an event's :value into the key and the operation's argument. In a history of a
// single register, the key is registerKey and the argument is the entire value.
func (j *jepsenReader) split(e *event) (string, *form, error) {
	if j.layout == layoutSingle {
		if isTuple(&e.value) {
			return "", nil, j.layoutError(e, "a value with a key", "had none")
		}
		return registerKey, &e.value, nil
	}
	v := &e.value
	if isTuple(v) {
		v = &v.items[0]
	}
	key, argument, isPair := v.pair()
	if !isPair {
		return "", nil, j.layoutError(e, "a value that is not [key argument]", "was")
	}
	return key.canonical(), argument, nil
}

func (j *jepsenReader) layoutError(e *event, this, that string) error {
	return failAt(e.line, ":%s with %s, %s, but that in line %d %s",
		e.f, this, quoteShort(e.value.canonical()), j.layoutLine, that)
}

// apply processes the event of a client, once it is known whether the history's values include a
// key (j.layout).
func (j *jepsenReader) apply(e *event) error {
	if e.phase == phaseInvoke {
		o, err := j.parseInvocation(e)
		if err != nil {
			return err
		}
		return j.invoke(e, o)
	}
	o, err := j.complete(e)
	if err != nil {
		return err
	}
	if !matchesFunction(o, e.f) {
		return failAt(e.line, "process %d completes :%s, but invoked %s in line %d", e.process, e.f, o.Call(), o.Line)
	}
	switch e.phase {
	case phaseOk:
		return j.completeOK(o, e)
	case phaseFail:
		return j.completeFail(o, e)
	}
	setOutcome(o, history.Unknown, e.at)
	return nil
}

// matchesFunction reports whether f is the :f of the operation o.
func matchesFunction(o *history.Operation, f string) bool {
	switch f {
	case "read":
		return o.Kind == history.Get
	case "write":
		return o.Kind == history.Put && o.Condition.Kind == history.Always
	}
	return o.Kind == history.Put && o.Condition.Kind == history.ValueEquals
}

// parseInvocation returns the operation that an event invokes.
func (j *jepsenReader) parseInvocation(e *event) (history.Operation, error) {
	o := history.Operation{Kind: history.Put}
	key, argument, err := j.split(e)
	if err != nil {
		return o, err
	}
	o.Key = key
	switch e.f {
	case "read":
		// A read's :value is ignored in the invocation, where Knossos fills in the read's result.
		o.Kind = history.Get
		return o, nil
	case "write":
		o.Value, err = e.writtenValue(argument)
		return o, err
	}
	expected, replacement, isPair := argument.pair()
	if !isPair {
		return o, failAt(e.line, ":cas with %s, where [old new] was expected", quoteShort(argument.canonical()))
	}
	o.Condition = history.Condition{Kind: history.ValueEquals, Value: valueOf(expected)}
	o.Value, err = e.writtenValue(replacement)
	return o, err
}

// valueOf converts a form to a value. nil is an absent key.
func valueOf(f *form) history.Value {
	if f.isNil() {
		return history.Absent
	}
	return history.Of(f.canonical())
}

// writtenValue converts a form to the value of a write, which must not be nil.
func (e *event) writtenValue(f *form) (history.Value, error) {
	if f.isNil() {
		return history.Absent, failAt(e.line, ":%s of nil, which means a key that does not exist", e.f)
	}
	return valueOf(f), nil
}

// completeOK processes a completion of type :ok.
func (j *jepsenReader) completeOK(o *history.Operation, e *event) error {
	if o.Kind != history.Get {
		if err := j.checkRepeatsInvocation(o, e); err != nil {
			return err
		}
		setOutcome(o, history.Done, e.at)
		return nil
	}
	key, argument, err := j.split(e)
	if err != nil {
		return err
	}
	if key != o.Key {
		return failAt(e.line, "process %d completes an operation on key %s, but invoked one on %s in line %d",
			e.process, quoteShort(key), quoteShort(o.Key), o.Line)
	}
	o.Observed = valueOf(argument)
	setOutcome(o, history.Done, e.at)
	return nil
}

// checkRepeatsInvocation checks that a completion has the same :value as its invocation, or nil.
func (j *jepsenReader) checkRepeatsInvocation(o *history.Operation, e *event) error {
	if e.value.isNil() {
		return nil
	}
	again, err := j.parseInvocation(e)
	if err != nil {
		return err
	}
	if again.Key != o.Key || again.Value != o.Value || again.Condition != o.Condition {
		return failAt(e.line, "process %d completes :%s with %s, but invoked %s on %s in line %d",
			e.process, e.f, quoteShort(e.value.canonical()), o.Call(), quoteShort(o.Key), o.Line)
	}
	return nil
}

// completeFail processes a completion of type :fail.
func (j *jepsenReader) completeFail(o *history.Operation, e *event) error {
	switch {
	case j.rules == logRules && o.Kind == history.Get:
		setOutcome(o, history.Unknown, e.at)
		return nil
	case o.Kind != history.Get && j.timedOut(e):
		return failAt(e.line,
			":%s failed by a timeout, which leaves unknown whether it took effect: :info was expected", e.f)
	case j.rules == logRules && o.Condition.Kind == history.ValueEquals:
		setOutcome(o, history.ConditionFailed, e.at)
		return j.checkRepeatsInvocation(o, e)
	}
	setOutcome(o, history.Refused, e.at)
	return nil
}

// timedOut reports whether an event of type :fail has an error that leaves the outcome unknown,
// which contradicts its type. It checks only Maelstrom's histories and the logs of porcupine's
// tests, in which the error takes the place of the value.
func (j *jepsenReader) timedOut(e *event) bool {
	switch j.rules {
	case logRules:
		return e.value.kind == kindKeyword && isIndefinite(&e.value)
	case maelstromRules:
		return isIndefinite(&e.err)
	}
	return false
}

// isIndefinite reports whether an error leaves the outcome unknown. Such an error is one of a few
// keywords, or a vector that begins with such a keyword or with Maelstrom's code for a timeout (0)
// or a crash (13).
func isIndefinite(err *form) bool {
	if err.kind == kindSequence && len(err.items) > 0 {
		err = &err.items[0]
		if err.kind == kindAtom && (err.text == "0" || err.text == "13") {
			return true
		}
	}
	if err.kind != kindKeyword {
		return false
	}
	switch err.text {
	case "timeout", "timed-out", "net-timeout", "crash":
		return true
	}
	return false
}

// unsupportedWorkloads maps the :f of unsupported workloads to their names, for error messages.
var unsupportedWorkloads = map[string]string{
	"txn": "transactions (list-append, rw-register)", "append": "list-append", "r": "rw-register", "w": "rw-register",
	"add": "sets and counters", "inc": "counters", "dec": "counters", "transfer": "bank",
	"enqueue": "queues", "dequeue": "queues", "drain": "queues", "send": "kafka", "poll": "kafka", "assign": "kafka",
	"broadcast": "broadcast", "echo": "echo", "generate": "unique ids",
	"get": "the porcupine-kv format", "put": "the porcupine-kv format",
}

// checkRegisterOperation checks that an event is a read, write or compare-and-set.
func (e *event) checkRegisterOperation() error {
	switch e.f {
	case "read", "write", "cas":
		return nil
	}
	if workload, ok := unsupportedWorkloads[e.f]; ok {
		return failAt(e.line, ":f is :%s, which belongs to %s; only :read, :write and :cas of registers can be checked",
			e.f, workload)
	}
	return failAt(e.line, ":f is :%s; only :read, :write and :cas of registers can be checked", e.f)
}
