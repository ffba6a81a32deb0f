//go:build !simnodes

package kv

import "unsafe"

// stripeBytes is much larger than a span of Go's heap.
const stripeBytes = 1 << 20

// stripe returns the part of the address space that holds v. It selects the round of
// defragmentation that copies v.
func (v *version) stripe() uint64 { return uint64(uintptr(unsafe.Pointer(v))) / stripeBytes }
