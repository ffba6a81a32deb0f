package kv

import (
	"bytes"
	"slices"
	"sync"

	"github.com/lockstepdb/lockstep/internal/lib/knobs"
)

// leaseTable holds all leases with their attached keys. A lease keeps the same slot until it is
// removed.
//
// A min-heap, ordered by expiry time and id, finds the lease that expires next. A keep-alive does
// not update the heap. Instead, fixHeap corrects an outdated entry when that entry reaches the top.
// An up-to-date top entry therefore belongs to the lease that expires first, with ties going to the
// lowest id. So the order of expiry depends only on the replicated state.
type leaseTable struct {
	cells    *cellPool
	partKeys knobs.Knob

	mu sync.RWMutex // the writer locks it to modify the table, but not to read it
	// slots maps a lease id to its slot: the lease's index in records, keys and heapIndex.
	slots     map[uint64]uint32
	records   []leaseRecord // by slot
	keys      []leaseKeys   // by slot
	heapIndex []uint32      // position in heap, by slot
	heap      []leaseExpiry // each entry has heapArity children
	free      []uint32      // unused slots

	// Only the writer uses the remaining fields.
	seed       uint64 // state of the generator in newLeaseID
	orphanKeys int    // keys whose lease is missing; nonzero only during a restore
	expired    uint64 // number of leases that have expired
}

// heapArity is the number of children of a node in the lease expiry heap. Four halve the levels of
// a binary heap. That matters because a renewed lease sinks through all levels, and each one is a
// cache miss.
const heapArity = 4

// leaseRecord is the state of a lease without its keys, as snapshots store it. An id of 0 marks a
// free slot.
type leaseRecord struct {
	id, ttlMillis uint64
	expiryMillis  uint64 // in log time
	private       bool   // granted for a single key; see lease_private.go
}

// leaseExpiry is an entry of the heap. The lease expires at log time millis, or later if it was
// renewed.
type leaseExpiry struct {
	millis uint64
	// id breaks ties, which are common. It is copied here because looking it up would miss the CPU
	// cache.
	id   uint64
	slot uint32
}

// find returns a lease's slot, which is its index in l.records and l.keys. Writer only.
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

// remove deletes a lease that has no keys left.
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
	l.clear() // free the memory: a Go map never shrinks
}

func (l *leaseTable) clear() {
	l.slots, l.records, l.keys, l.heapIndex, l.heap, l.free = nil, nil, nil, nil, nil, nil
}

// release drops all leases. Readers find none afterwards.
func (l *leaseTable) release() {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.clear()
}

// renew postpones the expiry of the lease in a slot to log time endMillis. It does not update the
// expiry heap; fixHeap does that lazily.
func (l *leaseTable) renew(slot uint32, endMillis uint64) {
	l.mu.Lock()
	l.records[slot].expiryMillis = endMillis
	l.mu.Unlock()
}

// fixHeap moves renewed leases down the expiry heap, until the top entry has its lease's real
// expiry time or expires after log time millis. It returns false if it had to pause because the
// work budget in m is used up. Pausing is needed because all leases may have been granted and
// renewed together.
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

// nextExpired returns the table index of the lease that expires first, and whether that lease has
// expired at log time millis. fixHeap must have finished before, so that the top of the expiry heap
// is up to date.
func (l *leaseTable) nextExpired(millis uint64) (slot uint32, due bool) {
	if len(l.heap) == 0 || l.heap[0].millis > millis {
		return 0, false
	}
	return l.heap[0].slot, true
}

