package kv

import (
	"math"
	"sync/atomic"

	"github.com/lockstepdb/lockstep/internal/lib/invariant"
)

// A state is recounted only up to recountItemsMax keys, writes, leases and the like, so that no
// step pauses for long. On average, a call of assertInvariants visits recountItemsPerCall of them.
const (
	recountItemsMax     = 8192
	recountItemsPerCall = 2
)

// tracked is what a Machine counts only for its assertions.
type tracked struct {
	// These count the calls with which other goroutines may pin or unpin a part of the history.
	readersBegun, readersEnded atomic.Uint64
	recountDebt                int // items of the last recount that no call has paid for
}

func (m *Machine) trackReaderBegin() { m.tracked.readersBegun.Add(1) }
func (m *Machine) trackReaderEnd()   { m.tracked.readersEnded.Add(1) }

// assertInvariants checks a machine between two entries.
func (m *Machine) assertInvariants() {
	if !invariant.Enabled() || m.Applying() {
		return
	}
	invariant.Assert(!m.revocation.active, "entry %d leaves no revocation in progress", m.Applied())
	invariant.Assert(m.preview.Load() == nil, "entry %d leaves no preview for gets", m.Applied())
	invariant.Assert(m.txn.deferred == nil, "entry %d leaves no uncommitted delete", m.Applied())
	invariant.Assert(len(m.txn.ops) == 0, "entry %d leaves no operations (%d)", m.Applied(), len(m.txn.ops))
	invariant.Assert(m.txn.scan.view == nil, "entry %d leaves no open view", m.Applied())
	invariant.Assert(m.txn.response == nil, "entry %d leaves no unfinished response", m.Applied())
	invariant.Equal(m.sessions.captured, m.Frozen(), "sessions are copied on write exactly during a snapshot")
	invariant.Assert(m.Frozen() || m.snapshotPinnedBytes == 0, "only a snapshot pins bytes (%d)", m.snapshotPinnedBytes)

	m.tracked.recountDebt = max(0, m.tracked.recountDebt-recountItemsPerCall)
	items := len(m.shards) + int(m.cells.next) + int(m.history.end-m.history.begin) + len(m.leases.records) +
		len(m.sessions.entries) + int(m.requests.count())
	if m.tracked.recountDebt > 0 || items > recountItemsMax || m.unindexedFrom != 0 {
		return
	}
	m.tracked.recountDebt = items
	m.assertStore()
	m.assertViews()
	m.assertPublished()
	m.sessions.assertInvariants()
	m.requests.assertInvariants()
}

// assertApplied checks a machine that has just completed an entry.
func (m *Machine) assertApplied() {
	if invariant.Enabled() {
		invariant.Equal(*m.history.applied.Load(), appliedWrites{m.history.end, m.Revision()}, "readers see all writes")
		_, due := m.leases.nextExpired(m.logMillis)
		invariant.Equal(m.LeasesDue(), due, "another entry is requested exactly if an expired lease is left")
		m.assertInvariants()
	}
}

// assertMaintained checks that Maintain leaves no work that it does not report with more.
// readersEnded is the value of that counter before the call.
func (m *Machine) assertMaintained(more bool, readersEnded uint64) {
	invariant.Equal(m.meter.limit, math.MaxUint64, "no work limit outlasts its step")
	invariant.Assert(m.unindexedFrom == 0 && m.drafts.input == nil, "loading has ended at entry %d", m.Applied())
	invariant.Assert(m.defrag.active() || m.defrag.words == nil, "only a defragmentation holds a block")
	m.assertInvariants()
	if more {
		return
	}
	if d := m.deferred.Load(); d != nil {
		invariant.Assert(d.revision > m.Revision(), "the committed delete %d has its tombstones", d.revision)
	}
	if !m.Frozen() {
		invariant.Equal(len(m.sparseShards), 0, "at rest no shard waits for a rebuild")
		invariant.Assert(!m.defrag.active(), "at rest all %d rounds of defragmentation are done", m.defrag.rounds)
		if h, b := &m.history, m.history.blocks.Load(); b != nil {
			trimmed, most := h.begin-b.first, max(2*blockWrites, h.end-h.begin)
			invariant.Assert(trimmed <= most, "at rest the blocks hold at most %d trimmed writes (%d)", most, trimmed)
		}
		unread := !m.Applying() && m.tracked.readersBegun.Load() == readersEnded
		if free := m.cells.free.blocks; unread && len(free) > 0 {
			invariant.Equal(free[len(free)-1].cleaned, free[len(free)-1].to, "at rest the last freed cell is cleared")
		}
	}
	if h := &m.history; h.begin < h.end {
		oldest := h.at(h.begin).current.Load().modRevision
		watched := oldest > m.watchRevision.Load() && m.putBytes <= m.watchBytesMax.Load()
		needed := watched || oldest > m.pinnedRevision.Load() || m.tracked.readersBegun.Load() != readersEnded
		invariant.Assert(needed || oldest >= m.OldestChange(),
			"at rest the history is trimmed up to revision %d, not only %d", m.OldestChange(), oldest)
	}
}

