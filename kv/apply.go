package kv

import (
	"fmt"
	"math"

	"github.com/lockstepdb/lockstep/internal/lib/invariant"
)

// applyState is the progress of the entry that is being applied.
type applyState struct {
	index       uint64 // 0 if no entry is being applied
	id          BatchID
	commands    []Command // the array is reused for the next entry
	next        int       // index into commands
	results     []Result
	paused      bool   // commands[next] is partly applied
	commandHash uint64 // hash of the current command, if it can be retried
	// expiredKeys counts the leases that have expired with this log entry, plus their keys; see
	// LeaseEndKeysMax.
	expiredKeys int
	leasesDue   bool // expired leases are left for the next entry to remove
}

// statusPaused is the status of a command that has used up the work budget of one Continue call,
// and resumes in the next. Continue never returns it to a caller.
const statusPaused Status = math.MaxUint8

// Apply applies the batch encoded in data as the log entry at index, and appends one Result for
// each command to results. It panics unless index is above Applied. Empty data is an entry without
// commands. Apply does not keep data.
//
// An error means that the batch is from an unsupported version (*VersionError) or is damaged
// (*DecodeError). Nothing was applied then, and the caller must stop, because other nodes may have
// applied the entry.
func (m *Machine) Apply(index uint64, data []byte, results []Result) (BatchID, []Result, error) {
	if err := m.Begin(index, data, results); err != nil {
		return BatchID{}, results, err
	}
	_, id, results := m.Continue(math.MaxInt)
	return id, results, nil
}

// Begin starts to apply an entry, like Apply, for a writer that must not block for long. Continue
// does the work in bounded steps, and the last step makes the entry visible. Until then data must
// not change, and the writer may call only Continue and Maintain.
func (m *Machine) Begin(index uint64, data []byte, results []Result) error {
	a := &m.entry
	if applied := m.applied.Load(); index <= applied {
		panic(fmt.Sprintf("kv: apply of index %d, but %d is applied", index, applied))
	}
	if a.index != 0 {
		panic(fmt.Sprintf("kv: apply of index %d, but %d is not complete", index, a.index))
	}
	m.responses.reset()
	batch := Batch{Commands: a.commands[:0]}
	if len(data) > 0 {
		var err error
		if batch, err = decodeBatch(data, a.commands[:0]); err != nil {
			return err
		}
		m.responses.begin(batch.ID)
		m.advanceLogTime(batch.ElapsedMillis, len(batch.Commands))
	}
	*a = applyState{index: index, id: batch.ID, commands: batch.Commands, results: results}
	return nil
}

// Continue applies more of the entry that was passed to Begin. It stops after about as much work as
// writing the given number of keys takes, at 1 to 2 µs each (see Work). It pauses between two
// commands or within a long one, and always makes progress. The last step returns done with the
// results of Apply. The writes of an unfinished transaction are not visible, except as described at
// AppliedForGets.
func (m *Machine) Continue(keys int) (done bool, id BatchID, results []Result) {
	a := &m.entry
	m.meter.allow(keys)
	defer m.meter.endStep()
	for ; a.next < len(a.commands); a.next++ {
		if m.meter.exhausted() {
			return false, BatchID{}, nil
		}
		c := &a.commands[a.next]
		var r Result
		if a.paused {
			r = m.continueCommand(c)
		} else {
			at := a.next % prefetchCommands
			if at == 0 {
				m.prefetcher.prefetch(&m.store, a.commands[a.next:min(a.next+prefetchCommands, len(a.commands))])
			}
			m.meter.charge(c.Cost().Work())
			r = m.apply(c, m.prefetcher.hashes[at])
		}
		if a.paused = r.Status == statusPaused; a.paused {
			invariant.Assert(m.meter.exhausted(), "entry %d pauses only at its work limit", a.index)
			m.beginPreview()
			return false, BatchID{}, nil
		}
		a.results = append(a.results, r)
		m.collectResponse(c, &r)
	}
	if !m.expireLeases() {
		return false, BatchID{}, nil
	}
	if m.version > 1 {
		m.autoCompact(m.limits.historyBytesMax(uint64(m.dataBytes)), m.limits.HistoryMillis, m.logMillis)
	}
	m.history.publish(m.revision.Load())
	m.applied.Store(a.index)
	m.endPreview()
	id, results = a.id, a.results
	storeIfChanged(&m.published.leasesDue, int64(bit(a.leasesDue)))
	*a = applyState{commands: reuseCommands(a.commands)}
	m.publish()
	m.assertApplied()
	return true, id, results
}

// continueCommand resumes a transaction or lease revocation that an earlier Continue call left
// unfinished.
func (m *Machine) continueCommand(c *Command) Result {
	if c.Kind == RevokeLease {
		return m.continueRevoke()
	}
	r := m.stepTxn(c.Txn)
	m.recordOutcome(c, &r)
	return r
}

// Applying reports whether the entry after Applied is partly applied, so that the state matches no
// log index. Writer only.
func (m *Machine) Applying() bool { return m.entry.index != 0 }

// scratchCommandsMax bounds the buffer of decoded commands that is reused between entries, to 0.7
// MB.
const scratchCommandsMax = 4096

// reuseCommands empties the buffer for the next batch, so that it keeps no keys or values alive. It
// drops a buffer that is too large.
func reuseCommands(commands []Command) []Command {
	if cap(commands) > scratchCommandsMax {
		return nil
	}
	clear(commands)
	return commands[:0]
}
