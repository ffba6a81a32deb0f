package httpapi

import (
	"errors"
	"fmt"
	"math"
	"net/http"
	"slices"
	"time"

	"github.com/lockstepdb/lockstep/cluster/outcome"
	"github.com/lockstepdb/lockstep/cluster/server/internal/service"
)

// This file adapts watches to a browser's EventSource (server-sent events). An EventSource
// reconnects after a response with status 200. After any other status it gives up permanently, and
// the page can see neither that status nor the body.

// eventStream is the media type of server-sent events.
const eventStream = "text/event-stream"

// headerLastEvent is the header in which a reconnecting browser sends the id of its last event.
const headerLastEvent = "Last-Event-Id"

// eventRetryMin is the shortest time after which a browser is asked to reconnect.
const eventRetryMin = time.Second

// finalEvents are the failures to which a page must react by reading its keys again. The page
// gets them as an event whose id is the failure's slug. The browser reconnects with that id and
// gets the failure's status, which stops it.
var finalEvents = []*service.Failure{
	service.Failures[outcome.ReasonCompacted], service.Failures[outcome.ReasonOtherCluster],
}

// finalEvent returns the element of finalEvents whose slug is id, or nil.
func finalEvent(id string) *service.Failure {
	if i := slices.IndexFunc(finalEvents, func(f *service.Failure) bool { return f.Slug == id }); i >= 0 {
		return finalEvents[i]
	}
	return nil
}

// isTemporary reports whether the same request may succeed later.
func isTemporary(f *service.Failure) bool { return outcome.Reason(f.Reason).Next() != outcome.Stop }

// applyLastEventID resumes the watch after the revision in the Last-Event-ID header. A browser
// repeats its original query, so the query's revision applies only if it is later.
func (q *watchQuery) applyLastEventID(last []string) error {
	if len(last) == 0 || last[0] == "" {
		return nil
	}
	n, ok := parseUint(last[0])
	if !ok || len(last) > 1 || n == math.MaxUint64 {
		return errors.New("Last-Event-ID is the id of an event: a revision")
	}
	q.r.From, q.r.Resume.Seen = max(q.r.From, n+1), n
	return nil
}

// refuseWithEvent reports a failure to an EventSource as an event with status 200, if an error
// status would stop the browser for good or hide the reason. It returns true if it has responded.
func (x *exchange) refuseWithEvent(f *service.Failure) bool {
	if !x.isEventStream || !isTemporary(f) && finalEvent(f.Slug) == nil {
		return false
	}
	var b []byte
	// By the HTML standard, an event in a stream without an id clears the browser's last event id,
	// so the id is repeated.
	if last, ok := parseUint(x.r.Header.Get(headerLastEvent)); ok && isTemporary(f) {
		b = fmt.Appendf(b, "id: %d\n", last)
	}
	x.setStreamHeaders()
	x.writeHeader(http.StatusOK)
	x.w.Write(x.appendEndEvent(b, f))
	return true
}

// appendEndEvent appends the event that says why a stream ends.
func (x *exchange) appendEndEvent(b []byte, f *service.Failure) []byte {
	b = fmt.Appendf(b, "event: end\ndata: %s\n", x.errorLine(f))
	if finalEvent(f.Slug) != nil {
		b = fmt.Appendf(b, "id: %s\n", f.Slug)
	}
	return fmt.Appendf(b, "retry: %d\n\n", max(f.RetryAfter, eventRetryMin).Milliseconds())
}
