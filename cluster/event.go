package cluster

import (
	"github.com/lockstepdb/lockstep/kv"
	"go.etcd.io/raft/v3/raftpb"
)

// EventKind says what happened. Numbers are part of the stable encoding and never change.
type EventKind uint8

const (
	EventTick               EventKind = iota + 1 // Now, Wall: time passed
	EventReceive                                 // Message (and Staged for a MsgSnap): a peer's message arrived
	EventPersisted                               // ID: the append, and all before it, is durable
	EventPropose                                 // ID, Command
	EventRead                                    // ID: a linearizable read
	EventChangeMember                            // ID, Change
	EventTransfer                                // ID, Peer: hand leadership to the peer, 0 for the best voter
	EventSnapshotSaved                           // Index: the snapshot file of that index is durable; 0 with Failed: it could not be written
	EventSnapshotSent                            // Peer, Failed: a transfer to the peer ended
	EventUnreachable                             // Peer: a message to the peer was dropped; Failed: because its process has ended
	EventDiskReserve                             // Failed: free disk fell below the reserve; not Failed: it is above again
	EventCancel                                  // ID: no caller waits for the request any more (its caller's deadline passed)
	EventSnapshotWanted                          // Index: a snapshot of that index or a later one is wanted. The driver asks again until there is one. Failed: the last one had no room on the disk, and this one has
	EventSnapshotUnreadable                      // Index: the snapshot file of that index can't be read any more: it is damaged, gone, or the disk fails
	EventSnapshotInstalled                       // Staged: the machine that Effects.Install asked for
	EventMemberVersion                           // Peer has said that it applies commands up to version Index (kv.BatchVersion)
	EventGet                                     // ID: a linearizable read that calls nothing but kv.Machine.Get, and so need not wait for a large delete
	// EventBackup (ID) asks for Effects.Backup in this Step. The driver asks until it gets one.
	EventBackup
	// EventBackupWritten says that the driver no longer reads Effects.Backup, complete or not.
	EventBackupWritten
	// EventMemberMemory says that Peer has reported Index as its Config.MemoryBytes.
	EventMemberMemory
)

// Event is something that happened outside of the node. It is a plain value: which fields count is said beside its kind.
type Event struct {
	Kind    EventKind
	Failed  bool
	ID      uint64 // of a request: chosen by the driver, unique among those it has not had an answer to; of an append: Append.ID
	Now     int64  // nanoseconds of a monotonic clock that counts suspend, from any origin. Read after the last request of the batch was received.
	Wall    int64  // nanoseconds of the wall clock, read together with Now; 0: not known. Only leases look at it.
	Peer    uint64
	Index   uint64
	Command *kv.Command     // owned by the node until the request's Reply
	Message *raftpb.Message // owned by the node from now on
	Staged  *Staged         // of a MsgSnap, or the machine that was built
	Change  *MemberChange
}

// Staged is a received snapshot whose file is durable and was checked. Once raft has accepted it and its mark is durable, the node asks for its
// machine (Effects.Install), so that there is never memory needed for two. A driver that has built the machine already passes it along, and the node
// swaps it in at once.
type Staged struct {
	Machine *kv.Machine
	Meta    kv.Meta
}
