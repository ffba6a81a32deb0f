package sim

import (
	"bytes"
	"cmp"
	"slices"

	"github.com/lockstepdb/lockstep/kv"
)

// replaySettings is what version 2 adds to the state besides keys.
type replaySettings struct {
	version  int // 0 before the upgrade
	limits   kv.Limits
	millis   uint64 // log time
	requests []replayRequest

	began    uint64          // the first floor
	floor    uint64          // the oldest revision that can be read
	history  []replayStretch // above the floor
	replaced uint64          // bytes of what the batch replaced so far

	// Which rules of version 4 have decided about the floor since the witness last looked.
	outlived, yielded, keptNewest bool

	requested uint64 // the revision of the last Compact
}

// replayStretch is a part of the history: the floor rises by whole ones.
type replayStretch struct {
	revision, bytes uint64
	first, last     uint64 // log time of its batches
}

type replayRequest struct {
	key    string
	millis uint64
	replayResult
}

// newer is what tells apart commands that version 1 does not have, "" for one that it has.
func newer(c *kv.Command) string {
	if c.BatchVersion() == 1 {
		return ""
	}
	only := kv.Command{Kind: c.Kind, RequestKey: c.RequestKey, Txn: c.Txn, Revision: c.Revision, Limits: c.Limits,
		Lease: c.Lease, TTLMillis: c.TTLMillis, KeepValue: c.KeepValue, KeepLease: c.KeepLease, Version: c.Version,
		KeyTTLMillis: c.KeyTTLMillis}
	return string(kv.AppendBatch(nil, kv.BatchID{}, []*kv.Command{&only}))
}

// elapse lets the time of a batch pass, and forgets the request keys that are old enough: 1,024 and two for each command at most.
func (r *replay) elapse(b *kv.Batch) {
	s := &r.settings
	if s.version < 2 {
		return
	}
	s.millis += b.ElapsedMillis
	for n := 1024 + 2*len(b.Commands); n > 0 && len(s.requests) > 0 && s.requests[0].millis+s.limits.RequestKeyMillis <= s.millis; n-- {
		s.requests = s.requests[1:]
	}
}

func (r *replay) set(c *kv.Command) kv.Result {
	s := &r.settings
	switch {
	case c.Kind == kv.Compact && c.Revision > r.state().revision:
		return r.refusal(kv.FutureRevision)
	case c.Kind == kv.Compact && c.Revision < s.floor:
		return r.refusal(kv.Compacted)
	case c.Kind == kv.Compact:
		s.compact(c.Revision)
		s.requested = c.Revision
	case c.Kind == kv.SetMemory:
		s.limits.MemoryBytes = c.Limits.MemoryBytes
	case c.Kind == kv.SetLimits:
		s.setLimits(*c.Limits, c.Limits.LeaseMillisMin != 0)
	case max(2, int(c.Version)) > s.version:
		if s.version < 2 {
			s.setLimits(*c.Limits, false)
			s.replaced, s.began = 0, r.state().revision
			s.compact(r.state().revision)
		}
		if s.version < 3 && c.Version >= 3 {
			s.limits.Leases, s.limits.LeaseMillisMin, s.limits.ValueBytes = c.Limits.Leases, c.Limits.LeaseMillisMin, c.Limits.ValueBytes
		}
		// An upgrade to an earlier version has neither.
		s.limits.HistorySpareBytes, s.limits.MemoryBytes = c.Limits.HistorySpareBytes, c.Limits.MemoryBytes
		s.version = max(2, int(c.Version))
	}
	return r.refusal(kv.OK)
}

// setLimits leaves out those of version 3 unless it is said to take them, and the budget of memory.
func (s *replaySettings) setLimits(l kv.Limits, newer bool) {
	if !newer {
		l.Leases, l.LeaseMillisMin, l.ValueBytes = s.limits.Leases, s.limits.LeaseMillisMin, s.limits.ValueBytes
	}
	l.MemoryBytes = s.limits.MemoryBytes
	s.limits = l
}

// historyBytesMax is the size at which the history ends now.
func (r *replay) historyBytesMax() uint64 {
	l := &r.settings.limits
	if l.HistorySpareBytes == 0 || l.MemoryBytes == 0 || l.HistoryBytes == 0 {
		return l.HistoryBytes
	}
	unused := int64(l.MemoryBytes)
	for _, name := range r.names {
		if key := r.keys[name].last(); key.exists {
			unused -= int64(len(name) + len(key.item.Value) + 96)
		}
	}
	return max(min(l.HistorySpareBytes, uint64(max(0, unused))/2), min(l.HistoryBytes, l.MemoryBytes/8))
}

// merge joins the two neighbors with the fewest bytes, if the history has too many stretches.
func (s *replaySettings) merge() {
	if s.limits.HistorySpareBytes == 0 || len(s.history) <= 256 {
		return
	}
	var pairs []uint64
	for i := 1; i < len(s.history)-1; i++ {
		pairs = append(pairs, s.history[i-1].bytes+s.history[i].bytes)
	}
	at := slices.Index(pairs, slices.Min(pairs))
	older, newer := s.history[at], s.history[at+1]
	s.history = slices.Replace(s.history, at, at+2, replayStretch{newer.revision, pairs[at], older.first, newer.last})
}

func (s *replaySettings) compact(revision uint64) {
	s.floor = revision
	s.history = slices.DeleteFunc(s.history, func(part replayStretch) bool { return part.revision <= revision })
}

