package httpapi

import (
	"net/http"
	"slices"
	"sync/atomic"
	"time"

	"github.com/lockstepdb/lockstep/cluster/server/internal/admission"
	"github.com/lockstepdb/lockstep/cluster/server/internal/service"
)

// writeBytesMax is how much of a response is written at a time, and so how often its progress is
// seen.
const writeBytesMax = 64 << 10

// transfer is a request's body or a response, with its claim on a budget. While the claim is timed
// the socket has no deadline: that would also count the time in which the node itself is paused.
type transfer struct {
	admission.Claim
	setDeadline func(time.Time) error // of the transfer's direction
	stalled     atomic.Bool           // the client was evicted for Options.BodyTimeout
}

// Evict interrupts the transfer by a deadline in the past. HTTP/1.1 can end a request or response
// only with its connection.
func (t *transfer) Evict(stalled, again bool) {
	if !again {
		t.stalled.Store(stalled)
	}
	t.setDeadline(time.Unix(1, 0))
}

// newTransfer returns a transfer on the budget b. setDeadline sets the read deadline for a request,
// and the write deadline for a response.
func (x *exchange) newTransfer(b *admission.Budget, setDeadline func(time.Time) error) *transfer {
	t := &transfer{setDeadline: setDeadline}
	t.Init(b, t, admission.ConnectionOf(x.r))
	return t
}

// claim returns the response's claim, which it creates at the first call.
func (x *exchange) claim() *transfer {
	if x.download == nil {
		x.download = x.newTransfer(x.s.Leaving, http.NewResponseController(x.w).SetWriteDeadline)
	}
	return x.download
}

// reserve waits for memory for the next send, before that is encoded. bytes is an upper bound on
// its length. reserve returns false if the client is gone, or the timeout passes (0: no timeout).
func (x *exchange) reserve(bytes int, timeout time.Duration) bool {
	return bytes <= admission.SmallBytesMax ||
		x.claim().Reserve(x.r.Context(), admission.Size{Own: int64(bytes)}, timeout)
}

// reserveForRead is reserve for a request without effect, which can be refused. It returns false if
// it has responded.
func (x *exchange) reserveForRead(bytes int) bool {
	return x.reserve(bytes, x.s.RequestTimeout) || x.check(service.BudgetFull(x.s.Leaving))
}

// send writes b as a part of the response, and then frees the memory that was reserved for it. Only
// a small part or a static page may be sent without a reservation. send returns false if the client
// is gone or evicted.
func (x *exchange) send(b []byte) bool {
	if x.download == nil && len(b) <= admission.SmallBytesMax {
		_, err := x.w.Write(b)
		return err == nil
	}
	t := x.claim()
	defer t.Release(0)
	t.setDeadline(time.Time{}) // this may undo an eviction, which Progress then reports
	written := 0
	for chunk := range slices.Chunk(b, writeBytesMax) {
		if !t.Progress(written, 0, true) {
			t.setDeadline(time.Unix(1, 0))
			return false
		}
		if _, err := x.w.Write(chunk); err != nil {
			return false
		}
		written = len(chunk)
	}
	defer x.extendWriteDeadline() // for what net/http writes after the handler
	return x.Method != service.MethodWatch || http.NewResponseController(x.w).Flush() == nil
}

// extendWriteDeadline gives the client Options.BodyTimeout to take the writes that no claim times.
func (x *exchange) extendWriteDeadline() {
	http.NewResponseController(x.w).SetWriteDeadline(time.Now().Add(x.s.BodyTimeout))
}
