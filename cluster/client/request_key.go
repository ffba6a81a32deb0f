package client

import (
	"context"
	"strings"

	"github.com/lockstepdb/lockstep/cluster/client/policy"
	"google.golang.org/grpc/metadata"
)

// requestKeyHeader is the name of the gRPC metadata that carries a request key.
const requestKeyHeader = "lockstep-request-key"

type requestKeyOption string

func (requestKeyOption) writeOption() {}

// RequestKey deduplicates a write by the given idempotency key instead of the client's session. A
// restarted program can thus repeat a write of its earlier run, for as long as the store remembers
// the key. The key is 1 to 128 bytes of text. Draw it at random, and use it for this write only.
func RequestKey(key string) WriteOption { return requestKeyOption(key) }

// requestKeyBytesMax is the store's limit on the length of a request key.
const requestKeyBytesMax = 128

// setRequestKey makes the call use a request key instead of the session.
func (c *call) setRequestKey(key string) error {
	if key == "" || len(key) > requestKeyBytesMax ||
		strings.ContainsFunc(key, func(r rune) bool { return r <= ' ' || r > '~' }) {
		return &RefusedError{
			Operation: "write", Reason: policy.ReasonInvalid,
			Message: "a request key has 1 to 128 letters, digits and signs, without blanks",
		}
	}
	c.op.Sessionless, c.op.Repeatable, c.requestKey = true, true, key
	return nil
}

// withRequestKey adds the call's request key, if it has one, to the context's gRPC metadata.
func (c *call) withRequestKey(ctx context.Context) context.Context {
	if c.requestKey == "" {
		return ctx
	}
	return metadata.AppendToOutgoingContext(ctx, requestKeyHeader, c.requestKey)
}
