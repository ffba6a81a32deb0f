package client

import (
	"context"
	"fmt"
	"slices"

	"github.com/lockstepdb/lockstep/cluster/client/policy"
	"github.com/lockstepdb/lockstep/kv/kvpb"
	"google.golang.org/grpc"
	"google.golang.org/grpc/peer"
	"google.golang.org/protobuf/proto"
)

// Txn is a transaction in the making. Begin with Client.Txn and end with Commit:
//
//	r, err := c.Txn().
//		If(client.Absent(owner)).
//		Then(client.OpPut(owner, []byte("alice")), client.OpDeletePrefix([]byte("queue/"))).
//		Else(client.OpGet(owner)).
//		Commit(ctx)
//
// If all compares hold, or if there are none, the operations of Then take effect, otherwise those of Else: all of them under one revision, or none.
// An operation sees the state before the transaction and the writes of the operations before it. No key may be written by two of them.
type Txn struct {
	client *Client
	t      *kvpb.Transaction
	err    error
}

// Txn begins a transaction.
func (c *Client) Txn() *Txn { return &Txn{client: c, t: &kvpb.Transaction{}} }

// If adds compares.
func (t *Txn) If(compares ...Compare) *Txn {
	for _, c := range compares {
		if c.err != nil && t.err == nil {
			t.err = c.err
		}
		t.t.Compares = append(t.t.Compares, c.c)
	}
	return t
}

// Then adds operations for when the compares hold.
func (t *Txn) Then(operations ...Op) *Txn {
	t.t.Success = appendOps(t.t.Success, operations)
	return t
}

// Else adds operations for when they don't.
func (t *Txn) Else(operations ...Op) *Txn {
	t.t.Failure = appendOps(t.t.Failure, operations)
	return t
}

func appendOps(to []*kvpb.TxnOperation, operations []Op) []*kvpb.TxnOperation {
	for _, o := range operations {
		to = append(to, o.o)
	}
	return to
}

// Compare is a condition of a transaction.
type Compare struct {
	c   *kvpb.Compare
	err error
}

// Absent holds if the key does not exist.
func Absent(key []byte) Compare { return Compare{c: &kvpb.Compare{Key: key}} }

// Exists holds if the key exists.
func Exists(key []byte) Compare { return CompareVersion(key, ">", 0) }

// CompareValue holds if the key's value has the relation to the given one: =, !=, < or >. A key that does not exist has no value, so that it never holds.
func CompareValue(key []byte, relation string, value []byte) Compare {
	return compare(&kvpb.Compare{Key: key, Target: kvpb.CompareTarget_COMPARE_TARGET_VALUE, Value: value}, relation)
}

// CompareModRevision holds if the revision of the key's last write has the relation to the given one. It is 0 for a key that does not exist.
func CompareModRevision(key []byte, relation string, revision uint64) Compare {
	return compare(&kvpb.Compare{Key: key, Target: kvpb.CompareTarget_COMPARE_TARGET_MOD_REVISION, Number: revision}, relation)
}

// CompareCreateRevision is the same for the revision that created the key.
func CompareCreateRevision(key []byte, relation string, revision uint64) Compare {
	return compare(&kvpb.Compare{Key: key, Target: kvpb.CompareTarget_COMPARE_TARGET_CREATE_REVISION, Number: revision}, relation)
}

// CompareVersion is the same for the number of the key's writes since it was created.
func CompareVersion(key []byte, relation string, version uint64) Compare {
	return compare(&kvpb.Compare{Key: key, Target: kvpb.CompareTarget_COMPARE_TARGET_VERSION, Number: version}, relation)
}

// CompareLease is the same for the key's lease, which is 0 if it has none.
func CompareLease(key []byte, relation string, lease uint64) Compare {
	return compare(&kvpb.Compare{Key: key, Target: kvpb.CompareTarget_COMPARE_TARGET_LEASE, Number: lease}, relation)
}

func compare(c *kvpb.Compare, relation string) Compare {
	known := map[string]kvpb.CompareRelation{"=": kvpb.CompareRelation_COMPARE_RELATION_EQUAL, "!=": kvpb.CompareRelation_COMPARE_RELATION_NOT_EQUAL,
		"<": kvpb.CompareRelation_COMPARE_RELATION_LESS, ">": kvpb.CompareRelation_COMPARE_RELATION_GREATER}
	r, ok := known[relation]
	if !ok {
		return Compare{c, fmt.Errorf("the relation %q is none of =, !=, < and >", relation)}
	}
	c.Relation = r
	return Compare{c: c}
}