// raiseFloor ends a batch: it adds what was written to the history, and takes from this what is beyond the limits.
func (r *replay) raiseFloor() {
	s, state := &r.settings, &r.states[len(r.states)-1]
	bytesMax, age := r.historyBytesMax(), s.limits.HistoryMillis
	newest := s.floor
	if n := len(s.history); n > 0 {
		newest = s.history[n-1].revision
	}
	switch {
	case s.version < 2 || bytesMax == 0 || age == 0:
		s.compact(state.revision)
	case state.revision > newest:
		n := len(s.history)
		if n == 0 || s.history[n-1].bytes > bytesMax/128 || s.millis-s.history[n-1].first > age/128 {
			s.history = append(s.history, replayStretch{first: s.millis})
			n++
		}
		last := &s.history[n-1]
		last.revision, last.last = state.revision, s.millis
		last.bytes += s.replaced
	}
	s.replaced = 0
	s.merge()
	for len(s.history) > 0 {
		oldest, bytes := s.history[0], uint64(0)
		for _, part := range s.history {
			bytes += part.bytes
		}
		expired := oldest.last+age < s.millis
		if expired && s.limits.HistorySpareBytes > 0 && bytes-oldest.bytes < s.limits.HistoryBytes {
			expired, s.outlived = false, true
		}
		if bytes <= bytesMax && !expired {
			break
		}
		s.yielded = s.yielded || bytes > bytesMax && bytes <= s.limits.HistorySpareBytes
		if s.version >= 4 && oldest.revision == state.revision {
			s.compact(state.revision - 1)
			s.keptNewest = true
			break
		}
		s.compact(oldest.revision)
	}
	state.floor = s.floor
}

// underKey does a write once for its request key.
func (r *replay) underKey(name commandName, c *kv.Command) (kv.Result, string) {
	name.node, name.epoch = 0, 0
	s := &r.settings
	for _, known := range s.requests {
		switch {
		case known.key != string(c.RequestKey):
		case known.command != name:
			return r.refusal(kv.RequestKeyReused), ""
		default:
			return r.repeat(known.result), ""
		}
	}
	if uint64(len(s.requests)) >= s.limits.RequestKeys {
		return r.refusal(kv.RequestKeysFull), ""
	}
	result, wrong := r.write(c)
	if result.Status <= kv.ConditionFailed {
		s.requests = append(s.requests, replayRequest{string(c.RequestKey), s.millis, replayResult{name, result}})
	}
	return result, wrong
}

// transact applies a transaction: all compares first, then what takes effect, in its order.
func (r *replay) transact(t *kv.Txn) (result kv.Result, wrong string) {
	result = r.refusal(kv.OK)
	ops, _ := r.choose(t, &result.Branch, 0)
	for _, op := range ops {
		if op.Kind == kv.OpPut {
			if _, status := r.attach(r.key(string(op.Key)), nil, op.Lease, op.KeepValue, op.KeepLease); status != kv.OK {
				return r.refusal(status), ""
			}
		}
		switch {
		case op.Kind != kv.OpRange || op.Range.Revision == 0:
		case op.Range.Revision > result.Revision:
			return r.refusal(kv.FutureRevision), ""
		case op.Range.Revision < r.settings.floor:
			return r.refusal(kv.Compacted), ""
		}
	}
	var did []change
	var named []uint64
	for _, op := range ops {
		switch op.Kind {
		case kv.OpPut:
			named = append(named, op.Lease)
			next, _ := r.attach(r.key(string(op.Key)), op.Value, op.Lease, op.KeepValue, op.KeepLease)
			_, one, again := r.put(r.key(string(op.Key)), op.Key, next, op.KeepValue)
			did = append(did, one)
			if again != "" {
				wrong = again
			}
		case kv.OpDelete:
			for _, name := range r.there(op.Key, op.End) {
				did = append(did, r.remove(r.keys[name], name))
			}
		}
	}
	r.afterWrite(named...)
	if result.Changed = uint64(len(did)); len(did) > 0 {
		did[0].more = slices.Clone(did[1:])
		result.Revision = r.turn(did[0])
	}
	return result, wrong
}

// choose lists the operations of the branches that are taken, which it notes from a bit on. It returns the next bit.
func (r *replay) choose(t *kv.Txn, branch *uint64, bit int) (ops []*kv.Op, next int) {
	taken := t.Then
	if r.all(t.Compares) {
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
		nested, bit = r.choose(taken[i].Txn, branch, bit)
		ops = append(ops, nested...)
	}
	return ops, bit
}

// all says whether every compare holds for every key that it is about.
func (r *replay) all(compares []kv.Compare) bool {
	for _, c := range compares {
		names := r.there(c.Key, c.End)
		for _, name := range names {
			if !compared(&c, r.keys[name].last().item) {
				return false
			}
		}
		if len(names) == 0 && (c.Target == kv.CompareValue || !compared(&c, kv.Item{})) {
			return false
		}
	}
	return true
}

func compared(c *kv.Compare, i kv.Item) bool {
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

// there lists the keys of a range that exist.
func (r *replay) there(key, end []byte) (names []string) {
	from, to := string(key), string(end)
	for _, name := range r.names {
		within := name == from
		if to != "" {
			within = name >= from && (to == "\x00" || name < to)
		}
		if within && r.keys[name].last().exists {
			names = append(names, name)
		}
	}
	return names
}
