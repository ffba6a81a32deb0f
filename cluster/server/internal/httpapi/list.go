package httpapi

import (
	"fmt"
	"maps"
	"net/http"
	"net/url"
	"strconv"
	"time"

	"github.com/lockstepdb/lockstep/cluster/server/internal/service"
	"github.com/lockstepdb/lockstep/kv"
	"github.com/lockstepdb/lockstep/kv/form"
)

// rangeQuery is the parsed query of GET /keys.
type rangeQuery struct {
	r      kv.Range
	skip   int // number of leading keys to omit; r.Limit includes them
	stale  bool
	base64 bool // encode all keys and values, not only those that are not text
}

// rangeParameters are the parameters of GET /keys.
var rangeParameters = map[string]func(q *rangeQuery, value string) error{
	"prefix": func(*rangeQuery, string) error { return nil }, // boundsOf reads these three
	"from":   func(*rangeQuery, string) error { return nil },
	"to":     func(*rangeQuery, string) error { return nil },
	"limit": func(q *rangeQuery, v string) (err error) {
		q.r.Limit, err = parseCount(v)
		return err
	},
	"skip": func(q *rangeQuery, v string) (err error) {
		q.skip, err = parseCount(v)
		return err
	},
	"revision": func(q *rangeQuery, v string) (err error) {
		q.r.Revision, err = parsePositive(v)
		return err
	},
	"order": func(q *rangeQuery, v string) (err error) {
		q.r.Reverse, err = parseChoice(v, "ascending", "descending")
		return err
	},
	"only": func(q *rangeQuery, v string) (err error) {
		q.r.CountOnly, err = parseChoice(v, "keys", "count")
		q.r.KeysOnly = !q.r.CountOnly
		return err
	},
	"encoding": func(q *rangeQuery, v string) (err error) {
		q.base64, err = parseChoice(v, "text", "base64")
		return err
	},
	"consistency": func(q *rangeQuery, v string) (err error) {
		q.stale, err = parseChoice(v, "linearizable", "stale")
		return err
	},
}

// parseRange parses the query of GET /keys.
func parseRange(query string) (q rangeQuery, values url.Values, err error) {
	if values, err = readQuery(query, &q, rangeParameters); err != nil {
		return q, nil, err
	}
	if q.r.Limit > 0 {
		q.r.Limit += q.skip
	}
	q.r.Key, q.r.End = boundsOf(values)
	return q, values, nil
}

// serveList serves GET /keys.
func (x *exchange) serveList() {
	q, values, err := parseRange(x.query)
	if !x.checkValid(err) {
		return
	}
	if detail := x.s.Admission.InvalidRange(&q.r); detail != "" {
		x.failInvalid(detail)
		return
	}
	x.bytesIn = len(q.r.Key) + len(q.r.End)
	if !x.authorizeRange(q.r.Key, q.r.End) || !x.checkNoParametersInBody() || !x.beginRead(q.stale, q.r.Revision) {
		return
	}
	l := &listReader{x: x, base64: q.base64}
	l.list = x.s.NewList(q.r, &x.hold, l)
	page, last, f := l.nextPage(x.s.RequestTimeout)
	if !x.check(f) {
		return
	}
	x.setRevision(page.Revision)
	x.setInstance()
	x.setContentType(jsonType)
	x.writeHeader(http.StatusOK)
	x.writePages(l, &q, values, page, last)
}

// writePages streams the pages of a list as one JSON document. Each key has its own line, so that
// neither side needs to hold the entire document. page is the first page, and last says whether it
// is the only one. values is the request's query, for the link to further keys.
func (x *exchange) writePages(l *listReader, q *rangeQuery, values url.Values, page kv.RangeResult, last bool) {
	b := make([]byte, 0, l.pageBytes)
	b = fmt.Appendf(b, `{"revision":%d,"count":%d`, page.Revision, page.Count-min(page.Count, uint64(q.skip)))
	if !q.r.CountOnly {
		b = append(b, `,"keys":[`...)
	}
	separator := "\n"
	var at listPosition
	for {
		for i := range page.Items {
			if at.advance(page.Items[i].Key); at.keys <= q.skip {
				continue
			}
			b = append(b, separator...)
			b = form.AppendKey(b, formOf(&page.Items[i]), q.r.KeysOnly, q.base64)
			separator = ",\n"
			x.bytesOut += len(page.Items[i].Value)
		}
		if last {
			break
		}
		if !x.send(b) || !x.isStillAuthorized(q) {
			panic(http.ErrAbortHandler) // the client notices that the document is truncated
		}
		var f *service.Failure
		if page, last, f = l.nextPage(0); f != nil {
			x.abortList(f)
		}
		b = make([]byte, 0, l.pageBytes)
	}
	if !q.r.CountOnly {
		b = fmt.Appendf(b, "\n],\"more\":%v", page.More)
	}
	if page.More {
		// The link is percent-encoded and needs no JSON escapes. encoding/json would escape its
		// ampersands, and people could not copy it.
		b = fmt.Appendf(b, `,"next":"%s"`, x.nextPageLink(values, q, page.Revision, &at))
	}
	b = append(b, "}\n"...)
	x.send(b)
}

