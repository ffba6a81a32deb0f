package sim

import (
	"bytes"
	"cmp"
	"slices"

	"github.com/lockstepdb/lockstep/kv"
)

// Settings is the state that version 2 of the command format adds: the limits, the log's time, the
// request keys and the extent of the MVCC history.
type Settings struct {
	Version  int // of the command format; 0 before the first upgrade
	Limits   kv.Limits
	Millis   uint64 // the log's time
	requests []keyedRequest

	firstFloor uint64           // the revision at the upgrade to version 2
	Floor      uint64           // the oldest revision that can be read
	history    []historySegment // the revisions above Floor, oldest first
	replaced   uint64           // the bytes that the current batch has added to the history

	// These flags record which rules of version 4 have affected the floor. The simulator reports
	// them as probes and clears them.
	KeptPastAge, CutForMemory, KeptNewest bool

	CompactRevision uint64 // the revision of the last Compact command
}

// historySegment is a run of revisions in the MVCC history. Automatic compaction drops entire
// segments.
type historySegment struct {
	// its last revision, and its size
	revision, bytes uint64
	first, last     uint64 // the log time of its first and last batch
}

// keyedRequest is a write that is remembered under its request key.
type keyedRequest struct {
	key    string
	millis uint64
	cachedResult
}

// encodeNewerFields encodes the fields that were added after version 1 of the command format. It
// returns "" for a command of version 1.
func encodeNewerFields(c *kv.Command) string {
	if c.BatchVersion() == 1 {
		return ""
	}
	only := kv.Command{Kind: c.Kind, RequestKey: c.RequestKey, Txn: c.Txn, Revision: c.Revision, Limits: c.Limits,
		Lease: c.Lease, TTLMillis: c.TTLMillis, KeepValue: c.KeepValue, KeepLease: c.KeepLease, Version: c.Version,
		KeyTTLMillis: c.KeyTTLMillis}
	return string(kv.AppendBatch(nil, kv.BatchID{}, []*kv.Command{&only}))
}

// advanceTime adds a batch's elapsed time to the log's time, and forgets expired request keys: at
// most 1,024 plus two for each command.
func (r *Store) advanceTime(b *kv.Batch) {
	s := &r.Settings
	if s.Version < 2 {
		return
	}
	s.Millis += b.ElapsedMillis
	for n := 1024 + 2*len(b.Commands); n > 0 && len(s.requests) > 0 && s.requests[0].millis+s.Limits.RequestKeyMillis <= s.Millis; n-- {
		s.requests = s.requests[1:]
	}
}

// applySetting applies a Compact, SetMemory, SetLimits or Upgrade command.
func (r *Store) applySetting(c *kv.Command) kv.Result {
	s := &r.Settings
	switch {
	case c.Kind == kv.Compact && c.Revision > r.Summary().Revision:
		return r.result(kv.FutureRevision)
	case c.Kind == kv.Compact && c.Revision < s.Floor:
		return r.result(kv.Compacted)
	case c.Kind == kv.Compact:
		s.compact(c.Revision)
		s.CompactRevision = c.Revision
	case c.Kind == kv.SetMemory:
		s.Limits.MemoryBytes = c.Limits.MemoryBytes
	case c.Kind == kv.SetLimits:
		s.setLimits(*c.Limits, c.Limits.LeaseMillisMin != 0)
	case max(2, int(c.Version)) > s.Version:
		if s.Version < 2 {
			s.setLimits(*c.Limits, false)
			s.replaced, s.firstFloor = 0, r.Summary().Revision
			s.compact(r.Summary().Revision)
		}
		if s.Version < 3 && c.Version >= 3 {
			s.Limits.Leases, s.Limits.LeaseMillisMin, s.Limits.ValueBytes = c.Limits.Leases, c.Limits.LeaseMillisMin, c.Limits.ValueBytes
		}
		// Both are 0 in an upgrade to a version before 4.
		s.Limits.HistorySpareBytes, s.Limits.MemoryBytes = c.Limits.HistorySpareBytes, c.Limits.MemoryBytes
		s.Version = max(2, int(c.Version))
	}
	return r.result(kv.OK)
}

