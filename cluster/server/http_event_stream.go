package server

import (
	"errors"
	"fmt"
	"math"
	"net/http"
	"slices"
	"time"

	"github.com/lockstepdb/lockstep/cluster/outcome"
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
var finalEvents = []*failure{failures[outcome.ReasonCompacted], failures[outcome.ReasonOtherCluster]}

// finalEvent returns the one of finalEvents that has the id, or nil.
func finalEvent(id string) *failure {
	if i := slices.IndexFunc(finalEvents, func(f *failure) bool { return f.slug == id }); i >= 0 {
		return finalEvents[i]
	}
	return nil
}

// temporary says whether the same request may succeed later.
func (f *failure) temporary() bool { return outcome.Reason(f.reason).Next() != outcome.Stop }

// resume reads the Last-Event-ID header. A browser repeats the query as it was, so the query's
// revision counts only while it is still ahead.
func (q *watchQuery) resume(last []string) error {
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

// refusesByEvent answers a request for events with status 200 and an event that has the failure,
// if a status would stop the browser too early or hide the reason. It returns whether it did.
func (x *exchange) refusesByEvent(f *failure, detail string) bool {
	if !x.events || !f.temporary() && finalEvent(f.slug) == nil {
		return false
	}
	var b []byte
	// By the standard, an event in a stream without an id clears the browser's last event id.
	if last, ok := parseUint(x.r.Header.Get(headerLastEvent)); ok && f.temporary() {
		b = fmt.Appendf(b, "id: %d\n", last)
	}
	x.streamHeaders()
	x.header(http.StatusOK)
	x.w.Write(x.appendEndEvent(b, f.with(detail, f.facts)))
	return true
}

// appendEndEvent appends the event that says why a stream ends.
func (x *exchange) appendEndEvent(b []byte, f *failure) []byte {
	b = fmt.Appendf(b, "event: end\ndata: %s\n", x.errorLine(f))
	if finalEvent(f.slug) != nil {
		b = fmt.Appendf(b, "id: %s\n", f.slug)
	}
	return fmt.Appendf(b, "retry: %d\n\n", max(f.retry, eventRetryMin).Milliseconds())
}
