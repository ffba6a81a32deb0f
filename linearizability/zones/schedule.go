package zones

import (
	"cmp"
	"slices"
)

// preference is the rule that chooses which block (a chain of writes with their readers) comes next
// in the linearization, among those that no remaining block must precede.
type preference uint8

const (
	// byZone is the greedy rule of the package comment: by kind of block, then by earliest return.
	byZone preference = iota
	// byRevision takes the block with the oldest revision, as a revision contract
	// (history.Contract) requires.
	byRevision
)

// linearize returns a linearization of a key in which findConflict found nothing. It orders the
// blocks (chains of writes with their readers): that of the initial value first, then the others as
// real-time order allows, chosen by the rule `by`. With byZone it returns nil only if no order lets
// every write that needs a present key find one.
func (k *keyCheck) linearize(by preference) []int32 {
	s := &schedule{key: k, by: by, readers: k.readersByCluster(by), unobserved: k.unobservedPuts()}
	s.order = make([]int32, 0, len(k.ops))
	s.placed, s.queued = make([]bool, len(k.blocks)), make([]bool, len(k.blocks))
	s.rankBlocks()
	if !s.run() {
		return nil
	}
	return s.order
}

// schedule builds a linearization by placing the blocks (chains of writes with their readers) one
// after another.
//
// A block is ready when no other remaining block must precede it. The choice among ready blocks
// matters only because some writes must find the key present. The package comment proves, under
// "Presence", that the greedy choice is safe.
type schedule struct {
	key     *keyCheck
	by      preference
	readers clusterLists
	order   []int32
	absent  bool // the key is absent after the blocks placed so far

	byS []int32 // blocks, sorted by latest invocation s
	// released counts the blocks at the start of byS that have been queued as ready.
	released int
	// first and second are the two remaining blocks with the earliest returns f.
	first, second  int
	placed, queued []bool // by block
	ranks          []uint64
	// ready holds, by blockKind, the blocks that no other remaining block must precede.
	ready [4]heap

	// unobserved holds the unused puts of unknown outcome that no operation observed, sorted by
	// invocation. Each can make an absent key present.
	unobserved []int32
}

// blockKind classifies a block (a chain of writes with their readers) by whether it needs the key
// present, and whether it leaves the key present.
type blockKind uint8

const (
	putBlock    blockKind = iota // starts in any state, leaves the key present
	clearBlock                   // starts in any state, leaves the key absent
	updateBlock                  // needs the key present, leaves it present
	deleteBlock                  // needs the key present, leaves it absent
)

func (k *keyCheck) kindOf(b block) blockKind {
	var n blockKind
	if k.clusters[b.last].absent {
		n |= clearBlock
	}
	if k.clusters[b.first].needsPresent {
		n |= updateBlock
	}
	return n
}

// rankBlocks computes each block's priority among the blocks that are ready to be placed, and sorts
// s.byS by latest invocation.
func (s *schedule) rankBlocks() {
	k := s.key
	s.ranks = make([]uint64, len(k.blocks))
	s.byS = make([]int32, 0, len(k.blocks))
	for i, b := range k.blocks {
		s.ranks[i] = uint64(i) // blocks are sorted by earliest return
		if s.by == byRevision {
			s.ranks[i] = s.oldestRevision(b)
		}
		if i > 0 {
			s.byS = append(s.byS, int32(i))
		}
	}
	slices.SortFunc(s.byS, func(x, y int32) int {
		return cmp.Or(cmp.Compare(k.blocks[x].s, k.blocks[y].s), cmp.Compare(x, y))
	})
}

// oldestRevision returns the oldest revision in a block, or the largest uint64 if it has none.
func (s *schedule) oldestRevision(b block) uint64 {
	oldest := uint64(1<<64 - 1)
	for c := b.first; c != none; c = s.key.clusters[c].next {
		if w := s.key.clusters[c].writer; w != none && s.key.ops[w].Wrote != 0 {
			oldest = min(oldest, s.key.ops[w].Wrote)
		}
		for _, r := range s.readers.of(c) {
			if revision := s.key.ops[r].Revision; revision != 0 {
				oldest = min(oldest, revision)
			}
		}
	}
	return oldest
}

// run places all blocks, and reports whether that was possible.
func (s *schedule) run() bool {
	s.place(0)
	s.first, s.second = 1, 2
	for remaining := len(s.key.blocks) - 1; remaining > 0; {
		s.enqueueReady()
		if b := s.popReady(); b >= 0 {
			if s.absent && s.key.clusters[s.key.blocks[b].first].needsPresent {
				// Only byRevision chooses a block that needs a value while the key is absent. If no
				// unobserved put can provide the value, the caller's replay rejects the order.
				s.placeUnobserved()
			}
			s.place(b)
			remaining--
		} else if !s.placeUnobserved() {
			return false
		}
	}
	return true
}

