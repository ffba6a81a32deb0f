package kv

import (
	"sync/atomic"

	"github.com/lockstepdb/lockstep/internal/lib/knobs"
)

// cell points to the newest version of one key, which may be a tombstone. The hash table and the
// B-tree refer to a cell by its number. An overwrite therefore changes only this pointer, and the
// garbage collector need not scan the keys in either index.
type cell = atomic.Pointer[version]

const cellsPerPage = 512

// cellPages maps cell numbers to cells.
type cellPages []*[cellsPerPage]cell

func (p cellPages) at(number uint32) *cell { return &p[number/cellsPerPage][number%cellsPerPage] }

func (p cellPages) key(number uint32) []byte { return p.at(number).Load().key() }

// cellPool allocates cells by number, starting at 1. A page never moves, so readers need no lock.
// 32-bit numbers suffice: more keys than that would take 400 GB.
type cellPool struct {
	pages atomic.Pointer[cellPages]
	next  uint32 // the lowest number that was never used
	free  freeList
}

// load returns the current pages of cells. They cover every cell number that the caller can have
// seen in the hash table or the B-tree.
func (c *cellPool) load() cellPages {
	if p := c.pages.Load(); p != nil {
		return *p
	}
	return nil
}

func (c *cellPool) at(number uint32) *cell { return c.load().at(number) }

// allocate returns an unused cell number. It reuses a freed number only if all B-tree views that
// were open when it was freed are closed, because those views may still read the cell. oldestView
// is the B-tree generation of the oldest open view.
func (c *cellPool) allocate(oldestView uint64) uint32 {
	if number := c.free.pop(oldestView); number != 0 {
		return number
	}
	if p := c.load(); int(c.next) == len(p)*cellsPerPage {
		// Readers of the old slice don't see the new page. &p would allocate at every call.
		c.pages.Store(new(append(p, new([cellsPerPage]cell))))
	}
	c.next = max(c.next, 1) // number 0 means no cell
	c.next++
	return c.next - 1
}

// clearFreed sets freed cells to nil, so that the garbage collector can free their versions; steps
// is the most cells to clear. It stops at a cell that an open B-tree view may still read;
// oldestView is the generation of the oldest such view. It reports whether more may be left.
func (c *cellPool) clearFreed(oldestView uint64, steps int) (more bool) {
	for ; steps > 0; steps-- {
		number := c.free.nextToClean(oldestView)
		if number == 0 {
			return false
		}
		c.at(number).Store(nil)
	}
	return true
}

// freeList is a FIFO queue of freed cell numbers, at 4 bytes each.
type freeList struct {
	blocks     []*freeBlock // only the first and the last may be partly filled
	cleaned    int          // number of leading blocks whose cells are all cleared
	blockCells knobs.Knob
}

const freeBlockCells = 1016 // a block takes 4 KiB

// freeBlock is one block of a freeList.
type freeBlock struct {
	// numbers[from:to] are the queued cell numbers. The cells of numbers[from:cleaned] are already
	// set to nil.
	from, cleaned, to int
	generation        uint64 // B-tree generation in which the last number was freed
	numbers           [freeBlockCells]uint32
}

func (q *freeList) push(number uint32, generation uint64) {
	last := len(q.blocks) - 1
	if last < 0 || q.blocks[last].to == q.blockCells.Or(freeBlockCells) {
		q.blocks = append(q.blocks, new(freeBlock))
		last++
	}
	b := q.blocks[last]
	b.numbers[b.to], b.generation = number, generation
	b.to++
}

// pop returns the cell number that was freed first. It returns 0 if the list is empty, or if the
// oldest open B-tree view, of generation oldestView, may still read that cell.
func (q *freeList) pop(oldestView uint64) uint32 {
	if len(q.blocks) == 0 || q.blocks[0].generation > oldestView {
		return 0
	}
	b := q.blocks[0]
	number := b.numbers[b.from]
	b.from++
	b.cleaned = max(b.cleaned, b.from)
	if b.from == b.to {
		q.blocks[0] = nil
		q.blocks = q.blocks[1:]
		q.cleaned = max(0, q.cleaned-1)
	}
	return number
}

// nextToClean returns the next freed cell number whose cell is not set to nil yet. It returns 0 if
// there is none, or if the oldest open B-tree view, of generation oldestView, may still read that
// cell.
func (q *freeList) nextToClean(oldestView uint64) uint32 {
	for ; q.cleaned < len(q.blocks); q.cleaned++ {
		b := q.blocks[q.cleaned]
		if b.generation > oldestView {
			return 0
		}
		if b.cleaned < b.to {
			b.cleaned++
			return b.numbers[b.cleaned-1]
		}
		if b.to < q.blockCells.Or(freeBlockCells) {
			return 0 // the block is still being filled
		}
	}
	return 0
}
