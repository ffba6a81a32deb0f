package sim

import (
	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/storage"
	"github.com/lockstepdb/lockstep/cluster/storage/vfs"
)

// checkSalvage reads a damaged directory of the process as an offline backup does. The result must
// be a log that some node has had, and what it calls committed must be so.
func (p *process) checkSalvage(disk *vfs.Mem) {
	c := &p.w.checks
	s, err := storage.Salvage(disk, dataDir, nil, func(int64, int64) error { return nil })
	if err != nil {
		return // nothing is left, or a version is damaged
	}
	index := max(s.Snapshot.Index, cluster.FoundingIndex)
	if max(index, s.Commit) > c.commitIndex() {
		p.w.fail("salvage", "the intact part of n%d has entry %d as committed", p.number, max(index, s.Commit))
		return
	}
	chain := c.committed[index].chain
	for _, e := range s.Entries {
		index, chain = index+1, extendChain(chain, entryIDOf(e), e.GetType())
		if chain != c.chains[logPosition{index, e.GetTerm()}] ||
			index <= s.Commit && chain != c.committed[index].chain {
			p.w.fail("salvage", "the intact part of n%d has a wrong log up to entry %d", p.number, index)
		}
	}
}
