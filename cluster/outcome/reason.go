package outcome

import (
	"strings"
	"time"

	"google.golang.org/grpc/codes"
)

// Reason is why a request is not done, as a client sees it. The numbers below 128 are those of
// kvpb.Reason.
type Reason uint8

// The comment of each reason is its explanation in docs/api.md, which is generated.
const (
	ReasonNone Reason = iota
	// The node is a follower, and does not serve or forward this request. Send it to the leader
	// that the error names, or else to another node.
	ReasonNotLeader
	// The node knows no leader, leadership is being transferred, the node is still loading its
	// state, or its disk hangs. Retry at another node. If the error persists, check that a majority
	// of the nodes runs.
	ReasonNoLeader
	// The node gets more calls than it can serve, or is near its memory limit. The error names the
	// limit. Retry after the suggested delay, and send less at a time.
	ReasonOverloaded
	// The data has reached `kv.data-bytes-max`. Delete keys, or give the nodes more memory.
	ReasonDataFull
	// The free disk space is below `storage.disk-reserve`, or the disk has no free inodes;
	// `lockstep status` shows which. Enlarge the disk, or delete keys and run
	// `lockstep kv compact`.
	ReasonDiskFull
	// The request is malformed. The error states what to correct.
	ReasonInvalid
	// The session was closed, was dropped as the least recently used one, or never existed. Open a
	// new one. If this request was a retry, the outcome of the earlier attempt is unknown.
	ReasonSessionExpired
	// The client has acknowledged this sequence number, so the store no longer has its result.
	// Ignore the error for a late copy of an old write. Use a new number for a new write.
	ReasonSequenceAcknowledged
	// The session has too many unacknowledged writes. Acknowledge their results, and retry.
	ReasonSequenceOutOfWindow
	// The sequence number was already used for a different write. Give each write its own number,
	// and don't share a session between clients.
	ReasonSequenceReused
	// The node is shutting down. Retry at another node.
	ReasonStopping
	// The leader changed, and the new leader's log does not contain the write. Retry.
	ReasonSuperseded
	// The node passed the write on, but did not learn whether it was committed. The write may still
	// take effect later. If it has a session or a request key, send it again unchanged. Otherwise
	// read the key to see whether it has taken effect so far, or repeat the write only with a
	// condition on the mod revision.
	ReasonOutcomeUnknown
	// There is no such member, or the change is not possible with the current members. Check
	// `lockstep member list`, and correct the request. Only gRPC can change members.
	ReasonMembership
	// The deadline passed before a write reached the log, or before a majority confirmed a read.
	// Retry after a short delay.
	ReasonDeadline
	// The learner that you want to promote has not caught up. Retry after a few seconds.
	ReasonLearnerBehind
	// Without the member that you want to remove or replace, too few members would respond to form
	// a quorum. First bring a member back, or remove one that is down.
	ReasonQuorumAtRisk
	// The request has no token or certificate that is on the node's access list. Send one that is.
	// If the request has the header `Lockstep-Token`, the HTTP status is 403.
	ReasonUnauthenticated
	// The caller's role or key prefixes do not permit the request. Narrow the request, or change
	// the caller's entry in the access list. On HTTP, `caller` shows that entry.
	ReasonPermissionDenied
	// The request needs a later format version than the cluster has. Start all nodes, finish the
	// upgrade of all nodes, and retry.
	ReasonMembersBehind
	// The revision has left the history, which now begins at `oldest_revision`. Read the keys again
	// at the current revision. To continue a watch, watch from that revision plus one.
	ReasonCompacted
	// The store has only reached `newest_revision`. Read at that revision, or retry later.
	ReasonFutureRevision
	// A `Range` call on gRPC asked for a page above `response_bytes_max`. Ask for less.
	ReasonResponseTooLarge
	// The transaction has more compares and operations than `kv.txn-operations-max`, is nested too
	// deeply, or has too many bytes. Split it, or raise that limit with `lockstep kv limits`.
	ReasonTxnTooLarge
	// The request key was already used for a different request. Use a new key for each write.
	ReasonRequestKeyReused
	// The store has reached its limit on request keys. Retry after a delay, write in a session
	// instead, or raise the limit with `lockstep kv limits`.
	ReasonRequestKeysFull
	// The lease has expired, was revoked, or was never granted. Its keys are gone. Grant a new
	// lease, and write the keys again.
	ReasonLeaseNotFound
	// A lease with the requested id exists. If this request was a retry, the earlier attempt has
	// probably granted it. Otherwise choose another id, or let the store choose one.
	ReasonLeaseExists
	// The store has reached its limit on leases. Revoke some, retry when some have expired, or
	// raise the limit with `lockstep kv limits`.
	ReasonLeasesFull
	// The node has reached `server.watchers-max`, or the watches' share of its memory. Watch on
	// another node, or watch one range instead of many keys.
	ReasonWatchersFull
	// A put in a transaction asked to keep the value or lease of an absent key. Write it first.
	ReasonKeyNotFound
	// The watch began on another cluster, usually a deleted one with the same addresses. List the
	// keys again, and start a new watch. A restored cluster reports `compacted` instead.
	ReasonOtherCluster

	ReasonsEnd // one above the API's highest reason
)

