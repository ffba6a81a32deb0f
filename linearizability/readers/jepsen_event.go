package readers

import (
	"bufio"
	"cmp"
	"errors"
	"io"
	"math"
	"strconv"
	"strings"
)

// phase is the :type of a Jepsen event.
type phase string

const (
	phaseInvoke phase = "invoke"
	phaseOk     phase = "ok"   // the operation took effect
	phaseFail   phase = "fail" // it did not take effect, and never will
	phaseInfo   phase = "info" // its outcome is unknown
)

// event is one entry of a Jepsen history: the invocation or completion of an operation, or an
// action of the nemesis.
type event struct {
	line    int
	at      int64 // time or position: see eventClock
	nemesis bool
	process int32
	phase   phase
	f       string // the function, :f, without the colon
	value   form
	key     *form // nil unless the format has :key
	err     form  // :error; the zero form if there is none
}

// readEvents calls add with each event of an EDN file, and reports whether the events have times.
// The event is valid only during the call.
func readEvents(r *bufio.Reader, add func(*event) error) (timed bool, err error) {
	in, c := recordReader{s: newScanner(r, 1)}, eventClock{}
	// e is declared outside the loop, because passing its address to add moves it to the heap.
	var e event
	for {
		f, err := in.next()
		if errors.Is(err, io.EOF) {
			return c.timed, nil
		}
		if err == nil {
			e, err = c.parseEvent(&f)
		}
		if err == nil {
			err = add(&e)
		}
		if err != nil {
			return false, err
		}
	}
}

// recordReader reads the EDN maps of a file, which either follow each other or are enclosed in one
// vector or list.
type recordReader struct {
	s       *scanner
	begun   bool
	closing rune // the bracket that closes the enclosing vector or list, or 0
}

// next returns the EDN value of the file's next event, or io.EOF after the last.
func (r *recordReader) next() (form, error) {
	if !r.begun {
		r.open()
	}
	for {
		if r.s.skipSpace(); r.s.ch == eof || r.s.ch == ')' || r.s.ch == ']' || r.s.ch == '}' {
			return form{}, r.checkEnd()
		}
		r.s.used = 0
		if f, ok, err := r.s.next(0); ok || err != nil {
			return f, err
		}
	}
}

// open consumes the opening bracket, if the file wraps all its events in one vector or list.
func (r *recordReader) open() {
	r.begun = true
	r.s.skipSpace()
	switch r.s.ch {
	case '[':
		r.closing = ']'
	case '(':
		r.closing = ')'
	default:
		return
	}
	r.s.advance()
}

// checkEnd returns io.EOF if the input ends properly here, and otherwise an error.
func (r *recordReader) checkEnd() error {
	switch {
	case r.s.err != nil:
		return r.s.err
	case r.s.ch == eof && r.closing == 0:
		return io.EOF
	case r.s.ch == eof:
		return r.s.fail("the file ends before %q closes the history", r.closing)
	case r.s.ch != r.closing:
		return r.s.fail("%q closes nothing", r.s.ch)
	}
	r.s.used = 0
	r.s.advance()
	r.s.skipSpace()
	if r.s.ch != eof {
		return r.s.fail("%s after the bracket that closes the history", describeRune(r.s.ch))
	}
	return cmp.Or(r.s.err, io.EOF)
}

// eventClock assigns times to events. The order of the lines is the true order of the history,
// because Jepsen appends an invocation before it sends the request and a completion after it
// receives the response. The :time of an event is measured slightly earlier, and is occasionally
// out of order. So each event keeps its :time, but is moved to at least one nanosecond after the
// previous event. Events without times are numbered.
type eventClock struct {
	begun, timed bool
	last         int64
	indexed      bool
	index        int64
}

// timeMax bounds times, so that they stay clear of history.Forever.
const timeMax = math.MaxInt64 / 2

// tick returns the time of the next event, which is always later than that of the previous one.
// time and index are the event's :time and :index, or nil; without a :time, events are numbered
// from 1. line is for errors.
func (c *eventClock) tick(line int, time, index *form) (int64, error) {
	if index != nil {
		i, err := parseNumber(index, ":index")
		if err != nil {
			return 0, err
		}
		if c.indexed && i <= c.index {
			return 0, failAt(line, ":index %d after :index %d: a history is in the order of its indices", i, c.index)
		}
		c.indexed, c.index = true, i
	}
	switch {
	case c.begun && c.timed != (time != nil):
		return 0, failAt(line, "some events have a :time and some have none")
	case !c.begun:
		c.begun, c.timed, c.last = true, time != nil, -timeMax
	}
	if time == nil {
		c.last = max(c.last, 0) + 1
		return c.last, nil
	}
	at, err := parseNumber(time, ":time")
	c.last = max(at, c.last+1)
	return c.last, err
}