// peekExpiring appends to the slice due, up to its capacity and in order, the first entries of the
// expiry heap that expire at or before log time millis. The heap's top must be one of them. The
// leases may have been renewed since their entries were made.
func (l *leaseTable) peekExpiring(due []leaseExpiry, millis uint64) []leaseExpiry {
	// places holds the heap positions that may be taken next, sorted by expiry.
	places := make([]int, 1, prefetchLeases*heapArity+1)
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

// moveKey detaches a key from one lease and attaches it to another. number is the key's cell
// number. from and to are lease ids, or 0 for no lease.
func (l *leaseTable) moveKey(key []byte, number uint32, from, to uint64) {
	l.mu.Lock()
	defer l.mu.Unlock()
	pages := l.cells.load()
	if from != 0 {
		if slot, found := l.slots[from]; found {
			l.keys[slot].remove(pages, key, number)
		} else {
			l.orphanKeys--
		}
	}
	if to != 0 {
		if slot, found := l.slots[to]; found {
			l.keys[slot].insert(pages, key, number, l.partKeys.Or(leasePartMax))
		} else {
			l.orphanKeys++
		}
	}
}

// leaseKeys is the set of keys attached to one lease, as cell numbers sorted by key. The numbers
// are split into parts of at most leasePartMax, so that updates stay cheap for a lease with very
// many keys.
type leaseKeys struct {
	parts [][]uint32 // none is empty
	count int
	// singleKey holds the cell number, instead of parts, for a lease that has had just one key.
	// That is the common case, and it leaves the garbage collector no pointers to follow.
	singleKey uint32
}

const leasePartMax = 512

// expand converts the single-key form (k.singleKey) into the general form (k.parts).
func (k *leaseKeys) expand() {
	if k.singleKey != 0 {
		k.parts, k.singleKey = [][]uint32{{k.singleKey}}, 0
	}
}

// search returns the position k.parts[part][at] of the first key at or above key. at may equal the
// length of that part.
func (k *leaseKeys) search(p cellPages, key []byte) (part, at int) {
	compare := func(number uint32, key []byte) int { return bytes.Compare(p.key(number), key) }
	part, found := slices.BinarySearchFunc(k.parts, key, func(part []uint32, key []byte) int {
		return compare(part[0], key)
	})
	if found || part == 0 {
		return part, 0
	}
	at, _ = slices.BinarySearchFunc(k.parts[part-1], key, compare)
	return part - 1, at
}

func (k *leaseKeys) insert(p cellPages, key []byte, number uint32, partMax int) {
	if k.count++; k.count == 1 {
		k.singleKey = number
		return
	}
	k.expand()
	part, at := k.search(p, key)
	numbers := slices.Insert(k.parts[part], at, number)
	k.parts[part] = numbers
	if len(numbers) > partMax {
		half := partMax / 2
		if at == partMax {
			half = partMax // keys that arrive in ascending order leave full parts
		}
		k.parts[part] = numbers[:half]
		k.parts = slices.Insert(k.parts, part+1, slices.Clone(numbers[half:]))
	}
}

func (k *leaseKeys) remove(p cellPages, key []byte, number uint32) {
	if k.count--; k.count == 0 {
		*k = leaseKeys{}
		return
	}
	if first := k.parts[0]; first[0] == number && len(first) > 1 { // deletes go in key order
		k.parts[0] = first[1:]
		return
	}
	part, at := k.search(p, key)
	if k.parts[part] = slices.Delete(k.parts[part], at, at+1); len(k.parts[part]) == 0 {
		k.parts = slices.Delete(k.parts, part, part+1)
	}
}

// first returns the cell number of the first key, or 0 if there is none.
func (k *leaseKeys) first() uint32 {
	if len(k.parts) == 0 {
		return k.singleKey
	}
	return k.parts[0][0]
}

// appendFirst appends the cell numbers of the first keys to numbers: at least one, and at most as
// many as the parameter most says. The lease must have a key.
func (k *leaseKeys) appendFirst(numbers []uint32, most int) []uint32 {
	if len(k.parts) == 0 {
		return append(numbers, k.singleKey)
	}
	return append(numbers, k.parts[0][:min(most, len(k.parts[0]))]...)
}

// last returns the cell number of the last key, or 0 if there is none.
func (k *leaseKeys) last() uint32 {
	if len(k.parts) == 0 {
		return k.singleKey
	}
	part := k.parts[len(k.parts)-1]
	return part[len(part)-1]
}
