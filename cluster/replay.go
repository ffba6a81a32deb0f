package cluster

import (
	"github.com/lockstepdb/lockstep/kv"
	"go.etcd.io/raft/v3/raftpb"
)

// replayChunksMin is the size of a log, in snapshot chunks, from which a node replays it before it
// takes part in Raft. Steps apply a shorter one within some tens of milliseconds.
const replayChunksMin = 4

// replay applies a long recovered log at once, which is about twice as fast as in Steps; see
// kv.Machine.Replay. It ends at the commit index, or before the first membership change, which
// needs raft. Steps apply the rest. progress may be nil; see Recovered.Progress.
func (n *Node) replay(progress func(bytes, total int64) error) (err error) {
	entry := func(index uint64) *raftpb.Entry { return n.log.entries[index-n.log.offset-1] }
	last, bytes, total := n.machine.Applied(), int64(0), int64(0)
	for ; last < n.commit && entry(last+1).GetType() == raftpb.EntryNormal; last++ {
		total += int64(len(entry(last + 1).GetData()))
	}
	if total < replayChunksMin*int64(n.knobs.SnapshotChunkBytes.Or(kv.ChunkBytes)) {
		return nil
	}
	// Nothing measures or defragments the heap meanwhile, and each write may leave a hole of its
	// size. The applied entries make room for that.
	if n.config.MemoryLimit > 0 {
		n.heap.excess = uint64(total)
		defer func() { n.heap.excess = 0 }()
	}
	n.machine.Replay(func(index uint64) ([]byte, bool) {
		if index > last {
			return nil, false
		}
		return entry(index).GetData(), true
	}, func(index uint64) bool {
		e := entry(index)
		n.applies.term, n.applies.ackedIndex = e.GetTerm(), index
		n.snapshots.since.add(e)
		tail, _ := n.tailBounds()
		n.log.trim(index, tail.entries, tail.bytes)
		if bytes += int64(len(e.GetData())); progress != nil {
			err = progress(bytes, total)
		}
		return err == nil
	})
	return err
}
