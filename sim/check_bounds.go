package sim

import (
	"cmp"
	"strconv"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/storage"
	"github.com/lockstepdb/lockstep/kv"
	"go.etcd.io/raft/v3/raftpb"
)

// boundsChecker verifies that no queue, message, entry or log of a node exceeds its configured
// limit, and that a node loses no request.
type boundsChecker struct {
	w             *World
	config        cluster.Config // with defaults filled in
	logs          []logGrowth    // by process number-1
	entryBytesMax int            // the size of the largest committed entry so far
	// historySetAt is the index of the last entry that compacted the MVCC history or set its
	// limits.
	historySetAt uint64
}

// logGrowth records how large a process's log was at its last four compactions, the newest last, so
// that checkLogSize can bound its size on disk.
type logGrowth struct {
	incarnation uint64
	written     [4]uint64 // bytes appended up to each compaction
	last        [4]uint64 // the log's last index at each compaction
	allowed     [4]uint64 // the index up to which each compaction could drop entries
	// count is the number of log compactions since the process last started.
	count int
	peak  uint64 // the highest index that the log held in any incarnation
}

func (b *boundsChecker) init(w *World) {
	b.w = w
	b.config = configOf(&w.plan.Node).WithDefaults()
	b.config.Machine = w.machineOptions().WithDefaults()
	b.logs = make([]logGrowth, w.plan.Nodes+w.plan.Spares)
}

// votesWaitingMax is how many additional appends may wait for a slow disk. A node also appends for
// each new term and vote, and no setting limits those.
const votesWaitingMax = 64

// These constants loosen the limit on the log entries in a leader's memory while a follower needs a
// snapshot. The leader may then hold pinnedTail times the configured number, or one entry for each
// pinnedTailBytes of data in the state machine.
const (
	pinnedTail      = 8
	pinnedTailBytes = 4 * 512
	defaultTail     = 10_000
)

// entryOverheadBytes is the size that a node's limits count for each log entry in addition to the
// entry's data.
const entryOverheadBytes = 16

// checkStep verifies, after a node's step and before its effects are carried out, that the node has
// lost no request and that its queues, cached log entries and messages are within their limits.
func (b *boundsChecker) checkStep(p *process, v *logView, e *cluster.Effects, s *cluster.Marks) {
	q, g := p.node.Queues(), &b.logs[p.number-1]
	g.peak = max(g.peak, v.last())
	b.checkRequests(p, e, &q)
	if most := max(b.config.AppendsInflightMax, b.config.InflightMax) + votesWaitingMax; q.Appends > most {
		b.w.fail("bounds", "n%d has %d appends waiting for its disk; up to %d", p.number, q.Appends, most)
	}
	// The limit on log entries in memory is checked only when applying has caught up. Raft learns
	// of applied entries only when the entire batch that it handed out is applied, and a membership
	// change in the batch may be waiting for the disk.
	if !e.More && s.Applied == s.Commit {
		m := p.node.Machine()
		needed := int(max(v.last(), s.Last) - min(s.Applied, s.Last))
		b.checkTail(p, q.Tail, needed, int(m.DataBytes()+m.HistoryBytes()))
	}
	b.checkLogCache(p, v, e, s.Applied, &q)
	if e.Compact > 0 {
		b.recordCompaction(p, s.Last, e.Compact)
	}
	if e.Machine == nil {
		b.checkApplyBytes(p, v.applied, s.Applied)
	}
	for _, m := range e.Messages {
		if m.GetType() == raftpb.MsgApp && len(m.GetEntries()) > 1 {
			b.checkMessageSize(p, m)
		}
	}
	if n := p.node.Machine().Stats().Sessions; n > b.config.Machine.SessionsMax {
		b.w.fail("bounds", "n%d holds %d sessions; up to %d", p.number, n, b.config.Machine.SessionsMax)
	}
}

// checkRequests verifies that every request given to the node is either pending in it or answered
// in this step.
func (b *boundsChecker) checkRequests(p *process, e *cluster.Effects, q *cluster.Queues) {
	held := q.Proposals + q.Reads + q.Transfers
	if held+len(e.Replies) != len(p.requests) {
		b.w.fail("requests", "n%d was asked %d times; it holds %d requests, and answers %d",
			p.number, len(p.requests), held, len(e.Replies))
	}
	if q.Proposals > cluster.QueueLimit(&kv.Command{Kind: kv.KeepAlive}, b.config.PendingMax) ||
		q.Reads > b.config.PendingMax {
		b.w.fail("bounds", "n%d holds %d proposals and %d reads; up to %d each",
			p.number, q.Proposals, q.Reads, b.config.PendingMax)
	}
}

// checkTail verifies the limit on the log entries in a node's memory. The parameter held is their
// number, needed is the number of entries that are not applied or not durable, which are always
// allowed, and data is the state machine's size in bytes.
func (b *boundsChecker) checkTail(p *process, held, needed, data int) {
	tail := cmp.Or(int(b.config.TailEntries), p.knobs().TailEntries.Or(defaultTail))
	if most := max(needed, pinnedTail*tail, data/pinnedTailBytes); held > most {
		b.w.fail("bounds", "n%d keeps %d entries in memory; up to %d", p.number, held, most)
	}
}

// checkApplyBytes verifies that a step that applied the log entries in (from, to] stayed within
// ApplyBytesMax. Only the step's last entry may exceed the limit.
func (b *boundsChecker) checkApplyBytes(p *process, from, to uint64) {
	sum := uint64(0)
	for i := max(from, cluster.FoundingIndex) + 1; i < to; i++ {
		sum += uint64(len(b.w.checks.committed[i].entry.GetData())) + entryOverheadBytes
	}
	if sum >= b.config.ApplyBytesMax {
		b.w.fail("bounds", "n%d applied entries %d to %d in one step: %d bytes before the last one; up to %d",
			p.number, from+1, to, sum, b.config.ApplyBytesMax)
	}
}

