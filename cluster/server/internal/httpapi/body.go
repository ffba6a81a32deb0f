package httpapi

import (
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/netip"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/lockstepdb/lockstep/cluster/outcome"
	"github.com/lockstepdb/lockstep/cluster/server/internal/admission"
	"github.com/lockstepdb/lockstep/cluster/server/internal/service"
)

// checkFraming checks how a PUT's body is announced. A request without any framing has an empty body by RFC 9112, 6.3, but
// one that was meant to have a body looks the same: an empty value must be asked for with Content-Length: 0.
func (x *exchange) checkFraming() bool {
	h := x.r.Header
	switch {
	case h.Get("Content-Range") != "":
		x.failInvalid("A part of a value cannot be written: Content-Range is not supported.")
	case slices.ContainsFunc(h["Content-Encoding"], isCoding):
		x.writeProblem(problemCoding, "")
	case x.r.ContentLength == 0 && h.Get("Content-Length") == "" && len(x.r.TransferEncoding) == 0:
		x.writeProblem(problemLengthRequired, "Send Content-Length: 0 to write an empty value.")
	case x.r.ContentLength > int64(x.bodyBytesMax()):
		x.failBodyTooLong()
	default:
		return true
	}
	return false
}

func isCoding(name string) bool { return name != "" && !strings.EqualFold(name, "identity") }

// readBody reads the value into the call's buffer.
func (x *exchange) readBody(c *service.Call) bool {
	c.Body = c.Body[:0] // a pooled call still has the body of an earlier request
	if x.r.ContentLength == 0 {
		return true
	}
	x.setReadDeadline(x.start.Add(x.s.BodyTimeout))
	from, _ := netip.ParseAddrPort(x.r.RemoteAddr)
	c.Upload = admission.Upload{}
	x.s.Uploads.Begin(&c.Upload, admission.ClientOf(x.Grant, from.Addr()), new(admission.Line), bodyReader{c})
	c.Writer = x.w
	err := bodyReader{c}.fill(x.r.Body, x.r.ContentLength, x.bodyBytesMax())
	var ok bool
	if c.HoldsTurn, ok = x.s.Uploads.Arrived(&c.Upload); !ok {
		x.w.Header()["Connection"] = []string{"close"}
		x.fail(service.FailOverloaded.WithDetail(x.s.ReceivingFull()))
		return false
	}
	if err != nil {
		x.bodyFailed(err)
		return false
	}
	x.markReceived()
	x.setReadDeadline(time.Time{}) // net/http goes on reading to notice a client that goes away, and would take a deadline for one
	c.Command.Value = c.Body
	return x.check(c.Reserve(len(c.Body)))
}

// bodyFailed answers a body that could not be read; in most cases nobody reads the answer.
func (x *exchange) bodyFailed(err error) {
	var tooLong *http.MaxBytesError
	if errors.As(err, &tooLong) {
		x.failBodyTooLong()
		return
	}
	x.w.Header()["Connection"] = []string{"close"}
	x.failInvalid("The body ended early, or took more than " + x.s.BodyTimeout.String() + " (server.body-timeout).")
}

// bodyReader reads the body of a request into its call.
type bodyReader struct{ *service.Call }

// fill reads a body of a length, or to its end if that is negative. Its beginning has a small buffer, since many announce what never comes, and the
// whole one comes with the turn to read on.
func (c bodyReader) fill(r io.Reader, length int64, most int) error {
	size := int(length)
	if length < 0 {
		r = http.MaxBytesReader(c.Writer, io.NopCloser(r), int64(most))
		size = most + 1 // one more, to see the end, or that it is too long
	}
	for room := 0; len(c.Body) < size; {
		if len(c.Body) == room {
			step := size
			if room == 0 {
				step = min(size, admission.BeginningBytesMax)
			}
			if !c.readTurn(int64(step - room)) {
				return errNoRoom
			}
			if room = step; cap(c.Body) < room {
				c.Body = append(make([]byte, 0, room), c.Body...)
			}
		}
		n, err := r.Read(c.Body[len(c.Body):room])
		c.Body = c.Body[:len(c.Body)+n]
		switch {
		case err == io.EOF && length >= 0 && len(c.Body) < size:
			return io.ErrUnexpectedEOF
		case err == io.EOF:
			return nil
		case err != nil:
			return err
		}
		if len(c.Body) < room && !c.Service.Uploads.Came(&c.Upload, int64(n)) {
			return errNoRoom
		}
	}
	return nil
}

// readTurn waits until n more bytes may be read. The client has all its time after that.
func (c bodyReader) readTurn(n int64) bool {
	waited, ok := c.Service.Uploads.Await(&c.Upload, n)
	if waited && ok {
		setReadDeadline(c.Writer, time.Now().Add(c.Service.BodyTimeout))
		ok = c.Service.Uploads.Came(&c.Upload, 0) // GiveUp may have set the deadline before
	}
	return ok
}

var errNoRoom = errors.New("no room for the rest")

// ReadOn has nothing to do: readTurn waits for it.
func (c bodyReader) ReadOn() {}

// GiveUp ends the reading of a body.
func (c bodyReader) GiveUp() { setReadDeadline(c.Writer, time.Unix(1, 0)) }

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

// failBodyTooLong refuses a body that is longer than the request may have.
func (x *exchange) failBodyTooLong() {
	if x.Method == service.MethodTxn {
		x.fail(service.Failures[outcome.ReasonTxnTooLarge].WithDetail(fmt.Sprintf("a transaction has at most %d bytes (it grows with kv.value-bytes-max)", x.bodyBytesMax())))
		return
	}
	if x.Method == service.MethodLimits {
		x.writeProblem(problemValueLength, "The limits have at most "+strconv.Itoa(x.bodyBytesMax())+" bytes.")
		return
	}
	x.writeProblem(problemValueLength, "A value has at most "+strconv.Itoa(x.bodyBytesMax())+" bytes (kv.value-bytes-max).")
}

// bodyBytesMax bounds the body.
func (x *exchange) bodyBytesMax() int {
	switch x.Method {
	case service.MethodTxn:
		return x.s.MessageBytesMax
	case service.MethodLimits:
		return LimitsBytesMax
	}
	return x.s.ValueBytesMax
}
