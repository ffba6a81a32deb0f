package outcome

import (
	"strings"
	"time"

	"google.golang.org/grpc/codes"
)

// Reason says why a request is not done, as a client sees it. Below 128 the numbers are those of the API's Reason.
type Reason uint8

const (
	ReasonNone                 Reason = iota
	ReasonNotLeader                   // the node does not lead and does not forward
	ReasonNoLeader                    // no leader is known
	ReasonOverloaded                  // a queue of the node is full
	ReasonDataFull                    // the limit on total data is reached
	ReasonDiskFull                    // the reserve of free disk is reached
	ReasonInvalid                     // key, value or fields do not fit
	ReasonSessionExpired              // the session is unknown to the store
	ReasonSequenceAcknowledged        // the number was acknowledged before
	ReasonSequenceOutOfWindow         // the number is too far ahead
	ReasonSequenceReused              // the number was used for another command
	ReasonStopping                    // the node is stopping
	ReasonSuperseded                  // another entry replaced this one's
	ReasonOutcomeUnknown              // the node does not know the outcome
	ReasonMembership                  // no such member, or the change does not fit
	ReasonDeadline                    // the time ran out before anything reached the log
	ReasonLearnerBehind               // the learner that is to be promoted has not caught up
	ReasonQuorumAtRisk                // without the member that is to be removed, too few of the others would answer
	ReasonUnauthenticated             // the node does not know the caller
	ReasonPermissionDenied            // the caller may not do this
	ReasonMembersBehind               // members run a release that is too old for the request
	ReasonCompacted                   // the revision is no longer readable
	ReasonFutureRevision              // the store has not reached the revision
	ReasonResponseTooLarge            // a response may not be as large as was asked for
	ReasonTxnTooLarge                 // a transaction has more compares and operations than it may
	ReasonRequestKeyReused            // the request key was used for another request
	ReasonRequestKeysFull             // the store remembers as many request keys as it may
	ReasonLeaseNotFound               // there is no such lease
	ReasonLeaseExists                 // a lease with the wanted number exists
	ReasonLeasesFull                  // the store has as many leases as it may
	ReasonWatchersFull                // the node has as many watchers as it may
	ReasonKeyNotFound                 // a put is to keep the value or the lease of a key that does not exist
	ReasonOtherCluster                // a watch resumes on a cluster other than the one it began on

	ReasonsEnd // one above those of the API
)

// Reasons that arise at the client.
const (
	ReasonUnreachable Reason = iota + 128 // no connection: nothing was sent
	ReasonNoAnswer                        // sent, and the connection broke or the time ran out
	ReasonTooMany                         // too many operations wait at the client
	ReasonClosed                          // the client is closed
	ReasonUnsupported                     // the node does not offer the call
	ReasonDamaged                         // the node's snapshot is damaged: there is no backup of it
)

// Next is what a client does after an attempt that was refused.
type Next uint8

const (
	Again     Next = iota
	Elsewhere      // another node is the better one to ask
	BackOff        // asking another node at once would only add to the load
	Stop           // trying again would end the same
)

// Delays after which servers ask clients to try again.
const (
	Soon  = 100 * time.Millisecond // another attempt may find a shorter queue or the new leader
	Later = 5 * time.Second        // an operator or a client must delete or add something first
)

// Definition is what follows from a reason.
type Definition struct {
	Name       string        // in errors of the client; with other separators also in the API, metrics and problem types
	Next       Next          // for the client
	Advice     string        // what the client's error says to do next
	Title      string        // the gRPC status message and the HTTP problem's title
	Code       codes.Code    // of gRPC
	Status     int           // of HTTP
	RetryAfter time.Duration // when trying again is useful; 0: it is not
}