// parseNumber parses f as an integer of at most timeMax in magnitude. name is the field's name, for
// the error.
func parseNumber(f *form, name string) (int64, error) {
	n, err := strconv.ParseInt(f.text, 10, 64)
	if f.kind != kindAtom || err != nil || n > timeMax || n < -timeMax {
		return 0, failAt(f.line, "%s is %s, which is no integer in range", name, quoteShort(f.canonical()))
	}
	return n, nil
}

// recordFields holds the values in the EDN map of a Jepsen event that the readers use. Clients add
// other keys, such as :node or :exception, which do not affect the operation's meaning and are
// ignored.
type recordFields struct {
	process, phase, f, value, time, index, err, key *form
}

func (r *recordFields) collect(m *form) error {
	for i := 0; i+1 < len(m.items); i += 2 {
		if m.items[i].kind != kindKeyword {
			return failAt(m.items[i].line, "%s is a key of a record, where a keyword was expected",
				quoteShort(m.items[i].canonical()))
		}
		if field := r.byName(m.items[i].text); field != nil {
			*field = &m.items[i+1]
		}
	}
	return nil
}

// byName returns the field for a keyword, or nil if it is ignored.
func (r *recordFields) byName(name string) **form {
	switch name {
	case "process":
		return &r.process
	case "type":
		return &r.phase
	case "f":
		return &r.f
	case "value":
		return &r.value
	case "time":
		return &r.time
	case "index":
		return &r.index
	case "error":
		return &r.err
	case "key":
		return &r.key
	}
	return nil
}

// parseEvent converts f, one EDN map of a Jepsen history, to an event, and assigns its time.
func (c *eventClock) parseEvent(f *form) (event, error) {
	line := f.line
	if f.kind == kindTagged && isRecordTag(f.text) {
		f = &f.items[0]
	}
	if f.kind != kindMap {
		return event{}, failAt(line, "%s is no map of an operation", quoteShort(f.canonical()))
	}
	var r recordFields
	if err := r.collect(f); err != nil {
		return event{}, err
	}
	at, err := c.tick(line, r.time, r.index)
	if err != nil {
		return event{}, err
	}
	e := event{line: line, at: at, key: r.key, value: form{kind: kindAtom, line: line, text: "nil"}}
	if r.value != nil {
		e.value = *r.value
	}
	if r.err != nil {
		e.err = *r.err
	}
	if err := e.setProcess(r.process); err != nil {
		return event{}, err
	}
	return e, e.setTypeAndFunction(r.phase, r.f)
}

// isRecordTag reports whether a tag is that of Jepsen's operation record: jepsen.history.Op or one
// of its predecessors.
func isRecordTag(tag string) bool { return lastSegment(tag) == "Op" }

// lastSegment returns the name of a tag without its namespace.
func lastSegment(tag string) string {
	return tag[strings.LastIndexAny(tag, "./")+1:]
}

// setProcess sets e.process or e.nemesis from the event's :process.
func (e *event) setProcess(process *form) error {
	switch {
	case process == nil:
		return failAt(e.line, "no :process")
	case process.kind == kindKeyword && process.text == "nemesis":
		e.nemesis = true
		return nil
	case process.kind == kindAtom:
		if n, err := strconv.ParseInt(process.text, 10, 32); err == nil && n >= 0 {
			e.process = int32(n)
			return nil
		}
	}
	return failAt(process.line, ":process is %s, which is neither a number from 0 nor :nemesis",
		quoteShort(process.canonical()))
}

// setTypeAndFunction sets e.phase and e.f from the event's :type and :f.
func (e *event) setTypeAndFunction(p, f *form) error {
	switch {
	case p == nil:
		return failAt(e.line, "no :type")
	case f == nil:
		return failAt(e.line, "no :f")
	case p.kind != kindKeyword || !phase(p.text).isValid():
		return failAt(p.line, ":type is %s, which is none of :invoke, :ok, :fail, :info", quoteShort(p.canonical()))
	case f.kind != kindKeyword:
		return failAt(f.line, ":f is %s, where a keyword was expected", quoteShort(f.canonical()))
	}
	e.phase, e.f = phase(p.text), f.text
	return nil
}

func (p phase) isValid() bool {
	return p == phaseInvoke || p == phaseOk || p == phaseFail || p == phaseInfo
}
