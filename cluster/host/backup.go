package host

import (
	"context"
	"errors"
	"sync"
	"sync/atomic"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/replica"
	"github.com/lockstepdb/lockstep/cluster/server"
	"github.com/lockstepdb/lockstep/cluster/storage"
	"github.com/lockstepdb/lockstep/kv"
)

// backup is a file that is being read for one: its own, or a snapshot (see backupUnwritten).
type backup struct {
	*storage.SnapshotReader
	host  *Host
	ended func()
}

func (b backup) Next() ([]byte, error) {
	chunk, err := b.SnapshotReader.Next()
	b.host.snapshotUnreadable(b.Mark().Index, err)
	return chunk, err
}

func (b backup) Close() error {
	b.ended()
	return b.SnapshotReader.Close()
}

func (h *Host) backupEnded() { h.queue.put((*replica.Inbox).BackupEnded) }

// backupOwner is given the frozen state for a backup. Its save is the host's current one from then.
type backupOwner struct {
	answer chan replica.Response
	save   save
}

// Backup writes the state at index or later to a file, without the history, and opens that. The
// caller closes it. Sending from memory would keep the machine frozen while a slow client reads.
func (h *Host) Backup(ctx context.Context, index uint64) (server.Backup, error) {
	owner := &backupOwner{make(chan replica.Response, 1), save{done: make(chan struct{})}}
	if reason := h.queue.admit(replica.Request{Kind: replica.Backup, Index: index, Owner: owner}); reason != cluster.ReasonNone {
		return nil, &cluster.Rejection{Outcome: cluster.Refused, Reason: reason}
	}
	defer context.AfterFunc(ctx, func() {
		owner.save.given.Store(true)
		h.queue.put(func(i *replica.Inbox) { i.GiveUp(owner) })
	})()
	var file *storage.SnapshotReader
	var err error
	if r := <-owner.answer; r.Backup == nil {
		err = &cluster.Rejection{Outcome: r.Reply.Outcome, Reason: r.Reply.Reason}
	} else {
		file, err = h.writeBackup(r.Snapshot, r.Backup, &owner.save.given)
		close(owner.save.done)
		h.queue.push(cluster.Event{Kind: cluster.EventBackupWritten})
		if err != nil && !errors.Is(err, errGivenUp) {
			file, err = h.backupUnwritten(index, err)
		}
	}
	if err == nil {
		h.log.Info("backup begins", "index", file.Mark().Index, "bytes", file.Bytes())
		return backup{file, h, sync.OnceFunc(h.backupEnded)}, nil
	}
	h.backupEnded()
	switch {
	case ctx.Err() != nil:
		return nil, context.Cause(ctx)
	case errors.Is(err, errGivenUp): // for a received snapshot, whose state will do
		return h.Backup(ctx, index)
	}
	return nil, err
}

func (h *Host) writeBackup(
	mark cluster.SnapshotMark, s *kv.Snapshot, givenUp *atomic.Bool,
) (*storage.SnapshotReader, error) {
	if err := h.store.MakeRoom(s.Bytes()); err != nil {
		return nil, err
	}
	w, err := h.store.CreateBackup(mark)
	if err != nil {
		return nil, err
	}
	if _, err := h.writeChunks(w.Write, s, givenUp); err != nil {
		w.Abort()
		return nil, err
	}
	return w.Finish()
}

// backupUnwritten opens the newest snapshot instead, if that is recent enough. It has the history,
// but needs no room, and a node with a full disk may be the one to be rescued.
func (h *Host) backupUnwritten(index uint64, why error) (*storage.SnapshotReader, error) {
	if h.life.Err() != nil {
		return nil, &cluster.Rejection{Outcome: cluster.Refused, Reason: cluster.ReasonStopping}
	}
	h.log.Error("backup not written", "error", why.Error())
	h.checkStore()
	newest := h.store.Stats().SnapshotIndex
	if newest >= max(index, 1) {
		file, err := h.store.OpenBackedUp(cluster.SnapshotMark{})
		if h.snapshotUnreadable(newest, err); err == nil {
			return file, nil
		}
	}
	return nil, &cluster.Rejection{Outcome: cluster.Refused, Reason: cluster.ReasonDiskFull}
}
