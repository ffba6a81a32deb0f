package server

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/outcome"
	"github.com/lockstepdb/lockstep/kv"
	"github.com/lockstepdb/lockstep/kv/kvpb"
	"google.golang.org/grpc/metadata"
	protobuf "google.golang.org/protobuf/proto"
)

// txnResponseBytesMax bounds what a transaction returns, since gRPC clients take 4 MiB unless told otherwise. What it read is left out above that: it
// has taken effect, and an error would hide that.
const txnResponseBytesMax = 4<<20 - 64<<10

// headerRequestKey makes a write take effect once without a session. On gRPC it is metadata.
const headerRequestKey = "Lockstep-Request-Key"

var (
	errRequestKey        = fmt.Sprintf("a request key has 1 to %d bytes, and comes once", kv.RequestKeyBytesMax)
	errRequestKeySession = "a request key is for requests outside of sessions, which have numbers for the same"
)

// setRequestKey takes a request key into a command, and says what is wrong with it.
func setRequestKey(values []string, command *kv.Command) string {
	switch {
	case len(values) == 0:
		return ""
	case len(values) > 1 || len(values[0]) == 0 || len(values[0]) > kv.RequestKeyBytesMax:
		return errRequestKey
	case command.Session != 0:
		return errRequestKeySession
	}
	command.RequestKey = []byte(values[0])
	return ""
}

// requestKey takes the request key out of a gRPC call's metadata.
func (s *Server) requestKey(ctx context.Context, k method, command *kv.Command) error {
	if detail := setRequestKey(metadata.ValueFromIncomingContext(ctx, headerRequestKey), command); detail != "" {
		return s.fail(ctx, k, failInvalid, 0, detail)
	}
	return nil
}

// Txn applies a transaction.
func (k kvService) Txn(ctx context.Context, q *kvpb.TxnRequest) (*kvpb.TxnResponse, error) {
	s := k.s
	command := kv.Command{Kind: kv.Transaction, Txn: txnOf(q.Transaction), Session: q.Session, Sequence: q.Sequence, Acknowledged: q.Acknowledged}
	if err := s.requestKey(ctx, methodTxn, &command); err != nil {
		return nil, err
	}
	if f := s.invalidTxn(&command); f != nil {
		return nil, s.fail(ctx, methodTxn, f, 0, "")
	}
	s.ignoreReadersSession(incomingOf(ctx).grant, &command)
	bytes := int64(protobuf.Size(q))
	s.metrics.received[overGRPC].Add(float64(bytes))
	reply, err := s.propose(ctx, methodTxn, &command, bytes)
	if err != nil {
		return nil, err
	}
	return s.txnResponse(&reply), nil
}

func (s *Server) txnOperationsMax() uint64 {
	return cmp.Or(s.o.Backend.Machine().Limits().TxnOperations, kv.TxnOperationsLimit) // 0: the state has no limits yet
}

// txnTooLarge refuses a transaction that was not decoded to its end, since no limit could admit it.
func (s *Server) txnTooLarge() *failure {
	most := s.limits().TxnOperations
	detail := fmt.Sprintf("more than %d compares and operations (kv.txn-operations-max), or nested deeper than %d",
		most, kv.TxnDepthMax)
	return failures[outcome.ReasonTxnTooLarge].with(detail, facts{TxnOperationsMax: &most})
}

// invalidTxn is why a transaction cannot be proposed; nil: it can.
func (s *Server) invalidTxn(command *kv.Command) *failure {
	most := s.txnOperationsMax()
	var why *kv.TxnError
	err := s.entrance.Validate(func(o *kv.Options) error { return command.Txn.Validate(o, int(most)) })
	switch {
	case err == nil:
		if detail := s.entrance.InvalidCommand(command, 0); detail != "" {
			return failInvalid.with(detail, facts{})
		}
		return nil
	case !errors.As(err, &why):
		return failInvalid.with(err.Error(), facts{})
	case why.Rule == kv.TxnOperations || why.Rule == kv.TxnDepth || why.Rule == kv.TxnCount:
		return failures[outcome.ReasonTxnTooLarge].with(why.Reason, facts{TxnOperationsMax: &most})
	case why.At == "":
		return failInvalid.with(why.Reason, facts{})
	}
	return failInvalid.with(why.Place()+": "+why.Reason, facts{})
}

// txnOf turns a transaction into the store's form, which refers to the same bytes. What has none becomes what the store refuses.
func txnOf(t *kvpb.Transaction) *kv.Txn {
	out := &kv.Txn{Then: opsOf(t.GetSuccess()), Else: opsOf(t.GetFailure())}
	for _, c := range t.GetCompares() {
		out.Compares = append(out.Compares, kv.Compare{Key: c.Key, End: c.RangeEnd, Target: kv.CompareTarget(folded(int32(c.Target))),
			Relation: kv.Relation(folded(int32(c.Relation))), Number: c.Number, Value: c.Value})
	}
	return out
}