// Op is an operation of a transaction.
type Op struct{ o *kvpb.TxnOperation }

// OpPut writes a key. Its OpResult.Previous is what the key had before, if it existed.
func OpPut(key, value []byte, options ...PutOption) Op {
	put := &kvpb.TxnPut{Key: key, Value: value, Previous: true}
	for _, o := range options {
		if lease, ok := o.(leaseOption); ok {
			put.Lease = uint64(lease)
		}
	}
	return Op{&kvpb.TxnOperation{Operation: &kvpb.TxnOperation_Put{Put: put}}}
}

// OpDelete deletes a key.
func OpDelete(key []byte) Op {
	return Op{&kvpb.TxnOperation{Operation: &kvpb.TxnOperation_Delete{Delete: &kvpb.TxnDelete{Key: key}}}}
}

// OpDeletePrefix deletes all keys that begin with prefix; an empty one stands for all keys.
func OpDeletePrefix(prefix []byte) Op { return OpDeleteRange(prefix, nil, nil) }

// OpDeleteRange deletes the keys that begin with prefix, are not before from, and are before to. Those of the three that are empty don't limit it.
func OpDeleteRange(prefix, from, to []byte) Op {
	key, end := kvpb.Bounds(prefix, from, to)
	return Op{&kvpb.TxnOperation{Operation: &kvpb.TxnOperation_Delete{Delete: &kvpb.TxnDelete{Key: key, RangeEnd: end}}}}
}

// OpGet reads a key.
func OpGet(key []byte) Op {
	return Op{&kvpb.TxnOperation{Operation: &kvpb.TxnOperation_Range{Range: &kvpb.RangeRequest{Key: key}}}}
}

// OpList reads the keys that begin with prefix, as Range does. Stale and Node have no effect on it.
func OpList(prefix []byte, options ...RangeOption) Op {
	q, _ := rangeRequest(prefix, options)
	q.Consistency = 0
	return Op{&kvpb.TxnOperation{Operation: &kvpb.TxnOperation_Range{Range: q}}}
}

// TxnResult is what came of a transaction.
type TxnResult struct {
	// Succeeded: the compares held, and the operations of Then took effect.
	Succeeded bool
	// Revision of the store after the transaction, which takes none if it changes nothing.
	Revision uint64
	// Changed is how many keys were written or deleted.
	Changed uint64
	// Results has one element for each operation that took effect.
	Results []OpResult
	// ReadsUnavailable: it took effect as stated, but some or all of what it read is missing in Results. It takes too much, or an earlier attempt was
	// the one that took effect, and its reads can't be repeated.
	ReadsUnavailable bool
}

// OpResult is what came of an operation.
type OpResult struct {
	Page               // of OpGet and OpList
	Previous *KeyValue // of OpPut: nil if the key did not exist
	Deleted  uint64    // of OpDelete, OpDeletePrefix and OpDeleteRange
}

// Commit applies the transaction. That the compares don't hold is no error. As any write it takes effect once, however often the client has to send it.
func (t *Txn) Commit(ctx context.Context, options ...WriteOption) (TxnResult, error) {
	if t.err != nil {
		return TxnResult{}, &RefusedError{Operation: "transaction", Reason: policy.ReasonInvalid, Message: t.err.Error()}
	}
	r, err := t.client.Transact(ctx, t.t, options...)
	if err != nil {
		return TxnResult{}, err
	}
	out := TxnResult{Succeeded: r.Succeeded, Revision: r.Revision, Changed: r.Changed, ReadsUnavailable: r.ReadsUnavailable}
	for _, one := range r.Results {
		result := OpResult{Deleted: one.GetDelete().GetDeleted()}
		if read := one.GetRange(); read != nil {
			result.Page = pageOf(read)
		}
		if before := one.GetPut().GetPrevious(); before != nil {
			result.Previous = &pageOf(&kvpb.RangeResponse{Revision: r.Revision, Items: []*kvpb.KeyValue{before}}).Items[0]
		}
		out.Results = append(out.Results, result)
	}
	return out, nil
}

