package kv

import "sync/atomic"

// settings holds the replicated state version, limits and log time. In state version 1 all fields
// except version are zero.
type settings struct {
	version   uint64 // 1, or up to BatchVersion after an Upgrade
	limits    Limits
	logMillis uint64 // log time

	// published holds copies that other goroutines may read.
	published struct {
		version, logMillis, requests atomic.Uint64
		limits                       atomic.Pointer[Limits]
	}
}

// Version returns the version of the replicated state: 1 until an Upgrade is applied, then 2 to 4.
// Safe for concurrent use.
func (m *Machine) Version() uint64 { return max(1, m.settings.published.version.Load()) }

// Limits returns the replicated limits. They are zero in state version 1. Safe for concurrent use.
func (m *Machine) Limits() Limits {
	if l := m.settings.published.limits.Load(); l != nil {
		return *l
	}
	return Limits{}
}

// ValueBytesMax returns the maximum size of a value: the larger of Options.ValueBytesMax and
// Limits.ValueBytes. Safe for concurrent use.
func (m *Machine) ValueBytesMax() int {
	return max(m.options.ValueBytesMax, int(m.Limits().ValueBytes))
}

// LongKeysVersion is the version from which the state accepts keys of up to KeyBytesLimit,
// whatever Options.KeyBytesMax is.
const LongKeysVersion = 4

// Bounds returns the options against which commands and ranges are validated. The state may allow
// longer keys and values than the configured Options. Safe for concurrent use.
func (m *Machine) Bounds() Options { return m.options.extendedBy(m.Version(), m.Limits().ValueBytes) }

// extendedBy returns the options with their bounds raised to what the replicated state allows. Keys
// may have KeyBytesLimit bytes if version is at least LongKeysVersion, and values may have
// valueBytes, which is the state's Limits.ValueBytes.
func (o Options) extendedBy(version, valueBytes uint64) Options {
	o.ValueBytesMax = max(o.ValueBytesMax, int(valueBytes))
	if version >= LongKeysVersion {
		o.KeyBytesMax = KeyBytesLimit
	}
	return o
}

// LogTime returns the replicated clock: the milliseconds that batches have added since the state
// reached version 2. It stands still in version 1, and while no batch is applied. Apart from clock
// drift, it never runs faster than real time. Safe for concurrent use.
func (m *Machine) LogTime() uint64 { return m.settings.published.logMillis.Load() }

// RequestKeys returns the number of stored request keys. They expire by log time, so the leader
// must keep log time advancing while there are any. Safe for concurrent use.
func (m *Machine) RequestKeys() int { return int(m.settings.published.requests.Load()) }

// publish copies the settings to s.published, where other goroutines read them. requests is the
// number of stored request keys (idempotency keys).
func (s *settings) publish(requests uint64) {
	p := &s.published
	if p.requests.Load() != requests {
		p.requests.Store(requests)
	}
	if p.version.Load() != s.version {
		p.version.Store(s.version)
	}
	if p.logMillis.Load() != s.logMillis {
		p.logMillis.Store(s.logMillis)
	}
	if l := p.limits.Load(); s.version > 1 && (l == nil || *l != s.limits) {
		limits := s.limits
		p.limits.Store(&limits)
	}
}

// upgrade applies an Upgrade command: it switches to a later state version, and adopts the limits
// that the new versions introduce. If two leaders proposed the same upgrade, the first one's limits
// win.
func (m *Machine) upgrade(version uint64, l *Limits) Result {
	if m.version < 2 {
		m.compact(m.revision.Load())
	}
	for m.version < max(2, version) {
		m.version++
		m.limits.copyAddedIn(l, m.version)
	}
	m.updateBounds()
	return m.result(OK)
}

// setLimits applies a SetLimits command.
func (m *Machine) setLimits(l *Limits) {
	before := m.limits
	m.limits = *l
	if l.LeaseMillisMin == 0 {
		m.limits.copyAddedIn(&before, 3)
	}
	m.limits.MemoryBytes = before.MemoryBytes
	m.updateBounds()
}

func (m *Machine) updateBounds() { m.bounds = m.options.extendedBy(m.version, m.limits.ValueBytes) }

// compactTo applies a Compact command.
func (m *Machine) compactTo(revision uint64) Result {
	switch {
	case revision > m.revision.Load():
		return m.result(FutureRevision)
	case revision < m.Compacted():
		return m.result(Compacted)
	}
	// A compaction that the leader proposes itself has no batch id. Only a client's compaction
	// counts for CompactedByRequest.
	if m.entry.id.Node != 0 {
		m.requestedFloor.Store(revision)
	}
	m.compact(revision)
	return m.result(OK)
}

// advanceLogTime adds a batch's elapsed milliseconds to log time, and expires request keys.
// commands is the number of commands in the batch: a larger batch may expire more request keys.
func (m *Machine) advanceLogTime(millis uint64, commands int) {
	if m.version < 2 {
		return
	}
	m.logMillis += millis
	before := m.requests.count()
	limit := m.knobs.RequestKeysExpired.Or(requestsExpireMin) + 2*commands
	m.requests.expire(m.logMillis, m.limits.RequestKeyMillis, limit)
	m.meter.charge(int(before-m.requests.count()) * findWork)
}

// settingsDigest adds the settings, request keys and leases to a state hash. It adds nothing in
// state version 1.
func (m *Machine) settingsDigest(d *digest) {
	if m.version < 2 {
		return
	}
	l := &m.limits
	d.numbers(m.version, m.logMillis, l.HistoryBytes, l.HistoryMillis, l.TxnOperations, l.RequestKeys,
		l.RequestKeyMillis)
	d.endPart()
	m.requests.digest(d)
	d.endPart()
	if m.version > 2 {
		d.numbers(l.Leases, l.LeaseMillisMin, l.ValueBytes)
		m.leases.digest(d)
	}
	d.endPart()
	d.hash.Write(l.appendNumbered(nil))
	d.endPart()
}
