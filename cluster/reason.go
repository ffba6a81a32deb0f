package cluster

import (
	"fmt"

	"github.com/lockstepdb/lockstep/cluster/outcome"
	"github.com/lockstepdb/lockstep/kv"
)

// Outcome is how a request ended: Done, Refused (it has no effect and never will) or Unknown (it
// may or may not take effect).
type Outcome = outcome.Outcome

const (
	Done    = outcome.Done    // it took effect (see Reply.Result), or the read may be served
	Refused = outcome.Refused // it had no effect and never will
	Unknown = outcome.Unknown // it may have taken effect, or may still do so
)

// Reason is why a request's outcome is not Done, as nodes report it to each other. It makes finer
// distinctions than clients need; the method Reply.Why translates it for them. Values from 18 on
// equal those of outcome.Reason, so a new reason is defined only in package outcome, and converted:
// Reason(outcome.ReasonPermissionDenied).
type Reason uint8

const (
	ReasonNone         Reason = iota
	ReasonNotLeader           // this node is not the leader; see Reply.Leader
	ReasonNoLeader            // no leader is known
	ReasonOverloaded          // a queue is full
	ReasonDataFull            // the limit on total data is reached
	ReasonDiskFull            // free disk space is below the reserve
	ReasonInvalid             // the command fails validation
	ReasonSuperseded          // a new leader's entry replaced this one's
	ReasonTransferring        // leadership is being transferred; see Reply.Leader
	// ReasonExpired means that there was no result within Config.RequestTicks, or that none can
	// come because the disk hangs. A proposal in the log is then Unknown. A read is Refused, and so
	// is a leader transfer that was never started.
	ReasonExpired
	// ReasonSnapshotSkipped means that a received snapshot replaced entries that may have included
	// the proposal. The outcome is Unknown.
	ReasonSnapshotSkipped
	ReasonMembership // no such member, or the change is not possible
	ReasonStopping   // the node is stopping
	ReasonCanceled   // the caller gave up before it was proposed
	ReasonBehind     // the learner has not caught up; try again later
	// ReasonQuorum refuses the removal of a member, because too few of the remaining voters respond
	// to form a quorum. The request may be retried later.
	ReasonQuorum
	// ReasonConnectionLost means that the connection broke over which a request was forwarded. The
	// outcome is Unknown. Only drivers report it.
	ReasonConnectionLost
	ReasonFoundsAlone // refuses a promotion; see Config.FoundsAlone

	nodeReasonsEnd = 18 // the first number that is shared with package outcome
)

// nodeReasons holds, for each Reason below nodeReasonsEnd, its text, the reason that clients see,
// and its label in metrics.
var nodeReasons = [nodeReasonsEnd]struct {
	text   string
	client outcome.Reason // reported to clients for a refusal
	label  string         // name in metrics; if empty, the label of client
}{
	ReasonNone:         {"none", outcome.ReasonNone, "none"},
	ReasonNotLeader:    {"this node does not lead", outcome.ReasonNotLeader, ""},
	ReasonNoLeader:     {"no leader is known", outcome.ReasonNoLeader, ""},
	ReasonOverloaded:   {"overloaded", outcome.ReasonOverloaded, ""},
	ReasonDataFull:     {"the limit on total data is reached", outcome.ReasonDataFull, ""},
	ReasonDiskFull:     {"the reserve of free disk is reached", outcome.ReasonDiskFull, ""},
	ReasonInvalid:      {"invalid command", outcome.ReasonInvalid, ""},
	ReasonSuperseded:   {"leadership changed and the entry was superseded", outcome.ReasonSuperseded, ""},
	ReasonTransferring: {"leadership is being transferred", outcome.ReasonNoLeader, "transferring"},
	ReasonExpired:      {"no answer in time", outcome.ReasonDeadline, "expired"},
	ReasonSnapshotSkipped: {"a snapshot replaced the entries among which it may have been", outcome.ReasonNoLeader,
		"snapshot_skipped"},
	ReasonMembership:     {"the change does not fit the membership", outcome.ReasonMembership, ""},
	ReasonStopping:       {"the node is stopping", outcome.ReasonStopping, ""},
	ReasonCanceled:       {"the caller gave up", outcome.ReasonDeadline, "canceled"},
	ReasonBehind:         {"the learner has not caught up", outcome.ReasonLearnerBehind, ""},
	ReasonQuorum:         {"too few of the other members answer", outcome.ReasonQuorumAtRisk, ""},
	ReasonConnectionLost: {"the connection to the leader was lost", outcome.ReasonNoLeader, "connection_lost"},
	ReasonFoundsAlone:    {"the leader's settings would found a cluster alone", outcome.ReasonMembership, ""},
}

// String returns the reason in words, for logs and messages.
func (r Reason) String() string {
	switch {
	case r < nodeReasonsEnd && nodeReasons[r].text != "":
		return nodeReasons[r].text
	case r >= nodeReasonsEnd && outcome.Reason(r).InAPI():
		return outcome.Reason(r).String()
	}
	return fmt.Sprintf("reason %d", uint8(r))
}

// Label returns the reason's name in metrics.
func (r Reason) Label() string {
	switch {
	case r < nodeReasonsEnd && nodeReasons[r].label != "":
		return nodeReasons[r].label
	case r < nodeReasonsEnd && nodeReasons[r].text != "", r >= nodeReasonsEnd && outcome.Reason(r).InAPI():
		return r.ForClient().Label()
	}
	return fmt.Sprintf("reason_%d", uint8(r))
}

// ForClient returns the reason that is reported to clients for a refusal. A reason that the API
// does not have becomes ReasonNoLeader, so that the client retries at another node.
func (r Reason) ForClient() outcome.Reason {
	reason := outcome.Reason(r)
	if r < nodeReasonsEnd {
		reason = nodeReasons[r].client
	}
	if !reason.InAPI() {
		return outcome.ReasonNoLeader
	}
	return reason
}

// statusReasons maps the status of an applied command to the reason that is reported to clients.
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

// Why returns the reason, as reported to clients, for which the request was not done, or
// outcome.ReasonNone if it was done.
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
