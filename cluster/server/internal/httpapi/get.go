package httpapi

import (
	"net/http"
	"strconv"

	"github.com/lockstepdb/lockstep/cluster/server/internal/service"
	"github.com/lockstepdb/lockstep/kv"
)

const keyMethods = "GET, HEAD, PUT, DELETE, OPTIONS"

// serveKey answers a request under /v1/.
func (x *exchange) serveKey() {
	switch x.r.Method {
	case http.MethodGet:
		x.method = service.MethodGet
		x.serveGet()
	case http.MethodHead:
		x.method = service.MethodHead
		x.serveGet()
	case http.MethodPut:
		x.method = service.MethodPut
		x.serveWrite(kv.Put)
	case http.MethodDelete:
		x.method = service.MethodDelete
		x.serveWrite(kv.Delete)
	default:
		x.respondWithAllow(keyMethods)
	}
}

// parseKey decodes the path into the call's buffer, and answers itself when it is no key, or none for this caller.
func (x *exchange) parseKey(c *service.Call) ([]byte, bool) {
	escaped := x.path[len(KeyPrefix):]
	key, err := AppendKey(c.KeyBuffer[:0], escaped)
	c.KeyBuffer = key
	switch {
	case err != nil:
		x.writeProblem(problemInvalid, err.Error(), nil)
	case len(key) == 0:
		x.writeProblem(problemInvalid, "The key is empty: it is everything behind "+KeyPrefix+" in the path.", nil)
	case len(key) > x.s.KeyBytesMax && (x.method == service.MethodPut || !x.s.MayHoldLongKeys()):
		x.writeProblem(problemKeyLength, "The key is "+kv.KeyTooLong(x.s.KeyBytesMax)+".", nil)
	case len(key) > kv.KeyBytesLimit:
		x.writeProblem(problemKeyLength, "The key is "+kv.KeyTooLong(kv.KeyBytesLimit)+".", nil)
	default:
		x.bytesIn += len(key)
		return key, x.authorize(key)
	}
	return nil, false
}

// serveGet answers GET and HEAD.
func (x *exchange) serveGet() {
	stale, err := parseConsistency(x.query)
	if err != nil {
		x.writeProblem(problemInvalid, err.Error(), nil)
		return
	}
	match, err := parseTags(x.r.Header["If-Match"])
	if err != nil {
		x.writeProblem(problemInvalid, "If-Match: "+err.Error(), nil)
		return
	}
	noneMatch, err := parseTags(x.r.Header["If-None-Match"])
	if err != nil {
		x.writeProblem(problemInvalid, "If-None-Match: "+err.Error(), nil)
		return
	}
	c := x.s.NewCall(service.Read)
	c.Get = true
	key, ok := x.parseKey(c)
	if !ok {
		c.Release()
		return
	}
	if !stale && !x.linearize(c) {
		return
	}
	item, revision, found, ok := x.s.Get(key)
	c.Release()
	if !ok {
		x.fail(service.FailNoLeader, 0, service.InstallingDetail)
		return
	}
	x.writeItem(&item, revision, found, match, noneMatch)
}

// linearize waits until a read may be made. Otherwise it answers, and the call is no longer the exchange's.
func (x *exchange) linearize(c *service.Call) bool {
	if x.s.RefusesReads() {
		c.Release()
		x.fail(service.FailNotLeader, 0, "By its configuration this node serves linearizable reads only while it leads.")
		return false
	}
	reply, released := c.Submit(x.r.Context(), x.s.RequestTimeout)
	f := service.ReadFailure(&reply)
	if f == nil {
		return true
	}
	if !released {
		c.Release()
	}
	x.fail(f, reply.Leader, "")
	return false
}

// writeItem answers with what a read found. Preconditions don't count where the answer without them is an error (RFC 9110, 13.2.1); the others are
// evaluated in the order of 13.2.2.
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
	x.setItem(revision, item.CreateRevision, item.ModRevision, item.Version)
	x.setLease(item.Lease)
	h := x.w.Header()
	h["Content-Type"] = octetStream
	h["Cache-Control"] = noCache
	h["X-Content-Type-Options"] = nosniff
	h["Content-Length"] = []string{strconv.Itoa(len(item.Value))}
	x.writeHeader(http.StatusOK)
	if x.method == service.MethodGet {
		x.bytesOut = len(item.Value)
		x.w.Write(item.Value)
	}
}

// setRevision sets the header that every evaluated operation has.
func (x *exchange) setRevision(revision uint64) {
	x.w.Header()[headerRevision] = []string{strconv.FormatUint(revision, 10)}
}

// setItem sets a key's headers. All four values share one string and one slice, which saves six allocations.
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

// setLease sets the header of a key that has a lease.
func (x *exchange) setLease(lease uint64) {
	if lease != 0 {
		x.w.Header()[headerLease] = []string{strconv.FormatUint(lease, 10)}
	}
}

// writeConditionFailed answers 412 with the key as it is, and with what d says besides.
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

var getParameters = map[string]func(stale *bool, value string) error{
	"consistency": func(stale *bool, v string) (err error) {
		*stale, err = parseChoice(v, "linearizable", "stale")
		return err
	},
}

// parseConsistency reads the query of a read. The usual ones take no allocation.
func parseConsistency(query string) (bool, error) {
	if query == "" || query == "consistency=stale" {
		return query != "", nil
	}
	var stale bool
	_, err := readQuery(query, &stale, getParameters)
	return stale, err
}