// setLimits replaces the limits. It keeps the memory budget, and keeps the limits of version 3
// unless newer is set.
func (s *Settings) setLimits(l kv.Limits, newer bool) {
	if !newer {
		l.Leases, l.LeaseMillisMin, l.ValueBytes = s.Limits.Leases, s.Limits.LeaseMillisMin, s.Limits.ValueBytes
	}
	l.MemoryBytes = s.Limits.MemoryBytes
	s.Limits = l
}

// historyBytesMax returns the current limit on the size of the MVCC history.
func (r *Store) historyBytesMax() uint64 {
	l := &r.Settings.Limits
	if l.HistorySpareBytes == 0 || l.MemoryBytes == 0 || l.HistoryBytes == 0 {
		return l.HistoryBytes
	}
	unused := int64(l.MemoryBytes)
	for _, name := range r.names {
		if key := r.keys[name].last(); key.Exists {
			unused -= int64(len(name) + len(key.Item.Value) + 96)
		}
	}
	return max(min(l.HistorySpareBytes, uint64(max(0, unused))/2), min(l.HistoryBytes, l.MemoryBytes/8))
}

// mergeSegments joins the two adjacent segments with the fewest bytes, if the history has too many
// segments.
func (s *Settings) mergeSegments() {
	if s.Limits.HistorySpareBytes == 0 || len(s.history) <= 256 {
		return
	}
	var pairs []uint64
	for i := 1; i < len(s.history)-1; i++ {
		pairs = append(pairs, s.history[i-1].bytes+s.history[i].bytes)
	}
	at := slices.Index(pairs, slices.Min(pairs))
	older, newer := s.history[at], s.history[at+1]
	s.history = slices.Replace(s.history, at, at+2, historySegment{newer.revision, pairs[at], older.first, newer.last})
}

func (s *Settings) compact(revision uint64) {
	s.Floor = revision
	s.history = slices.DeleteFunc(s.history, func(part historySegment) bool { return part.revision <= revision })
}

// raiseFloor runs at the end of each batch. It adds the batch's writes to the MVCC history, and
// compacts what exceeds the limits on size and age.
func (r *Store) raiseFloor() {
	s, state := &r.Settings, &r.summaries[len(r.summaries)-1]
	bytesMax, age := r.historyBytesMax(), s.Limits.HistoryMillis
	newest := s.Floor
	if n := len(s.history); n > 0 {
		newest = s.history[n-1].revision
	}
	switch {
	case s.Version < 2 || bytesMax == 0 || age == 0:
		s.compact(state.Revision)
	case state.Revision > newest:
		n := len(s.history)
		if n == 0 || s.history[n-1].bytes > bytesMax/128 || s.Millis-s.history[n-1].first > age/128 {
			s.history = append(s.history, historySegment{first: s.Millis})
			n++
		}
		last := &s.history[n-1]
		last.revision, last.last = state.Revision, s.Millis
		last.bytes += s.replaced
	}
	s.replaced = 0
	s.mergeSegments()
	for len(s.history) > 0 {
		oldest, bytes := s.history[0], uint64(0)
		for _, part := range s.history {
			bytes += part.bytes
		}
		expired := oldest.last+age < s.Millis
		if expired && s.Limits.HistorySpareBytes > 0 && bytes-oldest.bytes < s.Limits.HistoryBytes {
			expired, s.KeptPastAge = false, true
		}
		if bytes <= bytesMax && !expired {
			break
		}
		s.CutForMemory = s.CutForMemory || bytes > bytesMax && bytes <= s.Limits.HistorySpareBytes
		if s.Version >= 4 && oldest.revision == state.Revision {
			s.compact(state.Revision - 1)
			s.KeptNewest = true
			break
		}
		s.compact(oldest.revision)
	}
	state.floor = s.Floor
}

// writeWithRequestKey applies a write once for its request key.
func (r *Store) writeWithRequestKey(name commandID, c *kv.Command) (kv.Result, string) {
	name.node, name.epoch = 0, 0
	s := &r.Settings
	for _, known := range s.requests {
		switch {
		case known.key != string(c.RequestKey):
		case known.command != name:
			return r.result(kv.RequestKeyReused), ""
		default:
			return r.replayResult(known.result), ""
		}
	}
	if uint64(len(s.requests)) >= s.Limits.RequestKeys {
		return r.result(kv.RequestKeysFull), ""
	}
	result, wrong := r.write(c)
	if result.Status <= kv.ConditionFailed {
		s.requests = append(s.requests, keyedRequest{string(c.RequestKey), s.Millis, cachedResult{name, result}})
	}
	return result, wrong
}

