package cluster

// MemoryUse is the memory that a node holds, in bytes, as far as it grows with data and load.
type MemoryUse struct {
	Store     uint64 // keys and old versions; see kv.Machine.HeldBytes
	Log       uint64 // the log entries in memory
	Proposals uint64 // the commands that wait to be batched into an entry
	OverLimit bool   // memory is so short that the node accepts no entries from its leader
	Short     bool   // the last EventHeap has left little room for responses
}

// MemoryUse returns the memory that the node holds. Only the goroutine that calls Step may call it.
func (n *Node) MemoryUse() MemoryUse {
	store, _ := n.machine.HeldBytes()
	return MemoryUse{
		Store: store, Log: n.log.bytes, Proposals: uint64(n.proposals.queuedBytes), OverLimit: n.overMemoryLimit(),
		Short: n.heap.short,
	}
}