// enqueueReady queues the blocks that have become ready: no other remaining block must precede
// them.
func (s *schedule) enqueueReady() {
	blocks := s.key.blocks
	for s.placed[s.first] {
		s.first++
	}
	s.second = max(s.second, s.first+1)
	for s.second < len(blocks) && s.placed[s.second] {
		s.second++
	}
	for s.released < len(s.byS) && blocks[s.byS[s.released]].s <= blocks[s.first].f {
		s.enqueue(s.byS[s.released])
		s.released++
	}
	if s.second == len(blocks) || blocks[s.first].s <= blocks[s.second].f {
		s.enqueue(int32(s.first))
	}
}

func (s *schedule) enqueue(b int32) {
	if s.queued[b] {
		return
	}
	s.queued[b] = true
	n := putBlock
	if s.by == byZone {
		n = s.key.kindOf(s.key.blocks[b])
	}
	s.ready[n].push(b, s.ranks)
}

// popReady removes and returns the ready block to place next, or -1 if none can be placed.
func (s *schedule) popReady() int32 {
	wanted := [...]blockKind{updateBlock, deleteBlock, clearBlock, putBlock}
	from := wanted[:]
	if s.absent && s.by == byZone {
		from = wanted[2:]
	}
	for _, n := range from {
		if len(s.ready[n]) > 0 {
			return s.ready[n].pop(s.ranks)
		}
	}
	return -1
}

// placeUnobserved places an unobserved put of unknown outcome, to make the key present for the next
// block. It returns false if none was invoked early enough.
func (s *schedule) placeUnobserved() bool {
	if len(s.unobserved) == 0 || s.key.entries[s.unobserved[0]].invoke > s.key.blocks[s.first].f {
		return false
	}
	s.order = append(s.order, s.unobserved[0])
	s.unobserved, s.absent = s.unobserved[1:], false
	return true
}

// place appends a block's operations to the order: each writer, then its readers.
func (s *schedule) place(b int32) {
	s.placed[b] = true
	k := s.key
	for c := k.blocks[b].first; c != none; c = k.clusters[c].next {
		if w := k.clusters[c].writer; w != none {
			s.order = append(s.order, w)
		}
		s.order = append(s.order, s.readers.of(c)...)
	}
	s.absent = k.clusters[k.blocks[b].last].absent
}

// unobservedPuts returns the puts of unknown outcome that no operation observed and that can take
// effect on an absent key, sorted by invocation.
func (k *keyCheck) unobservedPuts() []int32 {
	var spares []int32
	for i := range k.entries {
		e := &k.entries[i]
		if !e.unknown || e.writes == none || k.clusters[e.writes].first != none || k.clusters[e.writes].absent {
			continue
		}
		if kind := preconditionOf(&k.ops[i]).kind; kind == wantNothing || kind == wantAbsent {
			spares = append(spares, int32(i))
		}
	}
	slices.SortStableFunc(spares, func(x, y int32) int { return cmp.Compare(k.entries[x].invoke, k.entries[y].invoke) })
	return spares
}

// clusterLists holds a list of operations for each cluster: of(c) is list[ends[c]:ends[c+1]].
type clusterLists struct {
	list, ends []int32
}

func (g clusterLists) of(c int32) []int32 { return g.list[g.ends[c]:g.ends[c+1]] }

// readersByCluster lists the readers of each cluster by invocation or, with byRevision, by revision
// and then invocation.
func (k *keyCheck) readersByCluster(by preference) clusterLists {
	g := clusterLists{ends: make([]int32, len(k.clusters)+2)}
	reads := func(e *entry) bool { return e.writes == none && e.reads >= 0 }
	for i := range k.entries {
		if e := &k.entries[i]; reads(e) {
			g.ends[e.reads+2]++
		}
	}
	for c := range k.clusters {
		g.ends[c+2] += g.ends[c+1]
	}
	g.list = make([]int32, g.ends[len(g.ends)-1])
	for i := range k.entries {
		if e := &k.entries[i]; reads(e) {
			g.list[g.ends[e.reads+1]] = int32(i)
			g.ends[e.reads+1]++
		}
	}
	for c := range k.clusters {
		slices.SortStableFunc(g.of(int32(c)), func(x, y int32) int {
			if by == byRevision && k.ops[x].Revision != k.ops[y].Revision {
				return cmp.Compare(k.ops[x].Revision, k.ops[y].Revision)
			}
			return cmp.Compare(k.entries[x].invoke, k.entries[y].invoke)
		})
	}
	return g
}
