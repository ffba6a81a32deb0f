package kv

import (
	"fmt"
	"math"
)

// CommandKind says what a command does. The numbers are those of kvpb.CommandKind and never change.
type CommandKind uint8

const (
	Put CommandKind = iota + 1
	Delete
	OpenSession
	CloseSession
	// From version 2 of the state on; before, all but Upgrade get the status NeedsUpgrade.
	Transaction
	Compact
	Upgrade
	SetLimits
	// From version 3 of the state on.
	GrantLease
	KeepAlive
	RevokeLease
	// From version 4 of the state on. SetMemory takes Limits, of which only MemoryBytes is set.
	SetMemory
)

// Condition says what must hold of the key for a write to take effect. The numbers are those of kvpb.Condition.
type Condition uint8

const (
	Always Condition = iota
	MustNotExist
	MustExist
	RevisionEquals // the key's mod revision equals Command.ConditionRevision, which is at least 1
)

// NonceBytes is the length of the nonce of an OpenSession command.
const NonceBytes = 16

// RequestKeyBytesMax is the most that Command.RequestKey has.
const RequestKeyBytesMax = 128

// Command is one write, or one change of the session table or of the state's own settings. What it refers to is read, never kept or
// changed. OpenSession takes a Nonce and nothing else; CloseSession takes Session and nothing else, but for Sequence and
// Acknowledged, which it ignores. A Delete has no Value, and only an OpenSession has a Nonce. A Transaction takes Txn in place of Key,
// Value and Condition. Compact takes Revision and nothing else, SetLimits takes Limits, Upgrade takes Limits and Version. GrantLease takes Lease and
// TTLMillis, KeepAlive and RevokeLease take Lease and nothing else.
type Command struct {
	Kind              CommandKind
	Condition         Condition
	ConditionRevision uint64
	Key               []byte
	Value             []byte
	// Session and Sequence are both zero or both set. Every number below Acknowledged is done with: its result may be
	// forgotten and a request that arrives under it later is refused. It is at most Sequence, which is at most SequenceMax.
	Session, Sequence, Acknowledged uint64
	Nonce                           [NonceBytes]byte
	// RequestKey makes a Put, Delete or Transaction without a session take effect once: a repeated request gets the first result.
	// 1..RequestKeyBytesMax bytes, or none.
	RequestKey []byte
	Txn        *Txn
	Revision   uint64 // of Compact: the oldest revision that stays readable
	Limits     *Limits
	Version    uint64 // of Upgrade: that of the state from now on, 2..BatchVersion; 0: 2
	// Lease is what KeepAlive renews and RevokeLease ends, with all its keys. A Put attaches its key to it; with 0 the key belongs to no lease afterwards.
	// GrantLease creates it; with 0 the store chooses an id. 1..LeaseIDMax.
	Lease     uint64
	TTLMillis uint64 // of GrantLease, 1..LeaseMillisMax. A shorter one than Limits.LeaseMillisMin is raised to that
	// KeepValue makes a Put change the key's lease alone, KeepLease its value alone. The key must exist.
	KeepValue, KeepLease bool
	// KeyTTLMillis makes a Put grant a private lease with this time to live, and attach its key.
	// The lease is removed when the key is written again or deleted. From version 4 on.
	KeyTTLMillis uint64
}

// SequenceMax leaves room for a window above the highest number.
const SequenceMax = math.MaxUint64 - SessionWindowLimit

// BatchID names the commands of one entry: the node that proposed them, the epoch of its start, and the number of the
// first within that epoch; the others follow. A pending request is found by it, never by a log index.
type BatchID struct {
	Node, Epoch, Sequence uint64
}

// Status says how a command that was applied came out. "Nothing was done" is to be read as: to no key; the session
// counts as used, and its floor has risen to Acknowledged, also when the number is refused. Only OK and ConditionFailed say that it was evaluated now or,
// with Result.Replayed, at an earlier attempt.
type Status uint8

const (
	OK Status = iota
	ConditionFailed
	SessionExpired       // the session is not in the table; nothing was done
	SequenceAcknowledged // the number is below the acknowledged floor; nothing was done
	SequenceOutOfWindow  // the number is Options.SessionWindow or more above the floor; nothing was done
	SequenceReused       // the number was used for another command; nothing was done
	Invalid              // key or value out of bounds, or fields that do not fit together; nothing was done
	NeedsUpgrade         // the state is of version 1, which does not have the command; nothing was done
	RequestKeyReused     // the request key was used for another command; nothing was done
	RequestKeysFull      // there are Limits.RequestKeys already, and none is forgotten early; nothing was done
	Compacted            // a revision of the command is below Machine.Compacted; nothing was done
	FutureRevision       // a revision of the command is above the store's; nothing was done
	LeaseNotFound        // there is no such lease, or no longer; nothing was done
	LeaseExists          // the id that a GrantLease asks for is in use, see Result.TTLMillis; nothing was done
	LeasesFull           // there are Limits.Leases already, and none ends early; nothing was done
	KeyNotFound          // the value or the lease of a key is to be kept that does not exist; nothing was done
)

