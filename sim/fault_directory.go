package sim

import (
	"path"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/storage/vfs"
	"github.com/lockstepdb/lockstep/sim/plan"
)

// isIntact reports whether the process's directory is free of faults: not wiped, swapped or
// corrupted, and without a lost write. An empty one that waits for a successor is not.
func (p *process) isIntact() bool {
	return !p.dataLost && !p.needsDirectory && !p.swapped && p.corruption == nil && p.lostWrite == nil &&
		!p.awaitsSuccessor()
}

// awaitsSuccessor reports whether the node has marked its directory as lost, and has no new one.
// The mark stops only a founder. A joining node can start again, and be accepted with the same
// directory, which then gets a membership.
func (p *process) awaitsSuccessor() bool {
	return p.markedLost && !cluster.IsSuccessor(p.id) && len(p.members.Members) == 0
}

// powerOff cuts the power, also of a process that has exited, so that everything left on its disk
// is durable.
func (p *process) powerOff() {
	if p.isAlive() {
		p.crash("power lost")
		return
	}
	p.cutPower()
}

// wipe injects the loss of a data directory, and reports whether it did. The process restarts with
// a new instance ID, and without its votes and entries.
func (f *faultInjector) wipe(fault *plan.Fault, p *process) bool {
	// Where nodes are replaced, a directory may be lost again before that has happened.
	possible := p.isIntact() || f.w.plan.Replacement != "" && !p.swapped
	if !possible || !fault.Beyond && !f.w.canLose(p) {
		return false
	}
	p.powerOff()
	p.wipe()
	p.after(int64(fault.For), onStart, nil)
	return true
}

// earlierDirectory is what a directory held when it was wiped or set aside. The durability check
// needs this record, because acknowledgements that are still in flight were true when they were
// sent.
type earlierDirectory struct {
	directoryState
	id       uint64
	instance cluster.Instance
	view     logView
	files    *vfs.Mem // nil if the directory can't return
}

// heldDurably reports whether the process's data directory with that instance ID holds a log entry,
// or held it before a fault.
func (p *process) heldDurably(instance cluster.Instance, index uint64, id entryID) bool {
	held := func(d *directoryState) bool {
		return d.durable.contains(index, id) || d.beforeLoss != nil && d.beforeLoss.contains(index, id)
	}
	if p.instance == instance {
		return held(&p.directoryState)
	}
	for i := range p.earlier {
		if p.earlier[i].instance == instance {
			return held(&p.earlier[i].directoryState)
		}
	}
	return false
}

// wipe replaces the process's disk by an empty one, and gives the process a new instance ID.
func (p *process) wipe() {
	p.leaveDirectory(p.disk.mem)
	p.disk.mount(vfs.NewMem())
	p.filesToKeep, p.filesKept = nil, nil
}

// leaveDirectory records that the process no longer has its directory, whose contents are in files.
func (p *process) leaveDirectory(files *vfs.Mem) {
	if len(p.members.Members) == 0 {
		files = nil
	}
	p.earlier = append(p.earlier, earlierDirectory{p.directoryState, p.id, p.instance, *p.w.checks.view(p), files})
	p.directoryState = directoryState{needsDirectory: true}
	p.newInstance()
	p.setID(p.configured)
	p.w.checks.resetNode(p)
}

// swapDisks exchanges the directories of two nodes, or only their logs, until undo. Both nodes must
// refuse to start.
func (f *faultInjector) swapDisks(fault *plan.Fault, p *process) (undo func()) {
	q := f.pickSwapPartner(fault, p)
	if q == nil || q.configured == p.configured || !p.isIntact() || !q.isIntact() {
		return nil
	}
	p.powerOff()
	q.powerOff()
	exchange := func() { p.disk.mem, q.disk.mem = q.disk.mem, p.disk.mem }
	if fault.Part == plan.PartLog {
		exchange = func() { exchangeLogs(p.disk.mem, q.disk.mem) }
	}
	f.exchange(exchange, true, p, q)
	for _, v := range []*process{p, q} {
		v.after(f.random().Between(0, int64(fault.For)), onStart, nil)
	}
	return func() {
		f.exchange(exchange, false, p, q)
		for _, v := range []*process{p, q} {
			v.after(0, onStart, nil)
		}
	}
}

// pickSwapPartner returns the other node of a swap, or nil if there is none.
func (f *faultInjector) pickSwapPartner(fault *plan.Fault, p *process) *process {
	if n := fault.Peer.Node(); n > 0 {
		if int(p.number) == n {
			return nil
		}
		return f.w.process(uint64(n))
	}
	if len(f.w.processes) < 2 {
		return nil
	}
	at := (int(p.number) + f.random().Below(len(f.w.processes)-1)) % len(f.w.processes)
	return f.w.processes[at]
}

// exchange calls the function of the same name, which swaps the files of two processes, with fault
// injection turned off. The parameter swapped is true if each process then has the other's files,
// and false if it has its own again.
func (f *faultInjector) exchange(exchange func(), swapped bool, both ...*process) {
	for _, v := range both {
		v.disk.mem.SetHook(nil)
		v.swapped = swapped
	}
	exchange()
	for _, v := range both {
		v.disk.mount(v.disk.mem)
	}
}

// exchangeLogs exchanges the segments of two stopped nodes.
func exchangeLogs(a, b *vfs.Mem) {
	fromA, fromB := removeFiles(a, logDir), removeFiles(b, logDir)
	writeFiles(a, fromB)
	writeFiles(b, fromA)
}

type savedFile struct {
	name  string
	bytes []byte
}

// removeFiles empties a directory and returns its files.
func removeFiles(m *vfs.Mem, dir string) (files []savedFile) {
	for _, name := range m.DurableNames(nil, dir) {
		name = path.Join(dir, name)
		b, err := m.ReadFile(name)
		if err == nil {
			err = m.Remove(name)
		}
		if err != nil {
			panic(err) // cannot happen: all files are durable, and no fault hook is set
		}
		files = append(files, savedFile{name, b})
	}
	if err := m.SyncDir(dir); err != nil {
		panic(err)
	}
	return files
}

func writeFiles(m *vfs.Mem, files []savedFile) {
	for _, f := range files {
		if err := m.WriteFile(f.name, f.bytes); err != nil {
			panic(err)
		}
	}
}
