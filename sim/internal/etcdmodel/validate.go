package etcdmodel

import (
	"slices"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
)

// TooLargeBytes is the size of a value that no simulated cluster accepts.
const TooLargeBytes = 3<<19 + 1

// validation finds what makes a request of the KV service invalid in any state.
type validation struct {
	failures
	operations int // and compares, in all branches
}

func (c *Call) validate(request any) failures {
	var v validation
	switch q := request.(type) {
	case StreamedRange:
		v.checkRange(q.RangeRequest)
		v.require(status.Error(codes.Unimplemented, "RangeStream does not support"), isFiltered(q.RangeRequest) ||
			q.SortOrder != pb.RangeRequest_NONE && (q.SortOrder != pb.RangeRequest_ASCEND || q.SortTarget != 0))
	case *pb.RangeRequest:
		v.checkRange(q)
	case *pb.PutRequest:
		v.checkPut(q)
		v.require(rpctypes.ErrGRPCLeaseNotFound, q.Lease < 0)
	case *pb.DeleteRangeRequest:
		v.require(rpctypes.ErrGRPCEmptyKey, len(q.Key) == 0)
	case *pb.TxnRequest:
		v.checkTxn(q, 128, 1)
		// The replicated limit does not apply to a transaction that is evaluated outside the log.
		v.add(rpctypes.ErrGRPCTooManyOps, v.operations > int(c.start.limits.TxnOperations) || c.limitsChanged(), false)
	}
	return v.failures
}

func (v *validation) checkRange(q *pb.RangeRequest) {
	v.require(rpctypes.ErrGRPCEmptyKey, len(q.Key) == 0)
	v.require(rpctypes.ErrGRPCInvalidSortOption, uint32(q.SortOrder) > 2 || uint32(q.SortTarget) > 4)
}

func (v *validation) checkPut(q *pb.PutRequest) {
	v.require(rpctypes.ErrGRPCEmptyKey, len(q.Key) == 0)
	v.require(rpctypes.ErrGRPCValueProvided, q.IgnoreValue && len(q.Value) > 0)
	v.require(rpctypes.ErrGRPCLeaseProvided, q.IgnoreLease && q.Lease != 0)
	v.require(rpctypes.ErrGRPCRequestTooLarge, len(q.Value) >= TooLargeBytes)
}

// write is a put or a delete in a transaction.
type write struct {
	key, end []byte
	put      bool
}

// checkTxn returns the writes of both branches. budget is what the enclosing transactions have left
// of etcd's limit on operations.
func (v *validation) checkTxn(q *pb.TxnRequest, budget, depth int) (all []write) {
	budget -= max(len(q.Compare), len(q.Success), len(q.Failure))
	v.require(rpctypes.ErrGRPCTooManyOps, budget < 0 || depth > 16)
	v.operations += len(q.Compare) + len(q.Success) + len(q.Failure)
	for _, c := range q.Compare {
		v.require(rpctypes.ErrGRPCEmptyKey, len(c.Key) == 0)
		v.require(errInvalid, uint32(c.Target) > 4 || uint32(c.Result) > 3)
	}
	for _, branch := range [][]*pb.RequestOp{q.Success, q.Failure} {
		var earlier []write
		for _, op := range branch {
			writes := v.checkOp(op, budget, depth)
			for _, a := range writes {
				v.require(rpctypes.ErrGRPCDuplicateKey, slices.ContainsFunc(earlier, func(b write) bool {
					return a.put && Contains(b.key, b.end, string(a.key)) ||
						b.put && Contains(a.key, a.end, string(b.key))
				}))
			}
			earlier = append(earlier, writes...)
		}
		all = append(all, earlier...)
	}
	return all
}

func (v *validation) checkOp(op *pb.RequestOp, budget, depth int) []write {
	switch op := op.Request.(type) {
	case *pb.RequestOp_RequestRange:
		v.checkRange(op.RequestRange)
	case *pb.RequestOp_RequestPut:
		v.checkPut(op.RequestPut)
		v.require(errInvalid, op.RequestPut.Lease < 0)
		return []write{{key: op.RequestPut.Key, put: true}}
	case *pb.RequestOp_RequestDeleteRange:
		v.require(rpctypes.ErrGRPCEmptyKey, len(op.RequestDeleteRange.Key) == 0)
		return []write{{key: op.RequestDeleteRange.Key, end: op.RequestDeleteRange.RangeEnd}}
	case *pb.RequestOp_RequestTxn:
		return v.checkTxn(op.RequestTxn, budget, depth+1)
	default:
		v.require(rpctypes.ErrGRPCKeyNotFound, true)
	}
	return nil
}
