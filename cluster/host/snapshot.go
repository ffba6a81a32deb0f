package host

import (
	"errors"
	"fmt"
	"runtime"
	"sync/atomic"
	"time"

	"go.etcd.io/raft/v3/raftpb"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/replica"
	"github.com/lockstepdb/lockstep/cluster/storage"
	"github.com/lockstepdb/lockstep/cluster/transport"
	"github.com/lockstepdb/lockstep/kv"
)

// save is a snapshot or a backup that is being written, or the last one that was.
type save struct {
	given atomic.Bool // up
	done  chan struct{}
}

// giveUp ends the save and returns when nothing reads the frozen state any more.
func (s *save) giveUp() {
	s.given.Store(true)
	<-s.done
}

var errGivenUp = errors.New("the snapshot was given up for a received one")

// saveSnapshot writes the frozen state to a file on a goroutine of its own; the node asks for one at a time. Called from the loop.
func (h *Host) saveSnapshot(s *kv.Snapshot) {
	job := &save{done: make(chan struct{})}
	h.save = job
	h.work.Go(func() {
		defer close(job.done)
		meta, began := s.Meta(), time.Now()
		mark := cluster.SnapshotMark{Index: meta.Index, Term: meta.Term}
		size := replica.SnapshotBytes(h.Machine())
		bytes, err := h.writeSnapshot(mark, s, size, &job.given)
		if h.life.Err() != nil {
			return
		}
		if errors.Is(err, errGivenUp) {
			h.queue.push(cluster.Event{Kind: cluster.EventSnapshotSaved, Failed: true})
			return
		}
		h.metrics.observeSnapshot(err, bytes, time.Since(began))
		if err != nil {
			h.log.Error("snapshot not written", "index", mark.Index, "error", err.Error())
			h.checkStore()
			h.queue.push(cluster.Event{Kind: cluster.EventSnapshotSaved, Failed: true})
			h.disk.unsaved(err, max(bytes, size)) // last: the node must hear of the failure first
			return
		}
		h.log.Info("snapshot written", "index", mark.Index, "bytes", bytes, "took", time.Since(began).Round(time.Millisecond))
		h.queue.push(cluster.Event{Kind: cluster.EventSnapshotSaved, Index: mark.Index})
	})
}

func (h *Host) writeSnapshot(mark cluster.SnapshotMark, s *kv.Snapshot, size int64, givenUp *atomic.Bool) (bytes int64, err error) {
	if err := h.store.MakeRoom(size); err != nil {
		return 0, err
	}
	w, err := h.store.CreateSnapshot(mark)
	if err != nil {
		return 0, err
	}
	if bytes, err = h.writeChunks(w.Write, s, givenUp); err != nil {
		w.Abort()
		return bytes, err
	}
	return bytes, w.Commit()
}

// writeChunks writes all of a frozen state, unless it is given up or the host ends.
func (h *Host) writeChunks(
	write func([]byte) error, s *kv.Snapshot, givenUp *atomic.Bool,
) (bytes int64, err error) {
	var buffer []byte
	for done := false; !done && err == nil; {
		if err := h.life.Err(); err != nil {
			return bytes, err
		}
		if givenUp.Load() {
			return bytes, errGivenUp
		}
		buffer, done = s.Next(buffer[:0])
		bytes += int64(len(buffer))
		err = write(buffer)
	}
	return bytes, err
}

// checkStore ends the process if the store has failed. A node that waits for a snapshot appends nothing, and would live on
// without ever being able to take one.
func (h *Host) checkStore() {
	if err := h.store.Err(); err != nil {
		h.fail(fmt.Errorf("writing a snapshot: %w", err))
	}
}

// progress logs about a transfer now and then.
type progress struct {
	host         *Host
	text         string
	peer, index  uint64
	bytes, total int64
	began, last  time.Time
}

func (h *Host) newProgress(text string, peer, index uint64, total int64) *progress {
	now := time.Now()
	return &progress{host: h, text: text, peer: peer, index: index, total: total, began: now, last: now}
}

func (p *progress) add(n int) {
	p.bytes += int64(n)
	if now := time.Now(); now.Sub(p.last) >= progressInterval {
		p.last = now
		p.host.log.Info(p.text, "peer", p.peer, "index", p.index, "bytes", p.bytes, "of-bytes", p.total)
	}
}

// sendSnapshot streams the snapshot of a MsgSnap to its peer on a goroutine of its own, and tells the replica how it went. Called from the loop.
func (h *Host) sendSnapshot(m *raftpb.Message) {
	h.work.Go(func() {
		header := transport.SnapshotHeader{Message: m}
		began := time.Now()
		bytes, err := h.streamSnapshot(header)
		if h.life.Err() != nil {
			return
		}
		h.metrics.observeTransfer("out", err)
		if err != nil {
			h.log.Warn("snapshot not sent", "peer", m.GetTo(), "index", header.Mark().Index, "error", err.Error())
		} else {
			h.log.Info("snapshot sent", "peer", m.GetTo(), "index", header.Mark().Index, "bytes", bytes, "took", time.Since(began).Round(time.Millisecond))
		}
		h.queue.push(cluster.Event{Kind: cluster.EventSnapshotSent, Peer: m.GetTo(), Failed: err != nil})
	})
}

