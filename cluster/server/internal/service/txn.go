package service

import (
	"cmp"
	"errors"
	"fmt"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/outcome"
	"github.com/lockstepdb/lockstep/kv"
	"github.com/lockstepdb/lockstep/kv/kvpb"
	protobuf "google.golang.org/protobuf/proto"
)

// txnResponseBytesMax bounds what a transaction returns, since gRPC clients take 4 MiB unless told otherwise. What it read is left out above that: it
// has taken effect, and an error would hide that.
const txnResponseBytesMax = 4<<20 - 64<<10

// HeaderRequestKey makes a write take effect once without a session. On gRPC it is metadata.
const HeaderRequestKey = "Lockstep-Request-Key"

var (
	errRequestKey        = fmt.Sprintf("a request key has 1 to %d bytes, and comes once", kv.RequestKeyBytesMax)
	errRequestKeySession = "a request key is for requests outside of sessions, which have numbers for the same"
)

// SetRequestKey takes a request key into a command, and says what is wrong with it.
func SetRequestKey(values []string, command *kv.Command) string {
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

func (s *Service) txnOperationsMax() uint64 {
	return cmp.Or(s.Backend.Machine().Limits().TxnOperations, kv.TxnOperationsLimit) // 0: the state has no limits yet
}

// TxnTooLarge refuses a transaction that was not decoded to its end, since no limit could admit it.
func (s *Service) TxnTooLarge() *Failure {
	most := s.CurrentLimits().TxnOperations
	detail := fmt.Sprintf("more than %d compares and operations (kv.txn-operations-max), or nested deeper than %d",
		most, kv.TxnDepthMax)
	return Failures[outcome.ReasonTxnTooLarge].WithDetail(detail, Facts{TxnOperationsMax: &most})
}

// ValidateTxn is why a transaction cannot be proposed; nil: it can.
func (s *Service) ValidateTxn(command *kv.Command) *Failure {
	most := s.txnOperationsMax()
	var why *kv.TxnError
	err := s.Admission.Validate(func(o *kv.Options) error { return command.Txn.Validate(o, int(most)) })
	switch {
	case err == nil:
		if detail := s.Admission.InvalidCommand(command, 0); detail != "" {
			return FailInvalid.WithDetail(detail, Facts{})
		}
		return nil
	case !errors.As(err, &why):
		return FailInvalid.WithDetail(err.Error(), Facts{})
	case why.Rule == kv.TxnOperations || why.Rule == kv.TxnDepth || why.Rule == kv.TxnCount:
		return Failures[outcome.ReasonTxnTooLarge].WithDetail(why.Reason, Facts{TxnOperationsMax: &most})
	case why.At == "":
		return FailInvalid.WithDetail(why.Reason, Facts{})
	}
	return FailInvalid.WithDetail(why.Place()+": "+why.Reason, Facts{})
}

// TxnResponse is what a client gets of a transaction that was evaluated.
func (s *Service) TxnResponse(reply *cluster.Reply) *kvpb.TxnResponse {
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

// AcceptCompacted is accepted of a compaction to the revision that was the newest: others may have compacted beyond it before it was applied.
var AcceptCompacted = []kv.Status{kv.Compacted}

// OldestRevisionAfter is the oldest readable revision after a compaction to one.
func (s *Service) OldestRevisionAfter(reply *cluster.Reply, revision uint64) uint64 {
	if reply.Result.Status == kv.Compacted {
		return max(revision, s.Backend.Machine().Compacted())
	}
	return revision
}

// SubmessageBytes estimates the memory of a decoded protobuf submessage: its struct, and its part
// of the store's form of a transaction.
const SubmessageBytes = 256
