package cluster

import (
	"cmp"
	"fmt"

	"github.com/lockstepdb/lockstep/kv"
	"go.etcd.io/raft/v3"
)

// Config of a Node. A zero field takes its default. Ticks are counted in TickNanos.
type Config struct {
	ID    uint64 // this node, not 0
	Epoch uint64 // of this start, not 0: durable before the node is created, and never used by an earlier start

	// TickNanos is the time of one tick; default 50 ms. Too short a tick makes elections out of scheduling delays.
	TickNanos int64
	// ElectionTicks: a follower campaigns after this many to twice as many ticks without a leader. Default 10, at least
	// 3 and more than HeartbeatTicks. The same on every node.
	ElectionTicks int
	// HeartbeatTicks between a leader's heartbeats; default 1.
	HeartbeatTicks int
	// RequestTicks until a request without an answer expires: a proposal as Unknown, a read as Refused. Default 200.
	RequestTicks int
	// ReadRetryTicks until an unanswered read round is started again under a new context; default 4. An answer to the earlier one still counts.
	ReadRetryTicks int

	// EntryBytesMax and EntryCommandsMax bound what is batched into one entry; a single command always fits.
	// Defaults 1 MiB + 64 KiB and 4,096.
	EntryBytesMax    int
	EntryCommandsMax int
	// MessageBytesMax bounds the entries of one append message; default 1 MiB. A single entry always fits.
	MessageBytesMax uint64
	// InflightMax and InflightBytesMax bound unanswered append messages to one peer; defaults 64 and 16 MiB.
	// Too many defeat batching on a fast network.
	InflightMax      int
	InflightBytesMax uint64
	// UncommittedBytesMax bounds a leader's uncommitted entries; proposals above it are refused. Default 64 MiB.
	UncommittedBytesMax uint64
	// ApplyBytesMax bounds what one Step applies; default 2 MiB. It counts the bytes of entries and
	// the machine's work (kv.Machine.Work), in which a key that is written is about 4 KiB.
	ApplyBytesMax uint64
	// PendingMax bounds proposals without an answer, and apart from them reads; default 65,536 each.
	PendingMax int
	// PendingBytesMax bounds the memory of the commands that wait for their entry; default 64 MiB.
	PendingBytesMax int
	// AppendsInflightMax: proposals wait for the next batch while this many batches are not applied, or not durable here; default 2.
	// Few make large batches, which cost less; many answer sooner where the network is slow.
	AppendsInflightMax int

	// A snapshot starts when this many entries, or bytes of entries, were applied since the last one.
	// Zero is 1,000,000 or 256 MiB (a quarter of DataBytesMax if that is less, but 32 MiB), and
	// then also waits until the log since the last snapshot is half as large as the next one.
	SnapshotEntries uint64
	SnapshotBytes   uint64
	// SnapshotRetryTicks until a snapshot that could not be written is tried again, at most: the pause begins with ElectionTicks and doubles each
	// time. Default 200.
	SnapshotRetryTicks int
	// TailEntries and TailBytes bound the applied entries that are kept in memory for followers that are behind; what is
	// older reaches them by snapshot. The tighter one counts. Beside little data, whose snapshot is
	// small, as little as an eighth of TailBytes is kept. While a follower needs a snapshot, and
	// until it has caught up, eight times as much may be kept, or a quarter of data and history.
	// Zero is 10,000 or 64 MiB, and grows with data and history: see log_retention.go.
	TailEntries uint64
	TailBytes   uint64
	// MaintainSteps bounds the item moves of the machine's background work in one Step; default 256.
	MaintainSteps int

	// DataBytesMax: puts are refused before kv.Machine.DataBytes would exceed it; 0 for no limit. May differ by node:
	// only the current leader's value counts.
	DataBytesMax int64

	// LeaseReads lets a leader answer reads without a round while its lease lasts. Off by default, since it trusts clocks:
	// no two nodes' clocks may drift apart by more than LeaseDriftNanos within an election timeout (default an eighth of it).
	// All nodes must agree on it: it makes a restarted node refuse its vote for one election timeout.
	LeaseReads      bool
	LeaseDriftNanos int64

	// Logger receives raft's own log lines; nil for none. It decides nothing.
	Logger raft.Logger

	Machine kv.Options
	// VersionMax is the newest version of the log's commands (kv.BatchVersion) that this node has the cluster switch to; default kv.BatchVersion.
	VersionMax uint64
	// Limits are those that the state begins with when the cluster switches to version 2 of the log's commands; from then on they are the state's.
	Limits kv.Limits
	// FoundingVersion is the version that the cluster switches to by itself, once all members apply
	// it; 0: none. It is set on the nodes that founded the cluster empty, at each of their starts.
	FoundingVersion uint64
	// FoundersVersion is the newest version that all founders applied when the cluster formed;
	// 0: not known.
	FoundersVersion uint64
	// MemoryBytes is this node's budget for data plus history; 0: not known. The leader puts the
	// smallest one of all members into the state (kv.Limits.MemoryBytes).
	MemoryBytes uint64
	// MemoryLimit is what the node's process may use; 0: not known. Near it, snapshots begin
	// sooner, and puts pause (see memory_pressure.go).
	MemoryLimit uint64
}

