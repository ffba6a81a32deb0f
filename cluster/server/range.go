package server

import (
	"errors"
	"fmt"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/outcome"
	"github.com/lockstepdb/lockstep/kv"
)

// Bounds of ranges, besides Options.ResponseBytes.
const (
	// pageKeysMax is the most keys in a page, since each takes some bytes that kv.Range.BytesMax does not count.
	pageKeysMax = 16 << 10
	// listPageBytes is the size of a list's pages. One of them waits for the client at a time.
	listPageBytes = 256 << 10
	// listPartKeys is how many keys a list looks up at a time.
	listPartKeys = 4 << 10
	// listedKeysMax is how many keys all lists together may look up at once where only the newest revision is readable. A list refers to keys and
	// values and copies none: 72 MiB.
	listedKeysMax = 1 << 20
)

// readRange reads a range of what is applied here.
func (s *Server) readRange(r *kv.Range) (kv.RangeResult, *failure) {
	m := s.o.Backend.Machine()
	result, err := m.Range(r)
	switch {
	case m.Released():
		return kv.RangeResult{}, failNoLeader.with(installingDetail, facts{})
	case err != nil:
		f := unreadable(err)
		if f.facts.OldestRevision != nil && m.Version() == 1 {
			f = f.with(f.detail+"; this cluster keeps no history yet: `lockstep kv compact` begins it", f.facts)
		}
		return kv.RangeResult{}, f
	}
	s.metrics.listed.Add(float64(len(result.Items)))
	return result, nil
}

// unreadable is why the store did not read a range.
func unreadable(err error) *failure {
	var compacted *kv.CompactedError
	var future *kv.FutureRevisionError
	switch {
	case errors.As(err, &compacted):
		return failures[outcome.ReasonCompacted].with(fmt.Sprintf("revision %d was asked for, the oldest readable one is %d", compacted.Requested, compacted.Oldest),
			facts{OldestRevision: &compacted.Oldest})
	case errors.As(err, &future):
		return failures[outcome.ReasonFutureRevision].with(fmt.Sprintf("revision %d was asked for, the newest one is %d", future.Requested, future.Newest),
			facts{NewestRevision: &future.Newest})
	}
	return failInvalid.with(err.Error(), facts{})
}

// withRevisions names what is readable in the refusal of a transaction or compaction for its revision. A result has no floor, so it is this node's, which
// may be a little behind the leader's.
func (s *Server) withRevisions(f *failure, r *cluster.Reply) *failure {
	switch r.Result.Status {
	case kv.Compacted:
		oldest := s.o.Backend.Machine().Compacted()
		return f.with(fmt.Sprintf("the oldest readable one is %d", oldest), facts{OldestRevision: &oldest})
	case kv.FutureRevision:
		newest := r.Result.Revision
		return f.with(fmt.Sprintf("the newest one is %d", newest), facts{NewestRevision: &newest})
	}
	return f
}

// pageBytes is how much a page may take, when a client asks for some size (0: for none).
func (s *Server) pageBytes(asked uint64) (int, *failure) {
	most := uint64(s.o.ResponseBytes)
	switch {
	case asked == 0:
		return s.o.ResponseBytes, nil
	case asked > most:
		return 0, failures[outcome.ReasonResponseTooLarge].with(fmt.Sprintf("a page has at most %d bytes of keys and values", most), facts{ResponseBytesMax: &most})
	}
	return int(asked), nil
}

// list reads a range of any size at one revision, in parts, and gives it out in pages.
type list struct {
	s        *Server
	rest     kv.Range // what was not looked up yet
	limited  bool     // rest.Limit is what is left of the client's limit
	found    []kv.KeyValue
	more     bool   // after those found
	revision uint64 // of all parts
	count    uint64 // of the whole range
	reserved int64  // of Server.listed
}

// newList begins a list, which the caller closes.
func (s *Server) newList(r kv.Range) *list {
	return &list{s: s, rest: r, limited: r.Limit > 0, more: true}
}

func (l *list) close() { l.s.listed.Release(l.reserved) }

// next returns the next page. last says that none follows.
func (l *list) next() (page kv.RangeResult, last bool, f *failure) {
	if len(l.found) == 0 {
		if f := l.read(); f != nil {
			return page, false, f
		}
	}
	n := 0
	for bytes := 0; n < min(len(l.found), pageKeysMax); n++ {
		bytes += len(l.found[n].Key) + len(l.found[n].Value)
		if bytes > listPageBytes && n > 0 {
			break
		}
	}
	page = kv.RangeResult{Revision: l.revision, Items: l.found[:n:n], Count: l.count, More: l.more || n < len(l.found)}
	l.found = l.found[n:]
	return page, len(l.found) == 0 && (!l.more || l.limited && l.rest.Limit == 0), nil
}

// read looks the next part up.
func (l *list) read() *failure {
	r, first := l.rest, l.revision == 0
	part := listPartKeys
	if first {
		part = l.firstPart()
	}
	if !l.limited || r.Limit > part {
		r.Limit = part
	}
	result, f := l.s.readRange(&r)
	if f != nil {
		return f
	}
	if first {
		l.revision, l.count = result.Revision, result.Count
		l.rest.Revision = result.Revision
	}
	l.found, l.more = result.Items, result.More
	if n := len(result.Items); n > 0 {
		if l.limited {
			l.rest.Limit -= n
		}
		continueAfter(&l.rest, result.Items[n-1].Key)
	}
	return nil
}

// firstPart is how many keys to look up first: all of them if no write may come in between, since the store keeps no earlier revisions, and if there is room.
func (l *list) firstPart() int {
	m := l.s.o.Backend.Machine()
	if l.rest.CountOnly || m.Compacted() < m.Revision() {
		return listPartKeys
	}
	counting := l.rest
	counting.CountOnly = true
	counted, err := m.Range(&counting)
	if err != nil || counted.Count <= listPartKeys {
		return listPartKeys
	}
	wanted := counted.Count + listPartKeys // some may be created meanwhile
	if l.limited {
		wanted = min(wanted, uint64(l.rest.Limit))
	}
	if wanted > listedKeysMax || !l.s.listed.Reserve(int64(wanted)) {
		return listPartKeys
	}
	l.reserved = int64(wanted)
	return int(wanted)
}

// continueAfter leaves of a range what comes after a key.
func continueAfter(r *kv.Range, key []byte) {
	if r.Reverse {
		r.End = key
		return
	}
	r.Key = append(key[:len(key):len(key)], 0)
}
