package server

import (
	"bytes"
	"errors"
	"fmt"
	"net/http"
	"strconv"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/outcome"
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
		x.allow("POST, OPTIONS")
		return
	}
	x.method = methodTxn
	if !x.permitted(nil) || !x.fromAllowedPage() {
		return
	}
	c := x.s.newCall(Write)
	c.Command.Kind = kv.Transaction
	if !x.writeHeaders(&c.Command) || !x.framed() {
		c.release()
		return
	}
	if x.s.leadsElsewhere() { // as for a PUT: now, and not after the body
		c.release()
		x.fail(failNotLeader, 0, "")
		return
	}
	if !x.body(c) {
		c.release()
		return
	}
	x.in = len(c.value)
	t, err := form.ParseTxn(c.value)
	if err != nil {
		detail := err.Error()
		if x.mayHaveLostLineEnds(c.value) {
			detail += ". If the body had several lines: curl -d @FILE joins them, --data-binary does not"
		}
		c.release()
		if errors.Is(err, form.ErrTooLarge) {
			x.fail(x.s.txnTooLarge(), 0, "")
			return
		}
		x.problem(problemKey, detail, nil)
		return
	}
	c.Command.Value = nil
	if reply, ok := x.transact(c, t); ok {
		x.answerJSON(reply.Result.Revision, append(form.AppendTxn(nil, x.s.txnResponse(reply)), '\n'))
	}
}

// mayHaveLostLineEnds reports whether a body looks like a text transaction that `curl -d` has read
// from a file.
func (x *exchange) mayHaveLostLineEnds(body []byte) bool {
	return x.r.Header.Get("Content-Type") == "application/x-www-form-urlencoded" &&
		!bytes.ContainsAny(body, "\n;{")
}

// writeHeaders takes session and request key into a command, and refuses a query, which writes have none of.
func (x *exchange) writeHeaders(command *kv.Command) bool {
	err := parseSession(x.r.Header, command)
	if err == nil && x.query != "" && x.method == methodTxn {
		err = errors.New("a transaction is in the body: there are no query parameters")
	}
	if err == nil {
		if detail := setRequestKey(x.r.Header[headerRequestKey], command); detail != "" {
			err = errors.New(headerRequestKey + ": " + detail)
		}
	}
	if err != nil {
		x.problem(problemKey, err.Error(), nil)
		return false
	}
	return true
}

// transact applies a transaction, and answers itself when it is not done. The call is not the exchange's any more.
func (x *exchange) transact(c *call, t *kvpb.Transaction) (*cluster.Reply, bool) {
	c.Command.Txn = txnOf(t)
	f := x.s.invalidTxn(&c.Command)
	if f == nil && x.s.o.Access != nil {
		if why := judgeTxn(x.grant, t); why != cluster.ReasonNone {
			x.s.logDenied(x.id, overHTTP, x.method, x.grant)
			f = refusedBy(why)
		}
	}
	// An operation of a few bytes of text takes far more memory while it waits.
	bytes := int64(c.Command.Cost().Operations-1) * 2 * submessageBytes
	if f == nil && !x.s.entrance.Bytes().Reserve(bytes) {
		f = x.s.inflightFull()
	}
	if f != nil {
		c.release()
		x.fail(f, 0, "")
		return nil, false
	}
	c.bytes += bytes
	x.s.ignoreReadersSession(x.grant, &c.Command)
	return x.propose(c)
}

// propose submits a command that is no put or delete of a key, and answers itself when it was not done.
func (x *exchange) propose(c *call, accepted ...kv.Status) (*cluster.Reply, bool) {
	if !x.permitLeases(&c.Command) {
		c.release()
		return nil, false
	}
	c.NoForward = x.s.redirects()
	reply, released := c.submit(x.r.Context(), x.s.o.RequestTimeout)
	if !released {
		c.release()
	}
	if f := failureOf(&reply, accepted...); f != nil {
		x.fail(x.s.withRevisions(f, &reply), reply.Leader, "")
		return nil, false
	}
	return &reply, true
}

// answerJSON answers with what came of a write.
func (x *exchange) answerJSON(revision uint64, body []byte) {
	x.answerJSONAs(http.StatusOK, revision, body)
}