// Result is what a command came to. It is a value without pointers, so that the session table can hold many.
type Result struct {
	Status Status
	// Existed: the key existed before.
	Existed bool
	// Replayed: the result is that of an earlier attempt under the same session and sequence.
	Replayed bool
	// Revision is the store's revision at which the command was evaluated, its own effect included.
	Revision uint64
	// Of the key after a put, or as it is when a condition failed (zero when absent). After a delete ModRevision and
	// the others tell what the key had.
	CreateRevision, ModRevision, Version uint64
	// Session is set by OpenSession.
	Session uint64
	// Branch and Changed are set by a Transaction. Bit 0 of Branch says whether its compares held, so that Then took effect; the bits above
	// say it of the nested transactions that took effect, in the order of their operations (Txn.Outcome reads them). Changed is the
	// number of keys that were written or deleted.
	Branch, Changed uint64
	// Lease and TTLMillis are those of the lease that a GrantLease or KeepAlive is about. A RevokeLease sets Changed.
	// A Put with KeyTTLMillis sets Lease alone.
	Lease, TTLMillis uint64
}

// Validate says why a command cannot be proposed (*InvalidError), nil if it can. Apply judges by the same rules, and
// makes Invalid of what this refuses. Zero fields of o count as their defaults.
func (c *Command) Validate(o *Options) error {
	effective := o.WithDefaults()
	switch why := c.check(&effective, TxnOperationsLimit); why {
	case nil:
		return nil
	case invalidTxn:
		return c.Txn.Validate(o, TxnOperationsLimit) // says more
	default:
		return &InvalidError{why.field, why.explain(&effective)}
	}
}

// validationError is a constant reason, so that Apply can judge without allocating.
type validationError struct{ field, reason string }

// explain returns the reason, with the value and the setting of a limit that the options decide.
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
	invalidKind          = &validationError{"Kind", "unknown kind of command"}
	invalidKeyEmpty      = &validationError{"Key", "empty"}
	invalidKeyLong       = &validationError{"Key", "too long"}
	invalidKeyUnused     = &validationError{"Key", "set on a command that takes none"}
	invalidValueLong     = &validationError{"Value", "too long"}
	invalidValueUnused   = &validationError{"Value", "set on a command that takes none"}
	invalidCondition     = &validationError{"Condition", "unknown condition"}
	invalidConditionUse  = &validationError{"Condition", "set on a command that takes none"}
	invalidRevision      = &validationError{"ConditionRevision", "zero, which no key has"}
	invalidRevisionUse   = &validationError{"ConditionRevision", "set without the condition that the revision equals it"}
	invalidNonce         = &validationError{"Nonce", "set on a command that opens no session"}
	invalidSession       = &validationError{"Session", "zero in the closing of a session"}
	invalidSessionUse    = &validationError{"Session", "set on a command that takes none"}
	invalidSessionAlone  = &validationError{"Sequence", "zero within a session"}
	invalidSequenceAlone = &validationError{"Session", "zero with a sequence number or an acknowledgement"}
	invalidSequence      = &validationError{"Sequence", fmt.Sprintf("above %d", uint64(SequenceMax))}
	invalidAcknowledged  = &validationError{"Acknowledged", "above the sequence number, so that it would refuse its own command"}
	invalidRequestKey    = &validationError{"RequestKey", fmt.Sprintf("longer than %d bytes", RequestKeyBytesMax)}
	invalidRequestKeyUse = &validationError{"RequestKey", "set within a session, or on a command that takes none"}
	invalidTxn           = &validationError{"Txn", "not valid"}
	invalidTxnUse        = &validationError{"Txn", "set on a command other than a transaction"}
	invalidCompact       = &validationError{"Revision", "zero in a compaction"}
	invalidCompactUse    = &validationError{"Revision", "set on a command other than a compaction"}
	invalidLimits        = &validationError{"Limits", "missing"}
	invalidLimitsUse     = &validationError{"Limits", "set on a command that takes none"}
)

// check judges by the limit on operations of a transaction, too.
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

// checkNewerFields checks the fields that later versions than the first added.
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

// checkKeyless checks the fields of a command that is about no single key.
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
