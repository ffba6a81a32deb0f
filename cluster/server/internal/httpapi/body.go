package httpapi

import (
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strconv"
	"strings"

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
	body := admission.Body{Bytes: c.Body}
	err := body.Read(x.w, x.r, admission.BodyLimits{
		Budget: x.s.Arriving, BytesMax: x.bodyBytesMax(), Copies: 1, Timeout: x.s.BodyTimeout,
	})
	c.Body, c.Upload = body.Bytes, body.Upload
	if x.r.ContentLength == 0 {
		return true
	}
	var tooLong *http.MaxBytesError
	switch {
	case err == nil:
	case errors.As(err, &tooLong):
		x.failBodyTooLong()
		return false
	case err == admission.ErrEvicted:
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
	c.Command.Value = c.Body
	return x.check(c.Reserve(len(c.Body))) && x.enterGate()
}

// hasUnreadBody reports whether the client may still be sending the request.
func (x *exchange) hasUnreadBody() bool { return x.connection == nil }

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
