package server

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/outcome"
	"github.com/lockstepdb/lockstep/kv"
	"github.com/lockstepdb/lockstep/kv/kvpb"
	"google.golang.org/grpc/codes"
)

// effect says whether an operation that failed may have changed the store.
type effect string

const (
	effectNone    effect = "none"
	effectUnknown effect = "unknown"
)

// failure is why an operation was not done, as both APIs report it. Failures are the constants below; none is changed.
type failure struct {
	reason kvpb.Reason
	code   codes.Code
	status int           // of HTTP
	slug   string        // the problem type's last part; stable
	title  string        // the problem's title, and the gRPC status message
	effect effect        //
	retry  time.Duration // when trying again is useful; 0: it is not
	// Of one request alone:
	detail string // for people
	facts  facts
}

// facts are numbers that a client needs to do better next time. Their names are the same in both APIs.
type facts struct {
	OldestRevision   *uint64 `json:"oldest_revision,omitempty"`
	NewestRevision   *uint64 `json:"newest_revision,omitempty"`
	ResponseBytesMax *uint64 `json:"response_bytes_max,omitempty"`
	TxnOperationsMax *uint64 `json:"txn_operations_max,omitempty"`
	// ResumeRevision is the first revision that a watch has not reported completely.
	ResumeRevision *uint64 `json:"resume_revision,omitempty"`
	// MembersBehind are nodes that run too old a release.
	MembersBehind []uint64 `json:"members_behind,omitempty"`
}

// metadata is the form of facts in an ErrorInfo.
func (f *facts) metadata() map[string]string {
	all := map[string]string{}
	for name, value := range map[string]*uint64{"oldest_revision": f.OldestRevision, "newest_revision": f.NewestRevision, "response_bytes_max": f.ResponseBytesMax,
		"txn_operations_max": f.TxnOperationsMax, "resume_revision": f.ResumeRevision} {
		if value != nil {
			all[name] = strconv.FormatUint(*value, 10)
		}
	}
	if len(f.MembersBehind) > 0 {
		all["members_behind"] = commas(f.MembersBehind)
	}
	return all
}

// commas writes numbers with commas.
func commas(numbers []uint64) string {
	return strings.Trim(strings.ReplaceAll(fmt.Sprint(numbers), " ", ","), "[]")
}

// with is the failure with what is to say about one request.
func (f *failure) with(detail string, known facts) *failure {
	one := *f
	one.detail, one.facts = detail, known
	return &one
}

// failures holds one for each reason of the API.
var failures = func() (all [reasonsMax]*failure) {
	for i := 1; i < reasonsMax; i++ {
		r := outcome.Reason(i)
		d, effect := r.Definition(), effectNone
		if r == outcome.ReasonOutcomeUnknown {
			effect = effectUnknown
		}
		all[i] = &failure{reason: kvpb.Reason(i), code: d.Code, status: d.Status, slug: strings.ReplaceAll(d.Name, " ", "-"), title: d.Title, effect: effect, retry: d.RetryAfter}
	}
	return all
}()

// Those that the server itself reports.
var (
	failNotLeader        = failures[outcome.ReasonNotLeader]
	failNoLeader         = failures[outcome.ReasonNoLeader]
	failOverloaded       = failures[outcome.ReasonOverloaded]
	failInvalid          = failures[outcome.ReasonInvalid]
	failStopping         = failures[outcome.ReasonStopping]
	failUnknown          = failures[outcome.ReasonOutcomeUnknown]
	failMembership       = failures[outcome.ReasonMembership]
	failDeadline         = failures[outcome.ReasonDeadline]
	failLeaseNotFound    = failures[outcome.ReasonLeaseNotFound]
	failPermissionDenied = failures[outcome.ReasonPermissionDenied]
	// failRate is an overload of the client's own making. Rates are whole numbers a second, so that another operation is free after one.
	failRate = &failure{reason: kvpb.Reason_REASON_OVERLOADED, code: codes.ResourceExhausted, status: 429, slug: "rate-limited",
		title: "This client sends more operations than it may", effect: effectNone, retry: time.Second}
)