// These reasons arise in the client, and are not part of the API.
const (
	ReasonUnreachable Reason = iota + 128 // no connection: nothing was sent
	ReasonNoAnswer                        // sent, but the connection broke or the deadline passed
	ReasonTooMany                         // too many operations are queued in the client
	ReasonClosed                          // the client is closed
	ReasonUnsupported                     // the node does not offer the call
	ReasonDamaged                         // the node's snapshot is damaged, so the backup failed
)

// Next is what a client should do after a refusal.
type Next uint8

const (
	Again     Next = iota
	Elsewhere      // try another node
	BackOff        // wait first: an immediate retry would only add load
	Stop           // give up: a retry would fail in the same way
)

// These are the delays after which servers ask clients to retry.
const (
	Soon  = 100 * time.Millisecond // a retry may find a shorter queue or the new leader
	Later = 5 * time.Second        // an operator or a client must act first
)

// Definition describes how a reason is reported and handled.
type Definition struct {
	// Name appears in the client's errors and, with other separators, in the API, in metrics and in
	// HTTP problem types.
	Name       string
	Next       Next          // what the client should do after the refusal
	Advice     string        // the hint in the client's error message
	Title      string        // the gRPC status message and the HTTP problem's title
	Code       codes.Code    // the gRPC status code
	Status     int           // the HTTP status code
	RetryAfter time.Duration // the suggested delay; 0 if a retry is useless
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
	ReasonLearnerBehind: {"learner behind", BackOff,
		"wait until the learner has caught up (see the status of the leader), then try again",
		"The learner has not caught up", codes.Unavailable, 503, Later},
	ReasonQuorumAtRisk: {"quorum at risk", BackOff, "bring another member back first, or remove one that is down",
		"Without that member too few of the others would answer", codes.Unavailable, 503, Later},
	ReasonUnauthenticated: {"unauthenticated", Stop, "send a token or a certificate that is on the nodes' access list",
		"The caller is not known", codes.Unauthenticated, 401, 0},
	ReasonPermissionDenied: {"permission denied", Stop, "it needs a wider role or prefix on the nodes' access list",
		"The caller may not do this", codes.PermissionDenied, 403, 0},
	ReasonMembersBehind: {"members behind", Stop, "start and upgrade all nodes, then try again",
		"The cluster has not switched to the format version of this operation", codes.FailedPrecondition, 409, 0},
	ReasonCompacted: {"compacted", Stop, "read again from the start, at the newest revision",
		"The revision is no longer readable", codes.OutOfRange, 410, 0},
	ReasonFutureRevision: {"future revision", Stop,
		"read at the newest revision, or wait until the store has reached this one",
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

	ReasonUnreachable: {Name: "unreachable", Next: Elsewhere,
		Advice: "check that the nodes run and that the addresses are their gRPC addresses"},
	ReasonNoAnswer: {Name: "no answer", Next: Elsewhere,
		Advice: "check that a majority of the nodes runs, then try again"},
	ReasonTooMany:     {Name: "too many operations", Next: Stop, Advice: "send less at a time, or try again later"},
	ReasonClosed:      {Name: "client closed", Next: Stop, Advice: "make a new client"},
	ReasonUnsupported: {Name: "unsupported", Next: Stop, Advice: "upgrade all nodes, then try again"},
	ReasonDamaged:     {Name: "damaged", Advice: "take the backup from another node"},
}

// Definition returns the reason's entry in the definitions table. The entry's Name is empty for an
// undefined reason.
func (r Reason) Definition() *Definition {
	if int(r) < len(definitions) {
		return &definitions[r]
	}
	return &definitions[ReasonsEnd]
}

// String returns the reason in words, for logs and messages.
func (r Reason) String() string {
	if d := r.Definition(); d.Name != "" {
		return d.Name
	}
	return "undefined"
}

// Next returns what a client should do after a refusal for this reason.
func (r Reason) Next() Next { return r.Definition().Next }

// Label returns the reason's name in metrics. The API uses the same name in capitals.
func (r Reason) Label() string { return strings.ReplaceAll(r.String(), " ", "_") }

// InAPI reports whether a node can send the reason to a client.
func (r Reason) InAPI() bool { return r > ReasonNone && r < ReasonsEnd }
