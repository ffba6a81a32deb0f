package cluster

import (
	"github.com/lockstepdb/lockstep/kv"
	"go.etcd.io/raft/v3/raftpb"
)

// logTime measures the time that this leader's batches add to the state (kv.Machine.LogTime). Intervals never overlap: a leader's first one begins
// when it has applied an entry of its own term, and by then no entry of an earlier leader can follow. So log time never runs ahead of real time, but
// for the drift of clocks.
type logTime struct {
	term        uint64
	began       int64 // clock.now when this leader's first interval did
	loggedUntil int64 // clock.now up to which time is in a batch that raft took
	// expiryIndex is the applied index at which proposeLeaseExpiry last asked for a batch.
	expiryIndex uint64
}

const nanosPerMilli = 1_000_000

// begin starts a leader's time, at the first entry of its term that it applies.
func (t *logTime) begin(term uint64, now int64) {
	if t.term != term {
		*t = logTime{term: term, began: now, loggedUntil: now}
	}
}

// takeMillis returns the milliseconds for a batch that is proposed now. What a batch may not hold is lost, which only makes log time slower; fractions of a
// millisecond are kept, or time would stand still when batches follow each other faster.
func (t *logTime) takeMillis(now int64) (millis uint64) {
	passed := max(0, now-t.loggedUntil) / nanosPerMilli
	if passed > kv.ElapsedMillisMax {
		t.loggedUntil = now
		return kv.ElapsedMillisMax
	}
	t.loggedUntil += passed * nanosPerMilli
	return uint64(passed)
}

// batchTime is how far an entry brings log time if commands stay queued behind it: not beyond their arrival, or a lease could end while its keep-alive
// waits. That is still after the arrival of the entry's own keep-alives, so none of them is dated too early.
func (n *Node) batchTime(behind []queuedProposal) int64 {
	if len(behind) > 0 {
		return behind[0].arrived
	}
	return n.clock.now
}

// logTimeNanos is how long a leader waits for a batch of clients to bring log time to what needs it: less than a batch may hold, so that none is lost.
const logTimeNanos = 1_000_000_000

// logTimeNanosMin is the same for a leader that is new.
const logTimeNanosMin = 100_000_000

// isDue says whether time is to be put into the log now. What a leader has not put there when it is deposed is lost, so a new one waits no longer than it
// has led. Otherwise no lease would end while leaders change every second.
func (t *logTime) isDue(now int64) bool {
	return now-t.loggedUntil >= min(max(t.loggedUntil-t.began, logTimeNanosMin), logTimeNanos)
}

// proposeTimeIfDue proposes a batch without commands if leases or request keys wait for their end and nothing else brings time. Otherwise an idle cluster
// would keep them for good.
func (n *Node) proposeTimeIfDue() {
	waits := n.machine.RequestKeys() > 0 || n.machine.LeaseCount() > 0
	if waits && n.logTime.isDue(n.clock.now) || n.machine.LeasesDue() {
		n.proposeTime()
	}
}

// proposeLeaseExpiry proposes the next batch at once if the last one has left leases to it: there is a bound on the keys that one deletes.
func (n *Node) proposeLeaseExpiry() bool {
	if applied := n.machine.Applied(); n.machine.LeasesDue() && n.logTime.expiryIndex != applied {
		n.logTime.expiryIndex = applied
		return n.proposeTime()
	}
	return false
}

// proposeTime proposes a batch without commands, unless some are queued: they bring the time then.
func (n *Node) proposeTime() bool {
	if n.role.State != Leader || n.logTime.term != n.term || n.applies.term != n.term || n.failed != nil ||
		n.transfer.active || n.proposals.confChangeTerm == n.term && n.proposals.confChangeBlocks || len(n.proposals.queue) > 0 || !n.canPropose() {
		return false
	}
	since := n.logTime
	data := kv.AppendTimedBatch(nil, kv.BatchID{}, n.logTime.takeMillis(n.clock.now), nil)
	err := n.raw.Step(&raftpb.Message{Type: raftpb.MsgProp.Enum(), From: new(n.config.ID), Entries: []*raftpb.Entry{{Type: raftpb.EntryNormal.Enum(), Data: data}}})
	if err != nil {
		n.logTime = since
	}
	return err == nil
}
