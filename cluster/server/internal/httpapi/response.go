package httpapi

import (
	"net/http"
	"slices"
	"time"

	"github.com/lockstepdb/lockstep/cluster/server/internal/admission"
	"github.com/lockstepdb/lockstep/cluster/server/internal/service"
)

// writeBytesMax is how much of a response is written at a time, and so how often its progress is
// seen.
const writeBytesMax = 64 << 10

// interrupter is an admission.Holder that evicts an HTTP request or response by setting its
// connection's deadline to the past. HTTP/1.1 can abort either only by ending the connection.
type interrupter func()

func (i interrupter) Evict(_, _ bool) { i() }

// newClaim returns a claim on the budget b. To evict the claim, setDeadline is called with a time
// in the past: pass the read deadline's setter for a request, and the write deadline's for a
// response.
func (x *exchange) newClaim(
	b *admission.Budget, setDeadline func(*http.ResponseController, time.Time) error,
) *admission.Claim {
	c, controller := new(admission.Claim), http.NewResponseController(x.w)
	c.Init(b, interrupter(func() { setDeadline(controller, time.Unix(1, 0)) }), admission.ConnectionOf(x.r))
	return c
}

// claim returns the response's claim, which it creates at the first call.
func (x *exchange) claim() *admission.Claim {
	if x.download == nil {
		x.download = x.newClaim(x.s.Leaving, (*http.ResponseController).SetWriteDeadline)
	}
	return x.download
}

// jsonBytes estimates the size of a list of keys as JSON. keys is their number, and bytes is the
// total length of the keys and their values.
func jsonBytes(bytes, keys int) int64 {
	const keyOverheadBytes = 128
	return int64(bytes/3*4 + keys*keyOverheadBytes) // 4/3 is for base64
}

// reserve waits for memory for the next send, before that is encoded. It returns false if the
// client is gone, or the timeout passes (0: no timeout).
func (x *exchange) reserve(bytes int64, timeout time.Duration) bool {
	return bytes <= admission.SmallBytesMax || x.claim().Reserve(x.r.Context(), admission.Size{Own: bytes}, timeout)
}

// send writes b as a part of the response, and then frees the memory that was reserved for it. held
// is how many bytes of b count against this response's claim, even beyond its reservation. send
// returns false if the client is gone or evicted.
func (x *exchange) send(b []byte, held int) bool {
	if x.download == nil && held <= admission.SmallBytesMax {
		_, err := x.w.Write(b)
		return err == nil
	}
	defer x.claim().Release(0)
	written := 0
	for chunk := range slices.Chunk(b, writeBytesMax) {
		// The deadline is extended before the check for an eviction, since an eviction works by
		// setting that deadline.
		x.extendWriteDeadline()
		if !x.download.Progress(written, int64(held), true) {
			return false
		}
		if _, err := x.w.Write(chunk); err != nil {
			return false
		}
		written, held = len(chunk), 0
	}
	return x.Method != service.MethodWatch || http.NewResponseController(x.w).Flush() == nil
}

// extendWriteDeadline gives the client Options.BodyTimeout to take the next write.
func (x *exchange) extendWriteDeadline() {
	http.NewResponseController(x.w).SetWriteDeadline(time.Now().Add(x.s.BodyTimeout))
}
