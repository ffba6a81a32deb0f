package sim

import (
	"errors"
	"fmt"
	"io/fs"
	"syscall"

	"github.com/lockstepdb/lockstep/cluster/replica"
	"github.com/lockstepdb/lockstep/cluster/storage"
	"github.com/lockstepdb/lockstep/cluster/storage/vfs"
	"github.com/lockstepdb/lockstep/sim/plan"
)

// diskReserve is the free disk below which a node refuses puts.
const diskReserve = 256 << 10

// volume is a process's disk as its store measures it.
type volume struct {
	*vfs.Mem
	p *process
}

// FreeBytes is below the reserve as long as a fault says so.
func (v volume) FreeBytes(dir string) (int64, error) {
	if v.p.low > 0 {
		return diskReserve / 2, nil
	}
	return v.Mem.FreeBytes(dir)
}

// Create, Open and OpenReadWrite fail while the process has no descriptor left.
func (v volume) Create(name string) (vfs.File, error) {
	if err := v.exhausted("create", name); err != nil {
		return nil, err
	}
	return v.Mem.Create(name)
}

func (v volume) Open(name string) (vfs.File, error) {
	if err := v.exhausted("open", name); err != nil {
		return nil, err
	}
	return v.Mem.Open(name)
}

func (v volume) OpenReadWrite(name string) (vfs.File, error) {
	if err := v.exhausted("open", name); err != nil {
		return nil, err
	}
	return v.Mem.OpenReadWrite(name)
}

func (v volume) exhausted(op, name string) error {
	if v.p.exhausted == 0 {
		return nil
	}
	v.p.w.probe(probeNoDescriptor)
	return &fs.PathError{Op: op, Path: name, Err: fmt.Errorf("%w: %w", syscall.EMFILE, errInjected)}
}

// look is the task that measures free disk again and again, as package host does.
func look(w *World, t *task) {
	p := w.process(t.a)
	if !p.up || p.life != t.b {
		return
	}
	w.later(replica.DiskNanos, look, t.a, t.b, nil)
	if p.paused == 0 && p.disk.hangs == 0 {
		if p.unprepared {
			p.prepare()
		}
		p.measure()
	}
}

// measure looks at free disk, and does what follows from it.
func (p *process) measure() {
	applied, size := p.node.Marks().Applied, replica.SnapshotBytes(p.machine)
	space, err := p.store.Measure(applied, size)
	if err != nil {
		p.w.fail("disk", "n%d can't measure free disk: %v", p.number, err)
	}
	events, compact := p.room.Observe(space, applied, size)
	for _, e := range events {
		p.give(e)
	}
	if space.Frees {
		p.w.probe(probeSnapshotFrees)
	}
	p.compact(compact)
}

// injected says that an error comes from a fault: so does every want of room.
func injected(err error) bool {
	return errors.Is(err, errInjected) || errors.Is(err, syscall.ENOSPC) || errors.Is(err, storage.ErrNoRoom)
}

// leave has others take all of the disk but so many bytes.
func (d *disk) leave(free int64) {
	const plenty = 1 << 50
	d.mem.SetCapacity(plenty)
	left, _ := d.mem.FreeBytes(dataDir)
	d.mem.SetCapacity(plenty - left + free)
}

// fluctuate has others fill a disk and empty it again and again, around the reserve.
func (f *faults) fluctuate(fault *plan.Fault, p *process) (undo func()) {
	on, number := true, f.now
	var again func(*World, *task)
	again = func(w *World, _ *task) {
		if !on {
			return
		}
		s := f.stream(number)
		free := s.Between(0, 3*diskReserve)
		if s.Below(4) == 0 {
			free = s.Between(0, int64(w.plan.Node.SegmentBytes)) // no room for the next segment
		}
		p.disk.leave(free)
		w.later(s.Between(int64(fault.Period)/2, int64(fault.Period)*2), again, 0, 0, nil)
	}
	f.w.later(0, again, 0, 0, nil)
	p.disk.shared++
	return func() {
		on = false
		if p.disk.shared--; p.disk.shared == 0 {
			p.disk.mem.SetCapacity(0)
		}
	}
}
