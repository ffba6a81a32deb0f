package service

import (
	"fmt"
	"strconv"
	"strings"
	"time"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/outcome"
	"github.com/lockstepdb/lockstep/cluster/server/internal/admission"
	"github.com/lockstepdb/lockstep/kv"
	"github.com/lockstepdb/lockstep/kv/kvpb"
	"google.golang.org/grpc/codes"
)

// Effect says whether a failed operation may have changed the store.
type Effect string

// The effects, as HTTP's problem documents write them.
const (
	EffectNone    Effect = "none"
	EffectUnknown Effect = "unknown"
)

// Failure is the reason why an operation was not done, with its forms on HTTP and gRPC. A Failure
// is immutable, so the predefined ones can be shared; the With methods return copies.
type Failure struct {
	Reason     kvpb.Reason
	Code       codes.Code
	Status     int    // the HTTP status
	Slug       string // the last part of the HTTP problem type; stable
	Title      string // the problem's title, and the gRPC status message
	Effect     Effect
	RetryAfter time.Duration // 0 if a retry is of no use
	// The remaining fields describe one request.
	Detail string // an explanation for people
	Facts  Facts
	Leader uint64 // as the node's reply named it; 0 if it named none
}

// Facts are the numbers that a client needs to correct its request. Their names are the same in
// both APIs.
type Facts struct {
	OldestRevision   *uint64 `json:"oldest_revision,omitempty"`
	NewestRevision   *uint64 `json:"newest_revision,omitempty"`
	ResponseBytesMax *uint64 `json:"response_bytes_max,omitempty"`
	TxnOperationsMax *uint64 `json:"txn_operations_max,omitempty"`
	// ResumeRevision is the first revision that a watch has not reported completely.
	ResumeRevision *uint64 `json:"resume_revision,omitempty"`
}

// Metadata returns the facts as the metadata of a gRPC ErrorInfo.
func (f *Facts) Metadata() map[string]string {
	all := map[string]string{}
	for name, value := range map[string]*uint64{"oldest_revision": f.OldestRevision,
		"newest_revision": f.NewestRevision, "response_bytes_max": f.ResponseBytesMax,
		"txn_operations_max": f.TxnOperationsMax, "resume_revision": f.ResumeRevision} {
		if value != nil {
			all[name] = strconv.FormatUint(*value, 10)
		}
	}
	return all
}

// WithDetail returns a copy of f with an explanation for one request.
func (f *Failure) WithDetail(detail string) *Failure { return f.withFacts(detail, f.Facts) }

func (f *Failure) withFacts(detail string, facts Facts) *Failure {
	copied := *f
	copied.Detail, copied.Facts = detail, facts
	return &copied
}

// WithLeader returns f with the leader that the node's reply named, if any. f may be nil.
func (f *Failure) WithLeader(leader uint64) *Failure {
	if f == nil || leader == 0 {
		return f
	}
	copied := *f
	copied.Leader = leader
	return &copied
}

// Invalid returns the failure of a malformed request, or nil if detail is empty.
func Invalid(detail string) *Failure {
	if detail == "" {
		return nil
	}
	return FailInvalid.WithDetail(detail)
}

// Failures has the failure for each outcome.Reason of the API. The element for ReasonNone is nil.
var Failures = func() (all [ReasonCount]*Failure) {
	for i := 1; i < ReasonCount; i++ {
		r := outcome.Reason(i)
		d, effect := r.Definition(), EffectNone
		if r == outcome.ReasonOutcomeUnknown {
			effect = EffectUnknown
		}
		all[i] = &Failure{
			Reason: kvpb.Reason(i), Code: d.Code, Status: d.Status, Slug: strings.ReplaceAll(d.Name, " ", "-"),
			Title: d.Title, Effect: effect, RetryAfter: d.RetryAfter,
		}
	}
	return all
}()

// The failures that the server raises itself. The comment of a failure with a Slug is its
// explanation in docs/api.md.
var (
	FailNotLeader        = Failures[outcome.ReasonNotLeader]
	FailNoLeader         = Failures[outcome.ReasonNoLeader]
	FailOverloaded       = Failures[outcome.ReasonOverloaded]
	FailInvalid          = Failures[outcome.ReasonInvalid]
	FailStopping         = Failures[outcome.ReasonStopping]
	FailUnknown          = Failures[outcome.ReasonOutcomeUnknown]
	FailMembership       = Failures[outcome.ReasonMembership]
	FailDeadline         = Failures[outcome.ReasonDeadline]
	failLeaseNotFound    = Failures[outcome.ReasonLeaseNotFound]
	FailPermissionDenied = Failures[outcome.ReasonPermissionDenied]
	FailUnauthenticated  = Failures[outcome.ReasonUnauthenticated]

	// failNoState is returned for a read while the state machine is incomplete.
	failNoState = FailNoLeader.WithDetail("This node has no state at the moment: it is starting, " +
		"or installing a snapshot. Another node can answer.")
	// The leader still hears from the member that you want to replace. That member may just have
	// stopped, so retry after a few seconds.
	FailMemberResponds = &Failure{Reason: kvpb.Reason_REASON_LEARNER_BEHIND, Code: codes.Unavailable, Status: 503,
		Slug: "learner-behind", Title: "The leader still hears from the member that is to be replaced",
		Effect: EffectNone, RetryAfter: time.Second}
	// The client has exceeded `server.rate-max`. That rate is at least one operation a second, so
	// retry after a second.
	FailRateLimited = &Failure{Reason: kvpb.Reason_REASON_OVERLOADED, Code: codes.ResourceExhausted, Status: 429,
		Slug: "rate-limited", Title: "This client sends more operations than it may", Effect: EffectNone,
		RetryAfter: time.Second}
)

