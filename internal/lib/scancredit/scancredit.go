// Package scancredit keeps the garbage collector's work off the goroutines that serve calls.
//
// At its first allocation in a collection, each goroutine must take credit for 64 KiB of scanning
// from the background worker, or else scan that much itself (a mark assist). In the store's cells
// and history that is 8,192 pointers, or about a millisecond. A few hundred goroutines thus spend
// hundreds of milliseconds before they serve their calls.
//
// Reserve allocates large blocks whose only pointer is at their end. The collector scans them all
// in under a millisecond, but earns credit for all their bytes. They are never written, so they
// take address space and no memory. Go counts them as heap, so code that reads the heap's size must
// subtract Bytes or LiveBytes. A global variable would earn the same credit, but raise the heap
// goal of every command of the binary.
//
// This relies on internals of Go's runtime. The package's test fails if those change.
package scancredit

import (
	"runtime"
	"sync/atomic"
	"unsafe"

	"golang.org/x/sys/unix"
)

const (
	// BytesMax is enough credit for 512 goroutines at the start of a collection.
	BytesMax = 32 << 20
	// blockBytes is the most of an object that the collector scans at once.
	blockBytes = 128 << 10
)

type block struct {
	_ [blockBytes - unsafe.Sizeof(uintptr(0))]byte
	_ *byte
}

// These variables are global because the heap belongs to the process.
var (
	blocks   [BytesMax / blockBytes]atomic.Pointer[block]
	reserved atomic.Uint64 // the number of blocks
)

// Reserve reserves as much credit as suits Go's memory limit. Calls must not overlap.
//
// The credit is at most a 64th of the limit. Assists are what keeps a burst of allocations within
// the limit, so on a busy machine the heap can pass its goal by about the credit.
func Reserve(limitBytes uint64) {
	bytes := min(BytesMax, limitBytes/64)
	for i := reserved.Load(); i < bytes/blockBytes; i = reserved.Add(1) {
		b := new(block)
		// The allocator has written zeros if it reused pages. An error only leaves them in memory.
		_ = unix.Madvise(unsafe.Slice((*byte)(unsafe.Pointer(b)), blockBytes), unix.MADV_DONTNEED)
		blocks[i].Store(b)
		// The collector scans a block with a finalizer as a root, before the goroutines' stacks.
		// Otherwise its credit often comes too late.
		runtime.SetFinalizer(b, func(*block) {})
	}
}

// Bytes returns how much of Go's allocated heap is credit.
func Bytes() uint64 { return reserved.Load() * blockBytes }

// LiveBytes returns how much of Go's live heap and heap goal is credit. The collector counts a
// block with a finalizer twice.
func LiveBytes() uint64 { return 2 * Bytes() }
