package sim

import (
	"cmp"
	"strings"

	"github.com/lockstepdb/lockstep/cluster"
)

// checkStoreFigures compares the store's figures with the files on its disk. The log's size may
// include temporary files.
func (p *process) checkStoreFigures() {
	stats, least, most := p.store.Stats(), int64(0), int64(0)
	names, _ := p.disk.mem.List(logDir) // the store has opened it
	for _, name := range names {
		if f, err := p.disk.mem.Open(logDir + "/" + name); err == nil {
			size, _ := f.Size()
			if most += size; strings.HasSuffix(name, ".seg") {
				least += size
			}
			f.Close()
		}
	}
	if stats.LogBytes < least || stats.LogBytes > most {
		p.w.fail("disk", "n%d counts %d bytes of log; its disk has %d to %d", p.number, stats.LogBytes, least, most)
	}
}

// checkLogCache recounts the entries in the memory of a node that has caught up. Unless it leads or
// saves a snapshot, they must be within the usual bound, which grows by one for 4 KiB of state.
func (b *boundsChecker) checkLogCache(p *process, v *logView, e *cluster.Effects, applied uint64, q *cluster.Queues) {
	m := p.node.Machine()
	if m.Frozen() {
		v.lastFrozen = m
	}
	if b.w.nodeSteps%16 != 0 || e.More || q.Appends > 0 || applied != v.last() || q.Tail > len(v.entries) {
		return
	}
	bytes, most := 0, q.Tail
	for _, held := range v.entries[len(v.entries)-q.Tail:] {
		bytes += len(held.entry.GetData())
	}
	// A save may outlast its machine, if a received snapshot has replaced that.
	saving := b.w.protocol.nodes[p.number-1].choices.saving || v.lastFrozen != nil && v.lastFrozen.Frozen()
	if e.Role == nil && p.role.State != cluster.Leader && !saving {
		most = cmp.Or(int(b.config.TailEntries),
			max(p.knobs().TailEntries.Or(defaultTail), int(m.DataBytes()+m.HistoryBytes())>>12))
	}
	if counted := p.node.MemoryUse().Log; q.Tail > most || counted != uint64(bytes) {
		b.w.fail("bounds", "n%d keeps %d entries of %d bytes in memory, and counts %d bytes; up to %d entries",
			p.number, q.Tail, bytes, counted, most)
	}
}
