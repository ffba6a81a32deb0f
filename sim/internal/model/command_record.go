package model

import (
	"github.com/lockstepdb/lockstep/kv"
)

// commandID identifies a command by its contents, the node that proposed it, and that node's epoch
// (the count of its starts).
type commandID struct {
	node, epoch       uint64
	kind              kv.CommandKind
	condition         kv.Condition
	conditionRevision uint64
	session, sequence uint64
	nonce             [kv.NonceBytes]byte
	key, value        string
	newer             string // the encoded fields that later command formats added
}

// CommandRecord counts how often a command was proposed and refused, and holds the result of each
// application.
type CommandRecord struct {
	id                commandID
	Proposed, refused int
	results           []application
}

// application is what one occurrence of a command in the log resulted in.
type application struct {
	result   kv.Result
	response *txnResponse // nil unless the command is a transaction that has taken effect
	floor    uint64       // the oldest readable revision at that time
}

// Record returns the CommandRecord of command c as proposed by a node in an epoch (the count of
// that node's starts), and creates it if necessary. The commandID literal is repeated on purpose:
// inside a map lookup the compiler converts the byte slices to strings without allocating.
func (st *Store) Record(node, epoch uint64, c *kv.Command) *CommandRecord {
	rest := encodeNewerFields(c)
	f := st.records[commandID{
		node: node, epoch: epoch, kind: c.Kind, condition: c.Condition, conditionRevision: c.ConditionRevision,
		session: c.Session, sequence: c.Sequence, nonce: c.Nonce, key: string(c.Key),
		value: string(c.Value), newer: rest,
	}]
	if f == nil {
		f = &CommandRecord{id: commandID{
			node: node, epoch: epoch, kind: c.Kind, condition: c.Condition, conditionRevision: c.ConditionRevision,
			session: c.Session, sequence: c.Sequence, nonce: c.Nonce, key: string(c.Key),
			value: string(c.Value), newer: rest,
		}}
		st.records[f.id] = f
	}
	return f
}

// CheckRefusal records that a node refused the command, and thereby promised that this proposal
// never takes effect. It describes the violation if the log so far holds the command too often for
// that, and otherwise returns "".
func (f *CommandRecord) CheckRefusal() (wrong string) {
	f.refused++
	if f.isInLogTooOften() {
		return "the node refuses it, and it is in the log"
	}
	return ""
}

// IsInLog reports whether the command has been committed.
func (f *CommandRecord) IsInLog() bool { return len(f.results) > 0 }

// MayCommit reports whether one more copy of the command may be committed without contradicting a
// refusal.
func (f *CommandRecord) MayCommit() bool {
	return f.refused == 0 || len(f.results)+f.refused < f.Proposed || f.id.kind == kv.Upgrade
}

// isInLogTooOften reports whether the log holds the command more often than it was proposed and not
// refused. Upgrade commands are exempt, because nodes also propose them without being asked.
func (f *CommandRecord) isInLogTooOften() bool {
	return len(f.results)+f.refused > f.Proposed && f.id.kind != kv.Upgrade
}

// CheckResult checks that a node's result for the command, and its response if the command is a
// transaction, are ones that the model has produced. It describes the violation, or returns "".
func (f *CommandRecord) CheckResult(result kv.Result, response *kv.TxnResponse) (wrong string) {
	if len(f.results) == 0 {
		return "the command is not in the log"
	}
	for _, a := range f.results {
		switch {
		case a.result != result:
			continue
		case a.response != nil:
			wrong = a.response.diff(response, result.Replayed, a.floor)
		case response != nil:
			wrong = differs("the response", response, (*kv.TxnResponse)(nil))
		}
		if wrong == "" {
			return ""
		}
	}
	if wrong == "" {
		wrong = differs("the result", result, f.results[len(f.results)-1].result)
	}
	return wrong
}

// encodeNewerFields encodes the fields that were added after version 1 of the command format. It
// returns "" for a command of version 1.
func encodeNewerFields(c *kv.Command) string {
	if c.BatchVersion() == 1 {
		return ""
	}
	only := kv.Command{Kind: c.Kind, RequestKey: c.RequestKey, Txn: c.Txn, Revision: c.Revision, Limits: c.Limits,
		Lease: c.Lease, TTLMillis: c.TTLMillis, KeepValue: c.KeepValue, KeepLease: c.KeepLease, Version: c.Version,
		KeyTTLMillis: c.KeyTTLMillis}
	buffer := make([]byte, 0, kv.BatchHeaderBytesMax+only.Size())
	return string(kv.AppendBatch(buffer, kv.BatchID{}, []*kv.Command{&only}))
}
