package host

import (
	"context"
	"fmt"
	"sync"
	"sync/atomic"
	"time"

	"github.com/lockstepdb/lockstep/cluster/replica"
	"github.com/lockstepdb/lockstep/cluster/storage"
	"github.com/lockstepdb/lockstep/cluster/storage/vfs"
)

// disk does what the log needs besides being written, on a goroutine of its own, so that no write waits for it: it prepares the next segment
// and drops old ones. It also measures free disk; replica.DiskPolicy decides what follows.
type disk struct {
	host    *Host
	store   *storage.Store
	wake    chan struct{} // has room for one
	compact atomic.Uint64 // index up to which the log is to be dropped; 0: no further
	waiting atomic.Bool   // the next segment could not be prepared, and this is not tried again before the next look

	mu   sync.Mutex
	room replica.DiskPolicy
}

func newDisk(h *Host, s *storage.Store) *disk {
	return &disk{host: h, store: s, wake: make(chan struct{}, 1)}
}

// appended is called after each append: it may have taken the prepared segment.
func (d *disk) appended() {
	if !d.store.Prepared() && !d.waiting.Load() {
		d.attend()
	}
}

// drop has the log up to an index dropped. Only turns call it, one at a time, with indexes that never fall.
func (d *disk) drop(index uint64) {
	d.compact.Store(index)
	d.attend()
}

func (d *disk) attend() {
	select {
	case d.wake <- struct{}{}:
	default:
	}
}

// run works until ctx ends or the store has failed.
func (d *disk) run(ctx context.Context) {
	ticker := time.NewTicker(replica.DiskNanos)
	defer ticker.Stop()
	for ctx.Err() == nil {
		if err := d.tidy(); err != nil {
			d.host.fail(err)
			return
		}
		d.look()
		select {
		case <-ctx.Done():
		case <-ticker.C:
		case <-d.wake:
		}
	}
}

// tidy prepares the next segment and drops old ones. A segment comes first, since the log may need it any moment; and last, since the
// log may have taken it meanwhile.
func (d *disk) tidy() error {
	if err := d.prepare(); err != nil {
		return err
	}
	index := d.compact.Swap(0)
	if index == 0 {
		return nil
	}
	if err := d.store.Compact(index); err != nil {
		return fmt.Errorf("compacting the log up to %d: %w", index, err)
	}
	return d.prepare()
}

// prepare returns an error only if the store has failed. Want of disk or of file descriptors may pass.
func (d *disk) prepare() error {
	err := d.store.Prepare()
	if d.store.Err() != nil {
		return fmt.Errorf("preparing a log segment: %w", err)
	}
	if failed := err != nil; d.waiting.Swap(failed) != failed && failed {
		d.host.log.Warn("the next log segment can't be prepared: this is tried again every second", "error", err.Error())
	}
	return nil
}

// look measures free disk, and passes on what follows from it.
func (d *disk) look() {
	h := d.host
	applied, size := h.Status().Applied, replica.SnapshotBytes(h.Machine())
	space, err := d.store.Measure(applied, size)
	if err != nil {
		h.log.Warn("free disk can't be read", "dir", h.config.DataDir, "error", err.Error())
	}
	d.mu.Lock()
	before := d.room.Low()
	events, compact := d.room.Observe(space, applied, size)
	low := d.room.Low()
	d.mu.Unlock()
	switch {
	case low && !before:
		h.log.Error("free disk is below the reserve: puts are refused until there is room, deletes are not",
			"dir", h.config.DataDir, "reserve-bytes", int64(h.config.Storage.DiskReserve))
	case before && !low:
		h.log.Info("free disk is above the reserve again", "dir", h.config.DataDir)
	}
	for _, e := range events {
		h.queue.push(e)
	}
	if compact > 0 && d.compact.CompareAndSwap(0, compact) {
		d.attend()
	}
}

// unsaved takes in why a snapshot of about size bytes was not written.
func (d *disk) unsaved(err error, size int64) {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.room.Unsaved(err, size)
}

// timedFS measures syncs of a file system's files.
type timedFS struct {
	vfs.FS
	observe func(time.Duration)
}

func (t timedFS) Create(name string) (vfs.File, error) { return t.wrap(t.FS.Create(name)) }
func (t timedFS) OpenReadWrite(name string) (vfs.File, error) {
	return t.wrap(t.FS.OpenReadWrite(name))
}

func (t timedFS) wrap(f vfs.File, err error) (vfs.File, error) {
	if err != nil {
		return nil, err
	}
	return timedFile{f, t.observe}, nil
}

type timedFile struct {
	vfs.File
	observe func(time.Duration)
}

// SyncData is the log's sync; Sync, of files that are made once, is not measured.
func (t timedFile) SyncData() error {
	began := time.Now()
	err := t.File.SyncData()
	t.observe(time.Since(began))
	return err
}
