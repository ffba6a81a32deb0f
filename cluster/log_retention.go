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
)

// tailBounds limits the number and the total size of the log entries that are kept in memory. The
// tighter of the two bounds applies.
type tailBounds struct{ entries, bytes uint64 }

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

// trimLogCache bounds the entries in memory. A trimmed entry is applied and durable, and stays on
// disk until a snapshot covers it. Raft must also know that the entry is applied, because before it
// campaigns it scans the unapplied entries for membership changes.
func (n *Node) trimLogCache() {
	usual, pinned := n.tailBounds()
	if !n.log.exceeds(usual.entries, usual.bytes) {
		return
	}
	applied := min(n.applies.ackedIndex, n.log.lastDurable)
	unneeded := n.laggardTrimLimit(applied)
	if n.snapshots.saving != nil {
		unneeded = min(unneeded, n.snapshots.saving.mark.Index)
	}
	n.log.trim(unneeded, usual.entries, usual.bytes)
	n.log.trim(applied, pinned.entries, pinned.bytes)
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
