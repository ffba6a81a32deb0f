package cluster

// heapReport compares the node's estimate of its memory with what the driver has measured; see
// EventHeap. The estimate lacks the allocator's rounding, holes between values, and all that the
// servers hold. A node that is short of memory keeps fewer applied entries, sends fewer responses
// at a time, and defragments its store. None of that changes the replicated state.
type heapReport struct {
	excess uint64 // bytes beyond the estimate
	short  bool   // the memory in use has reached heapShortPercent
}

// Shares of Config.MemoryLimit. The rest is for garbage and the program.
const (
	heapShortPercent  = 66 // from here on, the store is defragmented
	heapTailPercent   = 70 // applied entries may fill the memory up to here
	heapPausePercent  = 78 // from here on, puts wait for memory that is about to be freed
	defragGainPercent = 5  // the least gain that justifies a defragmentation
)

func (n *Node) percentOfMemory(percent uint64) uint64 { return n.config.MemoryLimit / 100 * percent }

// onHeap handles EventHeap.
func (n *Node) onHeap(retained, unused uint64) {
	if n.config.MemoryLimit == 0 || n.isInstalling() {
		n.heap = heapReport{}
		return
	}
	n.heap.excess = retained - min(retained, n.estimatedBytes())
	n.heap.short = retained >= n.percentOfMemory(heapShortPercent)
	if n.heap.short {
		n.machine.Defragment(unused, n.percentOfMemory(defragGainPercent))
	}
}

// estimatedBytes returns the memory of the store, the log and the queued commands.
func (n *Node) estimatedBytes() uint64 {
	held, _ := n.machine.HeldBytes()
	return held + n.log.bytes + uint64(n.proposals.queuedBytes)
}

// isDefragUrgent reports whether the store is being defragmented while memory is short.
func (n *Node) isDefragUrgent() bool { return n.heap.short && n.machine.Defragmenting() }

// isHeapFull reports whether the measured memory has reached heapPausePercent plus margin bytes,
// and a pause of puts would lower it.
func (n *Node) isHeapFull(margin uint64) bool {
	if !n.heap.short || n.estimatedBytes()+n.heap.excess < n.percentOfMemory(heapPausePercent)+margin {
		return false
	}
	_, transient := n.machine.HeldBytes()
	return n.machine.Defragmenting() || transient >= n.config.MemoryLimit/64+margin
}

// fitHeap lowers bytes, a default bound on the applied entries in memory, to the room that the
// measured heap leaves for them, but not below least.
func (n *Node) fitHeap(bytes, least uint64) uint64 {
	if n.heap.excess == 0 || n.config.TailBytes != 0 || n.isInstalling() {
		return bytes
	}
	held, _ := n.machine.HeldBytes()
	most := n.percentOfMemory(heapTailPercent)
	room := most - min(most, held+n.heap.excess)
	return min(bytes, max(room, least))
}
