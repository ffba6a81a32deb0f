package vfs

import (
	"math/bits"
	"slices"
	"sync"
)

// contents is the data of a file: bytes, followed by zeros up to size. The zeros take no memory,
// because files are preallocated and rarely filled.
//
// Invariant: len(bytes) <= size.
type contents struct {
	bytes []byte
	size  int64
}

func (c *contents) apply(change fileChange) {
	if change.data == nil {
		c.resize(change.size)
		return
	}
	c.extendTo(change.off + int64(len(change.data)))
	copy(c.bytes[change.off:], change.data)
}

// onlyAppends reports whether a change leaves all existing bytes unmodified.
func (c *contents) onlyAppends(change *fileChange) bool {
	if change.data == nil {
		return change.size >= int64(len(c.bytes))
	}
	return change.off >= int64(len(c.bytes))
}

// resize truncates the contents, or extends them with zeros.
func (c *contents) resize(size int64) {
	if size < int64(len(c.bytes)) {
		c.bytes = c.bytes[:size]
	}
	c.size = size
}

// extendTo makes c.bytes at least end bytes long. The capacity doubles, so that many small appends
// stay cheap.
func (c *contents) extendTo(end int64) {
	c.size = max(c.size, end)
	old := int64(len(c.bytes))
	switch {
	case end <= old:
	case end <= int64(cap(c.bytes)):
		c.bytes = c.bytes[:end]
		clear(c.bytes[old:])
	default:
		grown := getBuffer(end)
		clear(grown[copy(grown, c.bytes):])
		c.bytes = grown
	}
}

// bufferPools recycles the memory of removed files, indexed by the base-2 logarithm of the
// capacity. A simulated node constantly writes and removes snapshots.
var bufferPools [32]sync.Pool

// bufferBytesMin is a file's initial capacity. Most files get several small writes.
const bufferBytesMin = 2048

// getBuffer returns a slice of the given length with arbitrary contents.
func getBuffer(length int64) []byte {
	class := bits.Len64(uint64(max(length, bufferBytesMin-1)))
	if class < len(bufferPools) {
		if b, ok := bufferPools[class].Get().(*[]byte); ok {
			return (*b)[:length]
		}
	}
	return make([]byte, length, 1<<class)
}

// recycle returns the memory to bufferPools. Nothing may refer to it afterwards.
func (c *contents) recycle() {
	b := c.bytes
	if class := bits.Len64(uint64(cap(b))) - 1; class > 0 && class < len(bufferPools) && cap(b) == 1<<class {
		bufferPools[class].Put(&b)
	}
	*c = contents{}
}

// readAt copies the contents at off, which must be below c.size, into p.
func (c *contents) readAt(p []byte, off int64) int {
	p = p[:min(int64(len(p)), c.size-off)]
	n := 0
	if off < int64(len(c.bytes)) {
		n = copy(p, c.bytes[off:])
	}
	clear(p[n:])
	return len(p)
}

func (c contents) clone() contents { return contents{slices.Clone(c.bytes), c.size} }
