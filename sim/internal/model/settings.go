package model

import (
	"github.com/lockstepdb/lockstep/kv"
)

// Settings is the state that version 2 of the command format adds: the limits, the replicated
// clock, the remembered request keys (idempotency keys) and the extent of the MVCC history.
type Settings struct {
	Version  int // of the command format; 0 before the first upgrade
	Limits   kv.Limits
	Millis   uint64 // log time: the sum of the batches' elapsed milliseconds
	requests []keyedRequest

	// firstFloor is the revision at the upgrade to version 2 of the command format, where the MVCC
	// history begins.
	firstFloor uint64
	Floor      uint64           // the oldest revision that can be read
	history    []historySegment // the revisions above Floor, oldest first
	replaced   uint64           // the bytes that the current batch has added to the history

	// These flags record which rules of version 4 of the command format have affected automatic
	// compaction: revisions were kept past the age limit, were dropped for lack of memory, or the
	// newest revision's changes were kept although they exceed a limit. The simulator reports the
	// flags as coverage probes and clears them.
	KeptPastAge, CutForMemory, KeptNewest bool

	CompactRevision uint64 // the revision of the last Compact command
	// Overdue is the highest revision that was kept past the age limit in a segment larger than
	// HistoryBytes, while it was not the newest.
	Overdue uint64
}

// advanceTime adds a batch's elapsed time to the store's replicated clock, and forgets expired
// request keys (idempotency keys): at most 1,024 plus two for each command.
func (st *Store) advanceTime(b *kv.Batch) {
	s := &st.Settings
	if s.Version < 2 {
		return
	}
	s.Millis += b.ElapsedMillis
	for n := st.knobs.RequestKeysExpired.Or(1024) + 2*len(b.Commands); n > 0 && len(s.requests) > 0 &&
		s.requests[0].millis+s.Limits.RequestKeyMillis <= s.Millis; n-- {
		s.requests = s.requests[1:]
	}
}

// applySetting applies a Compact, SetMemory, SetLimits or Upgrade command.
func (st *Store) applySetting(c *kv.Command) kv.Result {
	s := &st.Settings
	switch {
	case c.Kind == kv.Compact && c.Revision > st.Summary().Revision:
		return st.result(kv.FutureRevision)
	case c.Kind == kv.Compact && c.Revision < s.Floor:
		return st.result(kv.Compacted)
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
			s.replaced, s.firstFloor = 0, st.Summary().Revision
			s.compact(st.Summary().Revision)
		}
		if s.Version < 3 && c.Version >= 3 {
			s.Limits.Leases, s.Limits.LeaseMillisMin, s.Limits.ValueBytes =
				c.Limits.Leases, c.Limits.LeaseMillisMin, c.Limits.ValueBytes
		}
		// Both limits are 0 in an upgrade to a version before 4.
		s.Limits.HistorySpareBytes, s.Limits.MemoryBytes = c.Limits.HistorySpareBytes, c.Limits.MemoryBytes
		s.Version = max(2, int(c.Version))
	}
	return st.result(kv.OK)
}

// setLimits replaces the store's limits by l, except for the memory budget. If the parameter newer
// is false, it also leaves unchanged the limits that version 3 of the command format added: Leases,
// LeaseMillisMin and ValueBytes.
func (s *Settings) setLimits(l kv.Limits, newer bool) {
	if !newer {
		l.Leases, l.LeaseMillisMin, l.ValueBytes = s.Limits.Leases, s.Limits.LeaseMillisMin, s.Limits.ValueBytes
	}
	l.MemoryBytes = s.Limits.MemoryBytes
	s.Limits = l
}

// validationOptions returns the options that commands are validated with. The replicated limits may
// allow longer keys and values than the node's options.
func (st *Store) validationOptions() *kv.Options {
	o := st.options
	o.ValueBytesMax = max(o.ValueBytesMax, int(st.Settings.Limits.ValueBytes))
	if st.Settings.Version >= 4 {
		o.KeyBytesMax = 65535
	}
	return &o
}
