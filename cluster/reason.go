package cluster

import (
	"fmt"

	"github.com/lockstepdb/lockstep/cluster/outcome"
	"github.com/lockstepdb/lockstep/kv"
)

// Outcome is one of three; none of them is ever reported instead of another.
type Outcome = outcome.Outcome

const (
	Done    = outcome.Done    // it took effect, see Reply.Result; or the read may be made
	Refused = outcome.Refused // it had no effect and never will
	Unknown = outcome.Unknown // it may or may not have taken effect, or may still
)

// Reason says why an outcome is not Done, as nodes tell each other. It distinguishes more than clients need: Reply.Why is what they are told.
// From 18 on the numbers are those of package outcome, so that a new reason is defined only there: Reason(outcome.ReasonPermissionDenied).
type Reason uint8

const (
	ReasonNone            Reason = iota
	ReasonNotLeader              // this node does not lead; Reply.Leader says who does
	ReasonNoLeader               // no leader is known
	ReasonOverloaded             // a queue is full
	ReasonDataFull               // the limit on total data is reached
	ReasonDiskFull               // the reserve of free disk is reached
	ReasonInvalid                // the command does not fit the bounds
	ReasonSuperseded             // another entry replaced this one's
	ReasonTransferring           // leadership is being transferred; Reply.Leader says to whom
	ReasonExpired                // no answer within Config.RequestTicks, or none can come since the disk hangs; unknown for a proposal, refused for a read, or a transfer that no node was asked to take
	ReasonSnapshotSkipped        // a snapshot replaced the entries among which it may have been; unknown
	ReasonMembership             // no such member, or the change does not fit
	ReasonStopping               // the node is stopping
	ReasonCanceled               // the caller gave up before it was proposed
	ReasonBehind                 // the learner has not caught up; try again later
	ReasonQuorum                 // without the member too few of the others would answer to continue; try again later
	ReasonConnectionLost         // (drivers only) the connection to the node that proposed it broke; unknown

	nodeReasonsEnd = 18 // the first whose number is that of package outcome

	// ReasonMembersBehind: Reply.Behind names members that must run a later release first.
	ReasonMembersBehind = Reason(outcome.ReasonMembersBehind)
)

// nodeReasons are the reasons with numbers of their own.
var nodeReasons = [nodeReasonsEnd]struct {
	text   string
	client outcome.Reason // what clients are told when a request was refused for it
	label  string         // in metrics, unless it is client's
}{
	ReasonNone:            {"none", outcome.ReasonNone, "none"},
	ReasonNotLeader:       {"this node does not lead", outcome.ReasonNotLeader, ""},
	ReasonNoLeader:        {"no leader is known", outcome.ReasonNoLeader, ""},
	ReasonOverloaded:      {"overloaded", outcome.ReasonOverloaded, ""},
	ReasonDataFull:        {"the limit on total data is reached", outcome.ReasonDataFull, ""},
	ReasonDiskFull:        {"the reserve of free disk is reached", outcome.ReasonDiskFull, ""},
	ReasonInvalid:         {"invalid command", outcome.ReasonInvalid, ""},
	ReasonSuperseded:      {"leadership changed and the entry was superseded", outcome.ReasonSuperseded, ""},
	ReasonTransferring:    {"leadership is being transferred", outcome.ReasonNoLeader, "transferring"},
	ReasonExpired:         {"no answer in time", outcome.ReasonDeadline, "expired"},
	ReasonSnapshotSkipped: {"a snapshot replaced the entries among which it may have been", outcome.ReasonNoLeader, "snapshot_skipped"},
	ReasonMembership:      {"the change does not fit the membership", outcome.ReasonMembership, ""},
	ReasonStopping:        {"the node is stopping", outcome.ReasonStopping, ""},
	ReasonCanceled:        {"the caller gave up", outcome.ReasonDeadline, "canceled"},
	ReasonBehind:          {"the learner has not caught up", outcome.ReasonLearnerBehind, ""},
	ReasonQuorum:          {"too few of the other members answer", outcome.ReasonQuorumAtRisk, ""},
	ReasonConnectionLost:  {"the connection to the leader was lost", outcome.ReasonNoLeader, "connection_lost"},
}

func (r Reason) String() string {
	switch {
	case r < nodeReasonsEnd && nodeReasons[r].text != "":
		return nodeReasons[r].text
	case r >= nodeReasonsEnd && outcome.Reason(r).InAPI():
		return outcome.Reason(r).String()
	}
	return fmt.Sprintf("reason %d", uint8(r))
}

// Label is the reason's name in metrics.
func (r Reason) Label() string {
	switch {
	case r < nodeReasonsEnd && nodeReasons[r].label != "":
		return nodeReasons[r].label
	case r < nodeReasonsEnd && nodeReasons[r].text != "", r >= nodeReasonsEnd && outcome.Reason(r).InAPI():
		return r.ForClient().Label()
	}
	return fmt.Sprintf("reason_%d", uint8(r))
}

// ForClient is what clients are told when a request was refused for the reason. They take one that they can't know for a missing leader: another
// attempt, at another node, may succeed.
func (r Reason) ForClient() outcome.Reason {
	told := outcome.Reason(r)
	if r < nodeReasonsEnd {
		told = nodeReasons[r].client
	}
	if !told.InAPI() {
		return outcome.ReasonNoLeader
	}
	return told
}

// statusReasons are why the store did not evaluate a command that was applied.
var statusReasons = [...]outcome.Reason{
	kv.OK:                   outcome.ReasonNone,
	kv.ConditionFailed:      outcome.ReasonNone,
	kv.SessionExpired:       outcome.ReasonSessionExpired,
	kv.SequenceAcknowledged: outcome.ReasonSequenceAcknowledged,
	kv.SequenceOutOfWindow:  outcome.ReasonSequenceOutOfWindow,
	kv.SequenceReused:       outcome.ReasonSequenceReused,
	kv.Invalid:              outcome.ReasonInvalid,
	kv.NeedsUpgrade:         outcome.ReasonMembersBehind,
	kv.RequestKeyReused:     outcome.ReasonRequestKeyReused,
	kv.RequestKeysFull:      outcome.ReasonRequestKeysFull,
	kv.Compacted:            outcome.ReasonCompacted,
	kv.FutureRevision:       outcome.ReasonFutureRevision,
	kv.LeaseNotFound:        outcome.ReasonLeaseNotFound,
	kv.LeaseExists:          outcome.ReasonLeaseExists,
	kv.LeasesFull:           outcome.ReasonLeasesFull,
	kv.KeyNotFound:          outcome.ReasonKeyNotFound,
}

// Why says why the request was not done, as clients are told; ReasonNone for one that was.
func (r *Reply) Why() outcome.Reason {
	switch {
	case r.Outcome == Refused:
		return r.Reason.ForClient()
	case r.Outcome != Done:
		return outcome.ReasonOutcomeUnknown
	case int(r.Result.Status) < len(statusReasons):
		return statusReasons[r.Result.Status]
	}
	return outcome.ReasonInvalid
}
