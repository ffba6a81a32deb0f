package kv

import (
	"slices"
	"sync/atomic"
)

// history holds the latest writes in the order of the log, each with the version that it replaced. A version knows the number of its write, so that
// a reader finds what counted before it in one step.
//
// There is one writer. Readers follow it without a lock: a write is in place before anyone can see its version, and what was forgotten reads as nil.
type history struct {
	blocks     atomic.Pointer[historyBlocks]
	begin, end uint64 // numbers of the oldest write that is kept, and of the next one. The writer's
	applied    atomic.Pointer[appliedWrites]
}

// appliedWrites are those of the entries of the log that were applied completely.
type appliedWrites struct{ end, revision uint64 }

// publish lets readers of changes see everything that was written. The revision is that of the last write, or later.
func (h *history) publish(revision uint64) {
	if c := h.applied.Load(); c == nil || *c != (appliedWrites{h.end, revision}) {
		h.applied.Store(&appliedWrites{h.end, revision})
	}
}

type historyEntry struct {
	current  atomic.Pointer[version]
	replaced atomic.Pointer[version] // absent if the key had no version, nil once the write is forgotten
}

const blockWrites = 512

// historyBlocks is replaced, never changed, when the history moves on by a block.
type historyBlocks struct {
	first uint64 // number of the first write in them
	list  []*[blockWrites]historyEntry
	// dropped counts the blocks before list that its array still refers to.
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

// extend adds a block, and drops those that hold forgotten writes only.
func (h *history) extend(old *historyBlocks) *historyBlocks {
	next := &historyBlocks{first: h.end - h.end%blockWrites}
	if old != nil && h.begin < next.first {
		skip := (h.begin - old.first) / blockWrites
		next.first = old.first + skip*blockWrites
		next.list, next.dropped = old.list[skip:], old.dropped+int(skip)
		if next.dropped >= len(next.list) { // not each time: a long history has 40,000 blocks
			next.list, next.dropped = slices.Clone(next.list), 0
		}
	}
	next.list = append(next.list, new([blockWrites]historyEntry)) // readers of old see only their part
	h.blocks.Store(next)
	return next
}

// at returns a write by its number, nil if it is forgotten together with its block. Safe for concurrent use for numbers of versions that were seen.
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

// predecessor returns what a version replaced, nil if that is forgotten. Safe for concurrent use.
func (h *history) predecessor(v *version) *version {
	blocks := h.blocks.Load()
	if blocks == nil {
		return nil
	}
	// The version has the number's lower half. It can't be mistaken: nobody asks about versions that are 4 billion writes old.
	at := uint64(v.number() - uint32(blocks.first))
	if at/blockWrites >= uint64(len(blocks.list)) {
		return nil
	}
	return blocks.list[at/blockWrites][at%blockWrites].replaced.Load()
}

// historyWindow are the writes of a history between two numbers. While a snapshot has them, they are not cleared when the history forgets them.
type historyWindow struct {
	blocks     *historyBlocks
	begin, end uint64
}

func (h *history) window() historyWindow {
	return historyWindow{h.blocks.Load(), h.begin, h.end}
}

func (p *historyWindow) at(number uint64) *historyEntry {
	at := number - p.blocks.first
	return &p.blocks.list[at/blockWrites][at%blockWrites]
}

// predecessor returns what a version replaced that is one of these writes.
func (p *historyWindow) predecessor(v *version) *version {
	at := uint64(v.number() - uint32(p.blocks.first))
	return p.blocks.list[at/blockWrites][at%blockWrites].replaced.Load()
}

// dropTrimmed clears what was forgotten while a snapshot needed it: the blocks that hold nothing else are dropped.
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

// shrink drops the blocks of forgotten writes without waiting for further writes, if they are most of all. Not while a snapshot is read.
func (h *history) shrink() {
	if b := h.blocks.Load(); b != nil && len(b.list) > 2 && h.begin-b.first > h.end-h.begin {
		h.dropTrimmed()
	}
}
