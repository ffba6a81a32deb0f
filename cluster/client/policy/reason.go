package policy

import "github.com/lockstepdb/lockstep/cluster/outcome"

// Outcome is Done, Refused or Unknown. The client never guesses: it reports Done or Refused only if
// that is certain.
type Outcome = outcome.Outcome

const (
	Done    = outcome.Done    // the store evaluated the operation, even if its condition failed
	Refused = outcome.Refused // the operation had no effect and never will
	Unknown = outcome.Unknown // the operation may or may not have taken effect, or may still
)

// Reason says why an attempt or an operation was refused, or why its outcome is unknown. Package
// outcome explains the reasons.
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

	// Reasons that the client itself produces.
	ReasonUnreachable = outcome.ReasonUnreachable
	ReasonNoAnswer    = outcome.ReasonNoAnswer
	ReasonTooMany     = outcome.ReasonTooMany
	ReasonClosed      = outcome.ReasonClosed
	ReasonUnsupported = outcome.ReasonUnsupported
	ReasonDamaged     = outcome.ReasonDamaged
)

// Stop is the result of Reason.Next if a retry would fail in the same way.
const Stop = outcome.Stop

// Elsewhere is the result of Reason.Next if another node may succeed.
const Elsewhere = outcome.Elsewhere
