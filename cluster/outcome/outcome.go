// Package outcome defines how a request can end, and every reason for a refusal or an unknown
// outcome. The node, the HTTP and gRPC APIs, the client, the metrics and the simulator all use its
// one table of reasons.
//
// To add a reason, add its constant and its table row to reason.go, and its name and number to the
// enum Reason in kv/kvpb/kv.proto, which clients in other languages use. Then run `make generate`.
// Tests report anything that is missing.
package outcome

// Outcome is how a request ended: Done, Refused or Unknown. Clients can rely on it: a request is
// reported as Done or Refused only if that is certain.
type Outcome uint8

const (
	Done    Outcome = iota + 1 // the request was evaluated, even if its condition failed
	Refused                    // the request had no effect and never will
	Unknown                    // the request may have taken effect, or may still do so
)

var outcomeNames = [...]string{"none", "done", "refused", "unknown"}

// String returns the outcome in words, for logs and messages.
func (o Outcome) String() string {
	if int(o) < len(outcomeNames) {
		return outcomeNames[o]
	}
	return "undefined"
}
