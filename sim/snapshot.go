package sim

import (
	"errors"
	"io"
	"io/fs"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/replica"
	"github.com/lockstepdb/lockstep/cluster/storage"
	"github.com/lockstepdb/lockstep/kv"
	"github.com/lockstepdb/lockstep/sim/trace"
	"go.etcd.io/raft/v3/raftpb"
)

// saving is a snapshot that is being written, chunk by chunk.
type saving struct {
	snapshot *kv.Snapshot
	machine  *kv.Machine // that is frozen
	writer   *storage.SnapshotWriter
	mark     cluster.SnapshotMark
	size     int64 // about
}

// Save writes a snapshot.
func (p *process) Save(s *kv.Snapshot) {
	meta := s.Meta()
	job := &saving{snapshot: s, machine: p.machine, mark: cluster.SnapshotMark{Index: meta.Index, Term: meta.Term}}
	p.tellSnapshot("save", 0, job.mark)
	p.w.later(p.chunkTime(), save, p.number, p.life, job)
}

// tellSnapshot tells what becomes of a snapshot.
func (p *process) tellSnapshot(what string, peer uint64, mark cluster.SnapshotMark) {
	p.w.emit(trace.Event{Kind: trace.Snapshot, Node: p.number, Peer: peer, What: what, Numbers: numbers{mark.Index, mark.Term}})
}

// chunkTime draws how long a chunk of a snapshot takes.
func (p *process) chunkTime() int64 { return p.local.Between(1000, 5_000_000) + p.disk.slow }

// save writes the next chunk.
func save(w *World, t *task) {
	p, job := w.process(t.a), t.it.(*saving)
	if !p.up || p.life != t.b {
		return
	}
	if p.paused > 0 {
		w.later(stillEvery, save, t.a, t.b, job)
		return
	}
	if p.hangs(t) {
		return
	}
	done, err := p.saveChunk(job)
	if !p.storeLives() {
		return
	}
	switch {
	case err != nil:
		if !w.explains(err) {
			w.fail("snapshot", "n%d can't save a snapshot: %v", p.number, err)
			return
		}
		if !errors.Is(err, storage.ErrNoRoom) { // it never began: what the store waits for is a snapshot that is being received
			p.gaveUp(job.mark, err)
		}
		// One of the same place may be on its way in: the node asks again later.
		w.probe(probeSnapshotNotSaved)
		p.give(cluster.Event{Kind: cluster.EventSnapshotSaved, Failed: true})
		p.room.Unsaved(err, job.size)
		if errors.Is(err, storage.ErrNoRoom) {
			w.probe(probeSnapshotRoomless)
		}
	case done:
		p.replaced(job.mark)
		p.tellSnapshot("saved", 0, job.mark)
		w.probe(probeSnapshotSaved)
		p.give(cluster.Event{Kind: cluster.EventSnapshotSaved, Index: job.mark.Index})
	default:
		w.later(p.chunkTime(), save, t.a, t.b, job)
	}
}

func (p *process) saveChunk(job *saving) (done bool, err error) {
	if job.writer == nil {
		job.size = replica.SnapshotBytes(p.machine)
		if err := p.store.MakeRoom(job.size); err != nil {
			return false, err
		}
		job.writer, err = p.store.CreateSnapshot(job.mark)
		return false, err
	}
	if job.machine.Released() {
		job.writer.Abort()
		return false, errGivenUp
	}
	chunk, last := job.snapshot.Next(p.chunk[:0])
	p.chunk = chunk
	if err := job.writer.Write(chunk); err != nil {
		job.writer.Abort()
		return false, err
	}
	if !last {
		return false, nil
	}
	return true, job.writer.Commit()
}

// errGivenUp ends a save whose state was released for a received snapshot.
var errGivenUp = errors.New("the state was given up")

// explains says whether something that happened explains why a snapshot could not be written, read or taken.
func (w *World) explains(err error) bool {
	var rotten *storage.CorruptionError
	var format *storage.FormatError // the number of the format may rot, too
	return injected(err) || errors.Is(err, errStream) || errors.Is(err, errGivenUp) ||
		errors.Is(err, storage.ErrSnapshotBusy) || // another one of the same place is on its way in
		errors.Is(err, fs.ErrNotExist) || // newer ones have driven it out meanwhile
		(errors.As(err, &rotten) || errors.As(err, &format)) && w.reached[probeRotSnapshot] > 0
}

