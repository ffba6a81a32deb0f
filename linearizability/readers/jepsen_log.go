package readers

import (
	"bufio"
	"bytes"
	"errors"
	"io"
	"strings"
	"unicode/utf8"

	"github.com/lockstepdb/lockstep/linearizability/history"
)

// lineBytesMax bounds a line of a log.
const lineBytesMax = 1 << 20

// readLog reads Jepsen's log of a test of etcd, in the form found in porcupine's tests:
//
//	INFO  jepsen.util - 3	:invoke	:cas	[1 4]
//
// Fields are separated by tabs or spaces, and there are no times. :fail has another meaning than in
// history.edn. For a compare-and-set it is a result, namely that the value was not the expected
// one, because this client uses :info if it does not know. For a read (with :timed-out) it is an
// unknown outcome after which the process continues. For a write it means that nothing happened.
//
// A log with time stamps follows Jepsen's usual rules instead: see readStampedLog.
func readLog(r *bufio.Reader, o Options) (*history.History, error) {
	stamped, err := isStampedLog(r)
	if err != nil {
		return nil, err
	}
	if stamped {
		return readStampedLog(r, o)
	}
	l := logLines{r: r}
	return l.readAll(newJepsenReader("jepsen-log", logRules), o, func(line []byte) ([]byte, error) {
		rest := string(line)
		for _, word := range [...]string{"INFO", "jepsen.util", "-"} {
			var field string
			if field, rest = cutField(rest); field != word {
				return nil, failAt(l.line, `%s where "INFO  jepsen.util - " was expected to begin the line`,
					quoteShort(field))
			}
		}
		return line[len(line)-len(rest):], nil
	})
}

// readAll passes one event from each line to j, and returns the history. The callback `operation`
// returns the part of a line that has the event, or nil for a line that has none.
func (l *logLines) readAll(
	j *jepsenReader, o Options, operation func(line []byte) ([]byte, error),
) (*history.History, error) {
	for {
		line, err := l.next()
		if errors.Is(err, io.EOF) {
			j.untimed = true
			return j.finish(o)
		}
		if err != nil {
			return nil, err
		}
		if len(line) == 0 {
			continue
		}
		if line, err = operation(line); err != nil {
			return nil, err
		}
		if line == nil {
			continue
		}
		e, err := l.parseEvent(line)
		if err == nil {
			err = j.addEvent(&e)
		}
		if err != nil {
			return nil, err
		}
	}
}

// logLines reads a log line by line.
type logLines struct {
	r    *bufio.Reader
	long []byte // the current line, which may be longer than r's buffer
	line int
	// inError is true if the last event may end with an error message, which can continue on the
	// following lines.
	inError bool
	clock   eventClock
	values  *scanner
	literal strings.Reader
	buffer  *bufio.Reader
}

// next returns the next line without trailing white space. It is valid until the next call.
func (l *logLines) next() ([]byte, error) {
	l.line++
	l.long = l.long[:0]
	for {
		part, err := l.r.ReadSlice('\n')
		l.long = append(l.long, part...)
		switch {
		case len(l.long) > lineBytesMax:
			return nil, failAt(l.line, "a line longer than %d bytes", lineBytesMax)
		case errors.Is(err, bufio.ErrBufferFull):
			continue
		case errors.Is(err, io.EOF) && len(l.long) > 0:
			err = nil
		}
		if err != nil {
			return nil, err
		}
		return bytes.TrimRight(l.long, " \t\r\n"), nil
	}
}

// cutField returns the first field of a line, and the rest.
func cutField(line string) (field, rest string) {
	line = strings.TrimLeft(line, " \t")
	end := strings.IndexAny(line, " \t")
	if end < 0 {
		return line, ""
	}
	return line[:end], strings.TrimLeft(line[end:], " \t")
}

// parseEvent parses a line into an event.
func (l *logLines) parseEvent(line []byte) (event, error) {
	if !utf8.Valid(line) {
		return event{}, failAt(l.line, "a byte that is not UTF-8")
	}
	process, rest := cutField(string(line))
	p, rest := cutField(rest)
	f, rest := cutField(rest)
	at, err := l.clock.tick(l.line, nil, nil)
	if err != nil {
		return event{}, err
	}
	e := event{line: l.line, at: at}
	if err := l.parseWords(&e, process, p, f); err != nil {
		return event{}, err
	}
	l.inError = e.phase == phaseFail || e.phase == phaseInfo
	return e, l.parseValue(&e, rest)
}

// parseWords parses the first three fields of a log line into e: the process, the event's type p
// (such as :invoke), and its function f (such as :read).
func (l *logLines) parseWords(e *event, process, p, f string) error {
	var forms [3]form
	for i, field := range [...]string{process, p, f} {
		var err error
		if forms[i], err = l.parseForm(field, false); err != nil {
			return err
		}
	}
	if err := e.setProcess(&forms[0]); err != nil {
		return err
	}
	return e.setTypeAndFunction(&forms[1], &forms[2])
}

// parseValue parses s, the rest of a log line after the function, into the value of e. For an event
// of the nemesis that is arbitrary text.
func (l *logLines) parseValue(e *event, s string) error {
	if e.nemesis {
		if s != "nil" {
			e.value = form{kind: kindAtom, line: l.line, text: s}
		}
		return nil
	}
	var err error
	s, reason, _ := strings.Cut(s, "\t")
	if e.value, err = l.parseForm(s, l.inError); err == nil && reason != "" {
		e.err = form{kind: kindString, line: l.line, text: reason}
	}
	return err
}

// parseForm parses s, a field of a log line, as one EDN value. If errorFollows is set, it ignores
// text after the value, which is an error message in a log whose tabs were replaced by spaces.
func (l *logLines) parseForm(s string, errorFollows bool) (form, error) {
	l.literal.Reset(s)
	if l.values == nil {
		l.buffer = bufio.NewReader(&l.literal)
		l.values = newScanner(l.buffer, l.line)
	} else {
		l.buffer.Reset(&l.literal)
		l.values.reset(l.buffer, l.line)
	}
	f, found, err := l.values.next(0)
	switch {
	case err != nil:
		return f, err
	case !found:
		return f, failAt(l.line, "the line ends where a field was expected")
	}
	if l.values.skipSpace(); l.values.ch != eof && !errorFollows {
		return f, failAt(l.line, "%s after %s", describeRune(l.values.ch), quoteShort(f.canonical()))
	}
	return f, nil
}
