package kv

import (
	"bytes"
	"slices"
	"sync"
)

// leaseTable are those of the state, with the keys that are attached to them. A lease has a slot for as long as it lives.
//
// The queue finds the next one that ends. Keeping a lease alive doesn't touch it: an entry that turns out to be too early is put right when it is first.
// So the first entry that is right is that of the lease which ends first, and of those that end together of the one with the lowest id: the order
// depends on the state alone.
type leaseTable struct {
	cells *cellPool

	mu        sync.RWMutex // the writer holds it to change something, not to read it
	slots     map[uint64]uint32
	records   []leaseRecord // by slot
	keys      []leaseKeys   // by slot
	heapIndex []uint32      // in the queue, by slot
	heap      []leaseExpiry // a heap, with heapArity below each entry
	free      []uint32      // slots

	// The rest is the writer's alone.
	seed       uint64 // of the ids that the store chooses
	orphanKeys int    // keys of leases that are not there, which only a store that is being restored has
	expired    uint64 // how many ended by time
}

// heapArity halves the levels of a binary heap: a renewed lease sinks through all of them, each a cache miss.
const heapArity = 4

// leaseRecord is what a snapshot has of a lease. An id of 0 is a free slot.
type leaseRecord struct {
	id, ttlMillis uint64
	expiryMillis  uint64 // in log time
	private       bool   // see lease_private.go
}

// leaseExpiry is an entry of the queue: the lease ends at that log time or later.
type leaseExpiry struct {
	millis uint64
	id     uint64 // many end together, and looking it up would miss the cache
	slot   uint32
}

// find returns a lease's slot. Writer only.
func (l *leaseTable) find(id uint64) (slot uint32, found bool) {
	slot, found = l.slots[id]
	return slot, found
}

func (l *leaseTable) add(t leaseRecord) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.slots == nil {
		l.slots = map[uint64]uint32{}
	}
	slot := uint32(len(l.records))
	if last := len(l.free) - 1; last >= 0 {
		slot, l.free = l.free[last], l.free[:last]
		l.records[slot] = t
	} else {
		l.records, l.keys, l.heapIndex = append(l.records, t), append(l.keys, leaseKeys{}), append(l.heapIndex, 0)
	}
	l.slots[t.id] = slot
	l.heap = append(l.heap, leaseExpiry{t.expiryMillis, t.id, slot})
	l.siftUp(len(l.heap) - 1)
}

// remove ends a lease that has no keys any more.
func (l *leaseTable) remove(slot uint32) {
	l.mu.Lock()
	defer l.mu.Unlock()
	delete(l.slots, l.records[slot].id)
	at, last := int(l.heapIndex[slot]), len(l.heap)-1
	moved := l.heap[last]
	l.heap = l.heap[:last]
	if at < last {
		l.setEntry(at, moved)
		l.siftUp(l.siftDown(at))
	}
	l.records[slot], l.keys[slot] = leaseRecord{}, leaseKeys{}
	if len(l.slots) > 0 {
		l.free = append(l.free, slot)
		return
	}
	l.clear() // a map never gives back what it once had room for
}

func (l *leaseTable) clear() {
	l.slots, l.records, l.keys, l.heapIndex, l.heap, l.free = nil, nil, nil, nil, nil, nil
}

// release gives everything up. Readers find nothing from now on.
func (l *leaseTable) release() {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.clear()
}

// renew lets a lease end at a later time.
func (l *leaseTable) renew(slot uint32, endMillis uint64) {
	l.mu.Lock()
	l.records[slot].expiryMillis = endMillis
	l.mu.Unlock()
}

// fixHeap moves renewed leases to their place in the queue, until its first entry is right or is
// after a log time. It can pause, since all leases may have been granted and renewed together.
func (l *leaseTable) fixHeap(millis uint64, m *meter) (done bool) {
	for len(l.heap) > 0 && l.heap[0].millis <= millis {
		end := l.records[l.heap[0].slot].expiryMillis
		if end == l.heap[0].millis {
			break
		}
		if m.exhausted() {
			return false
		}
		m.charge(searchWork)
		l.heap[0].millis = end
		l.siftDown(0)
	}
	return true
}

// nextExpired returns the lease that ends first, if its time has come. reorder must be done before.
func (l *leaseTable) nextExpired(millis uint64) (slot uint32, due bool) {
	if len(l.heap) == 0 || l.heap[0].millis > millis {
		return 0, false
	}
	return l.heap[0].slot, true
}

