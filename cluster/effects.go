package cluster

import (
	"fmt"

	"github.com/lockstepdb/lockstep/kv"
	"go.etcd.io/raft/v3/raftpb"
)

// Effects lists what the driver must do after a Step. The slices are valid until the next Step. The
// values that they point to belong to the driver, except for log entries, which are shared and
// immutable.
type Effects struct {
	// Appends must be written to the log in order. The driver may call Step again while they are
	// being written.
	Appends []Append
	// Messages may be sent at once, without waiting for Appends. A MsgSnap carries no data: the
	// driver first streams the snapshot file of its index to the peer.
	Messages []*raftpb.Message
	// Replies answer requests, each exactly once. For a read that is Done, the driver may now read
	// from the machine.
	Replies []Reply
	// Snapshot, if not nil, is a frozen state to write to a file. The driver reports the result
	// with EventSnapshotSaved.
	Snapshot *kv.Snapshot
	// Backup, if not nil, is the frozen state without its history, for the EventBackup with
	// BackupID. It must not be saved as a snapshot of the node. The driver reports the end with
	// EventBackupWritten.
	Backup   *kv.Snapshot
	BackupID uint64
	// Compact, when above 0, allows the log to drop all entries up to and including this index.
	Compact uint64
	// LogRead, if not nil, asks for entries from the log on disk. The driver reads them outside the
	// event loop, and always reports EventLogRead.
	LogRead *LogRead
	// Install, if its Index is not zero, asks the driver to build the state machine from a received
	// snapshot, whose mark (index and term) is already durable in the log. The old machine now
	// belongs to the driver, which aborts any snapshot that is being saved from it, releases it,
	// builds the new one, and reports EventSnapshotInstalled. A later Install replaces an earlier
	// one.
	Install SnapshotMark
	// Machine is set when the state machine was replaced by a received snapshot's.
	Machine *kv.Machine
	// Members is set when the membership changed, so that the driver can update its peer
	// connections.
	Members *Membership
	// Role is set when leader, term or role changed.
	Role *Role
	// More asks for another Step soon, even without events, because this Step reached a bound on
	// its work.
	More bool
	// WakeNanos, if above 0, asks for another Step with an EventTick after that time, even without
	// other events. Each Step replaces the request of the one before.
	WakeNanos int64
	// Fatal means that the node cannot continue. The driver must stop at once and report the error.
	Fatal error
}

// Append is one write to the log. The driver makes it durable and reports EventPersisted with its
// ID.
type Append struct {
	ID uint64
	// HardState is to be written when its Term is not zero.
	HardState HardState
	// Entries follow the log's last entry, or replace its tail from the first one's index on.
	Entries []*raftpb.Entry
	// Snapshot, if its Index is not zero, is a received snapshot whose file is already durable. The
	// log restarts after it, and all existing entries are discarded, both before and after its
	// index. The Entries of the same Append follow the snapshot.
	Snapshot SnapshotMark
	// Sync requires an fsync before EventPersisted. Without it the write may be lost in a crash.
	Sync bool
	// Lost means that the log ends before HardState.Commit, because acknowledged entries are gone
	// (see LostEntriesError). The hard state must be written anyway, so that every later recovery
	// rejects the log.
	Lost bool
}

// Takes reports whether the node accepted the received snapshot s in this Step, that is, whether
// one of the Appends records that snapshot's index and term in the log.
func (e *Effects) Takes(s *Staged) bool {
	for i := range e.Appends {
		if e.Appends[i].Snapshot == (SnapshotMark{Index: s.Meta.Index, Term: s.Meta.Term}) {
			return true
		}
	}
	return false
}

// HardState is raftpb.HardState as a plain value.
type HardState struct{ Term, Vote, Commit uint64 }

// SnapshotMark identifies a snapshot by the index and term of its last entry.
type SnapshotMark struct{ Index, Term uint64 }

// Reply is the node's answer to a request.
type Reply struct {
	ID      uint64
	Outcome Outcome
	Reason  Reason
	Leader  uint64 // 0 when not known
	// Index is a log index. For a read that is Done, the state machine has applied the log at least
	// up to it. For a write, it is the index of the write's log entry.
	Index  uint64
	Result kv.Result // the result of a proposal that is Done
	// Txn is the response of a transaction: the keys that it read, and the previous values of those
	// that it changed. It is nil for other commands, and if this node does not have the response.
	Txn *kv.TxnResponse
}

// Role is a node's Raft state and term, and the leader that it knows.
type Role struct {
	State  State
	Term   uint64
	Leader uint64 // 0: none known
}

// State is a node's Raft state: follower, candidate, leader and so on.
type State uint8

const (
	Follower State = iota
	Candidate
	PreCandidate
	Leader
	Learner
)

var stateNames = [...]string{
	Follower: "follower", Candidate: "candidate", PreCandidate: "pre-candidate", Leader: "leader", Learner: "learner",
}

// String returns the state in words, for logs and messages.
func (s State) String() string {
	if int(s) < len(stateNames) {
		return stateNames[s]
	}
	return fmt.Sprintf("state %d", uint8(s))
}
