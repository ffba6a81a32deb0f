package httpapi

import (
	"cmp"
	"net/http"
	"strconv"

	"github.com/lockstepdb/lockstep/cluster/server/internal/service"
	"github.com/lockstepdb/lockstep/kv"
)

// serveGet serves GET and HEAD of a key.
func (x *exchange) serveGet() {
	q, err := parseGetQuery(x.query)
	match, noneMatch, tagsErr := parsePreconditions(x.r.Header)
	if !x.checkValid(cmp.Or(err, tagsErr)) {
		return
	}
	c := x.s.NewCall() // only for its key buffer
	defer c.Release()
	key, ok := x.parseKey(c)
	if !ok || !x.beginRead(q.stale, q.revision) {
		return
	}
	if item, revision, found, f := x.s.GetAt(key, q.revision); x.check(f) {
		x.writeItem(&item, revision, found, match, noneMatch)
	}
}

// writeItem responds with the result of a get. Preconditions are ignored for an absent key, since
// the response without them is an error (RFC 9110, 13.2.1). Otherwise they are evaluated in the
// order of section 13.2.2.
func (x *exchange) writeItem(item *kv.Item, revision uint64, found bool, match, noneMatch tagList) {
	switch {
	case !found:
		x.setRevision(revision)
		x.writeProblemDocument(problemNotFound, ProblemDocument{Revision: revision})
	case !match.isEmpty() && !match.matches(item.ModRevision):
		x.writeConditionFailed(revision, item, true, ProblemDocument{})
	case noneMatch.matchesWeakly(item.ModRevision):
		x.setItem(revision, item.CreateRevision, item.ModRevision, item.Version)
		x.setLease(item.Lease)
		x.w.Header()["Cache-Control"] = noCache
		x.writeHeader(http.StatusNotModified)
	default:
		x.writeValue(item, revision)
	}
}

func (x *exchange) writeValue(item *kv.Item, revision uint64) {
	if x.Method == service.MethodGet {
		if !x.reserveForRead(len(item.Value)) {
			return
		}
		x.bytesOut = len(item.Value)
	}
	x.setItem(revision, item.CreateRevision, item.ModRevision, item.Version)
	x.setLease(item.Lease)
	x.writeBody(http.StatusOK, octetStream, item.Value)
}

// setRevision sets the header with the store's revision, which every response to an executed
// operation has.
func (x *exchange) setRevision(revision uint64) {
	x.w.Header()[headerRevision] = []string{strconv.FormatUint(revision, 10)}
}

// setItem sets the headers with the store's revision and a key's create revision, mod revision (the
// ETag) and version. All four values share one string and one slice, which saves six allocations.
func (x *exchange) setItem(revision, create, mod, version uint64) {
	var buf [4*20 + 2]byte
	b := append(buf[:0], '"')
	b = strconv.AppendUint(b, mod, 10)
	b = append(b, '"')
	etag := len(b)
	b = strconv.AppendUint(b, revision, 10)
	at := len(b)
	b = strconv.AppendUint(b, create, 10)
	created := len(b)
	b = strconv.AppendUint(b, version, 10)
	all := string(b)
	values := []string{all[:etag], all[etag:at], all[at:created], all[created:]}
	h := x.w.Header()
	h["Etag"] = values[0:1:1]
	h[headerRevision] = values[1:2:2]
	h[headerCreateRevision] = values[2:3:3]
	h[headerVersion] = values[3:4:4]
}

// setLease sets the Lockstep-Lease header unless lease is 0.
func (x *exchange) setLease(lease uint64) {
	if lease != 0 {
		x.w.Header()[headerLease] = []string{strconv.FormatUint(lease, 10)}
	}
}

// writeConditionFailed responds with 412 and the key's current state. d has further fields of the
// problem document.
func (x *exchange) writeConditionFailed(revision uint64, item *kv.Item, found bool, d ProblemDocument) {
	mod := uint64(0)
	if found {
		mod = item.ModRevision
		x.setItem(revision, item.CreateRevision, mod, item.Version)
	} else {
		x.setRevision(revision)
	}
	d.Revision, d.ModRevision = revision, &mod
	x.writeProblemDocument(problemCondition, d)
}

// getQuery is the parsed query of a get.
type getQuery struct {
	stale    bool
	revision uint64 // 0 means the current one
}

var getParameters = map[string]func(q *getQuery, value string) error{
	"consistency": func(q *getQuery, v string) (err error) {
		q.stale, err = parseChoice(v, "linearizable", "stale")
		return err
	},
	"revision": func(q *getQuery, v string) (err error) {
		q.revision, err = parsePositive(v)
		return err
	},
}

// parseGetQuery parses the query of a get. The usual queries need no allocation.
func parseGetQuery(query string) (getQuery, error) {
	if query == "" || query == "consistency=stale" {
		return getQuery{stale: query != ""}, nil
	}
	var q getQuery
	_, err := readQuery(query, &q, getParameters)
	return q, err
}
