package main

import (
	"math/bits"
	"sync"

	"google.golang.org/grpc/experimental"
)

// init replaces gRPC's buffer pool. That one zeroes an entire buffer whenever it is taken, and has
// no size between 32 KiB and 1 MiB. Zeroing is not needed, since gRPC and Lockstep's codecs fill a
// buffer before they read it.
func init() { experimental.SetDefaultBufferPool(new(bufferPool)) }

// Buffers of 2^bufferBitsMin to 2^bufferBitsMax bytes are pooled. A larger one is rare, and is
// left to the garbage collector.
const (
	bufferBitsMin = 8
	bufferBitsMax = 22
)

// bufferPool implements mem.BufferPool. Its element i has buffers with a capacity of 2^i bytes.
type bufferPool [bufferBitsMax + 1]sync.Pool

// Get returns a buffer of the given length, with arbitrary contents.
func (p *bufferPool) Get(length int) *[]byte {
	class := bits.Len(uint(max(length, 1<<bufferBitsMin) - 1))
	if class > bufferBitsMax {
		return new(make([]byte, length))
	}
	if b, ok := p[class].Get().(*[]byte); ok {
		*b = (*b)[:length]
		return b
	}
	return new(make([]byte, length, 1<<class))
}

// Put takes a buffer back.
func (p *bufferPool) Put(b *[]byte) {
	if class := bits.TrailingZeros(uint(cap(*b))); class <= bufferBitsMax && cap(*b) == 1<<class {
		p[class].Put(b)
	}
}
