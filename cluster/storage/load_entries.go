package storage

import (
	"cmp"
	"fmt"

	"github.com/lockstepdb/lockstep/cluster/storage/vfs"
	"github.com/lockstepdb/lockstep/internal/lib/tasks"
	"go.etcd.io/raft/v3/raftpb"
)

// entrySpan locates the log entries whose indexes are in [first, last]: they are in the frames
// between the offsets from and end of one segment. These frames may also hold entries that were
// overwritten.
type entrySpan struct {
	seg         *segment
	from, end   int64
	first, last uint64
	truncated   bool // entries after last were overwritten, so the span must not grow
}

const (
	// spanBytesMax bounds the size of an entrySpan, a run of frames that recovery reads as a unit.
	// Smaller spans take more memory, and larger ones make recovery read more entries that it does
	// not need.
	spanBytesMax = 1 << 20
	// dataBlockBytes is the size of an allocation that the data of small entries shares. A single
	// retained entry keeps that much memory alive.
	dataBlockBytes = 64 << 10
	// ownedEntriesMax is how many entry structs share an allocation.
	ownedEntriesMax = 64
	// loadTasks is the number of parts in which the entries are loaded, each with one open file.
	// Most of that time goes into page faults, which CPUs handle in parallel.
	loadTasks = 4
)

// entrySpans locates all entries of the log, in order and without a gap.
type entrySpans []entrySpan

func (s *entrySpans) reset() { *s = nil }

// add records n, the location of a frame with new log entries, and forgets the earlier entries that
// those overwrite. A span grows up to bytesMax.
func (s *entrySpans) add(n entrySpan, bytesMax int) {
	list := *s
	replaced := false
	for len(list) > 0 && list[len(list)-1].first >= n.first {
		list, replaced = list[:len(list)-1], true
	}
	if len(list) > 0 {
		top := &list[len(list)-1]
		if top.last >= n.first {
			top.last, replaced = n.first-1, true
		}
		top.truncated = top.truncated || replaced
		if !top.truncated && top.seg == n.seg && n.end-top.from <= int64(bytesMax) {
			top.end, top.last = n.end, n.last
			return
		}
	}
	*s = append(list, n)
}

// firstToLoad returns the lowest log index from which the entries up to the argument index fit into
// the given number of bytes, counting entire spans as stored on disk. It returns index+1 if no span
// fits.
func (s entrySpans) firstToLoad(index uint64, bytes int64) uint64 {
	from := index + 1
	for i := len(s) - 1; i >= 0; i-- {
		if s[i].first > index {
			continue
		}
		bytes -= s[i].end - s[i].from
		if bytes < 0 {
			break
		}
		from = s[i].first
	}
	return from
}

// loadEntries reads the entries that Recover returns: all above the snapshot, and up to TailBytes
// of those at or below it.
func (r *recovery) loadEntries() ([]*raftpb.Entry, error) {
	from := r.spans.firstToLoad(r.snapshot.Index, r.options.TailBytes)
	spans := r.spans
	for len(spans) > 0 && spans[0].last < from {
		spans = spans[1:]
	}
	runner := cmp.Or[tasks.Runner](r.options.Tasks, tasks.Sequential{})
	var loaders [loadTasks]entryLoader
	var errs [loadTasks]error
	var waits [loadTasks]func()
	for i := range loaders {
		part := spans[i*len(spans)/loadTasks : (i+1)*len(spans)/loadTasks]
		loaders[i] = entryLoader{fs: r.fs, from: from, buffer: readBuffer{readAhead: r.options.Knobs.LogReadBytes}}
		waits[i] = runner.Start(func() { errs[i] = loaders[i].loadSpans(part) })
	}
	var entries []*raftpb.Entry
	for i, wait := range waits {
		wait()
		entries = append(entries, loaders[i].entries...)
	}
	if err := cmp.Or(errs[:]...); err != nil {
		return nil, err
	}
	last := r.state.last.index
	if n := len(entries); n > 0 && (entries[n-1].GetIndex() != last || entries[0].GetIndex() != last-uint64(n-1)) ||
		n == 0 && r.state.last != r.state.base && last > r.snapshot.Index {
		panic(fmt.Sprintf("storage: %d entries were loaded, the last one should be %d", n, last))
	}
	return entries, nil
}

