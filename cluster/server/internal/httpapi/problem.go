package httpapi

import (
	"cmp"
	"encoding/json"
	"math"
	"net/http"
	"strconv"

	"github.com/lockstepdb/lockstep/cluster/server/internal/service"
	"github.com/lockstepdb/lockstep/internal/lib/manual"
	"github.com/lockstepdb/lockstep/kv/kvpb"
)

//go:generate go test -run TestAPIPage -update

// problemTypePrefix begins the URI of every problem type. The URIs are part of the API and never
// change.
const problemTypePrefix = manual.URL + "api.md#"

// These problems exist only on HTTP. The failures of operations are in package service. The
// comment of each problem is its explanation in docs/api.md.
var (
	// The node is a follower that is configured to redirect (`server.writes` or
	// `server.follower-reads`). Send the same request, with its token, to the URL in `Location`.
	problemRedirect = &service.Failure{Status: 307, Slug: "redirect", Title: "Another node leads",
		Reason: kvpb.Reason_REASON_NOT_LEADER,
		Detail: "Send the same request to the address in Location. Nothing was done here."}
	// A GET or HEAD asked for a key that did not exist at `revision`. This case has no `reason`.
	problemNotFound = &service.Failure{Status: 404, Slug: "key-not-found", Title: "The key does not exist"}
	// The node serves nothing at this path. The path of a key begins with `/v1/`.
	problemPath = &service.Failure{
		Status: 404, Slug: "path-not-found", Title: "Nothing is served under this path",
	}
	// The path does not support this method. Use one of those in the header `Allow`.
	problemMethod = &service.Failure{
		Status: 405, Slug: "method-not-allowed", Title: "The path does not take this method",
	}
	// The request needs a `Content-Length`, which is 0 for an empty value, or a chunked body.
	problemLengthRequired = &service.Failure{
		Status: 411, Slug: "length-required", Title: "The request has no Content-Length and is not chunked",
	}
	// The condition does not hold. `mod_revision` is the key's current one, or 0 if it is absent.
	// Read the key again, and decide anew. If the error has `earlier_attempt`, an earlier copy of
	// your own write may have changed the key. On gRPC a failed condition is not an error.
	problemCondition = &service.Failure{
		Status: 412, Slug: "condition-failed", Title: "The precondition does not hold",
	}
	// The value is longer than `kv.value-bytes-max`. Split it, or store it elsewhere.
	problemValueLength = &service.Failure{
		Status: 413, Slug: "value-too-long", Title: "The value is too long", Reason: kvpb.Reason_REASON_INVALID,
	}
	// The key is longer than `kv.key-bytes-max`. Use a shorter key.
	problemKeyLength = &service.Failure{
		Status: 414, Slug: "key-too-long", Title: "The key is too long", Reason: kvpb.Reason_REASON_INVALID,
	}
	// The request has a `Content-Encoding`. The node stores a body as it arrives, so send none.
	problemCoding = &service.Failure{
		Status: 415, Slug: "content-coding", Title: "Values are stored as they come; send no Content-Encoding",
	}
	// The request has too many headers. Send fewer.
	problemHeaders = &service.Failure{
		Status: 431, Slug: "too-many-headers", Title: "The request has too many headers",
	}
	// The node has hit a bug. Treat a write as after `outcome-unknown`. Search the node's log for
	// the request id, and report what you find. gRPC reports `INTERNAL`, without a reason.
	problemInternal = &service.Failure{
		Status: 500, Slug: "internal", Title: "A defect in the server", Effect: service.EffectUnknown,
	}
)

