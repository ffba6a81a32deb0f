package client

import (
	"context"
	"iter"
)

// slotBits is the number of low bits of an operation's id that are its index in pendingCalls.slots.
// The other bits count the stream's operations, so that a late result does not match a later call
// in the same slot.
const (
	slotBits = 24
	slotsMax = 1 << slotBits
)

// pendingCalls holds the calls that wait for a result on one stream. The stream's lock guards it.
type pendingCalls struct {
	slots []pendingSlot
	free  []uint32 // indexes of the unused slots
	added uint64

	// Thousands of goroutines often share one context. If each of them selected on its channel,
	// they would all contend for that channel's lock. So the stream watches one such context for
	// them, and they wait only for call.wake.
	//
	// sharers is the number of pending calls that rely on this. While it is above 0, done is the
	// channel of their context, and stopWatching is set. Otherwise done is that of the last call.
	sharers      int
	done         <-chan struct{}
	stopWatching func() bool
}

type pendingSlot struct {
	id   uint64 // 0 if the slot is unused
	call *call
}

func (p *pendingCalls) count() int { return len(p.slots) - len(p.free) }

// add registers a call, and sets its id. There must be fewer than slotsMax calls.
func (p *pendingCalls) add(req *call) {
	slot := len(p.slots)
	if n := len(p.free); n > 0 {
		slot, p.free = int(p.free[n-1]), p.free[:n-1]
	} else {
		p.slots = append(p.slots, pendingSlot{})
	}
	p.added++
	req.id = p.added<<slotBits | uint64(slot)
	p.slots[slot] = pendingSlot{req.id, req}
}

// find returns the pending call with the given id, or nil.
func (p *pendingCalls) find(id uint64) *call {
	if slot := id % slotsMax; slot < uint64(len(p.slots)) && p.slots[slot].id == id {
		return p.slots[slot].call
	}
	return nil
}

// remove unregisters a pending call.
func (p *pendingCalls) remove(req *call) {
	slot := req.id % slotsMax
	p.slots[slot] = pendingSlot{}
	p.free = append(p.free, uint32(slot))
	if !req.contextWatched {
		return
	}
	if p.sharers--; p.sharers == 0 {
		p.stopWatching()
		p.stopWatching = nil
	}
}

// all iterates over the pending calls. The loop may remove them.
func (p *pendingCalls) all() iter.Seq[*call] {
	return func(yield func(*call) bool) {
		for _, s := range p.slots {
			if s.call != nil && !yield(s.call) {
				return
			}
		}
	}
}

// watchContext reports whether the stream will wake the next call that is added when ctx ends. It
// begins to watch a context when a second call in a row uses it. The caller holds s.mu.
func (s *stream) watchContext(ctx context.Context) bool {
	p, done := &s.pending, ctx.Done()
	switch {
	case done == nil, p.sharers > 0 && done != p.done:
		return false
	case done != p.done || p.count() == 0:
		p.done = done
		return false
	case p.sharers == 0:
		p.stopWatching = context.AfterFunc(ctx, s.wakeSharers)
	}
	p.sharers++
	return true
}

// wakeSharers wakes the calls whose context the stream watches.
func (s *stream) wakeSharers() {
	s.mu.Lock()
	defer s.mu.Unlock()
	for req := range s.pending.all() {
		if req.contextWatched {
			req.signal()
		}
	}
}
