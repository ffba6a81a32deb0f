package store

import (
	"fmt"
	"net/http"
	"strconv"
	"strings"

	"github.com/lockstepdb/lockstep/linearizability/history"
)

// Methods are those of HTTP for each kind of operation.
var Methods = map[history.Kind]string{history.Get: http.MethodGet, history.Put: http.MethodPut, history.Delete: http.MethodDelete}

// Dialect is what a store promises beyond the statuses that every one has. The zero Dialect is a store that keeps values and
// tells nothing else. What is promised here is relied upon.
type Dialect struct {
	// Conditions: a write with `If-None-Match: *` or `If-Match: *` answers 412 when the key is there, or is not.
	Conditions bool
	// Created: a PUT answers 201 when the key is new, and 200 when it was there.
	Created bool
	// Refusals: a request that got 503 had no effect and never will have one.
	Refusals bool
	// Revisions: results carry them as docs/api.md says, and conditions may name one.
	Revisions bool
	// Stale: `?consistency=stale` reads what a node has.
	Stale bool
	// Sessions: a write can be sent again within one, and takes effect once.
	Sessions bool
}

// Read reads what an HTTP server answered to an operation, by its status. Where that leaves it open whether a write took effect, it
// is unknown.
func (d Dialect) Read(kind history.Kind, conditional bool, answer *http.Response, body []byte) Answer {
	a := Answer{Outcome: history.Done}
	if d.Revisions {
		a.Revision, a.KeyRevision = number(answer.Header.Get("Lockstep-Revision")), number(strings.Trim(answer.Header.Get("ETag"), `"`))
	}
	switch status := answer.StatusCode; {
	case kind == history.Get && status == http.StatusOK:
		a.Found, a.Value = true, body
	case kind == history.Put && (status == http.StatusOK || status == http.StatusCreated):
		a.Existed = d.existed(status)
	case kind != history.Get && status == http.StatusNoContent: // a delete does not tell whether the key was there
	case kind == history.Delete && status == http.StatusOK:
	case kind != history.Put && status == http.StatusNotFound:
	case conditional && status == http.StatusPreconditionFailed:
		a.Outcome, a.Found = history.ConditionFailed, !d.Revisions || a.KeyRevision != 0
	default:
		return Answer{Outcome: d.withoutResult(status), Err: fmt.Errorf("%s: %.200s", answer.Status, strings.TrimSpace(string(body)))}
	}
	return a
}

func number(text string) uint64 {
	n, _ := strconv.ParseUint(text, 10, 64) // 0: not told
	return n
}

func (d Dialect) existed(status int) history.Existed {
	switch {
	case !d.Created:
		return history.NotSaid
	case status == http.StatusCreated:
		return history.No
	}
	return history.Yes
}

// withoutResult is what a status says that is no result. A store that gives up waiting may answer 503 and still carry the
// write out later, unless it promises otherwise.
func (d Dialect) withoutResult(status int) history.Outcome {
	switch {
	case status == http.StatusServiceUnavailable || status == http.StatusInsufficientStorage:
		if d.Refusals {
			return history.Refused
		}
		return history.Unknown
	case status >= 500:
		return history.Unknown
	case status >= 300:
		return history.Refused
	}
	return history.Unknown // a success that this API does not have
}