// applyTxn applies a transaction. It evaluates all compares first, and then applies the chosen
// operations in order.
func (r *Store) applyTxn(t *kv.Txn) (result kv.Result, wrong string) {
	result = r.result(kv.OK)
	ops, _ := r.chooseBranches(t, &result.Branch, 0)
	for _, op := range ops {
		if op.Kind == kv.OpPut {
			if _, status := r.resolvePut(r.key(string(op.Key)), nil, op.Lease, op.KeepValue, op.KeepLease); status != kv.OK {
				return r.result(status), ""
			}
		}
		switch {
		case op.Kind != kv.OpRange || op.Range.Revision == 0:
		case op.Range.Revision > result.Revision:
			return r.result(kv.FutureRevision), ""
		case op.Range.Revision < r.Settings.Floor:
			return r.result(kv.Compacted), ""
		}
	}
	var changes []Change
	var named []uint64
	for _, op := range ops {
		switch op.Kind {
		case kv.OpPut:
			named = append(named, op.Lease)
			next, _ := r.resolvePut(r.key(string(op.Key)), op.Value, op.Lease, op.KeepValue, op.KeepLease)
			_, change, duplicate := r.put(r.key(string(op.Key)), op.Key, next, op.KeepValue)
			changes = append(changes, change)
			if duplicate != "" {
				wrong = duplicate
			}
		case kv.OpDelete:
			for _, name := range r.keysInRange(op.Key, op.End) {
				changes = append(changes, r.remove(r.keys[name], name))
			}
		}
	}
	r.releasePrivateLeases(named...)
	if result.Changed = uint64(len(changes)); len(changes) > 0 {
		changes[0].More = slices.Clone(changes[1:])
		result.Revision = r.commitRevision(changes[0])
	}
	return result, wrong
}

// chooseBranches returns the operations of the branches that a transaction takes. It records each
// choice in branch, starting at bit, and returns the next unused bit.
func (r *Store) chooseBranches(t *kv.Txn, branch *uint64, bit int) (ops []*kv.Op, next int) {
	taken := t.Then
	if r.comparesHold(t.Compares) {
		*branch |= 1 << bit
	} else {
		taken = t.Else
	}
	bit++
	for i := range taken {
		if taken[i].Kind != kv.OpTxn {
			ops = append(ops, &taken[i])
			continue
		}
		var nested []*kv.Op
		nested, bit = r.chooseBranches(taken[i].Txn, branch, bit)
		ops = append(ops, nested...)
	}
	return ops, bit
}

// comparesHold reports whether every compare holds for every key in its range.
func (r *Store) comparesHold(compares []kv.Compare) bool {
	for _, c := range compares {
		names := r.keysInRange(c.Key, c.End)
		for _, name := range names {
			if !compareHolds(&c, r.keys[name].last().Item) {
				return false
			}
		}
		if len(names) == 0 && (c.Target == kv.CompareValue || !compareHolds(&c, kv.Item{})) {
			return false
		}
	}
	return true
}

func compareHolds(c *kv.Compare, i kv.Item) bool {
	order := 0
	switch c.Target {
	case kv.CompareValue:
		order = bytes.Compare(i.Value, c.Value)
	case kv.CompareLease:
		order = cmp.Compare(i.Lease, c.Number)
	case kv.CompareVersion:
		order = cmp.Compare(i.Version, c.Number)
	case kv.CompareCreateRevision:
		order = cmp.Compare(i.CreateRevision, c.Number)
	case kv.CompareModRevision:
		order = cmp.Compare(i.ModRevision, c.Number)
	}
	return c.Relation == kv.Equal && order == 0 || c.Relation == kv.NotEqual && order != 0 || c.Relation == kv.Less && order < 0 || c.Relation == kv.Greater && order > 0
}

// keysInRange returns the existing keys of a range.
func (r *Store) keysInRange(key, end []byte) (names []string) {
	from, to := string(key), string(end)
	for _, name := range r.names {
		within := name == from
		if to != "" {
			within = name >= from && (to == "\x00" || name < to)
		}
		if within && r.keys[name].last().Exists {
			names = append(names, name)
		}
	}
	return names
}
