package server

import (
	"errors"
	"io"
	"net/http"
	"net/netip"
	"slices"
	"strings"
	"time"
)

// framed checks how a PUT's body is announced. A request without any framing has an empty body by RFC 9112, 6.3, but
// one that was meant to have a body looks the same: an empty value must be asked for with Content-Length: 0.
func (x *exchange) framed() bool {
	h := x.r.Header
	switch {
	case h.Get("Content-Range") != "":
		x.problem(problemKey, "A part of a value cannot be written: Content-Range is not supported.", nil)
	case slices.ContainsFunc(h["Content-Encoding"], isCoding):
		x.problem(problemCoding, "", nil)
	case x.r.ContentLength == 0 && h.Get("Content-Length") == "" && len(x.r.TransferEncoding) == 0:
		x.problem(problemLength, "Send Content-Length: 0 to write an empty value.", nil)
	case x.r.ContentLength > int64(x.bodyMax()):
		x.bodyTooLong()
	default:
		return true
	}
	return false
}

func isCoding(name string) bool { return name != "" && !strings.EqualFold(name, "identity") }

// body reads the value into the call's buffer.
func (x *exchange) body(c *call) bool {
	c.value = c.value[:0] // a pooled call still has the body of an earlier request
	if x.r.ContentLength == 0 {
		return true
	}
	x.setReadDeadline(x.start.Add(x.s.o.BodyTimeout))
	from, _ := netip.ParseAddrPort(x.r.RemoteAddr)
	c.upload = upload{from: clientOf(x.grant, from.Addr()), line: new(line), reader: c}
	c.w = x.w
	err := c.fill(x.r.Body, x.r.ContentLength, x.bodyMax())
	var ok bool
	if c.holdsTurn, ok = x.s.uploads.arrived(&c.upload); !ok {
		x.w.Header()["Connection"] = []string{"close"}
		x.fail(failOverloaded, 0, x.s.receivingFull())
		return false
	}
	if err != nil {
		x.bodyFailed(err)
		return false
	}
	x.received()
	x.setReadDeadline(time.Time{}) // net/http goes on reading to notice a client that goes away, and would take a deadline for one
	if !x.s.entrance.Bytes().Reserve(int64(len(c.value))) {
		x.fail(x.s.inflightFull(), 0, "")
		return false
	}
	c.bytes = int64(len(c.value))
	c.Command.Value = c.value
	return true
}

// bodyFailed answers a body that could not be read; in most cases nobody reads the answer.
func (x *exchange) bodyFailed(err error) {
	var tooLong *http.MaxBytesError
	if errors.As(err, &tooLong) {
		x.bodyTooLong()
		return
	}
	x.w.Header()["Connection"] = []string{"close"}
	x.problem(problemKey, "The body ended early, or took more than "+x.s.o.BodyTimeout.String()+" (server.body-timeout).", nil)
}

// fill reads a body of a length, or to its end if that is negative. Its beginning has a small buffer, since many announce what never comes, and the
// whole one comes with the turn to read on.
func (c *call) fill(r io.Reader, length int64, most int) error {
	size := int(length)
	if length < 0 {
		r = http.MaxBytesReader(c.w, io.NopCloser(r), int64(most))
		size = most + 1 // one more, to see the end, or that it is too long
	}
	for room := 0; len(c.value) < size; {
		if len(c.value) == room {
			step := size
			if room == 0 {
				step = min(size, beginningBytesMax)
			}
			if !c.readTurn(int64(step - room)) {
				return errNoRoom
			}
			if room = step; cap(c.value) < room {
				c.value = append(make([]byte, 0, room), c.value...)
			}
		}
		n, err := r.Read(c.value[len(c.value):room])
		c.value = c.value[:len(c.value)+n]
		switch {
		case err == io.EOF && length >= 0 && len(c.value) < size:
			return io.ErrUnexpectedEOF
		case err == io.EOF:
			return nil
		case err != nil:
			return err
		}
		if len(c.value) < room && !c.server.uploads.came(&c.upload, int64(n)) {
			return errNoRoom
		}
	}
	return nil
}

// readTurn waits until n more bytes may be read. The client has all its time after that.
func (c *call) readTurn(n int64) bool {
	waited, ok := c.server.uploads.await(&c.upload, n)
	if waited && ok {
		setReadDeadline(c.w, time.Now().Add(c.server.o.BodyTimeout))
		ok = c.server.uploads.came(&c.upload, 0) // giveUp may have set the deadline before
	}
	return ok
}

var errNoRoom = errors.New("no room for the rest")

// readOn has nothing to do: readTurn waits for it.
func (c *call) readOn() {}

// giveUp ends the reading of a body.
func (c *call) giveUp() { setReadDeadline(c.w, time.Unix(1, 0)) }

// unread says that the client may still send. Deadlines and lingering are for it.
func (x *exchange) unread() bool { return x.connection == nil }

// closeAboveBytes is the size from which the rest of a body costs more than a new connection.
const closeAboveBytes = 256 << 10

// answerFirst has net/http send an answer before it reads the rest of the body, which may never come.
func answerFirst(w http.ResponseWriter) {
	http.NewResponseController(w).EnableFullDuplex() // not supported by a recorder in tests, and then not needed
}

func (x *exchange) answerFirst() {
	answerFirst(x.w)
	if x.r.ContentLength < 0 || x.r.ContentLength > closeAboveBytes {
		x.w.Header()["Connection"] = []string{"close"}
	}
}

// linger takes what the client still sends after its answer: many clients read none before they have sent everything, and a connection that is closed
// meanwhile takes the answer with it. It returns false if the connection can't be used any more, and net/http does not know.
func linger(w http.ResponseWriter, r *http.Request, until time.Time) bool {
	http.NewResponseController(w).Flush()
	if strings.EqualFold(r.Header.Get("Expect"), "100-continue") { // reading would ask for the body
		setReadDeadline(w, time.Unix(1, 0))
		return true
	}
	setReadDeadline(w, until)
	_, err := io.Copy(io.Discard, r.Body)
	return err == nil || w.Header().Get("Connection") == "close"
}

func (x *exchange) setReadDeadline(t time.Time) { setReadDeadline(x.w, t) }

func setReadDeadline(w http.ResponseWriter, t time.Time) {
	if d, ok := w.(interface{ SetReadDeadline(time.Time) error }); ok {
		d.SetReadDeadline(t) // not supported by a recorder in tests, and then not needed
	}
}
