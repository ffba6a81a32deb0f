package server

import (
	"fmt"
	"maps"
	"net/http"
	"net/url"
	"strconv"
	"time"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/kv"
	"github.com/lockstepdb/lockstep/kv/form"
)

// keysPath is where ranges are read. It is outside of /v1/, where every path is a key.
const keysPath = "/keys"

// rangeQuery is the query of a request for a range.
type rangeQuery struct {
	r      kv.Range
	skip   int // the first keys of r, which are left out; r.Limit includes them
	stale  bool
	base64 bool // for all keys and values, and not only for those that are no text
}

// rangeParameters are those that a query for a range may have, each once.
var rangeParameters = map[string]func(q *rangeQuery, value string) error{
	"prefix": func(*rangeQuery, string) error { return nil }, // these three make the range, together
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
	"revision": func(q *rangeQuery, v string) error { n, ok := parseUint(v); q.r.Revision = n; return numbered(n, ok) },
	"order": func(q *rangeQuery, v string) (err error) {
		q.r.Reverse, err = choose(v, "ascending", "descending")
		return err
	},
	"only": func(q *rangeQuery, v string) (err error) {
		q.r.CountOnly, err = choose(v, "keys", "count")
		q.r.KeysOnly = !q.r.CountOnly
		return err
	},
	"encoding": func(q *rangeQuery, v string) (err error) { q.base64, err = choose(v, "text", "base64"); return err },
	"consistency": func(q *rangeQuery, v string) (err error) {
		q.stale, err = choose(v, "linearizable", "stale")
		return err
	},
}

// parseRange reads the query of a request for a range.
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

// serveKeys answers requests for /keys.
func (x *exchange) serveKeys() {
	switch x.r.Method {
	case http.MethodGet:
	case http.MethodDelete:
		x.deleteRange()
		return
	default:
		x.allow("GET, DELETE, OPTIONS")
		return
	}
	x.method = methodList
	q, values, err := parseRange(x.query)
	detail := ""
	if err != nil {
		detail = err.Error()
	} else {
		detail = x.s.entrance.InvalidRange(&q.r)
	}
	if detail != "" {
		x.problem(problemKey, detail, nil)
		return
	}
	x.in = len(q.r.Key) + len(q.r.End)
	if !x.permittedRange(q.r.Key, q.r.End) || !x.noParametersInBody() {
		return
	}
	if !q.stale {
		c := x.s.newCall(Read)
		if !x.linearize(c) {
			return
		}
		c.release()
	}
	l := x.s.newList(q.r)
	defer l.close()
	page, last, f := l.next()
	if f != nil {
		x.fail(f, 0, "")
		return
	}
	x.setRevision(page.Revision)
	x.setInstance()
	h := x.w.Header()
	h["Content-Type"] = []string{"application/json"}
	h["Cache-Control"] = noCache
	h["X-Content-Type-Options"] = nosniff
	x.header(http.StatusOK)
	x.pages(l, &q, values, page, last)
}

// pages writes the pages of a list as one JSON document, with a line for each key, so that neither side needs to hold it.
func (x *exchange) pages(l *list, q *rangeQuery, values url.Values, page kv.RangeResult, last bool) {
	b := fmt.Appendf(nil, `{"revision":%d,"count":%d`, page.Revision, page.Count-min(page.Count, uint64(q.skip)))
	if !q.r.CountOnly {
		b = append(b, `,"keys":[`...)
	}
	separator := "\n"
	var at listPosition
	for {
		for i := range page.Items {
			if at.pass(page.Items[i].Key); at.keys <= q.skip {
				continue
			}
			b = append(b, separator...)
			b = form.AppendKey(b, formOf(&page.Items[i]), q.r.KeysOnly, q.base64)
			separator = ",\n"
			x.out += len(page.Items[i].Value)
		}
		if last {
			break
		}
		if !x.send(b) || !x.stillPermitted(q) {
			panic(http.ErrAbortHandler) // the client sees that the document has no end
		}
		b = b[:0]
		var f *failure
		if page, last, f = l.next(); f != nil {
			x.s.metrics.failed(f)
			panic(http.ErrAbortHandler)
		}
	}
	if !q.r.CountOnly {
		b = fmt.Appendf(b, "\n],\"more\":%v", page.More)
	}
	if page.More {
		b = fmt.Appendf(b, `,"next":"%s"`, x.nextPage(values, q, page.Revision, &at)) // it is percent-encoded, and can be copied with its ampersands
	}
	x.send(append(b, "}\n"...))
}

// send writes a part of the response, which the client must take within Options.BodyTimeout.
func (x *exchange) send(b []byte) bool {
	if d, ok := x.w.(interface{ SetWriteDeadline(time.Time) error }); ok {
		d.SetWriteDeadline(time.Now().Add(x.s.o.BodyTimeout))
	}
	_, err := x.w.Write(b)
	return err == nil
}

// permittedRange is permitted for all keys of a range.
func (x *exchange) permittedRange(key, end []byte) bool {
	if !x.permitted(nil) {
		return false
	}
	if x.s.o.Access == nil || judgeRange(x.grant, x.method, key, end) == cluster.ReasonNone {
		return true
	}
	x.s.logDenied(x.id, overHTTP, x.method, x.grant)
	x.fail(failPermissionDenied, 0, "")
	return false
}

// stillPermitted says whether the caller may have more of a list: the access list may have changed.
func (x *exchange) stillPermitted(q *rangeQuery) bool {
	return x.s.o.Access == nil || judgeRange(x.s.o.Access.Of(httpCaller(x.r)), x.method, q.r.Key, q.r.End) == cluster.ReasonNone
}

// shortKeyBytesMax is the length up to which a key fits into a link however it is escaped.
const shortKeyBytesMax = 1 << 10

// listPosition is how far a list has come.
type listPosition struct {
	keys      int
	last      []byte
	lastShort []byte // the last key of at most shortKeyBytesMax; nil: none
	long      int    // keys after lastShort
}

func (p *listPosition) pass(key []byte) {
	p.keys++
	p.last = key
	p.long++
	if len(key) <= shortKeyBytesMax {
		p.lastShort, p.long = key, 0
	}
}

// nextPage returns the path and query that continue a list after its last key. If a request has no
// room for that key, they continue after the last short one and skip the rest, which is exact
// because the revision is fixed.
func (x *exchange) nextPage(values url.Values, q *rangeQuery, revision uint64, at *listPosition) string {
	link := func(after []byte, skip int) string {
		next := maps.Clone(values)
		next.Set("revision", strconv.FormatUint(revision, 10))
		if next.Del("skip"); skip > 0 {
			next.Set("skip", strconv.Itoa(skip))
		}
		if r := q.r; after != nil {
			if continueAfter(&r, after); r.Reverse {
				next.Set("to", string(r.End))
			} else {
				next.Set("from", string(r.Key))
			}
		}
		return keysPath + "?" + next.Encode()
	}
	if next := link(at.last, 0); len(next) <= x.s.o.HeaderBytesMax-headerBytesSlack {
		return next
	}
	return link(at.lastShort, at.long)
}