// snapshotUnreadable has the node write a new snapshot if this one's file can't be read. err is what opening or reading it returned.
func (h *Host) snapshotUnreadable(index uint64, err error) {
	if !storage.Unreadable(err) || h.life.Err() != nil {
		return
	}
	h.log.Error("snapshot can't be read; a new one will replace it", "index", index, "error", err.Error())
	h.queue.push(cluster.Event{Kind: cluster.EventSnapshotUnreadable, Index: index})
}

func (h *Host) streamSnapshot(header transport.SnapshotHeader) (bytes int64, err error) {
	r, err := h.store.OpenSnapshot(header.Mark())
	if err != nil {
		h.snapshotUnreadable(header.Mark().Index, err)
		return 0, err
	}
	defer r.Close()
	header.Bytes = r.Bytes()
	p := h.newProgress("sending a snapshot", header.Message.GetTo(), header.Mark().Index, r.Bytes())
	err = h.transport.SendSnapshot(h.life, header, func() ([]byte, error) {
		chunk, err := r.Next()
		h.snapshotUnreadable(header.Mark().Index, err)
		p.add(len(chunk))
		return chunk, err
	})
	return p.bytes, err
}

// errTransferBusy refuses a second snapshot while one is being received.
var errTransferBusy = errors.New("another snapshot is being received")

// Snapshot receives a snapshot into a file, checks it, and gives its message to the node. The machine is built once the node asks for it.
func (p peers) Snapshot(in *transport.SnapshotReceiver) error {
	end, ok := p.incoming.begin(in.Message.GetTerm(), in.Cancel)
	if !ok {
		return errTransferBusy
	}
	defer end()
	if !p.running.Load() {
		return errors.New("the node does not run yet")
	}
	began := time.Now()
	staged, bytes, err := p.receiveSnapshot(in)
	p.metrics.observeTransfer("in", err)
	if err != nil {
		p.log.Warn("snapshot not received", "peer", in.From, "index", in.Mark().Index, "error", err.Error())
		p.checkStore()
		return err
	}
	if !p.store.Hold(in.Mark()) {
		return errTransferBusy // the log is slow: those that came before wait for it
	}
	p.log.Info("snapshot received", "peer", in.From, "index", in.Mark().Index, "bytes", bytes, "took", time.Since(began).Round(time.Millisecond))
	p.queue.push(cluster.Event{Kind: cluster.EventReceive, Message: in.Message, Staged: staged})
	return nil
}

func (h *Host) receiveSnapshot(in *transport.SnapshotReceiver) (*cluster.Staged, int64, error) {
	w, err := h.store.CreateSnapshot(in.Mark())
	if err != nil {
		return nil, 0, err
	}
	p := h.newProgress("receiving a snapshot", in.From, in.Mark().Index, in.Bytes)
	meta, err := cluster.CheckSnapshot(machineOptions(&h.config), func() ([]byte, error) {
		chunk, err := in.Next()
		if err == nil {
			err = errors.Join(h.life.Err(), w.Write(chunk))
			p.add(len(chunk))
		}
		return chunk, err
	})
	if err == nil {
		err = matches(meta, in.Mark())
	}
	if err != nil {
		w.Abort()
		return nil, p.bytes, err
	}
	if err := w.Commit(); err != nil {
		return nil, p.bytes, err
	}
	return &cluster.Staged{Meta: meta}, p.bytes, nil
}

// installSnapshot releases the old state and then builds the one of an accepted snapshot: there may not be memory for both. Called from the loop.
func (h *Host) installSnapshot(mark cluster.SnapshotMark) {
	old, saving := h.machine.Load(), h.save
	h.incoming.install(mark)
	h.work.Go(func() {
		h.installs.Lock()
		defer h.installs.Unlock()
		if !h.incoming.installs(mark) {
			return
		}
		began := time.Now()
		if saving != nil {
			saving.giveUp()
		}
		old.Release()
		runtime.GC() // or the garbage would be kept while as much is allocated anew
		machine, meta, err := h.restore(mark)
		switch {
		case h.life.Err() != nil || !h.incoming.installs(mark):
		case err != nil:
			h.fail(fmt.Errorf("installing a received snapshot: %w", err))
		default:
			h.log.Info("snapshot installed", "index", mark.Index, "keys", machine.Stats().Keys, "took", time.Since(began).Round(time.Millisecond))
			h.queue.push(cluster.Event{Kind: cluster.EventSnapshotInstalled, Staged: &cluster.Staged{Machine: machine, Meta: meta}})
		}
	})
}

// restore builds a machine from a snapshot file.
func (h *Host) restore(mark cluster.SnapshotMark) (*kv.Machine, kv.Meta, error) {
	r, err := h.store.OpenSnapshot(mark)
	if err != nil {
		return nil, kv.Meta{}, err
	}
	defer r.Close()
	machine, meta, err := cluster.RestoreMachine(machineOptions(&h.config), r.Next)
	if err != nil {
		return nil, kv.Meta{}, fmt.Errorf("the snapshot at %d: %w", mark.Index, err)
	}
	return machine, meta, matches(meta, mark)
}

func matches(meta kv.Meta, mark cluster.SnapshotMark) error {
	if meta.Index != mark.Index || meta.Term != mark.Term {
		return fmt.Errorf("the snapshot for index %d term %d holds index %d term %d", mark.Index, mark.Term, meta.Index, meta.Term)
	}
	return nil
}
