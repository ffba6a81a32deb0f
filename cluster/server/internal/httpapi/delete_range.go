package httpapi

import (
	"errors"

	"github.com/lockstepdb/lockstep/kv/kvpb"
)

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
	operation := &kvpb.TxnOperation{
		Operation: &kvpb.TxnOperation_Delete{Delete: &kvpb.TxnDelete{Key: key, RangeEnd: end}},
	}
	if reply, ok := x.executeTxn(c, &kvpb.Transaction{Success: []*kvpb.TxnOperation{operation}}); ok {
		x.writeJSONf(reply.Result.Revision, `{"revision":%d,"deleted":%d}`, reply.Result.Revision, reply.Result.Changed)
	}
}