var definitions = [...]Definition{
	ReasonNone: {Name: "none"},
	ReasonNotLeader: {"not leader", Elsewhere, "leave the node to the client, or ask the leader",
		"This node does not lead", codes.Unavailable, 503, Soon},
	ReasonNoLeader: {"no leader", Elsewhere, "check that a majority of the nodes runs, then try again",
		"No leader can take the operation now", codes.Unavailable, 503, Soon},
	ReasonOverloaded: {"overloaded", BackOff, "send less at a time, or try again later",
		"A queue of this node is full", codes.ResourceExhausted, 429, Soon},
	ReasonDataFull: {"data full", Stop, "delete keys or add room, then try again (deletes still work)",
		"The limit on total data is reached", codes.ResourceExhausted, 507, Later},
	ReasonDiskFull: {"disk full", Stop,
		"add room, or delete keys and run `lockstep kv compact`, then try again (deletes still work)",
		"The reserve of free disk is reached", codes.ResourceExhausted, 507, Later},
	ReasonInvalid: {"invalid", Stop, "change the operation, trying again will not help",
		"The operation is not valid", codes.InvalidArgument, 400, 0},
	ReasonSessionExpired: {"session expired", BackOff, "",
		"The session is not known: closed, evicted or never opened", codes.FailedPrecondition, 410, 0},
	ReasonSequenceAcknowledged: {"sequence acknowledged", Stop, "",
		"The sequence number was acknowledged before", codes.FailedPrecondition, 409, 0},
	ReasonSequenceOutOfWindow: {"sequence out of window", Stop, "",
		"The sequence number is too far ahead", codes.FailedPrecondition, 409, 0},
	ReasonSequenceReused: {"sequence reused", Stop, "",
		"The sequence number was used for another command", codes.FailedPrecondition, 409, 0},
	ReasonStopping: {"stopping", Elsewhere, "",
		"The node is stopping", codes.Unavailable, 503, Soon},
	ReasonSuperseded: {"superseded", Elsewhere, "",
		"Leadership changed before the operation took effect", codes.Unavailable, 503, Soon},
	ReasonOutcomeUnknown: {"outcome unknown", Elsewhere, "",
		"The operation may or may not take effect", codes.Aborted, 504, 0},
	ReasonMembership: {"membership", Stop, "look at the members and change the request",
		"The change does not fit the membership", codes.FailedPrecondition, 409, 0},
	ReasonDeadline: {"deadline", BackOff, "",
		"The deadline passed before the operation was taken up", codes.Unavailable, 503, Soon},
	ReasonLearnerBehind: {"learner behind", BackOff, "wait until the learner has caught up (see the status of the leader), then try again",
		"The learner has not caught up", codes.Unavailable, 503, Later},
	ReasonQuorumAtRisk: {"quorum at risk", BackOff, "bring another member back first, or remove one that is down",
		"Without that member too few of the others would answer", codes.Unavailable, 503, Later},
	ReasonUnauthenticated: {"unauthenticated", Stop, "send a token or a certificate that is on the nodes' access list",
		"The caller is not known", codes.Unauthenticated, 401, 0},
	ReasonPermissionDenied: {"permission denied", Stop, "it needs a wider role or prefix on the nodes' access list",
		"The caller may not do this", codes.PermissionDenied, 403, 0},
	ReasonMembersBehind: {"members behind", Stop, "run this release on all nodes, then try again",
		"Some members run a release that does not know this operation", codes.FailedPrecondition, 409, 0},
	ReasonCompacted: {"compacted", Stop, "read again from the start, at the newest revision",
		"The revision is no longer readable", codes.OutOfRange, 410, 0},
	ReasonFutureRevision: {"future revision", Stop, "read at the newest revision, or wait until the store has reached this one",
		"The store has not reached the revision", codes.OutOfRange, 409, 0},
	ReasonResponseTooLarge: {"response too large", Stop, "ask for less at a time",
		"A response may not be that large", codes.InvalidArgument, 400, 0},
	ReasonTxnTooLarge: {"txn too large", Stop, "divide the transaction",
		"The transaction has too many operations", codes.InvalidArgument, 400, 0},
	ReasonRequestKeyReused: {"request key reused", Stop, "draw a new key for each request",
		"The request key was used for another request", codes.FailedPrecondition, 409, 0},
	ReasonRequestKeysFull: {"request keys full", BackOff, "write in a session, or try again later",
		"The store remembers as many request keys as it may", codes.ResourceExhausted, 507, Later},
	ReasonLeaseNotFound: {"lease not found", Stop, "if it is still needed, grant a new lease and put its keys again",
		"There is no such lease", codes.NotFound, 404, 0},
	ReasonLeaseExists: {"lease exists", Stop, "let the store choose the number",
		"A lease with this number exists", codes.AlreadyExists, 409, 0},
	ReasonLeasesFull: {"leases full", Stop, "revoke leases, or try again when some have ended",
		"The store has as many leases as it may", codes.ResourceExhausted, 507, Later},
	ReasonWatchersFull: {"watchers full", Elsewhere, "end watches, or watch a range instead of many keys",
		"This node has as many watchers as it may", codes.ResourceExhausted, 429, Soon},
	ReasonKeyNotFound: {"key not found", Stop, "put the key with a value and a lease first",
		"The key whose value or lease is to be kept does not exist", codes.FailedPrecondition, 404, 0},
	ReasonOtherCluster: {"other cluster", Stop, "read the keys again, and begin a new watch",
		"The watch began on another cluster", codes.FailedPrecondition, 409, 0},

	ReasonUnreachable: {Name: "unreachable", Next: Elsewhere, Advice: "check that the nodes run and that the addresses are their gRPC addresses"},
	ReasonNoAnswer:    {Name: "no answer", Next: Elsewhere, Advice: "check that a majority of the nodes runs, then try again"},
	ReasonTooMany:     {Name: "too many operations", Next: Stop, Advice: "send less at a time, or try again later"},
	ReasonClosed:      {Name: "client closed", Next: Stop, Advice: "make a new client"},
	ReasonUnsupported: {Name: "unsupported", Next: Stop, Advice: "check the server's version"},
	ReasonDamaged:     {Name: "damaged", Advice: "take the backup from another node"},
}

// Definition returns what follows from the reason; its Name is empty for a number that is none.
func (r Reason) Definition() *Definition {
	if int(r) < len(definitions) {
		return &definitions[r]
	}
	return &definitions[ReasonsEnd]
}

func (r Reason) String() string {
	if d := r.Definition(); d.Name != "" {
		return d.Name
	}
	return "undefined"
}

// Next is what a client does after an attempt that was refused for the reason.
func (r Reason) Next() Next { return r.Definition().Next }

// Label is the reason's name in metrics, and in capitals in the API.
func (r Reason) Label() string { return strings.ReplaceAll(r.String(), " ", "_") }

// InAPI says that a node can answer with the reason.
func (r Reason) InAPI() bool { return r > ReasonNone && r < ReasonsEnd }