// loadSpans loads consecutive spans. It writes only to l.
func (l *entryLoader) loadSpans(spans entrySpans) error {
	for _, sp := range spans {
		l.bytes += sp.end - sp.from
	}
	for _, sp := range spans {
		if err := l.loadSpan(sp); err != nil {
			return err
		}
	}
	return nil
}

func (l *entryLoader) loadSpan(sp entrySpan) error {
	seg := sp.seg
	f, err := l.fs.Open(seg.path)
	if err != nil {
		return &FailedError{Op: "open", File: seg.path, Err: err}
	}
	defer f.Close()
	// Do not read ahead into the next span.
	l.buffer = readBuffer{file: f, name: seg.path, size: sp.end, buf: l.buffer.buf[:0], readAhead: l.buffer.readAhead}
	s := segmentScanner{seg: seg, buffer: &l.buffer}
	end, reason, err := s.visitFrames(sp.from, sp.end, func(_ int64, _ frameHeader, d decodedRecord) string {
		return l.add(d, sp)
	})
	if err == nil && reason != "" {
		err = s.corruptionAt(end, reason+", on second reading")
	}
	return err
}

// entryLoader copies entries out of the read buffer, with few allocations.
type entryLoader struct {
	fs vfs.FS
	// from is the first index to load.
	from    uint64
	bytes   int64 // size of the frames that are not loaded yet
	entries []*raftpb.Entry
	buffer  readBuffer
	// owned is the unused rest of the last allocated array of entry structs.
	owned []ownedEntry
	// ownedBytes is the data of that array's entries, all of which any one of them keeps alive.
	ownedBytes int
	// block is the unused rest of the last buffer that was allocated for the data of small entries.
	block []byte
}

// ownedEntry holds an entry together with the values that its pointer fields refer to, which saves
// allocations.
type ownedEntry struct {
	entry       raftpb.Entry
	index, term uint64
	kind        raftpb.EntryType
}

func (l *entryLoader) add(d decodedRecord, sp entrySpan) (reason string) {
	d.eachEntry(func(e rawEntry) bool {
		if e.index < l.from || e.index < sp.first {
			return true
		}
		if e.index > sp.last {
			return false
		}
		if n := len(l.entries); n > 0 && l.entries[n-1].GetIndex()+1 != e.index {
			reason = fmt.Sprintf("entry %d follows entry %d, on second reading", e.index, l.entries[n-1].GetIndex())
			return false
		}
		l.entries = append(l.entries, l.copyEntry(e))
		return true
	})
	return reason
}

func (l *entryLoader) copyEntry(e rawEntry) *raftpb.Entry {
	if len(l.owned) == 0 || l.ownedBytes >= spanBytesMax {
		l.owned, l.ownedBytes = make([]ownedEntry, min(ownedEntriesMax, max(1, l.bytes/entryHeaderBytes))), 0
	}
	l.ownedBytes += len(e.data)
	o := &l.owned[0]
	l.owned = l.owned[1:]
	l.bytes -= entryHeaderBytes + int64(len(e.data))
	o.index, o.term, o.kind = e.index, e.term, e.kind
	o.entry.Index, o.entry.Term, o.entry.Type = &o.index, &o.term, &o.kind
	if len(e.data) > 0 {
		o.entry.Data = l.copyData(e.data)
	}
	return &o.entry
}

// copyData copies an entry's data. Large data gets its own allocation, and small data shares a
// block.
func (l *entryLoader) copyData(data []byte) []byte {
	if len(data) >= dataBlockBytes/4 {
		return append([]byte(nil), data...)
	}
	if len(l.block) < len(data) {
		l.block = make([]byte, max(int64(len(data)), min(dataBlockBytes, l.bytes+int64(len(data)))))
	}
	n := copy(l.block, data)
	own := l.block[:n:n]
	l.block = l.block[n:]
	return own
}
