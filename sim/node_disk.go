package sim

import (
	"errors"
	"fmt"
	"syscall"

	"github.com/cespare/xxhash/v2"
	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/replica"
	"github.com/lockstepdb/lockstep/cluster/storage/vfs"
	"github.com/lockstepdb/lockstep/sim/trace"
)

// errInjected is wrapped by every error that a fault causes.
var errInjected = errors.New("injected")

// errPower is returned by every disk operation after a power loss, until the simulator notices it
// and crashes the process.
var errPower = fmt.Errorf("power lost: %w", errInjected)

// disk is a process's simulated disk. It intercepts each file system operation to inject faults.
// full, shared and hangs count active faults, which may overlap.
type disk struct {
	p            *process
	mem          *vfs.Mem
	powerLost    bool    // the power was lost during an operation
	full         int     // writes fail with ENOSPC
	shared       int     // other programs use up space
	hangs        int     // operations do not return
	hangCount    uint64  // how many hangs have begun; identifies the current one
	waiting      []event // the events that wait for the hang to end
	stalledSince int64   // since when this hang alone has kept the cluster from taking writes
	catchUp      catchUpTracker
	// added to each sync and snapshot chunk, in nanoseconds
	extraLatency   int64
	traps          []*diskTrap
	callsLeft      int  // operations until the power is lost; negative for no limit
	recovering     bool // the process is recovering from this disk
	corruptOnCrash bool // the next crash corrupts the unsynced tail of the log
	// synced is the end of the synced part of the log at the last power loss.
	synced struct {
		segment string
		off     int64
	}
}

func (d *disk) init(p *process) {
	d.p, d.callsLeft = p, -1
	d.mount(vfs.NewMem())
}

// mount makes m the disk's file system.
func (d *disk) mount(m *vfs.Mem) {
	d.mem = m
	m.SetHook(d.intercept)
	if d.shared == 0 {
		m.SetCapacity(0) // m may come from another process's disk
	}
}

// restorePower lets operations succeed again after a power loss.
func (d *disk) restorePower() { d.powerLost, d.callsLeft = false, -1 }

// intercept runs before each file system operation. It returns the error to inject, if any.
func (d *disk) intercept(op vfs.Op) error {
	if d.powerLost {
		return errPower
	}
	switch op.Kind {
	case vfs.OpRead:
		return d.fireReadTraps(op)
	case vfs.OpSyncDir:
		d.p.durable.invalidateNames()
	}
	if d.callsLeft >= 0 {
		if d.callsLeft == 0 {
			d.powerLost = true
			return errPower
		}
		d.callsLeft--
	}
	d.p.w.emit(trace.Event{Kind: trace.Disk, Node: d.p.number, What: string(op.Kind), Text: op.Name,
		Numbers: numbers{uint64(op.Off), uint64(op.Len), xxhash.Sum64(op.Data)}})
	if d.full > 0 && (op.Kind == vfs.OpWrite || op.Kind == vfs.OpPreallocate || op.Kind == vfs.OpCreate) {
		return fmt.Errorf("%w: %w", syscall.ENOSPC, errInjected)
	}
	return d.fireTraps(op)
}

// crash replaces the disk's contents by a random state that a power loss could leave.
func (d *disk) crash() {
	d.synced.segment, d.synced.off = d.p.durable.segment, d.p.durable.off
	d.mount(d.mem.Crash(d.p.random.Below))
	d.probeCrashDamage(d.mem.Fate())
	d.powerLost, d.callsLeft = false, -1
	d.p.durable.reset()
	d.p.readDurable()
	if d.corruptOnCrash {
		d.corruptOnCrash = false
		d.p.corruptTail()
	}
}

// probeCrashDamage reports as probes what a crash did to unsynced data.
func (d *disk) probeCrashDamage(f vfs.Fate) {
	for _, c := range []struct {
		probe probe
		count int
	}{{probeNameLost, f.NamesLost}, {probeWriteLost, f.WritesLost}, {probeWriteTorn, f.WritesTorn}, {probeWritesReordered, f.Reordered}} {
		if c.count > 0 {
			d.p.w.probe(c.probe)
		}
	}
}

// startWrite begins writing all queued appends as one batch, unless a write is in progress.
func (p *process) startWrite() {
	if p.isWriting() || len(p.queued) == 0 {
		return
	}
	p.writing, p.queued = p.queued, nil
	p.sealed = false
	d := &p.w.plan.Disk
	latency := int64(1000)
	for i := range p.writing {
		if p.writing[i].Sync {
			latency = p.random.Between(int64(d.SyncMin), int64(d.SyncMax)) + p.disk.extraLatency
			break
		}
	}
	p.w.after(latency, onWriteDone, p.number, p.incarnation, nil)
}

