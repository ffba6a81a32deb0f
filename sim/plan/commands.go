package plan

import (
	"fmt"
	"slices"
)

// Form is the kind of request that an operation with the action Command sends. The simulator draws
// the request's fields from Operation.Seed, within the grammar that Commands enables.
type Form string

// The forms.
const (
	PutForm    Form = "put"
	DeleteForm Form = "delete"
	TxnForm    Form = "txn"
	GetForm    Form = "get"
	RangeForm  Form = "range"
	// RepeatForm sends an earlier write again under its request key or sequence number, or sends
	// another write under them.
	RepeatForm    Form = "repeat"
	GrantForm     Form = "grant"
	KeepAliveForm Form = "keep-alive"
	RevokeForm    Form = "revoke"
	LeasesForm    Form = "leases" // lists the leases and their keys at one node
	OpenForm      Form = "open-session"
	CloseForm     Form = "close-session"
	CompactForm   Form = "compact"
	LimitsForm    Form = "set-limits"
	MemoryForm    Form = "set-memory"
	UpgradeForm   Form = "upgrade"
	InvalidForm   Form = "invalid"   // breaks one rule of validation
	LargeTxnForm  Form = "large-txn" // a transaction at a bound on its depth or size

	// These forms are transactions on all keys of Bulk, or without those on all keys of Commands.
	KeepValues  Form = "keep-values"   // puts existing keys and keeps their values
	CompareAll  Form = "compare-all"   // compares all keys and puts one
	FirstKey    Form = "first-key"     // reads the first key
	DeleteMost  Form = "delete-most"   // deletes all keys except the last few
	ListAndSwap Form = "list-and-swap" // reads keys, and puts one with its previous value
)

// Forms lists all forms.
var Forms = []Form{
	PutForm, DeleteForm, TxnForm, GetForm, RangeForm, RepeatForm, GrantForm, KeepAliveForm, RevokeForm, LeasesForm,
	OpenForm, CloseForm, CompactForm, LimitsForm, MemoryForm, UpgradeForm, InvalidForm, LargeTxnForm, KeepValues,
	CompareAll, FirstKey, DeleteMost, ListAndSwap,
}

// Commands selects the optional parts of the grammar that operations with the action Command use.
// With the zero value they are plain writes and reads of one key.
type Commands struct {
	Keys int `yaml:"keys,omitempty"` // the number of keys; 0 means 1
	// Operations is the most operations in a branch of a transaction; 0 means 2.
	Operations int `yaml:"operations,omitempty"`
	// ValueBytes is the size of one value in four. The others have a few bytes.
	ValueBytes int `yaml:"value_bytes,omitempty"`

	Conditions    bool `yaml:"conditions,omitempty"`     // conditions and compares
	Ranges        bool `yaml:"ranges,omitempty"`         // ranges of keys instead of one key
	RangeOptions  bool `yaml:"range_options,omitempty"`  // limits, reverse, keys only, count only
	Past          bool `yaml:"past,omitempty"`           // reads at a given revision
	Nesting       bool `yaml:"nesting,omitempty"`        // nested transactions
	Previous      bool `yaml:"previous,omitempty"`       // writes return previous values
	Keep          bool `yaml:"keep,omitempty"`           // puts keep the value or the lease
	Leases        bool `yaml:"leases,omitempty"`         // puts and compares name leases
	PrivateLeases bool `yaml:"private_leases,omitempty"` // puts have a time to live
	RequestKeys   bool `yaml:"request_keys,omitempty"`
	// Sequences makes writes choose their own sequence numbers, also wrong ones, in the sessions
	// that OpenForm has opened.
	Sequences bool `yaml:"sequences,omitempty"`
	EdgeKeys  bool `yaml:"edge_keys,omitempty"` // the highest keys, and long ones
	BulkKeys  bool `yaml:"bulk_keys,omitempty"` // the keys of Bulk
}

// The limits of a valid Commands.
const (
	CommandKeysMax       = 1000
	CommandOperationsMax = 64
)

func (c *Commands) validate() error {
	switch {
	case c.Keys < 0 || c.Keys > CommandKeysMax:
		return fmt.Errorf("commands: %d keys; 0 to %d", c.Keys, CommandKeysMax)
	case c.Operations < 0 || c.Operations > CommandOperationsMax:
		return fmt.Errorf("commands: %d operations; 0 to %d", c.Operations, CommandOperationsMax)
	case c.ValueBytes < 0 || c.ValueBytes > ValueBytesMax:
		return fmt.Errorf("commands: value_bytes %d; 0 to %d", c.ValueBytes, ValueBytesMax)
	}
	return nil
}

func (f Form) validate() error {
	if !slices.Contains(Forms, f) {
		return fmt.Errorf("form %q; one of %v", f, Forms)
	}
	return nil
}
