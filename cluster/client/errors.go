package client

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"github.com/lockstepdb/lockstep/cluster/client/policy"
)

// Reason says why a call was refused, or what made its outcome unknown.
type Reason = policy.Reason

// What errors.Is finds in the three typed errors.
var (
	ErrCondition = errors.New("lockstep: condition failed")
	ErrRefused   = errors.New("lockstep: refused, without effect")
	ErrUnknown   = errors.New("lockstep: outcome unknown")
	// ErrCompacted is found in a RefusedError for a revision that is no longer readable; it has the oldest one that is.
	ErrCompacted = errors.New("lockstep: the revision is no longer readable")
	// ErrOtherCluster is found in the RefusedError of a watch whose cluster was set up anew. The
	// revisions that the watch has reported mean nothing in the new cluster.
	ErrOtherCluster = errors.New("lockstep: the watch began on another cluster")
)

// ConditionError says that a conditional write found the key in another state. Nothing was written, for sure. It is
// ErrCondition to errors.Is.
type ConditionError struct {
	Operation string // put or delete
	Exists    bool   // the key exists
	Revision  uint64 // of the store at which the condition was evaluated
	// ModRevision is what the key has, 0 if it does not exist. Only Put sets CreateRevision and Version.
	ModRevision, CreateRevision, Version uint64
}

func (e *ConditionError) Error() string {
	if !e.Exists {
		return fmt.Sprintf("lockstep: %s not done: the key does not exist (store revision %d)", e.Operation, e.Revision)
	}
	return fmt.Sprintf("lockstep: %s not done: the key exists with mod revision %d (store revision %d); read it again and decide anew",
		e.Operation, e.ModRevision, e.Revision)
}

// Is says that it is ErrCondition.
func (e *ConditionError) Is(target error) bool { return target == ErrCondition }

// RefusedError says that a call had no effect and never will have one: it may safely be made again. It is ErrRefused to
// errors.Is; when the time ran out or the context ended it wraps context.DeadlineExceeded or context.Canceled.
type RefusedError struct {
	Operation string
	Reason    Reason
	Node      string // address of the node that said why, or else of the one that was asked last, if any
	Message   string // what that node said
	Attempts  int
	Cause     error // why no further attempt was made, if it was for the context or the deadline
	// OldestRevision is the oldest one that is readable, if the call was refused since its revision is not.
	OldestRevision uint64
}

func (e *RefusedError) Error() string {
	return describe(e.Operation+" refused, nothing was changed", e.Reason, e.Node, e.Message, e.Attempts, e.Cause) + refusedAdvice(e.Reason)
}

// Is says that it is ErrRefused, and ErrCompacted or ErrOtherCluster if that is the reason.
func (e *RefusedError) Is(target error) bool {
	return target == ErrRefused || target == ErrCompacted && e.Reason == policy.ReasonCompacted ||
		target == ErrOtherCluster && e.Reason == policy.ReasonOtherCluster
}

// Unwrap returns Cause.
func (e *RefusedError) Unwrap() error { return e.Cause }

// UnknownError says that a write took effect once, or not at all, or may still do so. It is ErrUnknown to errors.Is; when
// the time ran out or the context ended it wraps context.DeadlineExceeded or context.Canceled.
type UnknownError struct {
	Operation string
	Reason    Reason // what made it unknown first
	Node      string // address of the node that was asked last
	Message   string // what that node said
	Attempts  int
	Cause     error // why no further attempt was made, if it was for the context or the deadline
}

func (e *UnknownError) Error() string {
	advice := "read the key before you write it again"
	switch e.Operation {
	case "grant", "keep-alive", "revoke":
		advice = "it is safe to try again"
	}
	return describe(e.Operation+" has an unknown outcome", e.Reason, e.Node, e.Message, e.Attempts, e.Cause) + ": it may have taken effect; " + advice
}

// Is says that it is ErrUnknown.
func (e *UnknownError) Is(target error) bool { return target == ErrUnknown }

// Unwrap returns Cause.
func (e *UnknownError) Unwrap() error { return e.Cause }

func describe(what string, reason Reason, node, message string, attempts int, cause error) string {
	var b strings.Builder
	fmt.Fprintf(&b, "lockstep: %s: %v", what, reason)
	if message != "" {
		fmt.Fprintf(&b, " (%s)", message)
	}
	var details []string
	if attempts > 1 {
		details = append(details, fmt.Sprintf("%d attempts", attempts))
	}
	if node != "" {
		details = append(details, "last at "+node)
	}
	switch {
	case errors.Is(cause, context.DeadlineExceeded):
		details = append(details, "until the deadline")
	case cause != nil:
		details = append(details, "until the context ended: "+cause.Error())
	}
	if len(details) > 0 {
		fmt.Fprintf(&b, " [%s]", strings.Join(details, ", "))
	}
	return b.String()
}

// refusedAdvice says what to do next.
func refusedAdvice(r Reason) string {
	if advice := r.Definition().Advice; advice != "" {
		return "; " + advice
	}
	return "; try again"
}
