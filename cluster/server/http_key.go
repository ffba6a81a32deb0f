package server

import (
	"net/http"
	"strconv"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/kv"
)

const keyMethods = "GET, HEAD, PUT, DELETE, OPTIONS"

// serveKey answers a request under /v1/.
func (x *exchange) serveKey() {
	switch x.r.Method {
	case http.MethodGet:
		x.method = methodGet
		x.get()
	case http.MethodHead:
		x.method = methodHead
		x.get()
	case http.MethodPut:
		x.method = methodPut
		x.write(kv.Put)
	case http.MethodDelete:
		x.method = methodDelete
		x.write(kv.Delete)
	default:
		x.allow(keyMethods)
	}
}

// key decodes the path into the call's buffer, and answers itself when it is no key, or none for this caller.
func (x *exchange) key(c *call) ([]byte, bool) {
	escaped := x.path[len(keyPrefix):]
	key, err := appendKey(c.key[:0], escaped)
	c.key = key
	switch {
	case err != nil:
		x.problem(problemKey, err.Error(), nil)
	case len(key) == 0:
		x.problem(problemKey, "The key is empty: it is everything behind "+keyPrefix+" in the path.", nil)
	case len(key) > x.s.o.KeyBytesMax && (x.method == methodPut || !x.s.holdsLongKeys()):
		x.problem(problemKeyLength, "The key is "+kv.KeyTooLong(x.s.o.KeyBytesMax)+".", nil)
	case len(key) > kv.KeyBytesLimit:
		x.problem(problemKeyLength, "The key is "+kv.KeyTooLong(kv.KeyBytesLimit)+".", nil)
	default:
		x.in += len(key)
		return key, x.permitted(key)
	}
	return nil, false
}

// get answers GET and HEAD.
func (x *exchange) get() {
	stale, err := parseConsistency(x.query)
	if err != nil {
		x.problem(problemKey, err.Error(), nil)
		return
	}
	match, err := parseTags(x.r.Header["If-Match"])
	if err != nil {
		x.problem(problemKey, "If-Match: "+err.Error(), nil)
		return
	}
	noneMatch, err := parseTags(x.r.Header["If-None-Match"])
	if err != nil {
		x.problem(problemKey, "If-None-Match: "+err.Error(), nil)
		return
	}
	c := x.s.newCall(Read)
	c.Get = true
	key, ok := x.key(c)
	if !ok {
		c.release()
		return
	}
	if !stale && !x.linearize(c) {
		return
	}
	item, revision, found, ok := x.s.read(key)
	c.release()
	if !ok {
		x.fail(failNoLeader, 0, installingDetail)
		return
	}
	x.item(&item, revision, found, match, noneMatch)
}

// linearize waits until a read may be made. Otherwise it answers, and the call is no longer the exchange's.
func (x *exchange) linearize(c *call) bool {
	if x.s.refusesReads() {
		c.release()
		x.fail(failNotLeader, 0, "By its configuration this node serves linearizable reads only while it leads.")
		return false
	}
	reply, released := c.submit(x.r.Context(), x.s.o.RequestTimeout)
	f := readFailure(&reply)
	if f == nil {
		return true
	}
	if !released {
		c.release()
	}
	x.fail(f, reply.Leader, "")
	return false
}

// readFailure is nil when the read may be made. A read changes nothing, so that none has an unknown outcome.
func readFailure(r *cluster.Reply) *failure {
	switch r.Outcome {
	case cluster.Done:
		return nil
	default:
		return refusedBy(r.Reason)
	}
}

// item answers with what a read found. Preconditions don't count where the answer without them is an error (RFC 9110, 13.2.1); the others are
// evaluated in the order of 13.2.2.
func (x *exchange) item(item *kv.Item, revision uint64, found bool, match, noneMatch tags) {
	switch {
	case !found:
		x.setRevision(revision)
		x.problemDocument(problemNotFound, document{Revision: revision})
	case !match.empty() && !match.matches(item.ModRevision):
		x.conditionFailed(revision, item, true, document{})
	case noneMatch.matchesWeakly(item.ModRevision):
		x.setItem(revision, item.CreateRevision, item.ModRevision, item.Version)
		x.setLease(item.Lease)
		x.w.Header()["Cache-Control"] = noCache
		x.header(http.StatusNotModified)
	default:
		x.value(item, revision)
	}
}

func (x *exchange) value(item *kv.Item, revision uint64) {
	x.setItem(revision, item.CreateRevision, item.ModRevision, item.Version)
	x.setLease(item.Lease)
	h := x.w.Header()
	h["Content-Type"] = octetStream
	h["Cache-Control"] = noCache
	h["X-Content-Type-Options"] = nosniff
	h["Content-Length"] = []string{strconv.Itoa(len(item.Value))}
	x.header(http.StatusOK)
	if x.method == methodGet {
		x.out = len(item.Value)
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

// conditionFailed answers 412 with the key as it is, and with what d says besides.
func (x *exchange) conditionFailed(revision uint64, item *kv.Item, found bool, d document) {
	mod := uint64(0)
	if found {
		mod = item.ModRevision
		x.setItem(revision, item.CreateRevision, mod, item.Version)
	} else {
		x.setRevision(revision)
	}
	d.Revision, d.ModRevision = revision, &mod
	x.problemDocument(problemCondition, d)
}

var getParameters = map[string]func(stale *bool, value string) error{
	"consistency": func(stale *bool, v string) (err error) {
		*stale, err = choose(v, "linearizable", "stale")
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
