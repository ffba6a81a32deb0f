package engine

import (
	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"
	"go.etcd.io/raft/v3/tracker"
)

// Raft is one running member of a Raft group, as cluster.Node uses it. The methods are those of
// etcd's RawNode with asynchronous storage writes. The node calls one at a time.
type Raft interface {
	Tick()
	Step(*raftpb.Message) error
	HasReady() bool
	Ready() raft.Ready
	ReadIndex(context []byte)

	BasicStatus() raft.BasicStatus
	WithProgress(func(id uint64, kind raft.ProgressType, progress tracker.Progress))
	ReportUnreachable(id uint64)
	ReportSnapshot(id uint64, status raft.SnapshotStatus)
	ForgetLeader() error

	// An engine without LeaderTransfer ignores Campaign, and at TransferLeader only resigns.
	Campaign() error
	TransferLeader(to uint64)
	// ApplyConfChange is never called if Step refuses to propose changes of members.
	ApplyConfChange(raftpb.ConfChangeI) *raftpb.ConfState
}

// Starter starts the Raft member of a node, from the log in the configuration's Storage.
type Starter interface {
	Start(*raft.Config) (Raft, error)
}

// Runtime is what a host gives to an engine that has timers and goroutines of its own.
type Runtime struct {
	TickNanos int64
	// Wake makes the node call HasReady soon. It never blocks, and any goroutine may call it.
	Wake func()
	// Go starts a goroutine for which the host waits when it stops. Done is closed at that time.
	Go   func(func())
	Done <-chan struct{}
}

// EtcdStarter starts etcd's library, which needs no Runtime.
type EtcdStarter struct{}

// Start implements Starter.
func (EtcdStarter) Start(c *raft.Config) (Raft, error) { return raft.NewRawNode(c) }
