package httpapi

import (
	"encoding/json"
	"net/http"
	"strconv"
	"time"

	"github.com/lockstepdb/lockstep/cluster/server/internal/service"
	"github.com/lockstepdb/lockstep/kv/kvpb"
)

// problemTypePrefix is what the URI of every problem type starts with. The URIs are part of the API and never change.
const problemTypePrefix = "https://github.com/lockstepdb/lockstep/blob/main/docs/api.md#"

// problem is a kind of error response (RFC 9457).
type problem struct {
	status     int
	slug       string
	title      string
	reason     kvpb.Reason
	effect     service.Effect
	retryAfter time.Duration
	detail     string
	facts      service.Facts
}

// Problems that are HTTP's own. Those of operations come from their failures.
var (
	problemRedirect       = &problem{status: 307, slug: "redirect", title: "Another node leads", reason: kvpb.Reason_REASON_NOT_LEADER}
	problemInvalid        = &problem{status: 400, slug: "invalid", title: "The operation is not valid", reason: kvpb.Reason_REASON_INVALID}
	problemNotFound       = &problem{status: 404, slug: "key-not-found", title: "The key does not exist"}
	problemPath           = &problem{status: 404, slug: "path-not-found", title: "Nothing is served under this path"}
	problemMethod         = &problem{status: 405, slug: "method-not-allowed", title: "The path does not take this method"}
	problemLengthRequired = &problem{status: 411, slug: "length-required", title: "The request has no Content-Length and is not chunked"}
	problemCondition      = &problem{status: 412, slug: "condition-failed", title: "The precondition does not hold"}
	problemValueLength    = &problem{status: 413, slug: "value-too-long", title: "The value is too long", reason: kvpb.Reason_REASON_INVALID}
	problemKeyLength      = &problem{status: 414, slug: "key-too-long", title: "The key is too long", reason: kvpb.Reason_REASON_INVALID}
	problemCoding         = &problem{status: 415, slug: "content-coding", title: "Values are stored as they come; send no Content-Encoding"}
	problemHeaders        = &problem{status: 431, slug: "too-many-headers", title: "The request has too many headers"}
	problemInternal       = &problem{status: 500, slug: "internal", title: "A defect in the server", effect: service.EffectUnknown}
)

// problemOf is the failure's form on HTTP.
func problemOf(f *service.Failure) *problem {
	return &problem{f.Status, f.Slug, f.Title, f.Reason, f.Effect, f.RetryAfter, f.Detail, f.Facts}
}

// ProblemDocument is the body of an error response.
type ProblemDocument struct {
	Type   string         `json:"type"`
	Title  string         `json:"title"`
	Status int            `json:"status"`
	Detail string         `json:"detail,omitempty"`
	Reason string         `json:"reason,omitempty"`
	Effect service.Effect `json:"effect"`
	// EarlierAttempt is set on a failed condition of a write outside of sessions: Effect is about this copy of the request alone, and HTTP clients
	// and proxies may send a PUT or DELETE again on their own (RFC 9110, 9.2.2).
	EarlierAttempt service.Effect  `json:"earlier_attempt,omitempty"`
	RequestID      string          `json:"request_id"`
	Leader         *LeaderDocument `json:"leader,omitempty"`
	// Of a key that is absent or on which a condition failed.
	Revision    uint64  `json:"revision,omitempty"`
	ModRevision *uint64 `json:"mod_revision,omitempty"`
	service.Facts
}

type LeaderDocument struct {
	Node uint64 `json:"node"`
	Term uint64 `json:"term"`
	HTTP string `json:"http,omitempty"`
	GRPC string `json:"grpc,omitempty"`
}

// writeProblem answers with a problem document. leader may be nil.
func (x *exchange) writeProblem(p *problem, detail string, leader *kvpb.LeaderHint) {
	d := ProblemDocument{Detail: detail}
	if leader != nil {
		d.Leader = &LeaderDocument{Node: leader.Node, Term: leader.Term, HTTP: leader.HttpAddress, GRPC: leader.GrpcAddress}
	}
	x.writeProblemDocument(p, d)
}

func (x *exchange) writeProblemDocument(p *problem, d ProblemDocument) {
	x.completeDocument(p, &d)
	h := x.w.Header()
	if p.retryAfter > 0 {
		h["Retry-After"] = []string{strconv.Itoa(retryAfterSeconds(p.retryAfter))}
	}
	h["Content-Type"] = []string{"application/problem+json"}
	h["Cache-Control"] = noCache
	body, err := json.Marshal(&d)
	if err != nil {
		panic(err) // a struct of strings and numbers
	}
	h["Content-Length"] = []string{strconv.Itoa(len(body) + 1)}
	x.writeHeader(p.status)
	if x.r.Method != http.MethodHead {
		x.w.Write(append(body, '\n'))
	}
}

// completeDocument completes a document by what all of a kind have.
func (x *exchange) completeDocument(p *problem, d *ProblemDocument) {
	d.Type, d.Title, d.Status, d.RequestID, d.Effect = problemTypePrefix+p.slug, p.title, p.status, x.id, p.effect
	d.Facts = p.facts
	if d.Effect == "" {
		d.Effect = service.EffectNone
	}
	if d.Detail == "" {
		d.Detail = p.detail
	}
	if p.reason != 0 {
		d.Reason = service.ReasonName(p.reason)
	}
}

// retryAfterSeconds rounds up, since the header knows whole seconds.
func retryAfterSeconds(d time.Duration) int {
	return int((d + time.Second - 1) / time.Second)
}
