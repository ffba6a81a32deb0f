package sim

import (
	"errors"
	"io/fs"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/replica"
	"github.com/lockstepdb/lockstep/cluster/storage"
	"github.com/lockstepdb/lockstep/kv"
	"github.com/lockstepdb/lockstep/sim/plan"
	"github.com/lockstepdb/lockstep/sim/trace"
	"go.etcd.io/raft/v3/raftpb"
)

const (
	dataDir     = "/node"
	snapshotDir = dataDir + "/snapshots"
)

// identitySettings is a placeholder in each directory's identity file. In production that field
// records the configuration that affects the results of commands.
const identitySettings = "simulated"

// bootstrap creates all directories. Those of the founding nodes are created as if their handshakes
// were complete.
func (w *World) bootstrap() {
	var members []cluster.Member
	for _, p := range w.processes[:w.plan.Nodes] {
		members = append(members, p.member())
	}
	founding, _ := cluster.Founding(members)
	w.budget.updateMembers(founding, 0)
	for _, p := range w.processes {
		if err := p.createDirectory(&founding); err != nil {
			panic(err)
		}
		if !p.join {
			p.members = founding
		}
	}
}

func (p *process) member() cluster.Member {
	return cluster.Member{ID: p.number, Instance: p.instance}
}

// createDirectory creates the data directory. founding is the cluster's initial membership, or nil
// if the cluster was founded without this directory.
func (p *process) createDirectory(founding *cluster.Membership) error {
	id := storage.Identity{
		Cluster: "sim", Node: p.number, Instance: p.instance, Join: p.join, Settings: identitySettings,
	}
	if founding != nil && !p.join {
		id.Formed, id.Founding = true, *founding
	}
	return storage.Create(p.disk.mem, dataDir, id)
}

// onStart starts a process, unless it is running or has crashed permanently.
func onStart(w *World, ev *event) {
	p := w.process(ev.a)
	if p.up || p.incarnation != ev.b || p.permanentFault == plan.Crash || p.deferIfDiskHangs(ev) {
		return
	}
	p.start()
}

// start recovers the node from its data directory and runs it, as a new incarnation of the process.
func (p *process) start() {
	p.incarnation++
	p.lastMarks = cluster.Marks{}
	p.disk.restorePower()
	p.disk.recovering = true
	recovered, epoch, err := p.recover()
	p.disk.recovering = false
	if p.disk.powerLost {
		p.w.probe(probeRecoveryPower)
		p.crashAndRestart("power lost during recovery")
		return
	}
	if err != nil {
		p.handleStartError(err)
		return
	}
	p.w.jitter.current = p.raftRandom
	node, err := cluster.New(p.config(epoch), recovered)
	p.w.jitter.current = nil
	if err != nil {
		p.w.fail("start", "n%d can't start from what it recovered: %v", p.number, err)
		return
	}
	if p.swapped {
		p.w.fail("identity", "n%d started on another node's directory", p.number)
		return
	}
	p.checkStartAfterCorruption(&recovered)
	p.checkRecoveryDurable()
	p.readDurable()
	p.node, p.machine, p.members, p.role =
		node, recovered.Machine, recovered.Membership, cluster.Role{Term: recovered.HardState.Term}
	p.up, p.paused, p.busyNode, p.suspended, p.waking, p.sealed, p.sealAt = true, 0, 0, 0, false, false, 0
	p.replica = replica.New(replica.Config{Node: p.number, ElectionNanos: 2 * p.w.electionTimeout()}, node)
	// The inbox holds more requests than the node's own limit, so that runs also reach the node's
	// limit.
	p.inbox, p.answered = replica.NewInbox(2*p.w.checks.bounds.config.PendingMax), 0
	p.handshakes = make([]uint64, len(p.w.processes))
	p.inbox.Open()
	p.admission = p.w.newAdmission()
	p.requests, p.forwarded = map[uint64]*request{}, map[uint64]*forwardedRequest{}
	p.epoch = epoch
	p.w.checks.checkRecovery(p, &recovered)
	p.w.observer.observeStart(p, &recovered)
	p.w.efficiency.resetNode(p)
	p.w.protocol.resetNode(p, &recovered)
	p.w.emit(trace.Event{Kind: trace.Start, Node: p.number,
		Numbers: numbers{epoch, recovered.HardState.Term, recovered.HardState.Commit,
			recovered.Snapshot.Index, uint64(len(recovered.Entries))}})
	p.emitState()
	p.after(p.clock.worldDuration(p.random.Between(0, int64(p.w.plan.Node.Tick))), onTick, nil)
	p.wake(0)
	p.after(handshakeRetryNanos, onHandshakeRetry, nil)
	p.after(0, onDiskCheck, nil)
}

// recover opens the store and reads the node's state from it. epoch counts the node's starts,
// including this one.
func (p *process) recover() (r cluster.Recovered, epoch uint64, err error) {
	if p.needsDirectory {
		if err := p.createDirectory(nil); err != nil && !errors.Is(err, fs.ErrExist) {
			return r, 0, err
		}
		p.needsDirectory = false
	}
	s, err := storage.Open(volume{p.disk.mem, p}, dataDir,
		storage.Options{SegmentBytes: int64(p.w.plan.Node.SegmentBytes), DiskReserveBytes: diskReserve})
	if err != nil {
		return r, 0, err
	}
	p.store = s
	if err := p.checkIdentity(s.Identity()); err != nil {
		return r, 0, err
	}
	read, err := s.Recover()
	if err != nil {
		return r, 0, err
	}
	if read.TailCutBytes > 0 {
		p.w.probe(probeTornTail)
	}
	r = cluster.Recovered{
		HardState: read.HardState, Snapshot: read.Snapshot, Entries: read.Entries, Restarted: read.Restarted,
	}
	if read.Snapshot.Index != 0 {
		var meta kv.Meta
		if r.Machine, meta, err = p.restore(read.Snapshot); err != nil {
			return r, 0, err
		}
		p.w.probe(probeSnapshotStart)
		r.Membership, r.ConfState, err = cluster.DecodeMembership(meta.Cluster)
		return r, read.Epoch, err
	}
	r.Membership, r.ConfState = s.Identity().Founding, &raftpb.ConfState{}
	for _, m := range r.Membership.Members {
		r.ConfState.Voters = append(r.ConfState.Voters, m.ID)
	}
	r.Machine, err = kv.New(p.w.machineOptions())
	return r, read.Epoch, err
}

// restore builds a state machine from a snapshot file.
func (p *process) restore(mark cluster.SnapshotMark) (*kv.Machine, kv.Meta, error) {
	r, err := p.store.OpenSnapshot(mark)
	if err != nil {
		return nil, kv.Meta{}, err
	}
	defer r.Close()
	return cluster.RestoreMachine(p.w.machineOptions(), r.Next)
}