// gaveUp checks that another snapshot of the same mark can be written after one that failed.
func (p *process) gaveUp(mark cluster.SnapshotMark, err error) {
	if p.store.Writes(mark) && !errors.Is(err, storage.ErrSnapshotBusy) {
		p.w.fail("snapshot", "n%d has given a snapshot of index %d up, and its store still waits for the rest: %v", p.number, mark.Index, err)
	}
}

// storeLives ends the process if its store has failed, as package host does; false if it is down.
func (p *process) storeLives() bool {
	if !p.up {
		return false
	}
	return p.survives(p.store.Err())
}

// transfer is a snapshot on its way to a peer.
type transfer struct {
	message  *raftpb.Message
	mark     cluster.SnapshotMark
	from, to uint64
	life     uint64 // of the sender
	toLife   uint64 // of the receiver
	reader   *storage.SnapshotReader
	writer   *storage.SnapshotWriter
	silent   int64 // since when a disk hangs; 0: none does
	replaced bool  // by that of a later leader
	copied   bool  // it is a duplicate, of which the sender's node knows nothing
}

// SendSnapshot streams a snapshot to a peer.
func (p *process) SendSnapshot(m *raftpb.Message) {
	meta := m.GetSnapshot().GetMetadata()
	job := &transfer{message: m, from: p.number, to: m.GetTo(), life: p.life, mark: cluster.SnapshotMark{Index: meta.GetIndex(), Term: meta.GetTerm()}}
	p.tellSnapshot("send", job.to, job.mark)
	p.w.later(p.w.network.latency(job.from, job.to), carry, 0, 0, job)
}

// carry takes one chunk from the sender's file to the receiver's.
func carry(w *World, t *task) {
	job := t.it.(*transfer)
	from := w.process(job.from)
	if !from.up || from.life != job.life {
		job.abort(w)
		return
	}
	if from.paused > 0 {
		w.later(stillEvery, carry, 0, 0, job)
		return
	}
	if job.replaced {
		if !from.hangs(t) {
			job.report(w, true)
		}
		return
	}
	if job.waits(w) {
		return
	}
	done, err := job.chunk(w)
	if !w.process(job.to).storeLives() && err == nil {
		err = errPower
	}
	switch {
	case err != nil:
		if !w.explains(err) {
			w.fail("snapshot", "a snapshot does not get from n%d to n%d: %v", job.from, job.to, err)
			return
		}
		w.probe(probeSnapshotBroken)
		job.abort(w)
		if to := w.process(job.to); to.up && to.life == job.toLife { // it had begun
			to.gaveUp(job.mark, err)
		}
		job.report(w, true)
	case done:
		// The answer may be lost though all has arrived.
		lost := w.network.links[job.to][job.from].Below(8) == 0
		job.report(w, lost || w.network.cut[job.to][job.from] > 0)
		job.duplicate(w)
	default:
		w.later(w.network.latency(job.from, job.to), carry, 0, 0, job)
	}
}

// duplicate may deliver a snapshot once more. A leader does that by itself only if it misses the answer and then gets a late one to a heartbeat.
func (j *transfer) duplicate(w *World) {
	if n := &w.network; !j.copied && n.double > 0 && n.links[j.from][j.to].Hit(n.double) {
		w.later(n.latency(j.from, j.to), carry, 0, 0, &transfer{message: j.message, mark: j.mark, from: j.from, to: j.to, life: j.life, copied: true})
	}
}

// waits reports whether a disk hangs. After a while each side gives the transfer up, since others may wait for its place; the side whose disk hangs
// notices only when that answers.
func (j *transfer) waits(w *World) bool {
	from, to := w.process(j.from), w.process(j.to)
	switch {
	case from.disk.hangs == 0 && to.disk.hangs == 0:
		j.silent = 0
		return false
	case j.silent == 0:
		j.silent = w.now
	case w.now-j.silent >= replica.TransferSilenceNanos:
		fail, abort := task{does: failed, it: j}, task{does: aborted, it: j}
		if !from.hangs(&fail) {
			failed(w, &fail)
		}
		if !to.hangs(&abort) {
			aborted(w, &abort)
		}
		return true
	}
	w.later(stillEvery, carry, 0, 0, j)
	return true
}

func failed(w *World, t *task) { t.it.(*transfer).report(w, true) }

func aborted(w *World, t *task) { t.it.(*transfer).abort(w) }

func (j *transfer) report(w *World, failed bool) {
	from := w.process(j.from)
	if !from.up || from.life != j.life || j.copied {
		return
	}
	from.give(cluster.Event{Kind: cluster.EventSnapshotSent, Peer: j.to, Failed: failed})
}

