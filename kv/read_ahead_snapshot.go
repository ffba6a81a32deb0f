package kv

import "encoding/binary"

// snapshotReadAhead holds the chunks that a Restorer has got and not restored yet, while tasks
// allocate their drafts.
type snapshotReadAhead struct {
	queue []*chunkTask
	spare []*chunkTask // restored chunks, whose memory is reused
	// missingBytes is how much of the last queued value follows in later chunks.
	missingBytes int
}

// chunkTask allocates the drafts of one chunk. Its input is a copy of the chunk.
type chunkTask struct {
	drafts
	wait func()
}

// enqueue starts the task for a chunk. If readAheadTasks chunks are queued then, it restores the
// older half.
func (r *Restorer) enqueue(chunk []byte) {
	a, t := &r.readAhead, &chunkTask{}
	if last := len(a.spare) - 1; last >= 0 {
		t, a.spare = a.spare[last], a.spare[:last]
	}
	t.input, t.list = append(t.input[:0], chunk...), t.list[:0]
	continued := a.missingBytes
	a.missingBytes = skimChunk(t.input, continued, func(_, _ []byte, _ bool) {})
	t.wait = r.machine.options.Tasks.Start(func() { skimChunk(t.input, continued, t.add) })
	if a.queue = append(a.queue, t); len(a.queue) == readAheadTasks {
		r.restoreQueued(readAheadTasks / 2)
	}
}

// restoreQueued restores the oldest queued chunks until at most keep are left, or one is invalid.
func (r *Restorer) restoreQueued(keep int) {
	for a := &r.readAhead; len(a.queue) > keep && r.err == nil; a.queue = a.queue[1:] {
		t := a.queue[0]
		t.wait()
		r.machine.drafts = t.drafts
		r.restoreChunk(t.input)
		a.spare = append(a.spare, t)
	}
}

// skimChunk calls visit for each item or put of a chunk whose value is complete in it. The chunk
// begins with continued bytes of an earlier value, or consists of a part of them. The result is
// that number for the next chunk. skimChunk validates nothing.
func skimChunk(chunk []byte, continued int, visit func(key, value []byte, leased bool)) (missing int) {
	c, headBytes := cursor{data: chunk}, itemHeadSize
	frame := c.take(frameBytes)
	if frame == nil {
		return 0
	}
	if kind := chunkKind(binary.LittleEndian.Uint32(frame[16:])); kind == writesChunk {
		headBytes = writeHeadBytes
	} else if kind != itemsChunk {
		return 0
	}
	if c.take(continued) == nil {
		return continued - len(c.rest())
	}
	for len(c.rest()) >= headBytes {
		key, valueBytes, leased := c.skimHead(headBytes)
		if valueBytes == deletedLength {
			continue
		}
		value := c.take(int(min(valueBytes, ValueBytesLimit)))
		if value == nil {
			return int(min(valueBytes, ValueBytesLimit)) - len(c.rest())
		}
		visit(key, value, leased)
	}
	return 0
}

// skimHead reads an item or write up to its value, and validates nothing. Its header has headBytes,
// which must be there.
func (c *cursor) skimHead(headBytes int) (key []byte, valueBytes uint32, leased bool) {
	keyBytes, valueBytes := c.u32(), c.u32()
	c.take(headBytes - 8)
	lease, _ := c.lease(&keyBytes)
	return c.take(int(keyBytes)), valueBytes, lease != 0
}
