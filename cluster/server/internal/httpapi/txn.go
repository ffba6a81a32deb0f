package httpapi

import (
	"bytes"
	"errors"
	"fmt"
	"net/http"
	"strconv"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/server/internal/service"
	"github.com/lockstepdb/lockstep/kv"
	"github.com/lockstepdb/lockstep/kv/form"
	"github.com/lockstepdb/lockstep/kv/kvpb"
)

// Where transactions are applied, and where the history is cut.
const (
	txnPath     = "/txn"
	compactPath = "/compact"
)

// serveTxn answers requests for /txn.
func (x *exchange) serveTxn() {
	if x.r.Method != http.MethodPost {
		x.respondWithAllow("POST, OPTIONS")
		return
	}
	x.method = service.MethodTxn
	if !x.authorize(nil) || !x.checkOrigin() {
		return
	}
	c := x.s.NewCall(service.Write)
	c.Command.Kind = kv.Transaction
	if !x.parseWriteHeaders(&c.Command) || !x.checkFraming() {
		c.Release()
		return
	}
	if x.s.wouldRedirectWrite() { // as for a PUT: now, and not after the body
		c.Release()
		x.fail(service.FailNotLeader, 0, "")
		return
	}
	if !x.readBody(c) {
		c.Release()
		return
	}
	x.bytesIn = len(c.Body)
	t, err := form.ParseTxn(c.Body)
	if err != nil {
		detail := err.Error()
		if x.mayHaveLostLineEnds(c.Body) {
			detail += ". If the body had several lines: curl -d @FILE joins them, --data-binary does not"
		}
		c.Release()
		if errors.Is(err, form.ErrTooLarge) {
			x.fail(x.s.TxnTooLarge(), 0, "")
			return
		}
		x.writeProblem(problemInvalid, detail, nil)
		return
	}
	c.Command.Value = nil
	if reply, ok := x.executeTxn(c, t); ok {
		x.writeJSON(reply.Result.Revision, append(form.AppendTxn(nil, x.s.TxnResponse(reply)), '\n'))
	}
}

// mayHaveLostLineEnds reports whether a body looks like a text transaction that `curl -d` has read
// from a file.
func (x *exchange) mayHaveLostLineEnds(body []byte) bool {
	return x.r.Header.Get("Content-Type") == "application/x-www-form-urlencoded" &&
		!bytes.ContainsAny(body, "\n;{")
}

// parseWriteHeaders takes session and request key into a command, and refuses a query, which writes have none of.
func (x *exchange) parseWriteHeaders(command *kv.Command) bool {
	err := parseSession(x.r.Header, command)
	if err == nil && x.query != "" && x.method == service.MethodTxn {
		err = errors.New("a transaction is in the body: there are no query parameters")
	}
	if err == nil {
		if detail := service.SetRequestKey(x.r.Header[service.HeaderRequestKey], command); detail != "" {
			err = errors.New(service.HeaderRequestKey + ": " + detail)
		}
	}
	if err != nil {
		x.writeProblem(problemInvalid, err.Error(), nil)
		return false
	}
	return true
}

// executeTxn applies a transaction, and answers itself when it is not done. The call is not the exchange's any more.
func (x *exchange) executeTxn(c *service.Call, t *kvpb.Transaction) (*cluster.Reply, bool) {
	c.Command.Txn = service.TxnOf(t)
	f := x.s.ValidateTxn(&c.Command)
	if f == nil && x.s.Access != nil {
		if why := service.AuthorizeTxn(x.grant, t); why != cluster.ReasonNone {
			x.s.LogDenied(x.id, service.OverHTTP, x.method, x.grant)
			f = service.RefusalFor(why)
		}
	}
	// An operation of a few bytes of text takes far more memory while it waits.
	bytes := int64(c.Command.Cost().Operations-1) * 2 * service.SubmessageBytes
	if f == nil && !x.s.Admission.Bytes().Reserve(bytes) {
		f = x.s.InflightFull()
	}
	if f != nil {
		c.Release()
		x.fail(f, 0, "")
		return nil, false
	}
	c.ReservedBytes += bytes
	x.s.IgnoreReadersSession(x.grant, &c.Command)
	return x.propose(c)
}

