package cluster

import "cmp"

// The tail is the applied entries that a node keeps in memory for followers that are behind. Its
// alternative is a snapshot, so its bounds follow the size of the store: data plus history.
const (
	tailEntriesDefault = 10_000
	tailBytesDefault   = 64 << 20
	// The tail holds one part in tailStorePart of the store, between TailBytes and one part in
	// smallTailPart of it: a small store's snapshot reaches a follower sooner than a long tail.
	tailStorePart = 4
	smallTailPart = 8
	// Where no bound is set, the tail of a large store holds one part in largeTailPart of it.
	largeTailPart = 8
	// While a snapshot is being saved, and for laggards, the tail holds pinnedTailFactor times its
	// bounds, or one part in tailStorePart of the store. A follower that needs even more needs
	// another snapshot.
	pinnedTailFactor = 8
	// tailEntryBytes is the least that an entry counts for when the store bounds their number.
	tailEntryBytes = 512
)

// tailBounds bound the log cache. The tighter one counts.
type tailBounds struct{ entries, bytes uint64 }

// tail returns the usual bounds, and those for entries that a snapshot or a laggard pins.
func (c *Config) tail(storeBytes uint64) (usual, pinned tailBounds) {
	entries, bytes := cmp.Or(c.TailEntries, tailEntriesDefault), cmp.Or(c.TailBytes, tailBytesDefault)
	part := storeBytes / tailStorePart
	usual = tailBounds{entries, max(bytes/smallTailPart, min(bytes, part))}
	pinned = tailBounds{pinnedTailFactor * entries, pinnedTailFactor * bytes}
	if c.TailEntries == 0 {
		usual.entries = max(usual.entries, storeBytes/largeTailPart/tailEntryBytes)
	}
	if c.TailBytes == 0 {
		usual.bytes = max(usual.bytes, storeBytes/largeTailPart)
		pinned.bytes = c.fitMemory(pinned.bytes)
	}
	return usual, tailBounds{max(pinned.entries, part/tailEntryBytes), max(pinned.bytes, part)}
}

// fitMemory lowers a default for bytes of entries in memory on a small node. DataBytesMax, by
// default half of the memory, is what the node knows of its size.
func (c *Config) fitMemory(bytes uint64) uint64 {
	const bytesMin = 32 << 20
	if c.DataBytesMax == 0 {
		return bytes
	}
	return min(bytes, max(bytesMin, uint64(c.DataBytesMax)/tailStorePart))
}

func (n *Node) tailBounds() (usual, pinned tailBounds) {
	return n.config.tail(uint64(n.machine.DataBytes() + n.machine.HistoryBytes()))
}

// trimLogCache bounds the entries in memory. What is trimmed is applied, and on disk until a
// snapshot covers it. Raft must know that it is applied: before it campaigns it looks through the
// rest for conf changes.
func (n *Node) trimLogCache() {
	usual, pinned := n.tailBounds()
	if !n.log.exceeds(usual.entries, usual.bytes) {
		return
	}
	applied := n.applies.ackedIndex
	unneeded := n.laggardTrimLimit(applied)
	if n.snapshots.saving != nil {
		unneeded = min(unneeded, n.snapshots.saving.mark.Index)
	}
	n.log.trim(unneeded, usual.entries, usual.bytes)
	n.log.trim(applied, pinned.entries, pinned.bytes)
}

// canAcceptEntries says whether there is room for more entries. While a snapshot is installed nothing
// is applied, so nothing can be trimmed. The leader sends again what was dropped.
func (n *Node) canAcceptEntries() bool {
	if !n.isInstalling() {
		return !n.overMemoryLimit()
	}
	_, pinned := n.tailBounds()
	return !n.log.exceeds(pinned.entries, pinned.bytes)
}
