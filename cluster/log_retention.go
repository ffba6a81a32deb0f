package cluster

import "cmp"

// The tail is the applied entries that a node keeps in memory for lagging followers. The
// alternative for such a follower is a snapshot, so the tail's bounds depend on the size of the
// store: data plus history.
const (
	tailEntriesDefault = 10_000
	tailBytesDefault   = 64 << 20
	// The tail (applied entries kept in memory) holds 1/tailStorePart of the store's size, but at
	// most TailBytes and at least TailBytes/smallTailPart. A small store's snapshot reaches a
	// follower sooner than a long tail does.
	tailStorePart = 4
	smallTailPart = 8
	// With the default bounds, the applied entries in memory may grow to 1/largeTailPart of a large
	// store's size.
	largeTailPart = 8
	// While a snapshot is being saved, or a follower is catching up from one, the applied entries
	// in memory may reach pinnedTailFactor times their usual bounds, or 1/tailStorePart of the
	// store's size. A follower that needs even more gets another snapshot.
	pinnedTailFactor = 8
	// tailEntryBytes is the assumed size of an entry when a bound on entries is derived from the
	// store's size.
	tailEntryBytes = 512
	// A laggard's backlog on disk may grow to backlogSnapshots times the size of a snapshot. While
	// its link carries the writes, the backlog stays below one. Beyond that a new snapshot is
	// cheaper than the entries.
	backlogSnapshots = 2
)

// tailBounds limits the number and the total size of the log entries that are kept in memory. The
// tighter of the two bounds applies.
type tailBounds struct{ entries, bytes uint64 }

// backlogBounds limits the entries that stay on disk for a laggard. They are released once they
// exceed both what the log cache could hold for it, and a size in proportion to a snapshot.
type backlogBounds struct {
	pinned tailBounds
	bytes  uint64
}

func (b backlogBounds) fit(entries, bytes uint64) bool {
	return bytes <= b.bytes || (entries <= b.pinned.entries && bytes <= b.pinned.bytes)
}

// tail returns the bounds on the applied log entries that stay in memory, given the size of data
// plus history. The first result normally applies. The second, wider one applies to the entries
// that follow a snapshot that is being saved, or that a follower is catching up from (see laggard).
func (c *Config) tail(storeBytes uint64) (usual, pinned tailBounds) {
	k := c.Machine.Knobs.Value()
	entries := cmp.Or(c.TailEntries, uint64(k.TailEntries.Or(tailEntriesDefault)))
	bytes := cmp.Or(c.TailBytes, uint64(k.TailBytes.Or(tailBytesDefault)))
	part := storeBytes / tailStorePart
	usual = tailBounds{entries, max(bytes/smallTailPart, min(bytes, part))}
	pinned = tailBounds{pinnedTailFactor * entries, pinnedTailFactor * bytes}
	if c.TailEntries == 0 {
		usual.entries = max(usual.entries, storeBytes/largeTailPart/tailEntryBytes)
	}
	if c.TailBytes == 0 {
		usual.bytes = max(usual.bytes, storeBytes/largeTailPart)
		pinned.bytes = c.fitMemory(pinned.bytes)
		if c.MemoryLimit > 0 { // the minimums above exceed a very small limit
			usual.bytes, pinned.bytes = min(usual.bytes, c.MemoryLimit/4), min(pinned.bytes, c.MemoryLimit/2)
		}
	}
	return usual, tailBounds{max(pinned.entries, part/tailEntryBytes), max(pinned.bytes, part)}
}

// fitMemory lowers bytes, a default bound on the size of log entries, to a quarter of DataBytesMax
// (but not to less than 32 MiB), for nodes with little memory. DataBytesMax serves as the estimate
// of the node's memory, since by default it is half of it.
func (c *Config) fitMemory(bytes uint64) uint64 {
	const bytesMin = 32 << 20
	if c.DataBytesMax == 0 {
		return bytes
	}
	return min(bytes, max(bytesMin, uint64(c.DataBytesMax)/tailStorePart))
}

func (n *Node) tailBounds() (usual, pinned tailBounds) {
	usual, pinned = n.config.tail(uint64(n.machine.DataBytes() + n.machine.HistoryBytes()))
	usual.bytes, pinned.bytes = n.fitHeap(usual.bytes, usual.bytes/4), n.fitHeap(pinned.bytes, usual.bytes/2)
	return usual, pinned
}

// trimmableIndex returns the last entry that may leave memory. It is applied and durable. Raft must
// also know that it is applied, because before it campaigns it scans the unapplied entries for
// membership changes.
func (n *Node) trimmableIndex() uint64 { return min(n.applies.ackedIndex, n.log.lastDurable) }

// trimLog bounds the entries in memory and on disk, and keeps those that laggards need.
func (n *Node) trimLog() {
	c := n.log
	usual, pinned := n.tailBounds()
	if !c.exceeds(usual.entries, usual.bytes) && len(n.snapshots.laggards) == 0 {
		n.compactLog(keepNothing)
		return
	}
	c.retained.max = backlogBounds{pinned, backlogSnapshots * uint64(n.machine.SnapshotBytes())}
	n.updateLaggards()
	applied, before := n.trimmableIndex(), c.base()
	unneeded, onDisk := n.laggardTrimLimits()
	unneeded = min(unneeded, applied)
	if n.snapshots.saving != nil {
		unneeded = min(unneeded, n.snapshots.saving.mark.Index)
	}
	n.log.trim(unneeded, usual.entries, usual.bytes)
	n.log.trim(applied, pinned.entries, pinned.bytes)
	c.retained.base = max(before, onDisk)
	c.forgetOldRuns()
	n.noteReleased(before, ResendBacklog)
	n.readForLaggards()
	n.compactLog(onDisk)
}

// compactLog lets the driver drop the segments that the newest snapshot covers. Those with entries
// after the index needed stay, unless disk space is tight. They go with a later snapshot, or once
// no laggard needs any, because each compaction costs the driver a sync.
func (n *Node) compactLog(needed uint64) {
	s, index := &n.snapshots, n.log.snapshot.Index
	isNew := index != s.lastSeen
	s.lastSeen = index
	held := needed < index && !n.diskTight
	if held {
		index = needed
	} else if needed < index {
		s.compactedForSpace = index
	}
	if index > s.compacted && (isNew || !held) {
		s.compacted, n.effects.Compact = index, index
	}
}

// canAcceptEntries reports whether a follower has memory for more log entries. Normally
// Config.MemoryLimit decides that. While the follower installs a snapshot it applies nothing, so it
// cannot trim its log cache, and the size of that cache decides. The leader resends the entries
// that a follower drops.
func (n *Node) canAcceptEntries() bool {
	if !n.isInstalling() {
		return !n.overMemoryLimit()
	}
	_, pinned := n.tailBounds()
	return !n.log.exceeds(pinned.entries, pinned.bytes)
}
