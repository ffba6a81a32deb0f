package cluster

import (
	"slices"
	"sort"

	"go.etcd.io/raft/v3/raftpb"
)

// retainedLog describes the newest entries that were trimmed from the log cache. They are applied
// and durable, so they never change. Only their terms and sizes are in memory, which is all that
// raft needs to match a follower's log.
//
// A leader offers raft those that laggards need, and keeps them on disk. The others may have been
// compacted. Every node describes them, because it may inherit a laggard from an earlier leader.
type retainedLog struct {
	// runs are consecutive, and end at the cache's offset. The log is described from the last index
	// of the first one on.
	runs []entryRun
	// base is the index after which entries are offered to raft, or 0 if none are.
	base uint64
	max  backlogBounds
}

// entryRun is a sequence of entries with the same term.
type entryRun struct {
	last, term uint64
	end        uint64 // the size of all entries that were added up to the last one
}

// backlogRuns is how many runs make a full backlog, whose size is known to within one of them.
const backlogRuns = 32

// add records consecutive entries. previous is the index and term of the entry before them.
func (r *retainedLog) add(previous SnapshotMark, entries []*raftpb.Entry) {
	if len(r.runs) == 0 {
		r.runs = []entryRun{{last: previous.Index, term: previous.Term}}
	}
	for _, e := range entries {
		if !r.continuesRun(e.GetTerm()) {
			r.runs = append(r.runs, r.runs[len(r.runs)-1])
		}
		top := &r.runs[len(r.runs)-1]
		top.last, top.term = e.GetIndex(), e.GetTerm()
		top.end += uint64(len(e.GetData())) + entryOverheadBytes
	}
}

// continuesRun reports whether the newest run has room for another entry of that term.
func (r *retainedLog) continuesRun(term uint64) bool {
	if len(r.runs) < 2 {
		return false
	}
	before, top := r.runs[len(r.runs)-2], r.runs[len(r.runs)-1]
	return top.term == term && r.max.fit(backlogRuns*(top.last-before.last), backlogRuns*(top.end-before.end))
}

// describes reports whether the entries after index are all described, up to the cache's offset.
func (r *retainedLog) describes(index uint64) bool { return len(r.runs) > 0 && index >= r.runs[0].last }

// find returns the position of the first run that reaches index, or len(r.runs).
func (r *retainedLog) find(index uint64) int {
	return sort.Search(len(r.runs), func(i int) bool { return r.runs[i].last >= index })
}

// bytesAfter returns the size of the described entries after index, less at most one run.
func (r *retainedLog) bytesAfter(index uint64) uint64 {
	i := r.find(index)
	if i == len(r.runs) {
		return 0
	}
	return r.runs[len(r.runs)-1].end - r.runs[i].end
}

// forgetOldRuns drops the runs that are not offered, and that no backlog could reach.
func (c *logCache) forgetOldRuns() {
	r := &c.retained
	for len(r.runs) > 1 && r.runs[1].last <= c.base() && !c.backlogFits(r.runs[1].last, 1) {
		r.runs = slices.Delete(r.runs, 0, 1)
	}
}

// backlogFits reports whether the entries after index, which must be described, stay within the
// bounds on a backlog even if they grow by a factor.
func (c *logCache) backlogFits(index, factor uint64) bool {
	return c.retained.max.fit(factor*(c.lastCached()-index), factor*(c.retained.bytesAfter(index)+c.bytes))
}
