package sim

// bufferCache keeps the slices of the event queue and the network's packets for the next run. Only
// the memory is reused, not the contents. This saves a tenth of a run's allocations.
type bufferCache struct {
	heap          []eventKey
	slots         []event
	buckets, free []uint64
	packets       []*packet
}

// cachedBuffers holds the buffers of the previous run. runMu guards it.
var cachedBuffers bufferCache

// cachedSlotsMax bounds the cache: the buffers of a run with a longer event queue are not kept.
const cachedSlotsMax = 1 << 16

// takeBuffers gives the cached buffers to a new World.
func (w *World) takeBuffers() {
	q := &w.queue
	q.heap, q.slots, q.buckets, q.free, w.network.free =
		cachedBuffers.heap, cachedBuffers.slots, cachedBuffers.buckets, cachedBuffers.free, cachedBuffers.packets
	cachedBuffers = bufferCache{}
}

// returnBuffers moves the buffers of a finished run into the cache.
func (w *World) returnBuffers() {
	q := &w.queue
	if len(q.slots) <= cachedSlotsMax {
		clear(q.slots) // lets the events' arguments be garbage collected
		cachedBuffers = bufferCache{q.heap[:0], q.slots[:0], q.buckets[:0], q.free[:0], w.network.free}
	}
	w.queue, w.network.free = eventQueue{}, nil
}
