package kv

import "sync/atomic"

// settings is replicated state besides keys and sessions. In version 1 there is none of it, and every field but version is zero.
type settings struct {
	version   uint64 // of the state: 1, or up to BatchVersion from an Upgrade on
	limits    Limits
	logMillis uint64 // log time

	published struct {
		version, logMillis, requests atomic.Uint64
		limits                       atomic.Pointer[Limits]
	}
}

// Version is the version of the replicated state: 1 until an Upgrade was applied, then 2 to 4.
// Safe for concurrent use.
func (m *Machine) Version() uint64 { return max(1, m.settings.published.version.Load()) }

// Limits are those in the state. They are zero in version 1. Safe for concurrent use.
func (m *Machine) Limits() Limits {
	if l := m.settings.published.limits.Load(); l != nil {
		return *l
	}
	return Limits{}
}

// ValueBytesMax is the most that a value has: Options.ValueBytesMax, or more if the limits say so. Safe for concurrent use.
func (m *Machine) ValueBytesMax() int {
	return max(m.options.ValueBytesMax, int(m.Limits().ValueBytes))
}

// LongKeysVersion is the version from which the state accepts keys of up to KeyBytesLimit,
// whatever Options.KeyBytesMax is.
const LongKeysVersion = 4

// Bounds are the options by which commands and ranges are checked: the state may allow longer keys
// and values than Options do. Safe for concurrent use.
func (m *Machine) Bounds() Options { return m.options.extendedBy(m.Version(), m.Limits().ValueBytes) }

// extendedBy returns the options as a state of a version, with Limits.ValueBytes, extends them.
func (o Options) extendedBy(version, valueBytes uint64) Options {
	o.ValueBytesMax = max(o.ValueBytesMax, int(valueBytes))
	if version >= LongKeysVersion {
		o.KeyBytesMax = KeyBytesLimit
	}
	return o
}

// LogTime is the time in ms that the log has counted since the state has version 2. It stands still in version 1, and while no batch is
// applied. It is never ahead of real time but for the drift of clocks. Safe for concurrent use.
func (m *Machine) LogTime() uint64 { return m.settings.published.logMillis.Load() }

// RequestKeys is the number of request keys that are remembered. They are forgotten as log time passes, so the leader must let it pass while there
// are some. Safe for concurrent use.
func (m *Machine) RequestKeys() int { return int(m.settings.published.requests.Load()) }

// publish makes the settings visible to readers.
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

// upgrade switches to a later version, and takes the limits that the state does not have yet. Two
// leaders may both have asked for it: the first one's limits count.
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

// compactTo is the command Compact.
func (m *Machine) compactTo(revision uint64) Result {
	switch {
	case revision > m.revision.Load():
		return m.result(FutureRevision)
	case revision < m.Compacted():
		return m.result(Compacted)
	}
	if m.entry.id.Node != 0 { // the leader's own batches, which free its disk, have no id
		m.requestedFloor.Store(revision)
	}
	m.compact(revision)
	return m.result(OK)
}

// advanceLogTime counts the time that a batch brings, and ends what is due.
func (m *Machine) advanceLogTime(millis uint64, commands int) {
	if m.version < 2 {
		return
	}
	m.logMillis += millis
	before := m.requests.count()
	m.requests.expire(m.logMillis, m.limits.RequestKeyMillis, requestsExpireMin+2*commands)
	m.meter.charge(int(before-m.requests.count()) * findWork)
}

// digest adds the settings to a state's hash. Nothing is added in version 1.
func (m *Machine) settingsDigest(d *digest) {
	if m.version < 2 {
		return
	}
	l := &m.limits
	d.numbers(m.version, m.logMillis, l.HistoryBytes, l.HistoryMillis, l.TxnOperations, l.RequestKeys, l.RequestKeyMillis)
	m.requests.digest(d)
	if m.version > 2 {
		d.numbers(l.Leases, l.LeaseMillisMin, l.ValueBytes)
		m.leases.digest(d)
	}
	d.hash.Write(l.appendNumbered(nil))
}
