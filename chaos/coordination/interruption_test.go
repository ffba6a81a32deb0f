package coordination

import (
	"cmp"
	"fmt"
	"hash/maphash"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"github.com/lockstepdb/lockstep/linearizability/history"
	"github.com/stretchr/testify/require"
)

// stepTime is the time between two steps of a modelRun. A call returns within half of it.
const stepTime = 100 * time.Millisecond

// modelRun is a run against a correct store, one call at a time.
type modelRun struct {
	*rand.Rand
	now        time.Duration
	state      map[string]item
	revisions  [][]event       // the events of each revision, from 1
	times      []time.Duration // when each revision was written
	operations []history.Operation
	leases     []lease
	holds      []lockHold
}

func (m *modelRun) revision() uint64 { return uint64(len(m.revisions)) }

// write puts value under the keys in one revision, or deletes them if value is empty.
func (m *modelRun) write(value string, keys ...string) uint64 {
	at := m.revision() + 1
	var events []event
	for _, key := range keys {
		was := m.state[key]
		e := event{key: key, revision: at, previous: was.digest()}
		if value != "" {
			e.item = item{maphash.String(hashSeed, value), cmp.Or(was.created, at), at, was.version + 1}
		}
		m.state[key], events = e.item, append(events, e)
	}
	m.revisions, m.times = append(m.revisions, events), append(m.times, m.now)
	return at
}

// stepClient makes a put, a delete, a transaction or a read of a past revision. Some outcomes stay
// unknown.
func (m *modelRun) stepClient() {
	key, value := fmt.Sprint("key-", m.IntN(3)), fmt.Sprint(m.now)
	o := history.Operation{Client: int32(len(m.operations)), Kind: history.Transact, Key: history.SeveralKeys,
		Outcome: history.Done, Invoke: int64(m.now), Return: int64(m.now + stepTime/2)}
	t := &history.Transaction{Kind: history.Steps, Answered: true, Succeeded: true, Results: []history.StepResult{{}}}
	switch n := m.IntN(4); {
	case n == 0 && m.revision() > 0:
		t.Then = []history.Step{{Kind: history.Get, Key: "x", End: "y", Revision: int64(m.revision())}}
		o.Transaction, o.Revision = t, m.revision()
	case n == 1:
		t.Then = []history.Step{{Kind: history.Put, Key: key, Value: value}}
		o.Transaction, o.Revision = t, m.write(value, key)
	case n == 2 && m.state[key].version > 0:
		o.Kind, o.Key, o.Existed, o.Revision = history.Delete, key, history.Yes, m.write("", key)
	default:
		o.Kind, o.Key, o.Value, o.Revision = history.Put, key, history.Of(value), m.write(value, key)
	}
	if m.IntN(6) == 0 {
		o = withoutResult(o)
	}
	m.operations = append(m.operations, o)
}

func withoutResult(o history.Operation) history.Operation {
	unknown := history.Operation{
		Client: o.Client, Kind: o.Kind, Key: o.Key, Value: o.Value, Invoke: o.Invoke, Return: history.Forever,
	}
	if o.Transaction != nil {
		unknown.Transaction = &history.Transaction{Kind: history.Steps, Then: o.Transaction.Then}
	}
	return unknown
}

// advance lets the other clients run for some steps.
func (m *modelRun) advance(steps int) {
	for range steps {
		m.now += stepTime
		m.stepClient()
	}
	m.now += stepTime
}