// abortList ends a list that has begun, and breaks its connection. The last line has the error. It
// is not JSON, so that no parser takes the list for complete.
func (x *exchange) abortList(f *service.Failure) {
	x.s.RecordFailure(x.Origin, f)
	if x.send(fmt.Appendf(nil, "\nerror: %s: %s\n", f.Title, x.s.FailureDetail(f))) {
		_ = http.NewResponseController(x.w).Flush() // the response has failed anyway
	}
	panic(http.ErrAbortHandler)
}

// listReader reads the pages of a list, and reserves memory for them.
type listReader struct {
	x         *exchange
	list      *service.List
	base64    bool
	keysBytes int64 // what is pinned for the keys, or 0
	pageBytes int   // bounds the JSON of the last page that was read
}

// Pin implements service.Pinner.
func (l *listReader) Pin(bytes int64, timeout time.Duration) bool {
	if l.x.claim().Pin(l.x.r.Context(), bytes, timeout) {
		l.keysBytes = bytes
	}
	return l.keysBytes == bytes
}

// Unpin implements service.Pinner.
func (l *listReader) Unpin() {
	if l.keysBytes != 0 {
		l.keysBytes = 0
		l.x.claim().Unpin()
	}
}

// nextPage returns the next page and whether it is the last, once memory is reserved for its JSON.
// timeout bounds the wait for that memory; 0 means no limit.
func (l *listReader) nextPage(timeout time.Duration) (kv.RangeResult, bool, *service.Failure) {
	page, last, f := l.list.Next()
	l.pageBytes = objectBytesMax
	for _, item := range page.Items {
		l.pageBytes += keyBytesMax(item.Key, item.Value, l.base64)
	}
	if n := len(page.Items); last && page.More && n > 0 { // the link may escape every byte
		l.pageBytes += 3 * (len(l.x.query) + len(page.Items[n-1].Key))
	}
	if !l.reservePage(timeout) {
		f = service.BudgetFull(l.x.s.Leaving)
	}
	return page, last, f
}

// reservePage waits until the list's reservation covers the page. A claim must not wait while it
// has a reservation, so a pin that is too small is returned first, and the keys are charged
// meanwhile.
func (l *listReader) reservePage(timeout time.Duration) bool {
	if l.keysBytes == 0 || int64(l.pageBytes) <= l.keysBytes {
		return l.x.reserve(l.pageBytes, timeout)
	}
	claim := l.x.claim()
	claim.Unpin()
	return claim.Progress(0, l.keysBytes, false) && claim.Pin(l.x.r.Context(), int64(l.pageBytes), timeout)
}

// shortKeyBytesMax is the length up to which a key fits into a link even if every byte is escaped.
const shortKeyBytesMax = 1 << 10

// listPosition tracks the keys that a list has passed, for its link to the next page.
type listPosition struct {
	keys           int
	last           []byte
	lastShort      []byte // the last key of at most shortKeyBytesMax bytes, or nil
	keysAfterShort int
}

func (p *listPosition) advance(key []byte) {
	p.keys++
	p.last = key
	p.keysAfterShort++
	if len(key) <= shortKeyBytesMax {
		p.lastShort, p.keysAfterShort = key, 0
	}
}

// nextPageLink returns the path and query that continue a list after its last key. If that key is
// too long for a request line, the link continues after the last key of at most shortKeyBytesMax
// bytes, and skips the keys since then by count. That is exact, because the link fixes the
// revision.
func (x *exchange) nextPageLink(values url.Values, q *rangeQuery, revision uint64, at *listPosition) string {
	link := func(after []byte, skip int) string {
		next := maps.Clone(values)
		next.Set("revision", strconv.FormatUint(revision, 10))
		if next.Del("skip"); skip > 0 {
			next.Set("skip", strconv.Itoa(skip))
		}
		if r := q.r; after != nil {
			if service.ContinueAfter(&r, after); r.Reverse {
				next.Set("to", string(r.End))
			} else {
				next.Set("from", string(r.Key))
			}
		}
		return keysPath + "?" + next.Encode()
	}
	if next := link(at.last, 0); len(next) <= x.s.HeaderBytesMax-service.HeaderBytesSlack {
		return next
	}
	return link(at.lastShort, at.keysAfterShort)
}