// failComparedKeys explains why the store found a transaction invalid that passed the server's
// validation.
var failComparedKeys = Invalid(fmt.Sprintf("its compares cover more than %d keys (no setting "+
	"raises this limit), or another limit was lowered meanwhile", kv.TxnCompareKeysMax))

// FailureDetail returns f.Detail. If that is empty and f is caused by a limit, it returns the
// limit's value and the setting that changes it. A node that waits to be replaced says so instead
// of only reporting no leader.
func (s *Service) FailureDetail(f *Failure) string {
	if f.Reason == kvpb.Reason_REASON_NO_LEADER {
		if reason := s.WaitReason(); reason != "" {
			return "this node waits to be replaced: " + reason
		}
	}
	if f.Detail != "" {
		return f.Detail
	}
	if f.Reason == kvpb.Reason_REASON_NO_LEADER && s.Backend.Status().CannotForward {
		return "this node has no link to forward writes to the leader; use another node"
	}
	if f == FailRateLimited {
		return fmt.Sprintf("the limit is %d a second (server.rate-max)", s.RateMax)
	}
	switch outcome.Reason(f.Reason) {
	case outcome.ReasonDataFull:
		return fmt.Sprintf("it is %d bytes on this node (kv.data-bytes-max)", s.Backend.Status().DataBytesMax)
	case outcome.ReasonDiskFull:
		if s.Backend.Status().NoInodes {
			return "this node's disk has free bytes, but no free inodes"
		}
		return fmt.Sprintf("it is %d bytes on this node (storage.disk-reserve)", s.DiskReserveBytes)
	case outcome.ReasonOverloaded:
		return fmt.Sprintf("writes arrive faster than the nodes' links or disks carry them, a node is near its "+
			"memory limit (memory-limit), or too many requests are in progress: the limit is %d "+
			"(server.pending-max), and less for large ones", s.PendingMax)
	case outcome.ReasonSequenceOutOfWindow:
		return fmt.Sprintf("the limit is %d after the acknowledged one (kv.session-window)", s.SessionWindow)
	case outcome.ReasonRequestKeysFull:
		return fmt.Sprintf("the limit is %d (kv.request-keys-max, or `lockstep kv limits`)",
			s.currentLimits().RequestKeys)
	case outcome.ReasonLeasesFull:
		return fmt.Sprintf("the limit is %d (kv.leases-max, or `lockstep kv limits`)", s.currentLimits().Leases)
	case outcome.ReasonTxnTooLarge:
		return s.TxnTooLarge().Detail
	}
	return ""
}

// BudgetFull refuses a request that was evicted from a budget, or has waited too long for it.
func BudgetFull(b *admission.Budget) *Failure {
	return FailOverloaded.WithDetail(fmt.Sprintf("%s share %d bytes (a part of memory-limit): too many were "+
		"in progress, or this one was too slow while others waited", b.Holders, b.Limit))
}

// RefusalFor returns the failure for a refusal by the node. A reason that the API does not have
// becomes "no leader", so that the client tries another node.
func RefusalFor(r cluster.Reason) *Failure {
	return Failures[r.ForClient()]
}

// FailureOf returns the failure in the reply to a write. It is nil if the write was applied, even
// if its condition did not hold.
func FailureOf(r *cluster.Reply) *Failure {
	if r.Outcome == cluster.Refused {
		return RefusalFor(r.Reason)
	}
	if r.Outcome == cluster.Done && r.Result.Status == kv.Invalid {
		return failComparedKeys // everything else was validated before the proposal
	}
	return Failures[r.Why()]
}

// LeaderHint describes the given leader, or the one that this node knows if leader is 0. It returns
// nil if there is none, or if it is this node and it is stopping.
func (s *Service) LeaderHint(leader uint64) *kvpb.LeaderHint {
	status := s.Backend.Status()
	if leader == 0 {
		leader = status.Role.Leader
	}
	if leader == 0 || leader == s.NodeID && s.IsStopping() {
		return nil
	}
	m, _ := status.Membership.Find(leader)
	return &kvpb.LeaderHint{Node: leader, Term: status.Role.Term, GrpcAddress: m.GRPC, HttpAddress: m.HTTP}
}

// NeedsLeaderHint reports whether the client may do better by asking the leader.
func (f *Failure) NeedsLeaderHint() bool { return f.Status >= 500 || f.Slug == FailOverloaded.Slug }

// ReadFailure returns nil if the reply to a read allows it. A read changes nothing, so its outcome
// is never unknown.
func ReadFailure(r *cluster.Reply) *Failure {
	if r.Outcome == cluster.Done {
		return nil
	}
	return RefusalFor(r.Reason)
}

// ReasonCount is one more than the highest kvpb.Reason.
const ReasonCount = int(outcome.ReasonsEnd)

// ReasonName returns a reason as a gRPC ErrorInfo and an HTTP problem document write it.
func ReasonName(r kvpb.Reason) string { return strings.TrimPrefix(r.String(), "REASON_") }

// RecordFailure counts a failure, and logs it unless it is the caller's fault. It returns the
// leader if that can help the caller, otherwise nil.
func (s *Service) RecordFailure(o Origin, f *Failure) *kvpb.LeaderHint {
	s.Metrics.CountFailure(f)
	s.RaiseAlarm(f)
	s.Log.Failure(o, f)
	if !f.NeedsLeaderHint() {
		return nil
	}
	return s.LeaderHint(f.Leader)
}