func (m *Machine) assertViews() {
	m.btree.mu.Lock()
	defer m.btree.mu.Unlock()
	ended := m.tracked.readersEnded.Load()
	owners := m.tracked.readersBegun.Load() - ended + bit(m.Frozen())
	invariant.Assert(uint64(len(m.btree.views)) <= owners,
		"%d open views belong to %d reads and snapshots", len(m.btree.views), owners)
	pinned := uint64(pinNothing)
	for _, v := range m.btree.views {
		pinned = min(pinned, v.pinnedRevision)
	}
	invariant.Equal(m.pinnedRevision.Load(), pinned, "the pinned revision is the lowest of the open views")
}

func (m *Machine) assertPublished() {
	got := m.Stats()
	invariant.Equal(got, Stats{
		Keys: int(m.keys), Sessions: m.sessions.count, DataBytes: m.dataBytes, Revision: m.Revision(),
		Frozen: m.Frozen(), SessionsEvicted: m.sessions.evicted, Replayed: m.replayed, Rebuilds: got.Rebuilds,
		OverlayKeys: got.OverlayKeys * int(bit(m.Frozen())), // the snapshot's goroutine changes it
	}, "readers see the writer's counters")
	invariant.Equal(uint64(m.HistoryBytes()), m.historyBytes, "readers see the history's size")
	invariant.Equal(m.HistoryMillis(), m.historyMillis(), "readers see the history's age")
	invariant.Equal(m.Expired(), m.leases.expired, "readers see how many leases have expired")
	invariant.Equal(uint64(m.RequestKeys()), m.requests.count(), "readers see the number of request keys")
}

func (t *sessionTable) assertInvariants() {
	count, slots, reserved, older := 0, 0, 0, int32(-1)
	for entry := t.oldest; entry >= 0; older, entry = entry, t.entries[entry].newer {
		s := &t.entries[entry]
		invariant.Equal(s.older, older, "the LRU list is the same in both directions")
		invariant.Assert(t.byID[s.id] == entry && t.byNonce[s.nonce] == entry, "session %d is in both maps", s.id)
		invariant.Assert(len(s.ring) <= s.reserved, "%d results are reserved (%d)", len(s.ring), s.reserved)
		count, slots, reserved = count+1, slots+len(s.ring), reserved+s.reserved
	}
	invariant.Equal(t.newest, older, "the LRU list ends at the newest session")
	invariant.Equal([...]int{t.count, len(t.byID), len(t.byNonce)}, [...]int{count, count, count},
		"the counter and both maps have the sessions of the LRU list")
	invariant.Equal(t.slots, slots, "the slots are those of all sessions")
	invariant.Equal(t.reserved, reserved, "the reserved results are those of all sessions")
	for entry := t.free; entry >= 0 && count <= len(t.entries); entry = t.entries[entry].newer {
		count++
	}
	invariant.Equal(count, len(t.entries), "each entry of the session table is used or free")
}

func (t *requestKeys) assertInvariants() {
	keyBytes := 0
	for number := t.begin; number < t.end; number++ {
		keyBytes += len(t.at(number).key)
	}
	invariant.Equal(t.keyBytes, uint64(keyBytes), "the bytes are those of all request keys")
	invariant.Equal(uint64(len(t.byKey)), t.count(), "the map has each request key")
	invariant.Equal(uint64(len(t.blocks)), (t.end+requestBlock-1)/requestBlock-t.begin/requestBlock,
		"request keys hold only the blocks that they need")
}