// propose submits a command that is no put or delete of a key, and answers itself when it was not done.
func (x *exchange) propose(c *service.Call, accepted ...kv.Status) (*cluster.Reply, bool) {
	if !x.authorizeLeases(&c.Command) {
		c.Release()
		return nil, false
	}
	c.NoForward = x.s.redirectsWrites()
	reply, released := c.Submit(x.r.Context(), x.s.RequestTimeout)
	if !released {
		c.Release()
	}
	if f := service.FailureOf(&reply, accepted...); f != nil {
		x.fail(x.s.WithRevisions(f, &reply), reply.Leader, "")
		return nil, false
	}
	return &reply, true
}

// writeJSON answers with what came of a write.
func (x *exchange) writeJSON(revision uint64, body []byte) {
	x.writeJSONWithStatus(http.StatusOK, revision, body)
}

func (x *exchange) writeJSONWithStatus(status int, revision uint64, body []byte) {
	x.setRevision(revision)
	h := x.w.Header()
	h["Content-Type"] = []string{"application/json"}
	h["Content-Length"] = []string{strconv.Itoa(len(body))}
	h["Cache-Control"] = noCache
	h["X-Content-Type-Options"] = nosniff
	x.writeHeader(status)
	x.bytesOut = len(body)
	x.w.Write(body)
}

// deleteParameters refuse an empty bound. It may come from an unset variable, and would widen the
// range.
var deleteParameters = map[string]func(_ *struct{}, value string) error{
	"prefix": requireNonEmpty, "from": requireNonEmpty, "to": requireNonEmpty,
}

func requireNonEmpty(_ *struct{}, value string) error {
	if value == "" {
		return errors.New("must be a key or be left out (from=%00 deletes all keys)")
	}
	return nil
}

// deleteRange answers DELETE /keys: it deletes all keys of a range together.
func (x *exchange) deleteRange() {
	x.method = service.MethodDelete
	values, err := readQuery(x.query, nil, deleteParameters)
	if err == nil && len(values) == 0 {
		err = errors.New("the query needs prefix, from or to. To delete all keys, send from=%00")
	}
	if err != nil {
		x.writeProblem(problemInvalid, err.Error(), nil)
		return
	}
	key, end := boundsOf(values)
	x.bytesIn = len(key) + len(end)
	if !x.authorizeRange(key, end) || !x.checkNoParametersInBody() {
		return
	}
	c := x.s.NewCall(service.Write)
	c.Command.Kind = kv.Transaction
	if !x.parseWriteHeaders(&c.Command) {
		c.Release()
		return
	}
	operation := &kvpb.TxnOperation{Operation: &kvpb.TxnOperation_Delete{Delete: &kvpb.TxnDelete{Key: key, RangeEnd: end}}}
	if reply, ok := x.executeTxn(c, &kvpb.Transaction{Success: []*kvpb.TxnOperation{operation}}); ok {
		x.writeJSON(reply.Result.Revision, fmt.Appendf(nil, "{\"revision\":%d,\"deleted\":%d}\n", reply.Result.Revision, reply.Result.Changed))
	}
}

var compactParameters = map[string]func(revision *uint64, value string) error{
	"revision": func(revision *uint64, v string) error {
		n, ok := parseUint(v)
		*revision = n
		return requirePositive(n, ok)
	},
}

// serveCompact answers requests for /compact.
func (x *exchange) serveCompact() {
	if x.r.Method != http.MethodPost {
		x.respondWithAllow("POST, OPTIONS")
		return
	}
	x.method = service.MethodCompact
	if !x.authorize(nil) || !x.checkOrigin() || !x.checkNoParametersInBody() {
		return
	}
	var revision uint64
	if _, err := readQuery(x.query, &revision, compactParameters); err != nil {
		x.writeProblem(problemInvalid, err.Error(), nil)
		return
	}
	var accepted []kv.Status
	if revision == 0 {
		accepted = service.AcceptCompacted
		c := x.s.NewCall(service.Read)
		if !x.linearize(c) {
			return
		}
		c.Release()
		if revision = x.s.Backend.Machine().Revision(); revision == 0 { // nothing was written yet
			x.writeJSON(0, []byte("{\"revision\":0,\"oldest_revision\":0}\n"))
			return
		}
	}
	c := x.s.NewCall(service.Write)
	c.Command.Kind, c.Command.Revision = kv.Compact, revision
	if reply, ok := x.propose(c, accepted...); ok {
		oldest := x.s.OldestRevisionAfter(reply, revision)
		x.writeJSON(reply.Result.Revision, fmt.Appendf(nil, "{\"revision\":%d,\"oldest_revision\":%d}\n", reply.Result.Revision, oldest))
	}
}
