package kv

// indexLengthMin is the initial number of buckets in a hashTable.
const indexLengthMin = 8

// hashTable maps a key's hash to its cell number. It uses open addressing with linear probing and
// backward-shift deletion. It contains no pointers and no keys, so the garbage collector does not
// scan it, and growing it reads no key.
//
//	bucket, 0 if empty:  tag (32 bits) | cell number (32 bits)
//
// Go's map would store each key a second time. The only costly operation is doubling the buckets.
// With 128 shards that takes about 0.1 ms at 1,000,000 keys and 1 ms at 10,000,000 (BenchmarkGrow);
// more shards make it shorter.
type hashTable struct {
	// index holds the buckets. Its length is zero or a power of two, and it is at most three
	// quarters full.
	index []uint64
	count int
}

// find returns the number of the key's cell (the pointer to its newest version) and that version,
// or 0 and nil if the key is not in the table. tag is the high 32 bits of the key's hash.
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

// candidate returns the cell number in the first bucket that has the given tag (the high 32 bits of
// a key's hash), or 0. It compares no keys, so the result is only good for prefetching.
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

// isFull reports whether the table must grow before the next insert.
func (t *hashTable) isFull() bool { return (t.count+1)*4 > len(t.index)*3 }

// resized returns new buckets that hold the table's entries and are sized for count keys. It does
// not modify the table, so it needs no lock.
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

// insert adds a key that is not in the table, given the high 32 bits of its hash (tag) and its cell
// number. The table must not be full.
func (t *hashTable) insert(tag, number uint32) {
	mask := uint32(len(t.index) - 1)
	t.index[nextVacant(t.index, tag&mask, mask)] = uint64(tag)<<32 | uint64(number)
	t.count++
}

// remove deletes a key that is in the table, given the high 32 bits of its hash (tag) and its cell
// number. It shifts back the later buckets that probed past the key's, so the table needs no
// tombstones.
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