// folded keeps a number that is too large for the store's type from becoming another one.
func folded(n int32) uint8 {
	if n < 0 || n > math.MaxUint8 {
		return math.MaxUint8
	}
	return uint8(n)
}

func opsOf(all []*kvpb.TxnOperation) []kv.Op {
	out := make([]kv.Op, len(all))
	for i, o := range all {
		switch o := o.Operation.(type) {
		case *kvpb.TxnOperation_Put:
			out[i] = kv.Op{Kind: kv.OpPut, Key: o.Put.GetKey(), Value: o.Put.GetValue(), PreviousValue: o.Put.GetPrevious(),
				Lease: o.Put.GetLease(), KeepValue: o.Put.GetKeepValue(), KeepLease: o.Put.GetKeepLease()}
		case *kvpb.TxnOperation_Delete:
			out[i] = kv.Op{Kind: kv.OpDelete, Key: o.Delete.GetKey(), End: o.Delete.GetRangeEnd(), PreviousValue: o.Delete.GetPrevious()}
		case *kvpb.TxnOperation_Range:
			r := rangeOf(o.Range)
			r.BytesMax = int(min(o.Range.GetBytesMax(), math.MaxInt))
			out[i] = kv.Op{Kind: kv.OpRange, Range: &r}
		case *kvpb.TxnOperation_Transaction:
			out[i] = kv.Op{Kind: kv.OpTxn, Txn: txnOf(o.Transaction)}
		}
	}
	return out
}

// txnResponse is what a client gets of a transaction that was evaluated.
func (s *Server) txnResponse(reply *cluster.Reply) *kvpb.TxnResponse {
	r := &reply.Result
	if reply.Txn != nil {
		response := responseOf(reply.Txn)
		response.Changed = r.Changed
		if protobuf.Size(response) <= txnResponseBytesMax {
			return response
		}
	}
	return &kvpb.TxnResponse{Succeeded: r.Branch&1 != 0, Revision: r.Revision, Changed: r.Changed, ReadsUnavailable: true}
}

func responseOf(t *kv.TxnResponse) *kvpb.TxnResponse {
	out := &kvpb.TxnResponse{Succeeded: t.Succeeded, Revision: t.Revision, ReadsUnavailable: t.ReadsUnavailable}
	for i := range t.Ops {
		out.Results = append(out.Results, resultOf(&t.Ops[i]))
	}
	return out
}

func resultOf(o *kv.OpResponse) *kvpb.TxnResult {
	switch {
	case o.Kind == kv.OpPut:
		put := &kvpb.TxnPutResult{}
		if len(o.Previous) > 0 {
			put.Previous = keyValues(o.Previous)[0]
		}
		return &kvpb.TxnResult{Result: &kvpb.TxnResult_Put{Put: put}}
	case o.Kind == kv.OpDelete:
		return &kvpb.TxnResult{Result: &kvpb.TxnResult_Delete{Delete: &kvpb.TxnDeleteResult{Deleted: o.Deleted, Previous: keyValues(o.Previous)}}}
	case o.Range != nil:
		return &kvpb.TxnResult{Result: &kvpb.TxnResult_Range{Range: &kvpb.RangeResponse{Revision: o.Range.Revision, Items: keyValues(o.Range.Items),
			Count: o.Range.Count, More: o.Range.More}}}
	case o.Txn != nil:
		return &kvpb.TxnResult{Result: &kvpb.TxnResult_Transaction{Transaction: responseOf(o.Txn)}}
	}
	return &kvpb.TxnResult{} // what it read is unavailable
}

// Compact raises the oldest readable revision.
func (k kvService) Compact(ctx context.Context, q *kvpb.CompactRequest) (*kvpb.CompactResponse, error) {
	s := k.s
	command := kv.Command{Kind: kv.Compact, Revision: q.Revision}
	var accepted []kv.Status
	if q.Revision == 0 {
		accepted = newestCompacted
		if err := s.linearize(ctx, methodCompact); err != nil {
			return nil, err
		}
		if command.Revision = s.o.Backend.Machine().Revision(); command.Revision == 0 {
			return &kvpb.CompactResponse{}, nil // nothing was written yet
		}
	}
	reply, err := s.propose(ctx, methodCompact, &command, 0, accepted...)
	if err != nil {
		return nil, err
	}
	return &kvpb.CompactResponse{Revision: reply.Result.Revision, OldestRevision: s.oldestAfter(&reply, command.Revision)}, nil
}

// newestCompacted is accepted of a compaction to the revision that was the newest: others may have compacted beyond it before it was applied.
var newestCompacted = []kv.Status{kv.Compacted}

// oldestAfter is the oldest readable revision after a compaction to one.
func (s *Server) oldestAfter(reply *cluster.Reply, revision uint64) uint64 {
	if reply.Result.Status == kv.Compacted {
		return max(revision, s.o.Backend.Machine().Compacted())
	}
	return revision
}