// Transact applies a transaction in the protocol's form, for programs that have one. Others use Txn.
func (c *Client) Transact(ctx context.Context, t *kvpb.Transaction, options ...WriteOption) (*kvpb.TxnResponse, error) {
	one := newCall(policy.Write)
	defer one.release()
	for _, o := range options {
		switch o := o.(type) {
		case nodeOption:
			c.pin(one, string(o))
		case requestKeyOption:
			if err := one.setRequestKey(string(o)); err != nil {
				return nil, err
			}
		case conditionOption:
			return nil, &RefusedError{Operation: "transaction", Reason: policy.ReasonInvalid, Message: "conditions of a transaction are its compares"}
		case leaseOption:
			return nil, &RefusedError{Operation: "transaction", Reason: policy.ReasonInvalid, Message: "a lease is an option of OpPut"}
		case ttlOption:
			return nil, &RefusedError{Operation: "transaction", Reason: policy.ReasonInvalid,
				Message: "WithTTL is an option of Put; in a transaction, give OpPut a lease"}
		}
	}
	if readsOnly(t) { // it may take effect twice, and a caller with the role read can't open a session
		one.op.Sessionless, one.op.Repeatable = true, true
	}
	t = proto.CloneOf(t) // an attempt may still be under way when the call has returned
	one.op.Bytes = proto.Size(t)
	var r *kvpb.TxnResponse
	one.invoke = func(ctx context.Context, n *node, one *call, d *policy.Decision) {
		var p peer.Peer
		var err error
		r, err = kvpb.NewKVClient(n.conn).Txn(one.keyed(ctx), &kvpb.TxnRequest{Transaction: t, Session: d.Session, Sequence: d.Sequence,
			Acknowledged: d.Acknowledged}, grpc.Peer(&p))
		one.conclude(err, &p)
		one.refuseOversized(err, policy.ReasonTxnTooLarge)
	}
	if err := c.run(ctx, "transaction", one); err != nil {
		return nil, err
	}
	return r, nil
}

// readsOnly says that no branch of a transaction writes.
func readsOnly(t *kvpb.Transaction) bool {
	writes := func(o *kvpb.TxnOperation) bool {
		return o.GetPut() != nil || o.GetDelete() != nil || o.GetTransaction() != nil && !readsOnly(o.GetTransaction())
	}
	return !slices.ContainsFunc(t.GetSuccess(), writes) && !slices.ContainsFunc(t.GetFailure(), writes)
}

// Compact makes revisions below one unreadable, and gives their memory back; 0 stands for the newest. It returns the oldest readable revision.
func (c *Client) Compact(ctx context.Context, revision uint64, options ...Option) (oldest uint64, err error) {
	r, err := ask(ctx, c, "compaction", policy.Write, options, func(ctx context.Context, n *node, p *peer.Peer) (*kvpb.CompactResponse, error) {
		return kvpb.NewKVClient(n.conn).Compact(ctx, &kvpb.CompactRequest{Revision: revision}, grpc.Peer(p))
	})
	return r.GetOldestRevision(), err
}

// Limits returns the limits that are part of the store's state: on its history, on transactions and on request keys.
func (c *Client) Limits(ctx context.Context, options ...Option) (*kvpb.Limits, error) {
	return c.limits(ctx, policy.Read, nil, options)
}

// SetLimits changes those limits that are set, on all nodes at once, and returns all of them.
func (c *Client) SetLimits(ctx context.Context, change *kvpb.Limits, options ...Option) (*kvpb.Limits, error) {
	return c.limits(ctx, policy.Write, change, options)
}

func (c *Client) limits(ctx context.Context, kind policy.Kind, change *kvpb.Limits, options []Option) (*kvpb.Limits, error) {
	q := &kvpb.LimitsRequest{Change: proto.CloneOf(change)} // an attempt may still be under way when the call has returned
	r, err := ask(ctx, c, "limits", kind, options, func(ctx context.Context, n *node, p *peer.Peer) (*kvpb.LimitsResponse, error) {
		return kvpb.NewKVClient(n.conn).Limits(ctx, q, grpc.Peer(p))
	})
	return r.GetLimits(), err
}
