package kv

import "math"

// addItems restores a chunk of items, or a chunk of the history's writes.
func (r *Restorer) addItems(c *cursor, kind chunkKind) error {
	if r.missingBytes > 0 {
		if err := r.continueValue(c); err != nil {
			return err
		}
	}
	add, headBytes := r.addItem, itemHeadSize
	if kind == writesChunk {
		add, headBytes = r.addWrite, writeHeadBytes
	}
	for i := 0; len(c.rest()) > 0; i++ {
		if i%prefetchCommands == 0 && !r.checkOnly {
			r.prefetch(*c, headBytes)
		}
		if err := add(c); err != nil {
			return err
		}
	}
	return nil
}

// prefetch loads what the next items or writes will look up into the CPU cache; see prefetcher.
// Their headers have headBytes. It validates nothing, since it affects no result.
func (r *Restorer) prefetch(c cursor, headBytes int) {
	n := 0
	for ; n < len(r.upcoming) && len(c.rest()) >= headBytes; n++ {
		var valueBytes uint32
		r.upcoming[n].Key, valueBytes, _ = c.skimHead(headBytes)
		if valueBytes != deletedLength {
			c.take(min(int(valueBytes&math.MaxInt32), len(c.rest())))
		}
	}
	r.machine.prefetcher.prefetch(&r.machine.store, r.upcoming[:n])
}

func (r *Restorer) addWrite(c *cursor) error {
	at := c.at
	if len(c.rest()) < writeHeadBytes {
		return r.errorAt(at, "write is cut off")
	}
	keyBytes, valueBytes := c.u32(), c.u32()
	write := versionHeader{modRevision: c.u64(), deleted: valueBytes == deletedLength}
	if write.deleted {
		valueBytes = 0
	}
	if r.version > 2 {
		var ok bool
		if write.lease, ok = c.lease(&keyBytes); !ok || write.deleted && write.lease != 0 {
			return r.errorAt(at, "impossible lease")
		}
	}
	switch {
	case keyBytes == 0 || keyBytes > KeyBytesLimit || valueBytes > ValueBytesLimit:
		return r.errorAt(at, "key of %d bytes and value of %d are out of bounds", keyBytes, valueBytes)
	case write.modRevision <= r.floor() || write.modRevision < r.lastRevision || write.modRevision > r.header.revision:
		return r.errorAt(at, "write of revision %d after one of %d, floor %d, store %d",
			write.modRevision, r.lastRevision, r.floor(), r.header.revision)
	}
	r.lastRevision = write.modRevision
	key := c.take(int(keyBytes))
	if key == nil {
		return r.errorAt(at, "key is cut off")
	}
	return r.readValue(c, write, key, int(valueBytes))
}

// continueValue reads more of a value that began in an earlier chunk.
func (r *Restorer) continueValue(c *cursor) error {
	more := c.take(min(r.missingBytes, len(c.rest())))
	r.partialData = append(r.partialData, more...)
	r.missingBytes -= len(more)
	if r.missingBytes == 0 {
		err := r.insert(r.partial, r.partialData[:r.partialKey], r.partialData[r.partialKey:])
		r.partialData = r.partialData[:0]
		return err
	}
	return nil
}

func (r *Restorer) addItem(c *cursor) error {
	at := c.at
	if len(c.rest()) < itemHeadSize {
		return r.errorAt(at, "item is cut off")
	}
	keyBytes, valueBytes := c.u32(), c.u32()
	item := versionHeader{createRevision: c.u64(), modRevision: c.u64(), version: c.u64()}
	if r.version > 2 {
		var ok bool
		if item.lease, ok = c.lease(&keyBytes); !ok {
			return r.errorAt(at, "impossible lease")
		}
	}
	if keyBytes == 0 || keyBytes > KeyBytesLimit || valueBytes > ValueBytesLimit {
		return r.errorAt(at, "key of %d bytes and value of %d are out of bounds", keyBytes, valueBytes)
	}
	if why := r.checkItem(&item); why != "" {
		return r.errorAt(at, "%s: create %d, mod %d, version %d, store %d",
			why, item.createRevision, item.modRevision, item.version, r.header.revision)
	}
	key := c.take(int(keyBytes))
	if key == nil {
		return r.errorAt(at, "key is cut off")
	}
	if r.machine.latest(key) != nil {
		return r.errorAt(at, "key is there twice")
	}
	return r.readValue(c, item, key, int(valueBytes))
}

func (r *Restorer) checkItem(item *versionHeader) string {
	why := item.check(r.floor())
	if why == "" && r.version == 1 && r.items >= r.header.keys {
		return "more keys than in the header"
	}
	return why
}

// check returns the reason if a store at the given revision cannot have a key with these numbers,
// and otherwise "".
func (item *versionHeader) check(revision uint64) string {
	switch {
	case item.createRevision == 0 || item.createRevision > item.modRevision || item.modRevision > revision:
		return "impossible revisions"
	case item.version == 0 || item.version-1 > item.modRevision-item.createRevision || item.version > versionMax:
		return "impossible version"
	}
	return ""
}

// readValue reads an item's value and inserts the item. If the value continues in the next chunk,
// it buffers the item instead.
func (r *Restorer) readValue(c *cursor, item versionHeader, key []byte, valueBytes int) error {
	if valueBytes <= len(c.rest()) {
		return r.insert(item, key, c.take(valueBytes))
	}
	if len(c.data) < frameBytes+r.machine.knobs.SnapshotChunkBytes.Or(ChunkBytes) {
		return r.errorAt(c.at, "value continues in the next chunk, but this one is not full")
	}
	part := c.take(len(c.rest()))
	r.partial, r.partialKey, r.missingBytes = item, len(key), valueBytes-len(part)
	r.partialData = append(append(r.partialData[:0], key...), part...)
	return nil
}

func (r *Restorer) insert(item versionHeader, key, value []byte) error {
	if r.lastKind == writesChunk {
		if r.checkOnly {
			return nil
		}
		if why := r.machine.restoreWrite(key, value, &item); why != "" {
			return r.errorAt(0, "%s", why)
		}
		return nil
	}
	r.items++
	r.itemData += uint64(len(key)+len(value)) + ItemOverheadBytes
	if !r.checkOnly {
		r.machine.restoreItem(item, key, value)
	}
	return nil
}

// floor returns the revision as of which the snapshot stores its keys: its compaction floor or, in
// version 1, its own revision.
func (r *Restorer) floor() uint64 {
	if r.version == 1 {
		return r.header.revision
	}
	return r.machine.compacted()
}