// abort gives the receiver's half up.
func (j *transfer) abort(w *World) {
	to := w.process(j.to)
	if j.writer == nil || !to.up || to.life != j.toLife {
		return
	}
	j.writer.Abort()
	j.writer = nil
	to.received()
}

var errStream = errors.New("the stream broke")

// chunk moves one chunk; done when the receiver has all and its node was told.
func (j *transfer) chunk(w *World) (done bool, err error) {
	from, to := w.process(j.from), w.process(j.to)
	if w.network.cut[j.from][j.to] > 0 || !to.up || to.paused > 0 || j.writer != nil && to.life != j.toLife {
		return false, errStream
	}
	if j.reader == nil {
		j.reader, err = from.store.OpenSnapshot(j.mark)
		j.unreadable(from, err)
		return false, err
	}
	if j.writer == nil {
		return false, j.open(to, from)
	}
	chunk, err := j.reader.Next()
	if errors.Is(err, io.EOF) {
		return true, j.finish(to)
	}
	if err != nil {
		j.unreadable(from, err)
		return false, err
	}
	return false, j.writer.Write(chunk)
}

// unreadable has the sender replace a file that it can't read.
func (j *transfer) unreadable(from *process, err error) {
	if storage.Unreadable(err) {
		from.give(cluster.Event{Kind: cluster.EventSnapshotUnreadable, Index: j.mark.Index})
	}
}

// open prepares the receiver.
func (j *transfer) open(to, from *process) (err error) {
	if !to.accepts(from.introduce(j.to)) {
		return errStream
	}
	place := to.incoming.Receive(j.message.GetTerm())
	if place == replica.Yields {
		to.receiving.replaced = true
		to.receiving.abort(to.w)
		place = to.incoming.Receive(j.message.GetTerm())
	}
	if place != replica.Taken {
		return errStream
	}
	j.toLife, to.receiving = to.life, j
	if j.writer, err = to.store.CreateSnapshot(j.mark); err != nil {
		to.received()
	}
	return err
}

// received frees the place of the snapshot that was on its way here.
func (p *process) received() {
	p.receiving = nil
	p.incoming.Received()
}

// finish checks the file and gives the message to the node, which asks for the machine later.
func (j *transfer) finish(to *process) error {
	to.received()
	w := j.writer
	j.writer = nil
	if err := w.Commit(); err != nil {
		return err
	}
	to.replaced(j.mark)
	meta, err := to.check(j.mark)
	if err != nil {
		return err
	}
	m, err := cluster.DecodeMessage(cluster.AppendMessage(nil, j.message))
	if err != nil {
		return err
	}
	if !to.store.Hold(j.mark) {
		to.w.probe(probeSnapshotRefused)
		return errStream
	}
	to.tellSnapshot("received", j.from, j.mark)
	to.w.probe(probeSnapshotReceived)
	to.give(cluster.Event{Kind: cluster.EventReceive, Message: m, Staged: &cluster.Staged{Meta: meta}})
	return nil
}

// check reads a received file.
func (p *process) check(mark cluster.SnapshotMark) (kv.Meta, error) {
	r, err := p.store.OpenSnapshot(mark)
	if err != nil {
		return kv.Meta{}, err
	}
	defer r.Close()
	return cluster.CheckSnapshot(p.w.machineOptions(), r.Next)
}

// Install releases the old state at once, and has the new one built a while later.
func (p *process) Install(mark cluster.SnapshotMark) {
	p.machine.Release()
	p.incoming.Install(mark)
	p.tellSnapshot("install", 0, mark)
	p.w.later(p.chunkTime(), install, p.number, p.life, mark)
}

// install builds the machine of a received snapshot.
func install(w *World, t *task) {
	p, mark := w.process(t.a), t.it.(cluster.SnapshotMark)
	if !p.up || p.life != t.b {
		return
	}
	if p.paused > 0 {
		w.later(stillEvery, install, t.a, t.b, mark)
		return
	}
	if p.hangs(t) || !p.incoming.Installs(mark) {
		return
	}
	machine, meta, err := p.restore(mark)
	if !p.storeLives() {
		return
	}
	switch {
	case err == nil:
		p.give(cluster.Event{Kind: cluster.EventSnapshotInstalled, Staged: &cluster.Staged{Machine: machine, Meta: meta}})
	case !w.explains(err):
		w.fail("snapshot", "n%d can't install a received snapshot: %v", p.number, err)
	default: // the process ends, and recovers from the log that begins with this snapshot
		p.tellExit(err)
		p.close()
		p.halt()
		w.later(p.local.Between(100_000_000, 2_000_000_000), start, p.number, p.life, nil)
	}
}
