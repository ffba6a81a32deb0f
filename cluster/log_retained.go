package cluster

import (
	"slices"
	"sort"

	"go.etcd.io/raft/v3/raftpb"
)

// retainedLog describes the entries that a leader has trimmed from its log cache, and keeps on disk
// for laggards. They are applied and durable, so they never change. Only their terms and sizes are
// in memory, which is all that raft needs to match a follower's log.
type retainedLog struct {
	// base is the index before the first retained entry. It is valid only if there are runs.
	base uint64
	// runs cover the indexes from base up to the cache's offset, or are empty.
	runs []entryRun
	// runBytes is the size at which a run ends, and so the precision of bytesAfter.
	runBytes uint64
}

// entryRun is a sequence of entries with the same term.
type entryRun struct {
	last, term uint64
	// from and end are the sizes of all entries that were added before this run, and up to its end.
	from, end uint64
}

// add records consecutive entries. previous is the index and term of the entry before them.
func (r *retainedLog) add(previous SnapshotMark, entries []*raftpb.Entry) {
	if len(r.runs) == 0 {
		r.base, r.runs = previous.Index, []entryRun{{last: previous.Index, term: previous.Term}}
	}
	for _, e := range entries {
		top := &r.runs[len(r.runs)-1]
		if top.term != e.GetTerm() || top.end-top.from >= r.runBytes {
			r.runs = append(r.runs, entryRun{term: e.GetTerm(), from: top.end, end: top.end})
			top = &r.runs[len(r.runs)-1]
		}
		top.last = e.GetIndex()
		top.end += uint64(len(e.GetData())) + entryOverheadBytes
	}
}

// find returns the position of the first run that reaches index, or len(r.runs).
func (r *retainedLog) find(index uint64) int {
	return sort.Search(len(r.runs), func(i int) bool { return r.runs[i].last >= index })
}

// bytesAfter returns the size of the retained entries after index, less at most one run.
func (r *retainedLog) bytesAfter(index uint64) uint64 {
	i := r.find(index)
	if i == len(r.runs) {
		return 0
	}
	return r.runs[len(r.runs)-1].end - r.runs[i].end
}

// releaseTo forgets the entries up to index.
func (r *retainedLog) releaseTo(index uint64) {
	if r.find(index+1) == len(r.runs) {
		r.runs = nil
		return
	}
	r.base = max(r.base, index)
	r.runs = slices.Delete(r.runs, 0, r.find(r.base))
}
