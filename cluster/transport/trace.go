package transport

import (
	"errors"

	"github.com/lockstepdb/lockstep/internal/lib/wire"
)

// Trace is the trace that a Call belongs to, as the W3C headers traceparent and tracestate. The transport does not look into it.
type Trace struct{ Parent, State string }

// takesTraces is the gRPC header by which an acceptor announces that it knows frameTrace. Nodes of earlier releases do not, and would
// take it for a breach of the protocol.
const takesTraces = "lockstep-takes-traces"

// appendTrace appends nothing for a call without a trace.
func appendTrace(dst []byte, t *Trace) []byte {
	if t.Parent == "" {
		return dst
	}
	dst, at := beginFrame(dst, frameTrace)
	return endFrame(wire.AppendBytes(wire.AppendBytes(dst, t.Parent), t.State), at)
}

func decodeTrace(b []byte) (Trace, error) {
	c := wire.Read(b)
	t := Trace{Parent: string(c.Bytes()), State: string(c.Bytes())}
	if c.End() != nil || t.Parent == "" {
		return Trace{}, errors.New("the trace of a forwarded request can't be understood")
	}
	return t, nil
}
