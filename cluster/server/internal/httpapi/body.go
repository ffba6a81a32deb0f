package httpapi

import (
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/lockstepdb/lockstep/cluster/outcome"
	"github.com/lockstepdb/lockstep/cluster/server/internal/admission"
	"github.com/lockstepdb/lockstep/cluster/server/internal/service"
)

// checkFraming checks the headers that describe a request's body, and responds if they are not
// acceptable. By RFC 9112, 6.3, a request without Content-Length or Transfer-Encoding has an empty
// body. But a request that has lost its body looks the same, so an empty value needs
// Content-Length: 0.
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

// readBody reads the request's body into the call's buffer. If it fails, it has sent the response.
func (x *exchange) readBody(c *service.Call) bool {
	c.Body = c.Body[:0] // a pooled call still has the body of an earlier request
	if x.r.ContentLength == 0 {
		return true
	}
	var tooLong *http.MaxBytesError
	switch err := x.fillBody(c); {
	case err == nil || err == io.EOF: // a body that is shorter than announced has another error
	case errors.As(err, &tooLong):
		x.failBodyTooLong()
		return false
	case err == errEvicted:
		x.w.Header()["Connection"] = []string{"close"}
		x.fail(service.BudgetFull(x.s.Arriving))
		return false
	default:
		x.w.Header()["Connection"] = []string{"close"}
		x.failInvalid("The body ended early, or paused for more than " + x.s.BodyTimeout.String() +
			" (server.body-timeout).")
		return false
	}
	x.markReceived()
	// net/http keeps reading to notice a client that disconnects, and would mistake a deadline for
	// that.
	setReadDeadline(x.w, time.Time{})
	c.Command.Value = c.Body
	return x.check(c.Reserve(len(c.Body)))
}

// errEvicted ends a body whose memory other requests need.
var errEvicted = errors.New("evicted from the budget for arriving requests")

// fillBody reads the first admission.SmallBytesMax bytes without a reservation, so that a small
// request never waits, and a client that only announces a large one holds nothing. A body that is
// announced as small has a deadline instead of a claim, which spares it the budget's lock.
func (x *exchange) fillBody(c *service.Call) error {
	r, size := x.r.Body, int(x.r.ContentLength)
	if size < 0 {
		r = http.MaxBytesReader(x.w, r, int64(x.bodyBytesMax()))
		size = x.bodyBytesMax() + 1 // one more, to see the end, or that the body is too long
	}
	if size <= admission.SmallBytesMax {
		return x.readUpTo(c, r, size)
	}
	t := x.newTransfer(x.s.Arriving, http.NewResponseController(x.w).SetReadDeadline)
	c.Upload = &t.Claim
	setReadDeadline(x.w, time.Time{}) // a server that embeds the handler may have a deadline
	err := x.readUpTo(c, r, admission.SmallBytesMax)
	if err == nil {
		t.Release(0) // the clock starts anew with the reservation
		if !t.Reserve(x.r.Context(), admission.Size{Own: int64(size)}, 0) {
			return errEvicted
		}
		err = x.readUpTo(c, r, size)
	}
	switch {
	case t.Progress(0, 0, false):
		return err
	case t.stalled.Load():
		return os.ErrDeadlineExceeded
	}
	return errEvicted
}

// readUpTo reads until the call's buffer has size bytes, or r fails or ends.
func (x *exchange) readUpTo(c *service.Call, r io.Reader, size int) (err error) {
	c.Body = slices.Grow(c.Body, size-len(c.Body))
	for n := 0; err == nil && len(c.Body) < size; c.Body = c.Body[:len(c.Body)+n] {
		if c.Upload == nil {
			setReadDeadline(x.w, time.Now().Add(x.s.BodyTimeout))
		} else if !c.Upload.Progress(n, 0, true) {
			return errEvicted
		}
		n, err = r.Read(c.Body[len(c.Body):size])
	}
	return err
}

// hasUnreadBody reports whether the client may still be sending the request.
func (x *exchange) hasUnreadBody() bool { return x.connection == nil }

// closeAboveBytes is the size above which draining an unwanted body costs more than a new
// connection.
const closeAboveBytes = 256 << 10

// enableEarlyResponse has net/http send a response before it reads the rest of the body, which may
// never come.
func enableEarlyResponse(w http.ResponseWriter) {
	http.NewResponseController(w).EnableFullDuplex() // fails only on an httptest recorder
}

// respondBeforeBody prepares a response to a request whose body has not been read.
func (x *exchange) respondBeforeBody() {
	enableEarlyResponse(x.w)
	if x.r.ContentLength < 0 || x.r.ContentLength > closeAboveBytes {
		x.w.Header()["Connection"] = []string{"close"}
	}
}

// drainBody discards what the client still sends after the response. Many clients read nothing
// before they have sent everything, and would lose the response if the connection were closed
// meanwhile. drainBody returns false if the connection is unusable and net/http does not know that.
func drainBody(w http.ResponseWriter, r *http.Request, until time.Time) bool {
	http.NewResponseController(w).Flush()
	if strings.EqualFold(r.Header.Get("Expect"), "100-continue") { // reading would ask for the body
		setReadDeadline(w, time.Unix(1, 0))
		return true
	}
	setReadDeadline(w, until)
	_, err := io.Copy(io.Discard, r.Body)
	return err == nil || w.Header().Get("Connection") == "close"
}

func setReadDeadline(w http.ResponseWriter, t time.Time) {
	http.NewResponseController(w).SetReadDeadline(t) // fails only on an httptest recorder
}

// failBodyTooLong refuses a body that is longer than the request may have.
func (x *exchange) failBodyTooLong() {
	if x.Method == service.MethodTxn {
		x.fail(service.Failures[outcome.ReasonTxnTooLarge].WithDetail(
			fmt.Sprintf("a transaction has at most %d bytes (it grows with kv.value-bytes-max)", x.bodyBytesMax())))
		return
	}
	if x.Method == service.MethodLimits {
		x.writeProblem(problemValueLength, "The limits have at most "+strconv.Itoa(x.bodyBytesMax())+" bytes.")
		return
	}
	x.writeProblem(problemValueLength, "A value has at most "+strconv.Itoa(x.bodyBytesMax())+
		" bytes (kv.value-bytes-max).")
}

// bodyBytesMax returns the longest body that the request's method accepts.
func (x *exchange) bodyBytesMax() int {
	switch x.Method {
	case service.MethodTxn:
		return x.s.MessageBytesMax
	case service.MethodLimits:
		return LimitsBytesMax
	}
	return x.s.ValueBytesMax
}
