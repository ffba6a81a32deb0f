package host

import (
	"math"
	runtimemetrics "runtime/metrics"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/internal/lib/scancredit"
)

// heapSampler measures the memory that Go's garbage collector can't free, for cluster.EventHeap.
type heapSampler struct {
	cycles uint64 // collections until the last event
	// unused is the least space between objects since then. Holes that new objects have filled in
	// the meantime were no waste.
	unused uint64
}

// sample returns an event if a collection has ended since the last one.
func (h *heapSampler) sample() (_ cluster.Event, ok bool) {
	samples := []runtimemetrics.Sample{
		{Name: "/gc/cycles/total:gc-cycles"},
		{Name: "/memory/classes/heap/unused:bytes"},
		{Name: "/gc/heap/live:bytes"},
		{Name: "/memory/classes/heap/stacks:bytes"},
		{Name: "/memory/classes/metadata/mspan/inuse:bytes"},
		{Name: "/memory/classes/metadata/other:bytes"},
	}
	runtimemetrics.Read(samples)
	cycles := samples[0].Value.Uint64()
	h.unused = min(h.unused, samples[1].Value.Uint64())
	if cycles == h.cycles {
		return cluster.Event{}, false
	}
	retained := h.unused
	for _, used := range samples[2:] {
		retained += used.Value.Uint64()
	}
	retained -= min(samples[2].Value.Uint64(), scancredit.LiveBytes())
	e := cluster.HeapEvent(retained, h.unused)
	h.cycles, h.unused = cycles, math.MaxUint64
	return e, true
}
