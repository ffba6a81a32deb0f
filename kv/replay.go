package kv

import (
	"cmp"
	"math"

	"github.com/lockstepdb/lockstep/internal/lib/tasks"
)

// Replay applies the entries after Applied as Apply would, and discards their results. It is
// faster than Apply, because it builds the B-tree in bulk and reads ahead on other CPUs. No
// other goroutine may use the machine meanwhile.
//
// entry returns the data of each index in turn, or false at the end. applied is called after each
// entry, and returns false to stop. Replay also stops before an entry for which Apply would return
// an error. Both functions may only read the machine's counters, such as DataBytes.
func (m *Machine) Replay(entry func(index uint64) (data []byte, ok bool), applied func(index uint64) bool) {
	m.deferIndex()
	defer m.resumeIndex()
	defer func() { m.drafts = drafts{} }()
	ahead := logReadAhead{
		entry: entry, next: m.Applied() + 1, taskBytes: m.knobs.SnapshotChunkBytes.Or(ChunkBytes),
		runner: cmp.Or[tasks.Runner](m.options.Tasks, tasks.Sequential{}),
	}
	var results []Result
	for t := ahead.take(); t != nil; t = ahead.take() {
		for _, m.drafts = range t.entries {
			var err error
			if _, results, err = m.Apply(m.Applied()+1, m.drafts.input, results[:0]); err != nil {
				return
			}
			// Maintain does not run meanwhile, so free the old versions here.
			m.createTombstones()
			m.trimHistory(math.MaxInt)
			if !applied(m.Applied()) {
				return
			}
		}
	}
}

// logReadAhead allocates the drafts for the log entries after the one that is being applied.
type logReadAhead struct {
	entry     func(index uint64) (data []byte, ok bool) // nil after the last entry
	next      uint64                                    // the first entry that no task has
	runner    tasks.Runner
	taskBytes int
	queue     []*logTask
	bytes     int         // of the tasks in queue
	scratch   [][]Command // the decoding buffers of finished tasks
}

// logTask allocates the drafts of consecutive log entries.
type logTask struct {
	entries []drafts
	bytes   int
	scratch []Command
	wait    func()
}

// aheadEntryBytes is what an entry counts besides its data, so that empty ones fill a task too.
const aheadEntryBytes = 64

// take returns the next task once it has run, or nil after the last. It starts later ones first.
func (a *logReadAhead) take() *logTask {
	if a.bytes <= readAheadTasks/2*a.taskBytes {
		for a.entry != nil && a.bytes < readAheadTasks*a.taskBytes {
			a.startTask()
		}
	}
	if len(a.queue) == 0 {
		return nil
	}
	t := a.queue[0]
	t.wait()
	a.queue[0], a.queue = nil, a.queue[1:]
	a.bytes, a.scratch = a.bytes-t.bytes, append(a.scratch, t.scratch)
	return t
}

func (a *logReadAhead) startTask() {
	t := &logTask{}
	if last := len(a.scratch) - 1; last >= 0 {
		t.scratch, a.scratch = a.scratch[last], a.scratch[:last]
	}
	for ; t.bytes < a.taskBytes; a.next++ {
		data, ok := a.entry(a.next)
		if !ok {
			a.entry = nil
			break
		}
		t.entries = append(t.entries, drafts{input: data})
		t.bytes += len(data) + aheadEntryBytes
	}
	t.wait = a.runner.Start(t.run)
	a.queue, a.bytes = append(a.queue, t), a.bytes+t.bytes
}

func (t *logTask) run() {
	for i := range t.entries {
		d := &t.entries[i]
		batch, _ := decodeBatch(d.input, t.scratch) // Apply finds the error again
		d.list = make([]draft, 0, len(batch.Commands))
		for j := range batch.Commands {
			if c := &batch.Commands[j]; c.Txn != nil {
				d.addTxn(c.Txn)
			} else if c.Kind == Put && !c.KeepValue {
				d.add(c.Key, c.Value, c.Lease != 0 || c.KeepLease || c.KeyTTLMillis != 0)
			}
		}
		t.scratch = reuseCommands(batch.Commands)
	}
}

// addTxn allocates drafts for the puts in both branches of a transaction.
func (d *drafts) addTxn(t *Txn) {
	for _, branch := range [...][]Op{t.Then, t.Else} {
		for i := range branch {
			if op := &branch[i]; op.Txn != nil {
				d.addTxn(op.Txn)
			} else if op.Kind == OpPut && !op.KeepValue {
				d.add(op.Key, op.Value, op.Lease != 0 || op.KeepLease)
			}
		}
	}
}
