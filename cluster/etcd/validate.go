package etcd

import (
	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
)

// This file makes the checks that etcd makes before it reads any key, and returns etcd's own
// errors. The store checks the rest.

func validateRange(q *pb.RangeRequest) error {
	switch {
	case len(q.GetKey()) == 0:
		return rpctypes.ErrGRPCEmptyKey
	case comparators[q.SortTarget] == nil, pb.RangeRequest_SortOrder_name[int32(q.SortOrder)] == "":
		return rpctypes.ErrGRPCInvalidSortOption
	}
	return nil
}

func validatePut(q *pb.PutRequest) error {
	switch {
	case len(q.GetKey()) == 0:
		return rpctypes.ErrGRPCEmptyKey
	case q.IgnoreValue && len(q.Value) > 0:
		return rpctypes.ErrGRPCValueProvided
	case q.IgnoreLease && q.Lease != 0:
		return rpctypes.ErrGRPCLeaseProvided
	}
	return nil
}

func validateDelete(q *pb.DeleteRangeRequest) error {
	if len(q.GetKey()) == 0 {
		return rpctypes.ErrGRPCEmptyKey
	}
	return nil
}

// defaultOperationsMax is the default of etcd's --max-txn-ops. It limits the compares of a
// transaction, and the operations of each branch. For a nested transaction the limit is lower, by
// what its enclosing transactions have used.
const defaultOperationsMax = 128

// TxnLimiter is an optional interface of a Node that sets etcd's --max-txn-ops, which is otherwise
// 128. The limit decides only what this node admits, so it may differ between nodes.
type TxnLimiter interface {
	TxnOperationsMax() int
}

func (s *service) operationsMax() int {
	if l, ok := s.node.(TxnLimiter); ok {
		return l.TxnOperationsMax()
	}
	return defaultOperationsMax
}

func validateTxn(q *pb.TxnRequest, budget int) error {
	if budget -= max(len(q.GetCompare()), len(q.GetSuccess()), len(q.GetFailure())); budget < 0 {
		return rpctypes.ErrGRPCTooManyOps
	}
	for _, c := range q.GetCompare() {
		if len(c.Key) == 0 {
			return rpctypes.ErrGRPCEmptyKey
		}
	}
	for _, branch := range [...][]*pb.RequestOp{q.GetSuccess(), q.GetFailure()} {
		for _, op := range branch {
			if err := validateOp(op, budget); err != nil {
				return err
			}
		}
	}
	return nil
}

func validateOp(op *pb.RequestOp, budget int) error {
	switch o := op.GetRequest().(type) {
	case *pb.RequestOp_RequestRange:
		return validateRange(o.RequestRange)
	case *pb.RequestOp_RequestPut:
		return validatePut(o.RequestPut)
	case *pb.RequestOp_RequestDeleteRange:
		return validateDelete(o.RequestDeleteRange)
	case *pb.RequestOp_RequestTxn:
		return validateTxn(o.RequestTxn, budget)
	}
	return rpctypes.ErrGRPCKeyNotFound // etcd returns this for an empty operation
}
