package policy

// Action is what the caller must do next for an operation.
type Action uint8

const (
	// Nothing means that the event changed nothing, for example a late answer to an earlier
	// attempt.
	Nothing Action = iota
	// Send asks the caller to send the operation to Node, with Session, Sequence and Acknowledged,
	// and to call Answered with Attempt. If no answer has arrived by At, or by the later time that
	// AttemptEnd returns then, call Answered with LostAnswer. Call Expired instead if the
	// operation's deadline has passed.
	Send
	// Open is like Send, but the request opens a session with Nonce. The Answer must have the new
	// Session and its Window.
	Open
	// Wait asks the caller to wait until At, and then to call Wake.
	Wait
	// Park asks the caller to wait until Ready returns the operation, and then to call Wake. Call
	// Expired if the deadline passes first.
	Park
	// Finish ends the operation. The caller reports Outcome and Reason to its user.
	Finish
)

// Decision is the policy's instruction for an operation. The documentation of each Action says
// which fields apply.
type Decision struct {
	Action  Action
	Node    int
	Attempt uint32 // with Finish: the number of attempts made
	At      int64  // when a Wait ends or an attempt times out; 0 means never
	// Probe asks the caller to poll the node for its leader during the attempt, and to report the
	// responses in Traffic.ProbedAt.
	Probe bool

	Session, Sequence, Acknowledged uint64
	Nonce                           [NonceBytes]byte

	Outcome Outcome
	Reason  Reason
	// Late is true if the operation ran out of time. Reason is then what kept it from succeeding
	// before the deadline.
	Late bool
}
