package kv

import (
	"fmt"
	"math"
)

// applyState is the entry that is being applied.
type applyState struct {
	index       uint64 // 0 when there is none
	id          BatchID
	commands    []Command // the room is kept for the next entry
	next        int       // in commands
	results     []Result
	paused      bool   // the next command is one of which a part is applied
	commandHash uint64 // hash of the command, if its outcome is to be kept
	expiredKeys int    // keys of leases that ended by time
	leasesDue   bool   // more of them are left for the next entry
}

// statusPaused is the status of a command that continues in the next step. Only Continue sees it.
const statusPaused Status = math.MaxUint8

// Apply applies the batch encoded in data as the entry at index, which must be above Applied (it panics otherwise).
// Results are appended to results, one for each command. An empty data is an entry without commands.
// An error means that data cannot be understood by this version (*VersionError) or is damaged (*DecodeError): nothing was
// applied and the caller must stop, since the other nodes may have applied it. data is not kept.
func (m *Machine) Apply(index uint64, data []byte, results []Result) (BatchID, []Result, error) {
	if err := m.Begin(index, data, results); err != nil {
		return BatchID{}, results, err
	}
	_, id, results := m.Continue(math.MaxInt)
	return id, results, nil
}

// Begin is Apply for a writer that must not stop for long: Continue does it in steps, of which the last one makes it visible. Until the last one, data must
// stay as it is, and the writer may call nothing else but Maintain.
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

// Continue applies what Begin was given until it has done as much work as writing so many keys
// takes, at 1 to 2 µs each (see Work). It pauses between two commands, or within a long one, and
// always makes progress. With the last step it returns what Apply does. Writes of an unfinished
// transaction are not visible yet, except as AppliedForGets says.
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
		m.raiseFloor(m.limits.historyBytesMax(uint64(m.dataBytes)), m.limits.HistoryMillis, m.logMillis)
	}
	m.history.publish(m.revision.Load())
	m.applied.Store(a.index)
	m.endPreview()
	id, results = a.id, a.results
	storeIfChanged(&m.published.leasesDue, int64(bit(a.leasesDue)))
	*a = applyState{commands: reuseCommands(a.commands)}
	m.publish()
	return true, id, results
}

// continueCommand is the next step of a transaction, or of the end of a lease.
func (m *Machine) continueCommand(c *Command) Result {
	if c.Kind == RevokeLease {
		return m.continueRevoke()
	}
	r := m.stepTxn(c.Txn)
	m.recordOutcome(c, &r)
	return r
}

// Applying says that a part of the entry after Applied is applied: the state is that of no index. Writer only.
func (m *Machine) Applying() bool { return m.entry.index != 0 }

// scratchCommandsMax bounds the decoded commands that Apply keeps room for: 0.7 MB.
const scratchCommandsMax = 4096

// reuseCommands returns the room for the next batch, without what the commands refer to.
func reuseCommands(commands []Command) []Command {
	if cap(commands) > scratchCommandsMax {
		return nil
	}
	clear(commands)
	return commands[:0]
}
