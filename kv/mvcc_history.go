package kv

import (
	"slices"
	"sync/atomic"
)

// history is the MVCC undo log: the recent writes in log order, each with the version that it
// replaced. Writes are numbered consecutively, and a version stores the number of the write that
// created it. A reader therefore finds a version's predecessor in constant time.
//
// There is one writer, and readers take no lock. A write is stored before its version becomes
// visible, and a trimmed write reads as nil.
type history struct {
	blocks     atomic.Pointer[historyBlocks]
	begin, end uint64 // writes [begin, end) are retained; writer only
	applied    atomic.Pointer[appliedWrites]
}

// appliedWrites is how far ChangeReaders may read. end is the history position after the last write
// of the last completely applied log entry, and revision is the store's revision at that point.
type appliedWrites struct{ end, revision uint64 }

// publish makes all writes so far visible to ChangeReaders. revision is the store's revision, which
// is at least that of the last write.
func (h *history) publish(revision uint64) {
	if c := h.applied.Load(); c == nil || *c != (appliedWrites{h.end, revision}) {
		h.applied.Store(&appliedWrites{h.end, revision})
	}
}

// historyEntry is one write in the history.
type historyEntry struct {
	current atomic.Pointer[version]
	// replaced is the key's previous version. It is neverExisted if the key had none, and nil once
	// the write is trimmed.
	replaced atomic.Pointer[version]
}

// load returns the version that the write created (now) and the one that it replaced (was), or nil
// for both if it was trimmed. number is its position in the history. For the placeholder of a
// deferredDelete, which has no key, load returns a temporary tombstone.
func (w *historyEntry) load(number uint64) (now, was *version) {
	if now, was = w.current.Load(), w.replaced.Load(); now == nil || was == nil {
		return nil, nil
	}
	if now.keyBytes() == 0 && now.deleted() {
		now = was.share(versionHeader{modRevision: now.modRevision, deleted: true, number: uint32(number)})
	}
	return now, was
}

const blockWrites = 512

// historyBlocks is an immutable list of the history's blocks. The writer replaces the list when it
// adds or drops a block.
type historyBlocks struct {
	first uint64 // number of the first write in list[0]
	list  []*[blockWrites]historyEntry
	// dropped counts the blocks that were cut from the front of list, and that its backing array
	// still keeps alive.
	dropped int
}

func (h *history) append(now, was *version) {
	at := h.end % blockWrites
	blocks := h.blocks.Load()
	if at == 0 || blocks == nil {
		blocks = h.extend(blocks)
	}
	w := &blocks.list[len(blocks.list)-1][at]
	w.replaced.Store(was)
	w.current.Store(now)
	h.end++
}

// extend adds a block, and drops the blocks whose writes are all trimmed.
func (h *history) extend(old *historyBlocks) *historyBlocks {
	next := &historyBlocks{first: h.end - h.end%blockWrites}
	if old != nil && h.begin < next.first {
		skip := (h.begin - old.first) / blockWrites
		next.first = old.first + skip*blockWrites
		next.list, next.dropped = old.list[skip:], old.dropped+int(skip)
		// Dropped blocks stay in memory until the list is copied to a new array. The list may have
		// 40,000 blocks, so copy it only once the dropped ones are half of the array.
		if next.dropped >= len(next.list) {
			next.list, next.dropped = slices.Clone(next.list), 0
		}
	}
	// Appending in place is safe: readers of the old list don't see beyond its length.
	next.list = append(next.list, new([blockWrites]historyEntry))
	h.blocks.Store(next)
	return next
}

// at returns the write with the given number, or nil if its block was dropped. Safe for concurrent
// use if the number belongs to a version that the caller has seen.
func (h *history) at(number uint64) *historyEntry {
	blocks := h.blocks.Load()
	if blocks == nil || number < blocks.first {
		return nil
	}
	at := number - blocks.first
	if at/blockWrites >= uint64(len(blocks.list)) {
		return nil
	}
	return &blocks.list[at/blockWrites][at%blockWrites]
}

// predecessor returns the version that v replaced, or nil if that write was trimmed. Safe for
// concurrent use.
func (h *history) predecessor(v *version) *version {
	blocks := h.blocks.Load()
	if blocks == nil {
		return nil
	}
	// A version stores only the low 32 bits of its write's number. That is unambiguous, because no
	// caller asks about a version that is 4 billion writes old.
	at := uint64(v.number() - uint32(blocks.first))
	if at/blockWrites >= uint64(len(blocks.list)) {
		return nil
	}
	return blocks.list[at/blockWrites][at%blockWrites].replaced.Load()
}

// historyWindow is the part [begin, end) of the history. While a snapshot holds a window, trimming
// does not clear the writes in it.
type historyWindow struct {
	blocks     *historyBlocks
	begin, end uint64
}

func (h *history) window() historyWindow {
	return historyWindow{h.blocks.Load(), h.begin, h.end}
}

func (w *historyWindow) at(number uint64) *historyEntry {
	at := number - w.blocks.first
	return &w.blocks.list[at/blockWrites][at%blockWrites]
}

// predecessor returns the version that v replaced. The write that created v must be in this part of
// the history.
func (w *historyWindow) predecessor(v *version) *version {
	at := uint64(v.number() - uint32(w.blocks.first))
	return w.blocks.list[at/blockWrites][at%blockWrites].replaced.Load()
}

// dropTrimmed frees the writes that were trimmed from the history, including those that a snapshot
// had kept in memory. It drops the blocks that hold only such writes, and sets the remaining
// trimmed writes to nil.
func (h *history) dropTrimmed() {
	old := h.blocks.Load()
	if old == nil {
		return
	}
	skip := min((h.begin-old.first)/blockWrites, uint64(len(old.list)-1))
	next := &historyBlocks{first: old.first + skip*blockWrites, list: slices.Clone(old.list[skip:])}
	for number := next.first; number < h.begin; number++ {
		w := &next.list[0][number-next.first]
		w.replaced.Store(nil)
		w.current.Store(nil)
	}
	h.blocks.Store(next)
}

// shrink frees the history's blocks of trimmed writes if there are more than two blocks and most of
// their writes are trimmed. Otherwise they are freed only when extend adds a block. It must not be
// called during a snapshot.
func (h *history) shrink() {
	if b := h.blocks.Load(); b != nil && len(b.list) > 2 && h.begin-b.first > h.end-h.begin {
		h.dropTrimmed()
	}
}
