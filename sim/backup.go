package sim

import (
	"bytes"
	"errors"
	"io"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/replica"
	"github.com/lockstepdb/lockstep/cluster/storage"
	"github.com/lockstepdb/lockstep/kv"
	"github.com/lockstepdb/lockstep/sim/plan"
)

// backup is one that an operator makes of a node, as package server and package host do it: a
// linearizable read returns the index, and the state at that index or a later one is written to a
// file and read. Then it is restored: it must hold the state of its index, without the history.
type backup struct {
	of, life uint64 // of the node
	index    uint64 // that it has to reach
	mark     cluster.SnapshotMark
	frozen   *kv.Snapshot // until the file is written
	machine  *kv.Machine  // that is frozen
	writer   *storage.BackupWriter
	reader   *storage.SnapshotReader
	chunks   [][]byte
}

// backUp begins the backup of an operation, if the node runs.
func (w *World) backUp(o *plan.Operation) {
	p := w.leading(o.Target)
	if p == nil {
		p = w.process(uint64(max(o.Node, 1)))
	}
	if !p.up || p.leaving != nil {
		return
	}
	b := &backup{of: p.number, life: p.life}
	b.ask(p, &request{do: askRead, backup: b})
}

// ask gives a request to the node.
func (b *backup) ask(p *process, r *request) {
	q := r.replicas()
	q.Index, q.Deadline = b.index, p.clock.now(p.w.now)+int64(p.w.plan.Clients.Deadline)
	p.admit(r, q)
}

// answered goes on with what the replica said.
func (b *backup) answered(p *process, r *replica.Response) {
	switch {
	case r.Reply.Outcome != cluster.Done:
		p.w.probe(probeBackupRefused)
	case r.Kind == replica.Read:
		p.w.checks.reads(p, r.Owner.(*request), r.Reply.Index)
		b.index = r.Reply.Index
		p.w.later(0, wantBackup, 0, 0, b) // not in the middle of a step
		return
	default:
		b.mark, b.frozen, b.machine = r.Snapshot, r.Backup, p.machine
		p.w.later(p.chunkTime(), continueBackup, 0, 0, b)
		return
	}
	if r.Kind == replica.Backup && r.Began != 0 {
		p.inbox.BackupEnded()
	}
}

// wantBackup is the task that asks for the snapshot.
func wantBackup(w *World, t *task) {
	b := t.it.(*backup)
	if p := w.process(b.of); p.up && p.life == b.life {
		b.ask(p, &request{do: askBackup, backup: b})
	}
}

// continueBackup is the task that writes or reads the next chunk.
func continueBackup(w *World, t *task) {
	b := t.it.(*backup)
	p := w.process(b.of)
	switch {
	case !p.up || p.life != b.life:
		w.probe(probeBackupBroken)
		return
	case p.paused > 0:
		w.later(stillEvery, continueBackup, 0, 0, b)
		return
	case p.hangs(t):
		return
	}
	step := b.read
	if b.frozen != nil {
		step = b.write
	}
	err := step(p)
	if !p.storeLives() {
		return
	}
	if b.frozen != nil && (err != nil || b.reader != nil) {
		b.frozen = nil
		p.give(cluster.Event{Kind: cluster.EventBackupWritten})
	}
	if err == nil {
		w.later(p.chunkTime(), continueBackup, 0, 0, b)
		return
	}
	p.inbox.BackupEnded()
	switch {
	case errors.Is(err, io.EOF):
		b.restore(w)
	case !w.explains(err):
		w.fail("backup", "a backup of n%d can't be written or read: %v", b.of, err)
	default:
		w.probe(probeBackupBroken)
	}
}

// write creates the file, or writes a chunk of it. After the last one it opens the file.
func (b *backup) write(p *process) (err error) {
	if b.writer == nil {
		if err := p.store.MakeRoom(b.frozen.Bytes()); err != nil {
			return err
		}
		w, err := p.store.CreateBackup(b.mark)
		b.writer = &w
		return err
	}
	last := false
	if err = errGivenUp; !b.machine.Released() {
		p.chunk, last = b.frozen.Next(p.chunk[:0])
		err = b.writer.Write(p.chunk)
	}
	if err != nil {
		b.writer.Abort()
	} else if last {
		b.reader, err = b.writer.Finish()
	}
	return err
}

// read reads a chunk; io.EOF at the file's end.
func (b *backup) read(*process) error {
	chunk, err := b.reader.Next()
	if err == nil {
		b.chunks = append(b.chunks, bytes.Clone(chunk))
	}
	return err
}

// restore builds a machine of the backup and compares it with the log.
func (b *backup) restore(w *World) {
	machine, meta, err := cluster.RestoreMachine(w.machineOptions(), func() ([]byte, error) {
		if len(b.chunks) == 0 {
			return nil, io.EOF
		}
		next := b.chunks[0]
		b.chunks = b.chunks[1:]
		return next, nil
	})
	switch {
	case err != nil:
		w.fail("backup", "a backup of n%d can't be restored: %v", b.of, err)
	case meta.Index < b.index:
		w.fail("backup", "a backup of n%d is of index %d, and all up to %d was acknowledged before it was asked for", b.of, meta.Index, b.index)
	default:
		if wrong := w.checks.replay.differsAs(machine, meta.Index, true); wrong != "" {
			w.fail("backup", "a backup of n%d at index %d: %s", b.of, meta.Index, wrong)
		}
		w.probe(probeBackupRestored)
	}
}
