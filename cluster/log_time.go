package cluster

import (
	"github.com/lockstepdb/lockstep/kv"
)

// logTime measures the intervals that this leader's batches add to the replicated clock
// (kv.Machine.LogTime), by which leases expire. Intervals never overlap: a leader's first interval
// begins when it has applied an entry of its own term, after which no entry of an earlier leader
// can follow. So log time never runs ahead of real time, apart from clock drift.
type logTime struct {
	term uint64
	// began is the value of clock.now when this leader first applied an entry of its term.
	began int64
	// loggedUntil is the value of clock.now up to which proposed batches have added the elapsed
	// time to the replicated clock.
	loggedUntil int64
	// loggedMillis is what the replicated clock will show once those batches are applied.
	loggedMillis uint64
	// expiryIndex is the applied index at which proposeLeaseExpiry last tried to propose.
	expiryIndex uint64
}

const nanosPerMilli = 1_000_000

// begin starts measuring elapsed time for the replicated clock, unless it has already started in
// this term. A leader calls it when it applies an entry of its own term. millis is the time of
// that clock.
func (t *logTime) begin(term uint64, now int64, millis uint64) {
	if t.term != term {
		*t = logTime{term: term, began: now, loggedUntil: now, loggedMillis: millis}
	}
}

// takeMillis returns the milliseconds up to now that no proposed batch has added to log time (the
// replicated clock) yet, and counts them as added. Time beyond kv.ElapsedMillisMax is dropped,
// which only slows log time down. Fractions of a millisecond are carried over; otherwise log time
// would stand still when batches are less than a millisecond apart.
func (t *logTime) takeMillis(now int64) (millis uint64) {
	passed := max(0, now-t.loggedUntil) / nanosPerMilli
	if passed > kv.ElapsedMillisMax {
		t.loggedUntil = now
		t.loggedMillis += kv.ElapsedMillisMax
		return kv.ElapsedMillisMax
	}
	t.loggedUntil += passed * nanosPerMilli
	t.loggedMillis += uint64(passed)
	return uint64(passed)
}

// batchTime returns the time on this node's clock up to which the next log entry may advance the
// replicated clock, by which leases and request keys expire. The entry holds commands, and
// remaining stay queued. The result is:
//
//   - not before the arrival of the entry's own commands. Otherwise a renewal that has overtaken
//     older writes would be backdated, and its lease would expire early.
//   - not after the arrival of a remaining keep-alive, whose lease could otherwise expire while it
//     waits. No command is queued ahead of a keep-alive that arrived before it.
//   - not after the arrival of a retry that may lose its request key. Such a retry is the last
//     command of its entry, and no command passes it.
func (n *Node) batchTime(commands, remaining []queuedProposal) int64 {
	until := commands[0].arrived
	for i := range commands {
		until = max(until, commands[i].arrived)
	}
	switch {
	case n.mayLoseRequestKey(&commands[len(commands)-1]):
		return until
	case len(remaining) == 0:
		return n.clock.now
	}
	return max(until, remaining[0].arrived)
}

// mayLoseRequestKey reports whether the command has a request key that could expire if an entry
// advanced log time up to now. If the command is a retry, it would then be applied twice.
func (n *Node) mayLoseRequestKey(q *queuedProposal) bool {
	if len(q.command.RequestKey) == 0 || n.machine.Version() < 2 {
		return false
	}
	unlogged := uint64(n.clock.now-n.logTime.loggedUntil) / nanosPerMilli
	return n.logTime.loggedMillis+unlogged >= n.machine.RequestKeyExpiry(q.command.RequestKey)
}

// logTimeNanos is the longest that a leader waits for a client's write before it proposes an empty
// batch to advance the replicated clock, by which leases expire. It is less than
// kv.ElapsedMillisMax, the most that one batch can add to that clock, so that no time is dropped.
const logTimeNanos = 1_000_000_000

// logTimeNanosMin is the shortest time that a leader waits before it proposes an empty batch to
// advance log time, the replicated clock. A new leader starts with this wait, which then grows to
// logTimeNanos.
const logTimeNanosMin = 100_000_000

// isDue reports whether the leader should now propose an empty batch that adds the elapsed time to
// the replicated clock, by which leases expire. Time that a leader has not proposed is lost when it
// is deposed, so a new leader waits no longer than it has been leading (but at least
// logTimeNanosMin). Otherwise no lease would expire while leaders change every second.
func (t *logTime) isDue(now int64) bool {
	return now-t.loggedUntil >= min(max(t.loggedUntil-t.began, logTimeNanosMin), logTimeNanos)
}

// proposeTimeIfDue proposes an empty batch, which advances the replicated clock, if leases, request
// keys (idempotency keys) or a large history exist and no other batch has advanced that clock
// recently. Otherwise they would never expire in an idle cluster. It also proposes one if expired
// leases wait to be removed.
func (n *Node) proposeTimeIfDue() {
	historyWaits, _ := n.machine.HistoryExpiry()
	waits := historyWaits || n.machine.RequestKeys() > 0 || n.machine.LeaseCount() > 0
	if waits && n.logTime.isDue(n.clock.now) || n.machine.LeasesDue() {
		n.proposeTime()
	}
}

// proposeLeaseExpiry proposes an empty batch if expired leases still wait to be removed, and
// reports whether it did. Applying any batch removes such leases (see expireLeases in package kv),
// but deletes at most kv.LeaseEndKeysMax of their keys, so several may be needed. It tries only
// once for each applied index.
func (n *Node) proposeLeaseExpiry() bool {
	if applied := n.machine.Applied(); n.machine.LeasesDue() && n.logTime.expiryIndex != applied {
		n.logTime.expiryIndex = applied
		return n.proposeTime()
	}
	return false
}

// proposeTime proposes a batch without commands, which only advances log time (the replicated
// clock), and reports whether it did. It does nothing if commands are queued, because their batch
// will carry the time.
func (n *Node) proposeTime() bool {
	if n.role.State != Leader || n.logTime.term != n.term || n.applies.term != n.term || n.failed != nil ||
		n.transfer.active || n.proposals.confChangeTerm == n.term && n.proposals.confChangeBlocks ||
		len(n.proposals.queue) > 0 || !n.canPropose() {
		return false
	}
	since := n.logTime
	data := kv.AppendTimedBatch(nil, kv.BatchID{}, n.logTime.takeMillis(n.clock.now), nil)
	proposed := n.proposeEntry(data)
	if !proposed {
		n.logTime = since
	}
	return proposed
}
