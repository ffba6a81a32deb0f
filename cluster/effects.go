package cluster

import (
	"github.com/lockstepdb/lockstep/kv"
	"go.etcd.io/raft/v3/raftpb"
)

// Effects is what the driver does after a Step. Slices are valid until the next Step. What they point to belongs to the driver,
// except entries, which never change.
type Effects struct {
	// Appends go to the log in order. They may be written while the node is stepped on.
	Appends []Append
	// Messages may leave now, in any order relative to Appends. Each message belongs to the driver.
	// A MsgSnap carries no data: the driver streams the snapshot file of its index to the peer first.
	Messages []*raftpb.Message
	// Replies answer requests, each exactly once. A read that is Done may now be read from the machine.
	Replies []Reply
	// Snapshot, when not nil, asks for the frozen state to be written to a file; EventSnapshotSaved answers it.
	Snapshot *kv.Snapshot
	// Backup, when not nil, is the frozen state without its history, for the EventBackup with
	// BackupID. It must not become a snapshot of the node. EventBackupWritten answers it.
	Backup   *kv.Snapshot
	BackupID uint64
	// Compact, when above 0, allows the log to drop all entries up to and including this index.
	Compact uint64
	// Install, when its Index is not zero, asks for the machine of this snapshot, whose mark is durable. The old machine is the driver's now: it ends
	// a snapshot that is being saved from it, releases it, and then builds the new one (EventSnapshotInstalled). A later Install replaces an earlier one.
	Install SnapshotMark
	// Machine is set when the state machine was replaced by a received snapshot's.
	Machine *kv.Machine
	// Members is set when the membership changed: whom to connect to.
	Members *Membership
	// Role is set when leader, term or role changed.
	Role *Role
	// More asks for another Step soon, also without events: a bound on the work of one Step was reached.
	More bool
	// Fatal says that the node cannot continue: the driver stops at once and shows the error.
	Fatal error
}

// Append is one write to the log. The driver makes it durable and reports EventPersisted with its ID.
type Append struct {
	ID uint64
	// HardState is to be written when its Term is not zero.
	HardState HardState
	// Entries follow the log's last entry, or replace its tail from the first one's index on.
	Entries []*raftpb.Entry
	// Snapshot, when Index is not zero: the log now starts behind this snapshot (whose file is durable already), and every
	// earlier entry and every entry after it is void. Entries of the same Append come after it.
	Snapshot SnapshotMark
	// Sync says that the write must be durable before EventPersisted. Otherwise it may be lost in a crash.
	Sync bool
	// Lost says that the log ends before HardState.Commit, since acknowledged entries are gone (see LostEntriesError). The hard state is written
	// all the same: every later recovery refuses the log because of it.
	Lost bool
}

// Takes says that the node accepted a received snapshot in this Step: its mark is among the Appends.
func (e *Effects) Takes(s *Staged) bool {
	for i := range e.Appends {
		if e.Appends[i].Snapshot == (SnapshotMark{Index: s.Meta.Index, Term: s.Meta.Term}) {
			return true
		}
	}
	return false
}

// HardState is raft's, as a value.
type HardState struct{ Term, Vote, Commit uint64 }

// SnapshotMark names a snapshot.
type SnapshotMark struct{ Index, Term uint64 }

// Reply answers a request.
type Reply struct {
	ID      uint64
	Outcome Outcome
	Reason  Reason
	Leader  uint64    // 0 when not known
	Index   uint64    // of a read that is Done: the index that is applied at least; of a proposal: its entry's
	Result  kv.Result // of a proposal that is Done
	// Txn has what a transaction read and replaced; nil: this node does not know it, or it was no transaction.
	Txn *kv.TxnResponse
	// Behind names the members that must run a later release before the request can be taken (ReasonMembersBehind).
	Behind []uint64
}

// Role is who leads, as this node knows it.
type Role struct {
	State  State
	Term   uint64
	Leader uint64 // 0: none known
}

// State is the node's part in its term.
type State uint8

const (
	Follower State = iota
	Candidate
	PreCandidate
	Leader
	Learner
)
