package server

import (
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"strconv"
	"strings"
	"time"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/kv"
	"github.com/lockstepdb/lockstep/kv/form"
	"github.com/lockstepdb/lockstep/kv/kvpb"
)

// keysPath is where ranges are read. It is outside of /v1/, where every path is a key.
const keysPath = "/keys"

// rangeQuery is the query of a request for a range.
type rangeQuery struct {
	r      kv.Range
	stale  bool
	base64 bool // for all keys and values, and not only for those that are no text
}

// rangeParameters are those that a query for a range may have, each once.
var rangeParameters = map[string]func(q *rangeQuery, value string) error{
	"prefix": func(*rangeQuery, string) error { return nil }, // these three make the range, together
	"from":   func(*rangeQuery, string) error { return nil },
	"to":     func(*rangeQuery, string) error { return nil },
	"limit": func(q *rangeQuery, v string) (err error) {
		q.r.Limit, err = strconv.Atoi(v)
		return positive(q.r.Limit, err)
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

func positive(n int, err error) error {
	if err != nil || n < 1 {
		return errors.New("is no number from 1")
	}
	return nil
}

func numbered(n uint64, ok bool) error {
	if !ok || n == 0 {
		return errors.New("is no number from 1")
	}
	return nil
}

// choose says whether a value is the second of the two that there are.
func choose(value, first, second string) (bool, error) {
	if value != first && value != second {
		return false, fmt.Errorf("is neither %s nor %s", first, second)
	}
	return value == second, nil
}

// parametersMax is far more than any query has. Each takes 30 times its shortest form in memory.
const parametersMax = 64

func parseQuery(query string) (url.Values, error) {
	if strings.Count(query, "&") >= parametersMax {
		return nil, fmt.Errorf("the query has more than %d parameters", parametersMax)
	}
	values, err := url.ParseQuery(query)
	if err != nil {
		return nil, fmt.Errorf("the query can't be decoded: %w", err)
	}
	return values, nil
}

// parseRange reads the query of a request for a range. What is not understood is refused, as for single keys.
func parseRange(query string) (q rangeQuery, values url.Values, err error) {
	values, err = parseQuery(query)
	if err != nil {
		return q, nil, err
	}
	for name, given := range values {
		set := rangeParameters[name]
		switch {
		case set == nil:
			return q, nil, fmt.Errorf("unknown query parameter %q: there are prefix, from, to, limit, revision, order, only, encoding and consistency", name)
		case len(given) > 1:
			return q, nil, fmt.Errorf("the query parameter %s comes more than once", name)
		}
		if err := set(&q, given[0]); err != nil {
			return q, nil, fmt.Errorf("the query parameter %s %w", name, err)
		}
	}
	q.r.Key, q.r.End = kvpb.Bounds([]byte(values.Get("prefix")), []byte(values.Get("from")), []byte(values.Get("to")))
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
	if !x.permittedRange(q.r.Key, q.r.End) {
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
	b := fmt.Appendf(nil, `{"revision":%d,"count":%d`, page.Revision, page.Count)
	if !q.r.CountOnly {
		b = append(b, `,"keys":[`...)
	}
	separator := "\n"
	for {
		for i := range page.Items {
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
		b = fmt.Appendf(b, `,"next":"%s"`, nextPage(values, q, page)) // it is percent-encoded, and can be copied with its ampersands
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

// nextPage is the path and query that continue a list.
func nextPage(values url.Values, q *rangeQuery, page kv.RangeResult) string {
	r := q.r
	continueAfter(&r, page.Items[len(page.Items)-1].Key)
	if r.Reverse {
		values.Set("to", string(r.End))
	} else {
		values.Set("from", string(r.Key))
	}
	values.Set("revision", strconv.FormatUint(page.Revision, 10))
	return keysPath + "?" + values.Encode()
}