// newModelRun returns a run in which leases expire, and a lock passes from holder to holder.
func newModelRun(seed uint64) *modelRun {
	m := &modelRun{Rand: rand.New(rand.NewPCG(seed, 0)), state: map[string]item{}}
	const lock = lockPrefix + "0"
	for i := range 3 {
		m.advance(1)
		s := lease{ttl: time.Second, prefix: fmt.Sprint(ownPrefix, "lease/", i), sent: m.now, acked: m.now}
		s.created = m.write("v", s.prefix+"a", s.prefix+"b")
		h := lockHold{lock: lock, key: fmt.Sprint(lock, "/", i), requested: m.now, acquired: m.now}
		h.fence = m.write("v", h.key)
		for range 3 {
			m.advance(3)
			value := fmt.Sprint(m.now)
			at := m.write(value, lock+guardedSuffix)
			h.writes = append(h.writes, fencedWrite{value, m.now, m.now + 1, history.Done, at})
			h.relied, s.lastSeen = m.now, m.now
		}
		m.advance(1)
		s.goneAt, s.absent = m.now, m.write("", s.prefix+"a", s.prefix+"b")
		h.writes = append(h.writes, fencedWrite{"late", m.now, m.now + 1, history.ConditionFailed, m.write("", h.key)})
		m.leases, m.holds = append(m.leases, s), append(m.holds, h)
	}
	m.advance(2)
	return m
}

// cutAt returns the records of the run if it is interrupted at the time end. The watch on all keys
// has then reached the revision watched, and lacks the revisions in missing.
func (m *modelRun) cutAt(t *testing.T, end time.Duration, watched uint64, missing gap) (*Load, *history.History) {
	l := completeLoad()
	l.final = end > m.now
	for i, events := range m.revisions[:watched] {
		if at := uint64(i + 1); at == missing.first {
			l.log.skipTo(missing.last)
		} else if at > l.log.complete {
			require.NoError(t, l.log.add(upTo(at, events...), m.times[i]+1))
		}
	}
	h := &history.History{Origin: history.Origin{Revisions: history.Contract, AlwaysRevision: true}}
	for _, o := range m.operations {
		if o.Return > int64(end) {
			o = withoutResult(o)
		}
		if o.Invoke <= int64(end) {
			h.Operations = append(h.Operations, o)
		}
	}
	for _, s := range m.leases {
		if s.goneAt > end {
			s.goneAt, s.absent, s.lastSeen = 0, 0, min(s.lastSeen, end)
		}
		if s.acked <= end {
			l.leases = append(l.leases, s)
		}
	}
	for _, hold := range m.holds {
		hold.relied = min(hold.relied, end)
		hold.writes = slices.DeleteFunc(slices.Clone(hold.writes), func(w fencedWrite) bool { return w.sent > end })
		if last := len(hold.writes) - 1; last >= 0 && end-hold.writes[last].sent < stepTime/2 {
			hold.writes[last].outcome, hold.writes[last].revision = history.Unknown, 0
		}
		if hold.acquired <= end {
			l.holds = append(l.holds, hold)
		}
	}
	return l, h
}

func TestAnInterruptedRunAccusesNoCorrectStore(t *testing.T) {
	t.Parallel()
	for seed := range uint64(300) {
		m := newModelRun(seed)
		l, h := m.cutAt(t, m.now+stepTime, m.revision(), gap{})
		r, _ := l.Check(h)
		for _, row := range r.Rows() {
			require.Equal(t, Findings{Verdict: Passed}, row.Findings, "seed %d, complete: %s", seed, row.Name)
		}

		end := time.Duration(m.Int64N(int64(m.now)))
		written, _ := slices.BinarySearch(m.times, end)
		watched := m.Uint64N(uint64(written) + 1)
		var missing gap
		if seed%2 == 0 && watched > 0 {
			missing.first = 1 + m.Uint64N(watched)
			missing.last = min(watched, missing.first+m.Uint64N(20))
		}
		l, h = m.cutAt(t, end, watched, missing)
		r, _ = l.Check(h)
		for _, row := range r.Rows() {
			require.Equal(t, NotChecked, row.Verdict, "seed %d: %s: %q", seed, row.Name, row.Violations)
		}

		w := &watch{since: 1, previous: true}
		for i, events := range m.revisions[:m.Uint64N(watched+1)] {
			w.batches = append(w.batches, upTo(uint64(i+1), events...))
		}
		require.NoError(t, w.verify(&l.log, nil), "seed %d", seed)
	}
}