// WithDefaults returns c with zero fields replaced by their defaults. Those of snapshots and of the
// tail stay zero, since their defaults follow the size of the store.
func (c Config) WithDefaults() Config {
	c.TickNanos = cmp.Or(c.TickNanos, 50e6)
	c.ElectionTicks = cmp.Or(c.ElectionTicks, 10)
	c.HeartbeatTicks = cmp.Or(c.HeartbeatTicks, 1)
	c.RequestTicks = cmp.Or(c.RequestTicks, 200)
	c.ReadRetryTicks = cmp.Or(c.ReadRetryTicks, 4)
	c.EntryBytesMax = cmp.Or(c.EntryBytesMax, 1<<20+64<<10)
	c.EntryCommandsMax = cmp.Or(c.EntryCommandsMax, 4096)
	c.MessageBytesMax = cmp.Or(c.MessageBytesMax, 1<<20)
	c.InflightMax = cmp.Or(c.InflightMax, 64)
	c.InflightBytesMax = cmp.Or(c.InflightBytesMax, 16<<20)
	c.UncommittedBytesMax = cmp.Or(c.UncommittedBytesMax, 64<<20)
	c.ApplyBytesMax = cmp.Or(c.ApplyBytesMax, 2<<20)
	c.PendingMax = cmp.Or(c.PendingMax, 65536)
	c.PendingBytesMax = cmp.Or(c.PendingBytesMax, 64<<20)
	c.AppendsInflightMax = cmp.Or(c.AppendsInflightMax, 2)
	c.SnapshotRetryTicks = cmp.Or(c.SnapshotRetryTicks, 200)
	c.MaintainSteps = cmp.Or(c.MaintainSteps, 256)
	c.LeaseDriftNanos = cmp.Or(c.LeaseDriftNanos, c.TickNanos*int64(c.ElectionTicks)/8)
	c.VersionMax = cmp.Or(c.VersionMax, kv.BatchVersion)
	c.Limits = cmp.Or(c.Limits, kv.DefaultLimits())
	if c.Logger == nil {
		c.Logger = discardLogger{}
	}
	return c
}

// validate names the first field that is out of bounds.
func (c *Config) validate() error {
	switch {
	case c.ID == 0:
		return fmt.Errorf("cluster: ID is 0; node ids start at 1")
	case c.Epoch == 0:
		return fmt.Errorf("cluster: Epoch is 0; an epoch is made durable before a node starts")
	case c.TickNanos < 1000:
		return fmt.Errorf("cluster: TickNanos is %d; at least 1000", c.TickNanos)
	case c.HeartbeatTicks < 1:
		return fmt.Errorf("cluster: HeartbeatTicks is %d; at least 1", c.HeartbeatTicks)
	case c.ElectionTicks < 3 || c.ElectionTicks <= c.HeartbeatTicks:
		return fmt.Errorf("cluster: ElectionTicks is %d; at least 3 and above HeartbeatTicks (%d)", c.ElectionTicks, c.HeartbeatTicks)
	case c.LeaseReads && c.leaderLeaseNanos() <= 0:
		return fmt.Errorf("cluster: LeaseDriftNanos %d leaves nothing of a lease of %d ticks of %d ns", c.LeaseDriftNanos, c.ElectionTicks-2, c.TickNanos)
	}
	return c.validateBounds()
}

// validateBounds refuses what a conversion to an unsigned bound would turn into no bound at all.
func (c *Config) validateBounds() error {
	for _, bound := range []struct {
		name  string
		value int
	}{
		{"RequestTicks", c.RequestTicks}, {"ReadRetryTicks", c.ReadRetryTicks}, {"EntryBytesMax", c.EntryBytesMax},
		{"EntryCommandsMax", c.EntryCommandsMax}, {"InflightMax", c.InflightMax}, {"PendingMax", c.PendingMax},
		{"PendingBytesMax", c.PendingBytesMax}, {"AppendsInflightMax", c.AppendsInflightMax},
		{"SnapshotRetryTicks", c.SnapshotRetryTicks}, {"MaintainSteps", c.MaintainSteps},
	} {
		if bound.value < 1 {
			return fmt.Errorf("cluster: %s is %d; at least 1", bound.name, bound.value)
		}
	}
	if c.DataBytesMax < 0 {
		return fmt.Errorf("cluster: DataBytesMax is %d; 0 for no limit", c.DataBytesMax)
	}
	return nil
}

// raftConfig is raft's view of c.
func (c *Config) raftConfig(storage raft.Storage, applied uint64) *raft.Config {
	return &raft.Config{
		ID:                        c.ID,
		ElectionTick:              c.ElectionTicks,
		HeartbeatTick:             c.HeartbeatTicks,
		Storage:                   storage,
		Applied:                   applied,
		AsyncStorageWrites:        true,
		MaxSizePerMsg:             c.MessageBytesMax,
		MaxCommittedSizePerReady:  c.ApplyBytesMax,
		MaxUncommittedEntriesSize: c.UncommittedBytesMax,
		MaxInflightMsgs:           c.InflightMax,
		MaxInflightBytes:          max(c.InflightBytesMax, c.MessageBytesMax),
		CheckQuorum:               true,
		PreVote:                   true,
		ReadOnlyOption:            raft.ReadOnlySafe,
		Logger:                    c.Logger,
		DisableProposalForwarding: true,
		StepDownOnRemoval:         true,
	}
}