// ProblemDocument is the body of an error response (RFC 9457).
type ProblemDocument struct {
	Type   string         `json:"type"`
	Title  string         `json:"title"`
	Status int            `json:"status"`
	Detail string         `json:"detail,omitempty"`
	Reason string         `json:"reason,omitempty"`
	Effect service.Effect `json:"effect"`
	// EarlierAttempt is set if the condition of a write without a session failed. Effect describes
	// only this attempt, but HTTP clients and proxies may resend a PUT or DELETE on their own (RFC
	// 9110, 9.2.2).
	EarlierAttempt service.Effect  `json:"earlier_attempt,omitempty"`
	RequestID      string          `json:"request_id"`
	Leader         *LeaderDocument `json:"leader,omitempty"`
	Caller         *CallerDocument `json:"caller,omitempty"` // set if permission is denied
	// Revision and ModRevision are set for an absent key and for a failed condition.
	Revision    uint64  `json:"revision,omitempty"`
	ModRevision *uint64 `json:"mod_revision,omitempty"`
	service.Facts
}

// LeaderDocument is the leader hint in a ProblemDocument.
type LeaderDocument struct {
	Node uint64 `json:"node"`
	Term uint64 `json:"term"`
	HTTP string `json:"http,omitempty"`
	GRPC string `json:"grpc,omitempty"`
}

// CallerDocument is the caller's own entry of the access list, in a ProblemDocument.
type CallerDocument struct {
	Name     string   `json:"name"`
	Role     string   `json:"role"`
	Prefixes []string `json:"prefixes,omitempty"` // empty if all keys are allowed
	// ReadPrefixes are further prefixes, which the caller may only read.
	ReadPrefixes []string `json:"read_prefixes,omitempty"`
}

// writeProblem responds with a problem document. Unlike fail, it neither counts nor logs a failure.
func (x *exchange) writeProblem(p *service.Failure, detail string) {
	x.writeProblemDocument(p, ProblemDocument{Detail: detail})
}

// failInvalid responds with 400 to a malformed request.
func (x *exchange) failInvalid(detail string) { x.writeProblem(service.FailInvalid, detail) }

// checkValid returns true if err is nil, and otherwise responds with 400.
func (x *exchange) checkValid(err error) bool {
	if err != nil {
		x.failInvalid(err.Error())
	}
	return err == nil
}

func (x *exchange) writeProblemDocument(p *service.Failure, d ProblemDocument) {
	x.completeDocument(p, &d)
	h := x.w.Header()
	if p.RetryAfter > 0 {
		h["Retry-After"] = []string{strconv.Itoa(int(math.Ceil(p.RetryAfter.Seconds())))}
	}
	h["Content-Type"] = []string{"application/problem+json"}
	h["Cache-Control"] = noCache
	body := mustMarshal(&d)
	h["Content-Length"] = []string{strconv.Itoa(len(body) + 1)}
	x.writeHeader(p.Status)
	if x.r.Method != http.MethodHead {
		x.w.Write(append(body, '\n'))
	}
}

// completeDocument fills in what follows from the kind of problem.
func (x *exchange) completeDocument(p *service.Failure, d *ProblemDocument) {
	d.Type, d.Title, d.Status, d.RequestID = problemTypePrefix+p.Slug, p.Title, p.Status, x.RequestID
	d.Effect, d.Detail, d.Facts = cmp.Or(p.Effect, service.EffectNone), cmp.Or(d.Detail, p.Detail), p.Facts
	if p.Reason != 0 {
		d.Reason = service.ReasonName(p.Reason)
	}
	switch g := x.Grant; {
	case p.Reason == kvpb.Reason_REASON_PERMISSION_DENIED && g != nil:
		d.Caller = &CallerDocument{Name: g.Name, Role: g.Role().String(), Prefixes: g.Prefixes(),
			ReadPrefixes: g.ReadPrefixes()}
	case p.Reason == kvpb.Reason_REASON_UNAUTHENTICATED && d.Detail == "":
		d.Detail = "Send a token that is on the access list, in the header Authorization: Bearer TOKEN."
		if _, _, isBasic := x.r.BasicAuth(); isBasic || x.r.Header[headerToken] != nil {
			d.Detail = "Send a token that is on the access list, in the header " + headerToken + "."
		}
	}
}

// mustMarshal encodes a struct of strings and numbers as JSON, which cannot fail.
func mustMarshal(v any) []byte {
	text, err := json.Marshal(v)
	if err != nil {
		panic(err)
	}
	return text
}
