package kv

import "sync/atomic"

// cell is the place of a key: its newest version, which may be that it was deleted. Hash table and ordered index name it by its number, so that an
// overwrite changes this one pointer, and the garbage collector has to read neither of them.
type cell = atomic.Pointer[version]

const cellsPerPage = 512

// cellPages are the cells by their numbers.
type cellPages []*[cellsPerPage]cell

func (p cellPages) at(number uint32) *cell { return &p[number/cellsPerPage][number%cellsPerPage] }

func (p cellPages) key(number uint32) []byte { return p.at(number).Load().key() }

// cellPool hands out cells by number, from 1. A page never moves, so that readers need no lock. Numbers have 32 bits: more keys would take 400 GB.
type cellPool struct {
	pages atomic.Pointer[cellPages]
	next  uint32 // the lowest number that was never used
	free  freeList
}

// load returns all cells whose numbers the caller can have seen in the table or the index.
func (c *cellPool) load() cellPages {
	if p := c.pages.Load(); p != nil {
		return *p
	}
	return nil
}

func (c *cellPool) at(number uint32) *cell { return c.load().at(number) }

// allocate returns an unused number. A used one is given again only if no view from before it was freed is open: such a view may still read the cell.
func (c *cellPool) allocate(oldestView uint64) uint32 {
	if number := c.free.pop(oldestView); number != 0 {
		return number
	}
	if p := c.load(); int(c.next) == len(p)*cellsPerPage {
		p = append(p, new([cellsPerPage]cell)) // readers of the shorter slice don't see what is appended
		c.pages.Store(&p)
	}
	c.next = max(c.next, 1) // 0 is no cell
	c.next++
	return c.next - 1
}

// clearFreed lets go of what freed cells still hold, so many of them.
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

// freeList holds freed numbers in the order in which they were freed, 4 bytes each.
type freeList struct {
	blocks  []*freeBlock // none but the first and the last is partly filled
	cleaned int          // so many of the blocks are cleaned completely
}

type freeBlock struct {
	from, cleaned, to int    // from <= cleaned <= to, if it is not behind the one that is being cleaned
	generation        uint64 // of the last one
	numbers           [1016]uint32
}

func (q *freeList) push(number uint32, generation uint64) {
	last := len(q.blocks) - 1
	if last < 0 || q.blocks[last].to == len(q.blocks[last].numbers) {
		q.blocks = append(q.blocks, new(freeBlock))
		last++
	}
	b := q.blocks[last]
	b.numbers[b.to], b.generation = number, generation
	b.to++
}

// pop returns the number that was freed first, 0 if an open view may still read its cell.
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

// nextToClean returns each number once, unless it was taken before. 0: there is none, or a view may still read its cell.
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
		if b.to < len(b.numbers) {
			return 0 // it gets more
		}
	}
	return 0
}