// checkMessageSize verifies that an append message with several entries stays within
// MessageBytesMax.
func (b *boundsChecker) checkMessageSize(p *process, m *raftpb.Message) {
	sum := uint64(0)
	for _, e := range m.GetEntries() {
		sum += uint64(len(e.GetData()))
	}
	if sum > b.config.MessageBytesMax {
		b.w.fail("bounds", "n%d sends %d entries of %d bytes in a message; up to %d",
			p.number, len(m.GetEntries()), sum, b.config.MessageBytesMax)
	}
}

// checkBatchSize verifies that a log entry stays within the limit on commands and, if it holds more
// than one, within the limit on bytes.
func (b *boundsChecker) checkBatchSize(index uint64, batch *kv.Batch, e *raftpb.Entry) {
	n, bytes := len(batch.Commands), len(e.GetData())
	b.entryBytesMax = max(b.entryBytesMax, bytes)
	for i := range batch.Commands {
		if k := batch.Commands[i].Kind; k == kv.Compact || k == kv.SetLimits || k == kv.SetMemory || k == kv.Upgrade {
			b.historySetAt = index
		}
	}
	// An Upgrade command does not count toward the limits: the node inserts it before the first
	// command that needs the newer format.
	if n > 0 && batch.Commands[0].Kind == kv.Upgrade {
		n, bytes = n-1, bytes-batch.Commands[0].Size()
	}
	if n > b.config.EntryCommandsMax || n > 1 && bytes > b.config.EntryBytesMax+kv.BatchHeaderBytesMax {
		b.w.fail("bounds", "entry %d holds %d commands in %d bytes; up to %d and %d",
			index, n, len(e.GetData()), b.config.EntryCommandsMax, b.config.EntryBytesMax)
	}
}

func (b *boundsChecker) recordCompaction(p *process, last, allowed uint64) {
	g := &b.logs[p.number-1]
	if g.incarnation != p.incarnation {
		*g = logGrowth{incarnation: p.incarnation, peak: g.peak}
	}
	for i := range len(g.written) - 1 {
		g.written[i], g.last[i], g.allowed[i] = g.written[i+1], g.last[i+1], g.allowed[i+1]
	}
	newest := len(g.written) - 1
	g.written[newest], g.last[newest], g.allowed[newest] = p.store.Stats().AppendedBytes, last, allowed
	g.count++
}

// segmentHeadBytes is an upper bound on a segment's bytes that are not entries. A segment that is
// too small for a single entry grows to fit the entry.
const segmentHeadBytes = 512

// extraSegmentsMax is how many segments a log may have in addition to those that it needs: the
// active one, a partly needed one, four spare files, and those that restarts and snapshots ended
// early.
const extraSegmentsMax = 12

// olderSnapshotIndex returns the index of the second-newest snapshot on a process's disk, or 0 if
// there are fewer than two.
func olderSnapshotIndex(p *process) uint64 {
	names := p.disk.mem.DurableNames(nil, snapshotDir)
	if len(names) < 2 {
		return 0
	}
	index, err := strconv.ParseUint(names[len(names)-2][:16], 16, 64)
	if err != nil {
		return 0
	}
	return index
}

// checkLogSize verifies that a log that was compacted several times has dropped what was written
// before the oldest recorded compaction. There are two exceptions. Entries that another leader
// overwrote may keep their segments until the older of two snapshots has passed their highest
// index. Entries that were far from being applied at that compaction may still be needed.
func (b *boundsChecker) checkLogSize(p *process) {
	g, stats := &b.logs[p.number-1], p.store.Stats()
	if g.incarnation != p.incarnation || g.count < len(g.written) || g.peak > olderSnapshotIndex(p) ||
		g.last[0] > g.allowed[len(g.allowed)-2] {
		return
	}
	most := int64(stats.AppendedBytes-g.written[0])*2 +
		extraSegmentsMax*int64(b.w.plan.Node.SegmentBytes+b.entryBytesMax+segmentHeadBytes)
	if stats.LogBytes > most {
		b.w.fail("bounds", "n%d has a log of %d bytes in %d segments at the end; up to %d",
			p.number, stats.LogBytes, stats.Segments, most)
	}
}

// snapshotFilesMax is how many snapshot files a disk may hold: the two newest, which are kept; the
// received ones that the store holds until the log records them; as many received ones again that
// the log does not refer to yet; one being saved; and one being received.
const snapshotFilesMax = 2 + 2*storage.HeldMax + 2

// checkDiskUsage verifies that a process has deleted the snapshots and segments that it does not
// need.
func (c *safetyChecker) checkDiskUsage(p *process) {
	// List the current file names, not the durable ones: the removal of a snapshot file becomes
	// durable only together with the name of the next snapshot.
	if names, err := p.disk.mem.List(snapshotDir); err != nil {
		c.w.fail("disk", "the snapshots of n%d can't be listed: %v", p.number, err)
	} else if len(names) > snapshotFilesMax {
		c.w.fail("bounds", "n%d has %d snapshot files at the end; up to %d", p.number, len(names), snapshotFilesMax)
	}
	// The store holds a received snapshot until the log records it, which cannot happen on a
	// hanging disk.
	if n := p.store.Held(); n > 0 && p.disk.hangs == 0 {
		c.w.fail("bounds",
			"n%d still holds %d received snapshots at the end; only %d can be held, and then it takes no other",
			p.number, n, storage.HeldMax)
	}
	c.bounds.checkLogSize(p)
}
