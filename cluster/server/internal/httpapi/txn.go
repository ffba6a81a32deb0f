package httpapi

import (
	"bytes"
	"errors"
	"net/http"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/server/internal/service"
	"github.com/lockstepdb/lockstep/kv"
	"github.com/lockstepdb/lockstep/kv/form"
	"github.com/lockstepdb/lockstep/kv/kvpb"
	protobuf "google.golang.org/protobuf/proto"
)

// serveTxn serves POST /txn.
func (x *exchange) serveTxn() {
	c := x.s.NewCall()
	t := x.parseTxn(c)
	if t == nil {
		c.Release()
	} else if reply, ok := x.executeTxn(c, t); ok {
		response := x.s.TxnResponse(&reply)
		if !x.reserve(jsonBytes(protobuf.Size(response), len(response.Results)), 0) {
			panic(http.ErrAbortHandler) // the client is gone
		}
		x.writeJSON(http.StatusOK, reply.Result.Revision, append(form.AppendTxn(nil, response), '\n'))
	}
}

// parseTxn reads the headers and the body of a transaction. It returns nil if it has responded.
func (x *exchange) parseTxn(c *service.Call) *kvpb.Transaction {
	if !x.parseWriteHeaders(&c.Command) || !x.readWriteBody(c) {
		return nil
	}
	x.bytesIn, c.Command.Value = len(c.Body), nil
	t, err := form.ParseTxn(c.Body)
	switch {
	case err == nil:
		return t
	case errors.Is(err, form.ErrTooLarge):
		x.fail(x.s.TxnTooLarge())
	case x.r.Header.Get("Content-Type") == "application/x-www-form-urlencoded" && !bytes.ContainsAny(c.Body, "\n;{"):
		x.failInvalid(err.Error() + ". If the body had several lines: curl -d @FILE joins them, --data-binary does not")
	default:
		x.failInvalid(err.Error())
	}
	return nil
}

// parseWriteHeaders copies the session and the request key into a command, and refuses a query on a
// transaction. It returns false if it has responded.
func (x *exchange) parseWriteHeaders(command *kv.Command) bool {
	err := parseSession(x.r.Header, command)
	if err == nil && x.query != "" && x.Method == service.MethodTxn {
		err = errors.New("a transaction is in the body: there are no query parameters")
	}
	if err == nil {
		if detail := service.SetRequestKey(x.r.Header[service.HeaderRequestKey], command); detail != "" {
			err = errors.New(service.HeaderRequestKey + ": " + detail)
		}
	}
	return x.checkValid(err)
}

// executeTxn validates, authorizes and executes a transaction. It takes ownership of c, and returns
// false if it has responded.
func (x *exchange) executeTxn(c *service.Call, t *kvpb.Transaction) (reply cluster.Reply, ok bool) {
	c.Command.Kind, c.Command.Txn = kv.Transaction, service.TxnOf(t)
	f := x.s.ValidateTxn(&c.Command)
	if f == nil && x.s.Access != nil {
		f = x.s.Log.Denied(x.Origin, service.AuthorizeTxn(x.Grant, t))
	}
	if f != nil {
		c.Release()
	} else {
		x.s.IgnoreReadersSession(x.Grant, &c.Command)
		// An operation may be a few bytes of text, but takes far more memory once it is parsed.
		bytes := (c.Command.Cost().Operations - 1) * 2 * service.SubmessageBytes
		reply, f = x.s.Execute(x.r.Context(), x.Origin, c, bytes)
	}
	return reply, x.check(f)
}

// deleteParameters are the parameters of DELETE /keys. An empty value is refused, since it may come
// from an unset shell variable and would widen the range.
var deleteParameters = map[string]func(_ *struct{}, value string) error{
	"prefix": requireNonEmpty, "from": requireNonEmpty, "to": requireNonEmpty,
}

func requireNonEmpty(_ *struct{}, value string) error {
	if value == "" {
		return errors.New("must be a key or be left out (from=%00 deletes all keys)")
	}
	return nil
}

// serveDeleteRange serves DELETE /keys, which deletes all keys of a range atomically.
func (x *exchange) serveDeleteRange() {
	values, err := readQuery(x.query, nil, deleteParameters)
	if err == nil && len(values) == 0 {
		err = errors.New("the query needs prefix, from or to. To delete all keys, send from=%00")
	}
	if !x.checkValid(err) {
		return
	}
	key, end := boundsOf(values)
	x.bytesIn = len(key) + len(end)
	if !x.authorizeRange(key, end) || !x.checkNoParametersInBody() {
		return
	}
	c := x.s.NewCall()
	if !x.parseWriteHeaders(&c.Command) {
		c.Release()
		return
	}
	operation := &kvpb.TxnOperation{Operation: &kvpb.TxnOperation_Delete{Delete: &kvpb.TxnDelete{Key: key, RangeEnd: end}}}
	if reply, ok := x.executeTxn(c, &kvpb.Transaction{Success: []*kvpb.TxnOperation{operation}}); ok {
		x.writeJSONf(reply.Result.Revision, `{"revision":%d,"deleted":%d}`, reply.Result.Revision, reply.Result.Changed)
	}
}

var compactParameters = map[string]func(revision *uint64, value string) error{
	"revision": func(revision *uint64, v string) error {
		n, ok := parseUint(v)
		*revision = n
		return requirePositive(n, ok)
	},
}

// serveCompact serves POST /compact.
func (x *exchange) serveCompact() {
	var revision uint64
	_, err := readQuery(x.query, &revision, compactParameters)
	if !x.checkNoParametersInBody() || !x.checkValid(err) {
		return
	}
	if r, f := x.s.Compact(x.r.Context(), x.Origin, revision); x.check(f) {
		x.writeJSONf(r.Revision, `{"revision":%d,"oldest_revision":%d}`, r.Revision, r.OldestRevision)
	}
}