// peekExpiring fills due with the first entries of the queue, up to a log time that the first one has reached. Their leases may have been renewed.
func (l *leaseTable) peekExpiring(due []leaseExpiry, millis uint64) []leaseExpiry {
	places := make([]int, 1, prefetchLeases*heapArity+1) // of the entries whose parents are taken, in their order
	for len(places) > 0 && len(due) < cap(due) {
		first := heapArity*places[0] + 1
		due, places = append(due, l.heap[places[0]]), places[1:]
		for child := first; child < min(first+heapArity, len(l.heap)); child++ {
			if e := l.heap[child]; e.millis <= millis {
				at := len(places)
				for places = append(places, 0); at > 0 && l.less(e, l.heap[places[at-1]]); at-- {
					places[at] = places[at-1]
				}
				places[at] = child
				places = places[:min(len(places), cap(due)-len(due))]
			}
		}
	}
	return due
}

func (l *leaseTable) less(a, b leaseExpiry) bool {
	return a.millis < b.millis || a.millis == b.millis && a.id < b.id
}

func (l *leaseTable) setEntry(at int, e leaseExpiry) { l.heap[at], l.heapIndex[e.slot] = e, uint32(at) }

func (l *leaseTable) siftUp(at int) {
	moved := l.heap[at]
	for at > 0 {
		parent := (at - 1) / heapArity
		if !l.less(moved, l.heap[parent]) {
			break
		}
		l.setEntry(at, l.heap[parent])
		at = parent
	}
	l.setEntry(at, moved)
}

func (l *leaseTable) siftDown(at int) int {
	moved := l.heap[at]
	for {
		child := heapArity*at + 1
		if child >= len(l.heap) {
			break
		}
		for other, end := child+1, min(child+heapArity, len(l.heap)); other < end; other++ {
			if l.less(l.heap[other], l.heap[child]) {
				child = other
			}
		}
		if !l.less(l.heap[child], moved) {
			break
		}
		l.setEntry(at, l.heap[child])
		at = child
	}
	l.setEntry(at, moved)
	return at
}

// moveKey detaches a key from a lease and attaches it to another one; 0 is none.
func (l *leaseTable) moveKey(key []byte, number uint32, from, to uint64) {
	l.mu.Lock()
	defer l.mu.Unlock()
	pages := l.cells.load()
	if from != 0 {
		if slot, found := l.slots[from]; found {
			l.keys[slot].remove(pages, key)
		} else {
			l.orphanKeys--
		}
	}
	if to != 0 {
		if slot, found := l.slots[to]; found {
			l.keys[slot].insert(pages, key, number)
		} else {
			l.orphanKeys++
		}
	}
}

// leaseKeys are the keys of one lease, as the numbers of their cells, in the order of the keys. They lie in parts, so that a lease can have very many.
type leaseKeys struct {
	parts [][]uint32 // none is empty
	count int
	// only is the key of a lease that has had no other, instead of parts: most are like that, and give the collector nothing to follow.
	only uint32
}

const leasePartMax = 512

// expand moves the only key into the parts.
func (k *leaseKeys) expand() {
	if k.only != 0 {
		k.parts, k.only = [][]uint32{{k.only}}, 0
	}
}

// search returns the place of the first key at or above a key. It may be behind the last one of a part.
func (k *leaseKeys) search(p cellPages, key []byte) (part, at int) {
	compare := func(number uint32, key []byte) int { return bytes.Compare(p.key(number), key) }
	part, found := slices.BinarySearchFunc(k.parts, key, func(part []uint32, key []byte) int { return compare(part[0], key) })
	if found || part == 0 {
		return part, 0
	}
	at, _ = slices.BinarySearchFunc(k.parts[part-1], key, compare)
	return part - 1, at
}

func (k *leaseKeys) insert(p cellPages, key []byte, number uint32) {
	if k.count++; k.count == 1 {
		k.only = number
		return
	}
	k.expand()
	part, at := k.search(p, key)
	numbers := slices.Insert(k.parts[part], at, number)
	k.parts[part] = numbers
	if len(numbers) > leasePartMax {
		half := leasePartMax / 2
		if at == leasePartMax {
			half = leasePartMax // keys that are written in their order fill their parts
		}
		k.parts[part] = numbers[:half]
		k.parts = slices.Insert(k.parts, part+1, slices.Clone(numbers[half:]))
	}
}

func (k *leaseKeys) remove(p cellPages, key []byte) {
	if k.count--; k.count == 0 {
		*k = leaseKeys{}
		return
	}
	part, at := k.search(p, key)
	if k.parts[part] = slices.Delete(k.parts[part], at, at+1); len(k.parts[part]) == 0 {
		k.parts = slices.Delete(k.parts, part, part+1)
	}
}

// first returns the cell of the first key, 0 if there is none.
func (k *leaseKeys) first() uint32 {
	if len(k.parts) == 0 {
		return k.only
	}
	return k.parts[0][0]
}

// last is like first.
func (k *leaseKeys) last() uint32 {
	if len(k.parts) == 0 {
		return k.only
	}
	part := k.parts[len(k.parts)-1]
	return part[len(part)-1]
}
