package kv

// indexLengthMin is the length of a table's first index.
const indexLengthMin = 8

// hashTable finds the number of a key's cell by the key's hash: open addressing with linear probing and deletion by backward shift. There are no
// pointers in it, so that the collector does not scan it and growth does not touch a key.
//
//	index entry, 0 = empty:  tag (32 bits) | number of the cell (32 bits)
//
// Go's map was not chosen since it would hold each key a second time. The one costly step is doubling the index. In 128 shards it takes about
// 0.1 ms at 1,000,000 keys and 1 ms at 10,000,000 (BenchmarkGrow); more shards make it shorter.
type hashTable struct {
	index []uint64 // length a power of two or zero; at most three quarters in use
	count int
}

// find returns the number of the key's cell and its newest version; 0 when it is not there.
func (t *hashTable) find(c *cellPool, tag uint32, key []byte) (uint32, *version) {
	if len(t.index) == 0 {
		return 0, nil
	}
	mask := uint32(len(t.index) - 1)
	for at := tag & mask; ; at = (at + 1) & mask {
		entry := t.index[at]
		if entry == 0 {
			return 0, nil
		}
		if uint32(entry>>32) != tag {
			continue
		}
		if v := c.at(uint32(entry)).Load(); string(v.key()) == string(key) {
			return uint32(entry), v
		}
	}
}

// candidate returns the first cell with this tag, probably the key's; 0 when there is none.
func (t *hashTable) candidate(tag uint32) uint32 {
	if len(t.index) == 0 {
		return 0
	}
	mask := uint32(len(t.index) - 1)
	for at := tag & mask; t.index[at] != 0; at = (at + 1) & mask {
		if uint32(t.index[at]>>32) == tag {
			return uint32(t.index[at])
		}
	}
	return 0
}

// isFull says that one more key needs a longer index.
func (t *hashTable) isFull() bool { return (t.count+1)*4 > len(t.index)*3 }

// resized returns an index for at least count keys, which the table's fit into. The table is not changed, so that no lock is needed yet.
func (t *hashTable) resized(count int) []uint64 {
	length := indexLengthMin
	for count*4 > length*3 {
		length *= 2
	}
	index := make([]uint64, length)
	mask := uint32(length - 1)
	for _, entry := range t.index {
		if entry != 0 {
			index[nextVacant(index, uint32(entry>>32)&mask, mask)] = entry
		}
	}
	return index
}

func nextVacant(index []uint64, at, mask uint32) uint32 {
	for index[at] != 0 {
		at = (at + 1) & mask
	}
	return at
}

// insert adds a key that is not there. There is room: see full.
func (t *hashTable) insert(tag, number uint32) {
	mask := uint32(len(t.index) - 1)
	t.index[nextVacant(t.index, tag&mask, mask)] = uint64(tag)<<32 | uint64(number)
	t.count++
}

// remove takes a key out that is there, and shifts back those behind it that probed over it, so that no tombstones pile up.
func (t *hashTable) remove(tag, number uint32) {
	want := uint64(tag)<<32 | uint64(number)
	mask := uint32(len(t.index) - 1)
	hole := tag & mask
	for t.index[hole] != want {
		hole = (hole + 1) & mask
	}
	for next := (hole + 1) & mask; t.index[next] != 0; next = (next + 1) & mask {
		home := uint32(t.index[next]>>32) & mask
		if (next-home)&mask >= (next-hole)&mask {
			t.index[hole] = t.index[next]
			hole = next
		}
	}
	t.index[hole] = 0
	t.count--
}
