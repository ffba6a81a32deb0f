package kv

import (
	"sync/atomic"

	"github.com/cespare/xxhash/v2"
)

// Item is a key's value and metadata. Value must not be changed; it stays valid and constant for as long as it is held.
// It shares its memory with the key, and in a store that has shrunk with up to 32 KiB of others, which it keeps alive.
type Item struct {
	Value                                []byte
	CreateRevision, ModRevision, Version uint64
	Lease                                uint64 // that the key is attached to, 0 if it is to none
}

// Machine is the replicated state machine. One goroutine writes (Apply, Freeze, Thaw, Maintain, and everything else
// marked writer only); any number read at the same time (Get, Revision, DataBytes, Stats).
type Machine struct {
	store
	preview atomic.Pointer[preview]

	// The rest is the writer's alone.
	applied    atomic.Uint64
	sessions   sessionTable
	prefetcher prefetcher    // scratch of Apply
	digest     xxhash.Digest // scratch of commandHash
	replayed   uint64        // commands answered from a session's results

	settings
	requests   requestKeys
	txn        txnState // scratch of transactions
	encoded    []byte   // scratch of commandHash
	responses  txnResponses
	entry      applyState
	revocation revocation
	bounds     Options // by which commands are checked: the options, as the state extends them

	maintenance maintenanceState

	published publishedStats
	released  atomic.Bool
}

// publishedStats is what Stats and DataBytes read beside the writer. It is stored once for each batch.
type publishedStats struct {
	keys, dataBytes, sessions, keptVersions atomic.Int64
	rebuilds, sessionsEvicted, replayed     atomic.Int64
	leases, leasesExpired, leasesDue        atomic.Int64
	snapshotBytes                           atomic.Int64
	historyBytes, historyMillis             atomic.Int64
	frozen                                  atomic.Bool
}

// New returns an empty machine, or an *OptionError that names the option out of bounds.
func New(o Options) (*Machine, error) {
	if err := o.Validate(); err != nil {
		return nil, err
	}
	m := &Machine{sessions: newSessions(), settings: settings{version: 1}}
	m.store.init(o.WithDefaults())
	m.bounds = m.options
	return m, nil
}

// Options returns the options in effect, defaults included.
func (m *Machine) Options() Options { return m.options }

// Get reads a key. The revision is one at which it was as returned, also when it is not found, and never falls from one call to the next.
// While a large range is deleted it may be one above Revision: see AppliedForGets. Safe for concurrent use.
func (m *Machine) Get(key []byte) (item Item, revision uint64, found bool) {
	v, revision := m.getPreviewed(key)
	if v == nil {
		return Item{}, revision, false
	}
	return v.item(), revision, true
}

// Applied is the index of the last entry applied. Safe for concurrent use.
func (m *Machine) Applied() uint64 { return m.applied.Load() }

// Revision counts the writes that changed the store. Safe for concurrent use.
func (m *Machine) Revision() uint64 { return m.revision.Load() }

// DataBytes is the store's size as the limit on total data counts it: for each key its length, its value's length and
// ItemOverheadBytes. A function of the state alone. Safe for concurrent use; it moves once for each batch.
func (m *Machine) DataBytes() int64 { return m.published.dataBytes.Load() }

// ItemOverheadBytes is what a key costs beside its key and value bytes, as DataBytes counts it.
const ItemOverheadBytes = 96

// Stats for metrics. The counters that are not of the state (Rebuilds, SessionsEvicted, Replayed) start at zero with
// each machine, also a restored one.
type Stats struct {
	Keys, Sessions  int
	DataBytes       int64
	Revision        uint64
	Rebuilds        uint64 // shards rebuilt so far
	Frozen          bool   // as Machine.Frozen
	OverlayKeys     int    // old versions that are kept for the snapshot being read
	SessionsEvicted uint64
	Replayed        uint64 // commands answered from a session's results
}

// Stats is safe for concurrent use. Its fields are read one after the other, not at one moment.
func (m *Machine) Stats() Stats {
	return Stats{
		Keys:            int(m.published.keys.Load()),
		Sessions:        int(m.published.sessions.Load()),
		DataBytes:       m.published.dataBytes.Load(),
		Revision:        m.revision.Load(),
		Rebuilds:        uint64(m.published.rebuilds.Load()),
		Frozen:          m.published.frozen.Load(),
		OverlayKeys:     int(m.published.keptVersions.Load()),
		SessionsEvicted: uint64(m.published.sessionsEvicted.Load()),
		Replayed:        uint64(m.published.replayed.Load()),
	}
}

// publish makes what the writer counted visible to Stats and DataBytes.
func (m *Machine) publish() {
	m.settings.publish(m.requests.count())
	p := &m.published
	storeIfChanged(&p.keys, m.keys)
	storeIfChanged(&p.dataBytes, m.dataBytes)
	storeIfChanged(&p.historyBytes, int64(m.historyBytes))
	storeIfChanged(&p.snapshotBytes, m.snapshotBytes(true))
	storeIfChanged(&p.historyMillis, int64(m.historyMillis()))
	storeIfChanged(&p.sessions, int64(m.sessions.count))
	storeIfChanged(&p.sessionsEvicted, int64(m.sessions.evicted))
	storeIfChanged(&p.replayed, int64(m.replayed))
	storeIfChanged(&p.leases, int64(len(m.leases.slots)))
	storeIfChanged(&p.leasesExpired, int64(m.leases.expired))
	kept := int64(0)
	if m.snapshot != nil {
		kept = m.snapshot.versions.count.Load()
	}
	storeIfChanged(&p.keptVersions, kept)
}

// storeIfChanged spares readers of the counter's cache line a store that changes nothing.
func storeIfChanged(counter *atomic.Int64, value int64) {
	if counter.Load() != value {
		counter.Store(value)
	}
}
