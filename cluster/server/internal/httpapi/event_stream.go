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

// This file adapts watches to a browser's EventSource. It reconnects after a response with status
// 200 and gives up permanently after any other, whose status and body the page cannot see.

// eventStream is the media type of server-sent events.
const eventStream = "text/event-stream"

// headerLastEvent is what a browser sends when it reconnects: the id of the last event.
const headerLastEvent = "Last-Event-Id"

// eventRetryMin is the shortest time after which a browser is asked to reconnect.
const eventRetryMin = time.Second

// finalEvents are the failures to which a page must react by reading its keys again. The page
// gets them as an event whose id is the failure's slug. The browser reconnects with that id and
// gets the failure's status, which stops it.
var finalEvents = []*service.Failure{service.Failures[outcome.ReasonCompacted], service.Failures[outcome.ReasonOtherCluster]}

// finalEvent returns the one of finalEvents that has the id, or nil.
func finalEvent(id string) *service.Failure {
	if i := slices.IndexFunc(finalEvents, func(f *service.Failure) bool { return f.Slug == id }); i >= 0 {
		return finalEvents[i]
	}
	return nil
}

// isTemporary says whether the same request may succeed later.
func isTemporary(f *service.Failure) bool { return outcome.Reason(f.Reason).Next() != outcome.Stop }

// applyLastEventID reads the Last-Event-ID header. A browser repeats the query as it was, so the query's
// revision counts only while it is still ahead.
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

// refuseWithEvent answers a request for events with status 200 and an event that has the failure,
// if a status would stop the browser too early or hide the reason. It returns whether it did.
func (x *exchange) refuseWithEvent(f *service.Failure) bool {
	if !x.isEventStream || !isTemporary(f) && finalEvent(f.Slug) == nil {
		return false
	}
	var b []byte
	// By the standard, an event in a stream without an id clears the browser's last event id.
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
