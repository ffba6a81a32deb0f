package httpapi

import (
	"net/http"
	"time"

	"github.com/lockstepdb/lockstep/cluster/server/internal/admission"
	"github.com/lockstepdb/lockstep/cluster/server/internal/service"
)

// claim returns the response's claim, which it creates at the first call.
func (x *exchange) claim() *admission.Transfer {
	if x.download == nil {
		x.leaveGate()
		x.download = admission.NewDownload(x.s.Leaving, x.w, x.r)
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
	if !t.Write(x.w, b) {
		return false
	}
	defer x.extendWriteDeadline() // for what net/http writes after the handler
	return x.Method != service.MethodWatch || http.NewResponseController(x.w).Flush() == nil
}

// extendWriteDeadline gives the client Options.BodyTimeout to take the writes that no claim times.
func (x *exchange) extendWriteDeadline() {
	http.NewResponseController(x.w).SetWriteDeadline(time.Now().Add(x.s.BodyTimeout))
}
