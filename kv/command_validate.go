package kv

import "fmt"

// Validate returns an *InvalidError if the command must not be proposed. Apply checks the same
// rules, and gives such a command the status Invalid. Zero fields of o take their defaults.
func (c *Command) Validate(o *Options) error {
	effective := o.WithDefaults()
	switch why := c.check(&effective, TxnOperationsLimit); why {
	case nil:
		return nil
	case invalidTxn:
		return c.Txn.Validate(o, TxnOperationsLimit) // for a more detailed error
	default:
		return &InvalidError{why.field, why.explain(&effective)}
	}
}

// validationError describes an invalid field. All values are preallocated, so that Apply validates
// commands without allocating.
type validationError struct{ field, reason string }

// explain returns the reason. For a configurable limit it includes the limit's value and setting.
func (f *validationError) explain(o *Options) string {
	switch f {
	case invalidKeyLong, invalidEndLong:
		return KeyTooLong(o.KeyBytesMax)
	case invalidValueLong:
		return ValueTooLong(o.ValueBytesMax)
	}
	return f.reason
}

var (
	invalidKind         = &validationError{"Kind", "unknown kind of command"}
	invalidKeyEmpty     = &validationError{"Key", "empty"}
	invalidKeyLong      = &validationError{"Key", "too long"}
	invalidKeyUnused    = &validationError{"Key", "set on a command that takes none"}
	invalidValueLong    = &validationError{"Value", "too long"}
	invalidValueUnused  = &validationError{"Value", "set on a command that takes none"}
	invalidCondition    = &validationError{"Condition", "unknown condition"}
	invalidConditionUse = &validationError{"Condition", "set on a command that takes none"}
	invalidRevision     = &validationError{"ConditionRevision", "zero, which no key has"}
	invalidRevisionUse  = &validationError{
		"ConditionRevision", "set without the condition that the revision equals it",
	}
	invalidNonce         = &validationError{"Nonce", "set on a command that opens no session"}
	invalidSession       = &validationError{"Session", "zero in the closing of a session"}
	invalidSessionUse    = &validationError{"Session", "set on a command that takes none"}
	invalidSessionAlone  = &validationError{"Sequence", "zero within a session"}
	invalidSequenceAlone = &validationError{"Session", "zero with a sequence number or an acknowledgement"}
	invalidSequence      = &validationError{"Sequence", fmt.Sprintf("above %d", uint64(SequenceMax))}
	invalidAcknowledged  = &validationError{
		"Acknowledged", "above the sequence number, so that it would refuse its own command",
	}
	invalidRequestKey    = &validationError{"RequestKey", fmt.Sprintf("longer than %d bytes", RequestKeyBytesMax)}
	invalidRequestKeyUse = &validationError{"RequestKey", "set within a session, or on a command that takes none"}
	invalidTxn           = &validationError{"Txn", "not valid"}
	invalidTxnUse        = &validationError{"Txn", "set on a command other than a transaction"}
	invalidCompact       = &validationError{"Revision", "zero in a compaction"}
	invalidCompactUse    = &validationError{"Revision", "set on a command other than a compaction"}
	invalidLimits        = &validationError{"Limits", "missing"}
	invalidLimitsUse     = &validationError{"Limits", "set on a command that takes none"}
)

// check validates the command. operationsMax is the limit on the operations of a transaction.
func (c *Command) check(o *Options, operationsMax int) *validationError {
	if why := c.checkNewerFields(); why != nil {
		return why
	}
	switch c.Kind {
	case Put, Delete:
		return c.checkWrite(o)
	case OpenSession, CloseSession, Compact, GrantLease, KeepAlive, RevokeLease:
		return c.checkKeyless()
	case Transaction:
		if why := c.checkKeyless(); why != nil {
			return why
		}
		if c.Txn.check(o, operationsMax) != nil {
			return invalidTxn
		}
		return nil
	case Upgrade, SetLimits:
		if why := c.checkKeyless(); why != nil {
			return why
		}
		return c.Limits.check(c.Version)
	case SetMemory:
		if *c.Limits != (Limits{MemoryBytes: c.Limits.MemoryBytes}) {
			return invalidLimitsUse
		}
		return c.checkKeyless()
	default:
		return invalidKind
	}
}

// checkNewerFields validates the fields that were added after batch version 1.
func (c *Command) checkNewerFields() *validationError {
	switch {
	case len(c.RequestKey) > RequestKeyBytesMax:
		return invalidRequestKey
	case len(c.RequestKey) > 0 && (c.Session != 0 || c.Kind != Put && c.Kind != Delete && c.Kind != Transaction):
		return invalidRequestKeyUse
	case c.Txn != nil && c.Kind != Transaction:
		return invalidTxnUse
	case (c.Revision != 0) != (c.Kind == Compact):
		if c.Kind == Compact {
			return invalidCompact
		}
		return invalidCompactUse
	case (c.Limits != nil) != (c.Kind == Upgrade || c.Kind == SetLimits || c.Kind == SetMemory):
		if c.Limits == nil {
			return invalidLimits
		}
		return invalidLimitsUse
	}
	return c.checkLease()
}

// checkWrite validates a Put or a Delete.
func (c *Command) checkWrite(o *Options) *validationError {
	switch {
	case len(c.Key) == 0:
		return invalidKeyEmpty
	case len(c.Key) > o.KeyBytesMax:
		return invalidKeyLong
	case len(c.Value) > o.ValueBytesMax:
		return invalidValueLong
	case c.Kind == Delete && len(c.Value) > 0:
		return invalidValueUnused
	case c.Condition > RevisionEquals:
		return invalidCondition
	case c.Condition == RevisionEquals && c.ConditionRevision == 0:
		return invalidRevision
	case c.Condition != RevisionEquals && c.ConditionRevision != 0:
		return invalidRevisionUse
	case c.Nonce != [NonceBytes]byte{}:
		return invalidNonce
	}
	return c.checkSequence()
}

// checkSequence validates Session, Sequence and Acknowledged.
func (c *Command) checkSequence() *validationError {
	switch {
	case c.Session == 0 && (c.Sequence != 0 || c.Acknowledged != 0):
		return invalidSequenceAlone
	case c.Session != 0 && c.Sequence == 0:
		return invalidSessionAlone
	case c.Acknowledged > c.Sequence:
		return invalidAcknowledged
	case c.Sequence > SequenceMax:
		return invalidSequence
	}
	return nil
}

// checkKeyless validates a command whose kind takes no Key.
func (c *Command) checkKeyless() *validationError {
	switch {
	case len(c.Key) > 0:
		return invalidKeyUnused
	case len(c.Value) > 0:
		return invalidValueUnused
	case c.Condition != Always:
		return invalidConditionUse
	case c.ConditionRevision != 0:
		return invalidRevisionUse
	case c.Kind == CloseSession && c.Session == 0:
		return invalidSession
	case c.Kind != OpenSession && c.Nonce != [NonceBytes]byte{}:
		return invalidNonce
	case c.Kind == Transaction:
		return c.checkSequence()
	case c.Kind != CloseSession && (c.Session != 0 || c.Sequence != 0 || c.Acknowledged != 0):
		return invalidSessionUse
	}
	return nil
}