var failComparedKeys = failInvalid.with(fmt.Sprintf("its compares cover more than %d keys (no setting "+
	"raises this limit), or another limit was lowered meanwhile", kv.TxnCompareKeysMax), facts{})

// explain returns the detail of a failure. Where it has none and is a limit's, that is the limit's
// value and setting.
func (s *Server) explain(f *failure, detail string) string {
	if detail = cmp.Or(detail, f.detail); detail != "" {
		return detail
	}
	switch f {
	case failRate:
		return fmt.Sprintf("the limit is %d a second (server.rate-max)", s.o.RateMax)
	case failures[outcome.ReasonDataFull]:
		return fmt.Sprintf("it is %d bytes on this node (kv.data-bytes-max)", s.o.Backend.Status().DataBytesMax)
	case failures[outcome.ReasonDiskFull]:
		return fmt.Sprintf("it is %d bytes on this node (storage.disk-reserve)", s.o.DiskReserveBytes)
	case failOverloaded:
		return fmt.Sprintf("the limit is %d requests in progress (server.pending-max), fewer if they are "+
			"large, or while the node is near its memory limit (memory-limit)", s.o.PendingMax)
	case failures[outcome.ReasonSequenceOutOfWindow]:
		return fmt.Sprintf("the limit is %d after the acknowledged one (kv.session-window)", s.o.SessionWindow)
	case failures[outcome.ReasonRequestKeysFull]:
		return fmt.Sprintf("the limit is %d (kv.request-keys-max, or `lockstep kv limits`)", s.limits().RequestKeys)
	case failures[outcome.ReasonLeasesFull]:
		return fmt.Sprintf("the limit is %d (kv.leases-max, or `lockstep kv limits`)", s.limits().Leases)
	case failures[outcome.ReasonTxnTooLarge]:
		return s.txnTooLarge().detail
	}
	return ""
}

// inflightFull refuses a request at Options.InflightBytesMax.
func (s *Server) inflightFull() *failure {
	detail := fmt.Sprintf("the requests in progress hold their limit of %d bytes (a part of memory-limit)",
		s.o.InflightBytesMax)
	return failOverloaded.with(detail, facts{})
}

// receivingFull explains why a request ended at Options.ReceivingBytesMax, which has no setting.
func (s *Server) receivingFull() string {
	return fmt.Sprintf("unfinished requests share %d bytes: this one sent nothing while others waited, "+
		"or too many had begun", s.o.ReceivingBytesMax)
}

// refusedBy returns the failure of a refusal. Reasons that only come with unknown outcomes of writes mean for a read that
// this node cannot find out now.
func refusedBy(r cluster.Reason) *failure {
	if r == reasonRate {
		return failRate
	}
	return failures[r.ForClient()]
}

// failureOf is nil when the operation was done, failed conditions included.
func failureOf(r *cluster.Reply, accepted ...kv.Status) *failure {
	if r.Outcome == cluster.Done && slices.Contains(accepted, r.Result.Status) {
		return nil
	}
	if r.Outcome == cluster.Refused {
		f := refusedBy(r.Reason)
		if len(r.Behind) > 0 {
			f = f.with("nodes that run an older release: "+commas(r.Behind), facts{MembersBehind: r.Behind})
		}
		return f
	}
	if r.Outcome == cluster.Done && r.Result.Status == kv.Invalid {
		return failComparedKeys // all else was checked before it was proposed
	}
	return failures[r.Why()]
}

// hint names the leader that the reply names, or the one that this node knows; nil without one. A leader that stops
// does not name itself.
func (s *Server) hint(leader uint64) *kvpb.LeaderHint {
	status := s.o.Backend.Status()
	if leader == 0 {
		leader = status.Role.Leader
	}
	if leader == 0 || leader == s.id && s.stopping() {
		return nil
	}
	h := &kvpb.LeaderHint{Node: leader, Term: status.Role.Term}
	for i := range status.Membership.Members {
		if m := &status.Membership.Members[i]; m.ID == leader {
			h.GrpcAddress, h.HttpAddress = m.GRPC, m.HTTP
		}
	}
	return h
}