// isWriting reports whether a write to the log is in progress.
func (p *process) isWriting() bool { return len(p.writing) > 0 }

// pausePollNanos is how long an event of a paused process is postponed before it tries again.
const pausePollNanos = 5_000_000

// onWriteDone ends the latency of a log write. The entire write is performed at this moment.
func onWriteDone(w *World, ev *event) {
	p := w.process(ev.a)
	if !p.up || p.incarnation != ev.b {
		return
	}
	if p.paused > 0 {
		w.after(pausePollNanos, onWriteDone, ev.a, ev.b, nil)
		return
	}
	if p.deferIfDiskHangs(ev) {
		return
	}
	appends := p.writing
	p.writing = nil
	if !p.persist(appends) {
		return
	}
	p.startWrite()
}

// persist writes appends to the log and schedules the report to the node. It returns false if the
// process died.
func (p *process) persist(appends []cluster.Append) bool {
	if len(appends) == 0 {
		return true
	}
	_, err := p.store.Append(appends)
	if !p.survive(err) {
		return false
	}
	if p.disk.firePersistedTrap() {
		p.crash("power lost once the append was durable")
		p.w.after(p.random.Between(10_000_000, 2_000_000_000), onStart, p.number, p.incarnation, nil)
		return false
	}
	p.readDurable()
	p.reportPersisted(appends[len(appends)-1].ID)
	p.scheduleSeal()
	p.prepareSegment()
	return true
}

// scheduleSeal arranges for the log to be sealed after replica.SealNanos without a write.
func (p *process) scheduleSeal() {
	if p.sealAt == 0 {
		p.w.after(replica.SealNanos, onSealTimer, p.number, p.incarnation, nil)
	}
	p.sealAt = p.w.now + replica.SealNanos
}

// onSealTimer seals the log if it has been idle for long enough.
func onSealTimer(w *World, ev *event) {
	p := w.process(ev.a)
	switch {
	case !p.up || p.incarnation != ev.b || p.deferIfDiskHangs(ev):
	case p.isWriting() || p.paused > 0 || w.now < p.sealAt:
		w.after(max(pausePollNanos, p.sealAt-w.now), onSealTimer, ev.a, ev.b, nil)
	default:
		p.sealAt = 0
		p.seal()
	}
}

// seal appends a seal, which proves to recovery that the last write was synced. It returns false if
// the process died.
func (p *process) seal() bool {
	if !p.survive(p.store.Seal()) {
		return false
	}
	p.readDurable()
	p.sealed = true
	return true
}

// persistReportDelayMax is how late a node may learn that an append is durable, in nanoseconds. In
// production the node's goroutine may be busy.
const persistReportDelayMax = 30_000_000

// reportPersisted notifies the node that an append is durable, usually without delay.
func (p *process) reportPersisted(id uint64) {
	late := p.random.Between(0, persistReportDelayMax)
	if p.random.Below(4) > 0 {
		late = 0
	}
	p.persistReportAt = max(p.persistReportAt, p.w.now+late) // reports stay in order
	p.w.at(p.persistReportAt, onPersisted, p.number, p.incarnation, id)
}

func onPersisted(w *World, ev *event) {
	if p := w.process(ev.a); p.up && p.incarnation == ev.b {
		p.enqueue(cluster.Event{Kind: cluster.EventPersisted, ID: ev.arg.(uint64)})
	}
}

// readDurable updates p.durable from the disk.
func (p *process) readDurable() {
	if err := p.durable.read(p.disk.mem); err != nil {
		p.w.fail("disk", "n%d: an independent reader finds: %v", p.number, err)
	}
	p.clearLostWrite()
}

// survive handles the result of a call to the store. It crashes the process after a power loss,
// exits it after an error, and reports whether the process is still running.
func (p *process) survive(err error) bool {
	if p.disk.powerLost {
		p.crash("power lost in a disk operation")
		p.w.after(p.random.Between(10_000_000, 2_000_000_000), onStart, p.number, p.incarnation, nil)
		return false
	}
	if err != nil {
		p.exitOnDiskError(err)
		return false
	}
	return true
}

// interruptWrite decides how far the write in progress got before a power loss: it had not begun,
// it was cut off at some operation, or it completed but was never reported.
func (p *process) interruptWrite() {
	switch p.random.Below(3) {
	case 0:
		return
	case 1:
		p.disk.callsLeft = 1 + p.random.Below(3)
	}
	_, err := p.store.Append(p.writing)
	if err == nil {
		p.w.probe(probeUnreported)
	} else if !isInjected(err) {
		p.w.fail("disk", "n%d: an append failed though the disk did nothing wrong: %v", p.number, err)
	}
}
