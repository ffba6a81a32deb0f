package policy

import "github.com/lockstepdb/lockstep/cluster/outcome"

// Outcome is one of three; none of them is ever reported instead of another.
type Outcome = outcome.Outcome

const (
	Done    = outcome.Done    // the store evaluated it; a condition that failed is an evaluation, too
	Refused = outcome.Refused // it had no effect and never will
	Unknown = outcome.Unknown // it may or may not have taken effect, or may still
)

// Reason says why an attempt, or an operation, is not done. Package outcome explains the reasons.
type Reason = outcome.Reason

const (
	ReasonNone                 = outcome.ReasonNone
	ReasonNotLeader            = outcome.ReasonNotLeader
	ReasonNoLeader             = outcome.ReasonNoLeader
	ReasonOverloaded           = outcome.ReasonOverloaded
	ReasonDataFull             = outcome.ReasonDataFull
	ReasonDiskFull             = outcome.ReasonDiskFull
	ReasonInvalid              = outcome.ReasonInvalid
	ReasonSessionExpired       = outcome.ReasonSessionExpired
	ReasonSequenceAcknowledged = outcome.ReasonSequenceAcknowledged
	ReasonSequenceOutOfWindow  = outcome.ReasonSequenceOutOfWindow
	ReasonSequenceReused       = outcome.ReasonSequenceReused
	ReasonStopping             = outcome.ReasonStopping
	ReasonSuperseded           = outcome.ReasonSuperseded
	ReasonOutcomeUnknown       = outcome.ReasonOutcomeUnknown
	ReasonMembership           = outcome.ReasonMembership
	ReasonDeadline             = outcome.ReasonDeadline
	ReasonLearnerBehind        = outcome.ReasonLearnerBehind
	ReasonQuorumAtRisk         = outcome.ReasonQuorumAtRisk
	ReasonUnauthenticated      = outcome.ReasonUnauthenticated
	ReasonPermissionDenied     = outcome.ReasonPermissionDenied
	ReasonMembersBehind        = outcome.ReasonMembersBehind
	ReasonCompacted            = outcome.ReasonCompacted
	ReasonFutureRevision       = outcome.ReasonFutureRevision
	ReasonResponseTooLarge     = outcome.ReasonResponseTooLarge
	ReasonTxnTooLarge          = outcome.ReasonTxnTooLarge
	ReasonRequestKeyReused     = outcome.ReasonRequestKeyReused
	ReasonRequestKeysFull      = outcome.ReasonRequestKeysFull
	ReasonLeaseNotFound        = outcome.ReasonLeaseNotFound
	ReasonLeaseExists          = outcome.ReasonLeaseExists
	ReasonLeasesFull           = outcome.ReasonLeasesFull
	ReasonWatchersFull         = outcome.ReasonWatchersFull
	ReasonKeyNotFound          = outcome.ReasonKeyNotFound
	ReasonOtherCluster         = outcome.ReasonOtherCluster

	// Those that arise at the client.
	ReasonUnreachable = outcome.ReasonUnreachable
	ReasonNoAnswer    = outcome.ReasonNoAnswer
	ReasonTooMany     = outcome.ReasonTooMany
	ReasonClosed      = outcome.ReasonClosed
	ReasonUnsupported = outcome.ReasonUnsupported
	ReasonDamaged     = outcome.ReasonDamaged
)

// Stop is what Reason.Next returns if trying again would end the same.
const Stop = outcome.Stop

// Elsewhere is what Reason.Next returns if another node may succeed.
const Elsewhere = outcome.Elsewhere