func (x *exchange) answerJSONAs(status int, revision uint64, body []byte) {
	x.setRevision(revision)
	h := x.w.Header()
	h["Content-Type"] = []string{"application/json"}
	h["Content-Length"] = []string{strconv.Itoa(len(body))}
	h["Cache-Control"] = noCache
	h["X-Content-Type-Options"] = nosniff
	x.header(status)
	x.out = len(body)
	x.w.Write(body)
}

// deleteParameters refuse an empty bound. It may come from an unset variable, and would widen the
// range.
var deleteParameters = map[string]func(_ *struct{}, value string) error{
	"prefix": notEmpty, "from": notEmpty, "to": notEmpty,
}

func notEmpty(_ *struct{}, value string) error {
	if value == "" {
		return errors.New("must be a key or be left out (from=%00 deletes all keys)")
	}
	return nil
}

// deleteRange answers DELETE /keys: it deletes all keys of a range together.
func (x *exchange) deleteRange() {
	x.method = methodDelete
	values, err := readQuery(x.query, nil, deleteParameters)
	if err == nil && len(values) == 0 {
		err = errors.New("the query needs prefix, from or to. To delete all keys, send from=%00")
	}
	if err != nil {
		x.problem(problemKey, err.Error(), nil)
		return
	}
	key, end := boundsOf(values)
	x.in = len(key) + len(end)
	if !x.permittedRange(key, end) || !x.noParametersInBody() {
		return
	}
	c := x.s.newCall(Write)
	c.Command.Kind = kv.Transaction
	if !x.writeHeaders(&c.Command) {
		c.release()
		return
	}
	operation := &kvpb.TxnOperation{Operation: &kvpb.TxnOperation_Delete{Delete: &kvpb.TxnDelete{Key: key, RangeEnd: end}}}
	if reply, ok := x.transact(c, &kvpb.Transaction{Success: []*kvpb.TxnOperation{operation}}); ok {
		x.answerJSON(reply.Result.Revision, fmt.Appendf(nil, "{\"revision\":%d,\"deleted\":%d}\n", reply.Result.Revision, reply.Result.Changed))
	}
}

var compactParameters = map[string]func(revision *uint64, value string) error{
	"revision": func(revision *uint64, v string) error {
		n, ok := parseUint(v)
		*revision = n
		return numbered(n, ok)
	},
}

// serveCompact answers requests for /compact.
func (x *exchange) serveCompact() {
	if x.r.Method != http.MethodPost {
		x.allow("POST, OPTIONS")
		return
	}
	x.method = methodCompact
	if !x.permitted(nil) || !x.fromAllowedPage() || !x.noParametersInBody() {
		return
	}
	var revision uint64
	if _, err := readQuery(x.query, &revision, compactParameters); err != nil {
		x.problem(problemKey, err.Error(), nil)
		return
	}
	var accepted []kv.Status
	if revision == 0 {
		accepted = newestCompacted
		c := x.s.newCall(Read)
		if !x.linearize(c) {
			return
		}
		c.release()
		if revision = x.s.o.Backend.Machine().Revision(); revision == 0 { // nothing was written yet
			x.answerJSON(0, []byte("{\"revision\":0,\"oldest_revision\":0}\n"))
			return
		}
	}
	c := x.s.newCall(Write)
	c.Command.Kind, c.Command.Revision = kv.Compact, revision
	if reply, ok := x.propose(c, accepted...); ok {
		oldest := x.s.oldestAfter(reply, revision)
		x.answerJSON(reply.Result.Revision, fmt.Appendf(nil, "{\"revision\":%d,\"oldest_revision\":%d}\n", reply.Result.Revision, oldest))
	}
}

// bodyTooLong refuses a body that is longer than the request may have.
func (x *exchange) bodyTooLong() {
	if x.method == methodTxn {
		x.fail(failures[outcome.ReasonTxnTooLarge].with(fmt.Sprintf("a transaction has at most %d bytes (it grows with kv.value-bytes-max)", x.bodyMax()), facts{}), 0, "")
		return
	}
	if x.method == methodLimits {
		x.problem(problemValueLength, "The limits have at most "+strconv.Itoa(x.bodyMax())+" bytes.", nil)
		return
	}
	x.problem(problemValueLength, "A value has at most "+strconv.Itoa(x.bodyMax())+" bytes (kv.value-bytes-max).", nil)
}

// bodyMax bounds the body.
func (x *exchange) bodyMax() int {
	switch x.method {
	case methodTxn:
		return x.s.o.MessageBytesMax
	case methodLimits:
		return limitsBytesMax
	}
	return x.s.o.ValueBytesMax
}
