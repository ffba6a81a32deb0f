package sim

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/replica"
	"github.com/lockstepdb/lockstep/cluster/storage"
	"github.com/lockstepdb/lockstep/kv"
	"github.com/lockstepdb/lockstep/sim/plan"
	"github.com/lockstepdb/lockstep/sim/trace"
	"go.etcd.io/raft/v3/raftpb"
)

// process is one node with its directory. It drives a replica as package host does in production: it starts, takes turns, writes its log one batch
// at a time, and dies.
type process struct {
	w        *World
	number   uint64
	instance cluster.Instance
	join     bool

	disk     disk
	durable  durableLog   // what the disk holds for certain, by an independent reader
	local    *plan.Stream // scheduling, latencies, what becomes of unsynced writes
	raft     *plan.Stream // raft's jitter
	clock    clock
	up       bool
	life     uint64 // counts starts: tasks of an earlier life are void
	epoch    uint64 // of this start
	paused   int    // pauses that are on
	busyNode int    // faults that keep its node from taking turns
	asleep   int    // of them, those of the whole machine
	leaving  *leaving
	low      int // faults that have the disk reach its reserve
	// exhausted counts the faults that leave it no file descriptor.
	exhausted int
	// What has happened to the directory, or will not end.
	unborn       bool       // it is gone, and made at the next start
	lost         bool       // what it held can't be counted on any more
	swapped      bool       // it is another node's
	rot          *rot       // nil: none
	snapshotRots int        // how often a snapshot was damaged while it ran
	sealed       bool       // its log was sealed, and nothing was written since
	quiet        int64      // when the log is to be sealed if nothing is written until then; 0: it is sealed
	forgot       *forgotten // nil: nothing
	gone         []gone     // what was there before
	away         plan.Kind  // the fault that stays for good

	store   *storage.Store
	replica *replica.Replica
	node    *cluster.Node // the replica's, to be looked at
	machine *kv.Machine
	role    cluster.Role
	members cluster.Membership
	told    cluster.Marks

	entrance *replica.Admission
	greeted  []uint64 // by node: the peer's life that the node has had a handshake with
	inbox    replica.Inbox
	batch    replica.Batch
	answered int // requests since the last turn began
	waking   bool
	// hearsAt is when the node hears of the latest append that is durable.
	hearsAt int64

	queued     []cluster.Append // handed out by the node, not being written yet
	writing    []cluster.Append // being written
	compacting uint64           // index up to which the log is being dropped; 0: it is not
	preparing  bool             // the next segment's file is being made
	unprepared bool             // there was no room for it
	room       replica.DiskPolicy
	// refusesPuts: the node was told that disk is low.
	refusesPuts bool

	// requests are those that the node was asked and has not answered: the checks have a list of their own.
	requests  map[uint64]*request
	hops      map[uint64]*hop // requests that were forwarded and not answered
	streams   streams
	receiving *transfer // the snapshot on its way to this node; nil: none
	incoming  replica.SnapshotReceiver
	chunk     []byte // room for one of a snapshot
}

func newProcess(w *World, number uint64) *process {
	p := &process{w: w, number: number, local: plan.NewStream(w.plan.Seed, "process", number), raft: plan.NewStream(w.plan.Seed, "raft", number)}
	p.join = int(number) > w.plan.Nodes
	p.disk.init(p)
	p.clock.base = p.local.Between(0, 1_000_000_000_000)
	p.identify()
	return p
}

// identify draws the instance of a new directory.
func (p *process) identify() {
	if _, err := p.local.Read(p.instance[:]); err != nil {
		panic(err)
	}
}

const dataDir = "/node"

// settings is what decides what commands come to.
const settings = "simulated"

func (w *World) machineOptions() kv.Options {
	return kv.Options{Shards: 4, SessionsMax: w.plan.Node.SessionsMax, SessionWindow: cmp.Or(w.plan.Node.SessionWindow, 64),
		KeyBytesMax: plan.KeyBytesMax, ValueBytesMax: plan.ValueBytesMax}
}

// bootstrap makes the directories of all founding nodes, who have met.
func (w *World) bootstrap() {
	var members []cluster.Member
	for _, p := range w.processes[:w.plan.Nodes] {
		members = append(members, p.member())
	}
	founding, _ := cluster.Founding(members)
	w.budget.changed(founding, 0)
	for _, p := range w.processes {
		if err := p.create(&founding); err != nil {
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

// create makes the directory; of a cluster that was founded by others if founding is nil.
func (p *process) create(founding *cluster.Membership) error {
	id := storage.Identity{Cluster: "sim", Node: p.number, Instance: p.instance, Join: p.join, Settings: settings}
	if founding != nil && !p.join {
		id.Formed, id.Founding = true, *founding
	}
	return storage.Create(p.disk.mem, dataDir, id)
}

// start is the task that begins a life.
func start(w *World, t *task) {
	p := w.process(t.a)
	if p.up || p.life != t.b || p.away == plan.Crash || p.hangs(t) {
		return
	}
	p.begin()
}

// begin recovers and goes on.
func (p *process) begin() {
	p.life++
	p.told = cluster.Marks{}
	p.disk.resume()
	p.disk.recovering = true
	recovered, epoch, err := p.recover()
	p.disk.recovering = false
	if p.disk.lost {
		p.w.probe(probeRecoveryPower)
		p.crash("power lost during recovery")
		p.w.later(p.local.Between(10_000_000, 2_000_000_000), start, p.number, p.life, nil)
		return
	}
	if err != nil {
		p.cannotStart(err)
		return
	}
	p.w.jitter.current = p.raft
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
	p.outlivedRot(&recovered)
	p.recoversForGood()
	p.readDurable()
	p.node, p.machine, p.members, p.role = node, recovered.Machine, recovered.Membership, cluster.Role{Term: recovered.HardState.Term}
	p.up, p.paused, p.busyNode, p.asleep, p.waking, p.sealed, p.quiet = true, 0, 0, 0, false, false, 0
	p.replica = replica.New(replica.Config{Node: p.number, ElectionNanos: 2 * int64(p.w.plan.Node.Tick) * int64(p.w.plan.Node.ElectionTicks)}, node)
	p.inbox, p.answered = replica.NewInbox(2*p.w.checks.bounds.config.PendingMax), 0 // so that the node comes to its own limits, too
	p.greeted = make([]uint64, len(p.w.processes))
	p.inbox.Open()
	p.entrance = p.w.newEntrance()
	p.requests, p.hops = map[uint64]*request{}, map[uint64]*hop{}
	p.epoch = epoch
	p.w.checks.started(p, &recovered)
	p.w.witness.started(p, &recovered)
	p.w.economy.started(p)
	p.w.conduct.started(p, &recovered)
	p.w.emit(trace.Event{Kind: trace.Start, Node: p.number, Numbers: numbers{epoch, recovered.HardState.Term, recovered.HardState.Commit,
		recovered.Snapshot.Index, uint64(len(recovered.Entries))}})
	p.tellState()
	p.w.later(p.clock.after(p.local.Between(0, int64(p.w.plan.Node.Tick))), tick, p.number, p.life, nil)
	p.wake(0)
	p.w.later(knockEvery, knock, p.number, p.life, nil)
	p.w.later(0, look, p.number, p.life, nil)
}

// recover reads the directory.
func (p *process) recover() (r cluster.Recovered, epoch uint64, err error) {
	if p.unborn {
		if err := p.create(nil); err != nil && !errors.Is(err, fs.ErrExist) {
			return r, 0, err
		}
		p.unborn = false
	}
	s, err := storage.Open(volume{p.disk.mem, p}, dataDir, storage.Options{SegmentBytes: int64(p.w.plan.Node.SegmentBytes), DiskReserveBytes: diskReserve})
	if err != nil {
		return r, 0, err
	}
	p.store = s
	if err := p.owns(s.Identity()); err != nil {
		return r, 0, err
	}
	read, err := s.Recover()
	if err != nil {
		return r, 0, err
	}
	if read.TailCutBytes > 0 {
		p.w.probe(probeTornTail)
	}
	r = cluster.Recovered{HardState: read.HardState, Snapshot: read.Snapshot, Entries: read.Entries, Restarted: read.Restarted}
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

// restore builds a machine from a snapshot file.
func (p *process) restore(mark cluster.SnapshotMark) (*kv.Machine, kv.Meta, error) {
	r, err := p.store.OpenSnapshot(mark)
	if err != nil {
		return nil, kv.Meta{}, err
	}
	defer r.Close()
	return cluster.RestoreMachine(p.w.machineOptions(), r.Next)
}

// cannotStart judges a start that failed: an injected error means another try, anything else is a bug.
func (p *process) cannotStart(err error) {
	switch {
	case errors.Is(err, errUnformed):
		p.leave(err)
		p.w.later(0, knock, p.number, p.life, nil)
	case injected(err):
		p.w.probe(probeRecoveryError)
		p.leave(err)
		p.w.later(p.local.Between(100_000_000, 2_000_000_000), start, p.number, p.life, nil)
	case p.swapped:
		p.refusesSwap(err)
	case p.refusesRot(err), p.rot == nil && p.notices(err):
	case errors.Is(err, fs.ErrNotExist):
		p.w.fail("start", "n%d has no directory: %v", p.number, err)
	case p.rot != nil:
		p.w.fail("rot", "n%d can't start, but that byte %d of %s had rotted does not explain it: %v", p.number, p.rot.off, p.rot.name, err)
	default:
		p.w.fail("start", "n%d can't start, and nothing damaged its data: %v", p.number, err)
	}
}

func (p *process) config(epoch uint64) cluster.Config {
	c := configOf(&p.w.plan.Node)
	c.ID, c.Epoch, c.Machine, c.Logger = p.number, epoch, p.w.machineOptions(), raftLog{p}
	c.MemoryBytes, c.MemoryLimit = p.memoryBytes(), 2*p.memoryBytes()
	return c
}

// memoryBytes is the process's budget for data plus history, which differs by node and by start.
func (p *process) memoryBytes() uint64 {
	return uint64(p.w.plan.Node.MemoryBytes) * (1 + (p.number+p.life)%3)
}

// configOf is what all nodes have in common.
func configOf(o *plan.Node) cluster.Config {
	limits := kv.DefaultLimits()
	limits.HistoryBytes = cmp.Or(uint64(o.HistoryBytes), limits.HistoryBytes)
	limits.HistoryMillis = cmp.Or(uint64(o.HistoryTime/1e6), limits.HistoryMillis)
	limits.RequestKeys = cmp.Or(uint64(o.RequestKeys), limits.RequestKeys)
	limits.HistorySpareBytes = uint64(o.HistorySpareBytes)
	return cluster.Config{
		Limits: limits, FoundingVersion: uint64(o.FoundingVersion),
		TickNanos: int64(o.Tick), ElectionTicks: o.ElectionTicks, HeartbeatTicks: o.HeartbeatTicks,
		RequestTicks: o.RequestTicks, EntryBytesMax: o.EntryBytes, EntryCommandsMax: o.EntryCommands, MessageBytesMax: uint64(o.MessageBytes),
		InflightMax: o.Inflight, InflightBytesMax: uint64(o.InflightBytes), ApplyBytesMax: uint64(o.ApplyBytes), AppendsInflightMax: o.AppendsInflight,
		PendingMax: o.Pending, UncommittedBytesMax: uint64(o.Uncommitted), ReadRetryTicks: o.ReadRetryTicks, MaintainSteps: o.MaintainSteps,
		DataBytesMax: int64(o.DataBytes), SnapshotEntries: uint64(o.SnapshotEntries), SnapshotBytes: uint64(o.SnapshotBytes), TailEntries: uint64(o.TailEntries), LeaseReads: o.LeaseReads,
	}
}

// tick passes time at the rate of the process's clock.
func tick(w *World, t *task) {
	p := w.process(t.a)
	if !p.up || p.life != t.b {
		return
	}
	w.later(p.clock.after(int64(w.plan.Node.Tick)), tick, t.a, t.b, nil)
	p.inbox.Tick()
	p.wake(0)
}

// give queues an event for the next turn.
func (p *process) give(e cluster.Event) {
	p.inbox.Event(e)
	p.wake(p.local.Between(0, 20_000))
}

// wake has the next turn begin soon.
func (p *process) wake(after int64) {
	if p.waking || p.paused > 0 || p.busyNode > 0 {
		return
	}
	p.waking = true
	p.w.later(after, turn, p.number, p.life, nil)
}

// turn is the task that takes what is waiting through the replica.
func turn(w *World, t *task) {
	p := w.process(t.a)
	if !p.up || p.life != t.b {
		return
	}
	p.waking = false
	if p.paused > 0 || p.busyNode > 0 {
		return
	}
	p.endsWithItsDisk()
	p.batch = p.inbox.Take(p.batch, p.answered)
	p.answered = 0
	p.replica.Turn(p.clock.now(w.now), p.clock.wall(w.now), &p.batch)
	for events := p.replica.Next(); events != nil; events = p.replica.Next() {
		if !p.step(events) {
			return
		}
	}
	if p.replica.More() {
		// Left undone for a while now and then: nothing may depend on it.
		p.wake(p.local.Between(0, 1)*p.local.Between(0, 100_000_000) + 1000)
	}
}

// step steps the replica, checks what its node did, and carries the effects out; false if the process did not outlive it.
func (p *process) step(events []cluster.Event) bool {
	w := p.w
	p.asks(events)
	w.jitter.current = p.raft
	effects := p.replica.Step()
	w.jitter.current = nil
	w.nodeSteps++
	if err := effects.Node.Fatal; err != nil { // it ends before it carries anything out
		if !p.notices(err) {
			w.fail("fatal", "n%d can't continue: %v", p.number, err)
		}
		return false
	}
	w.checks.stepped(p, &effects.Node)
	w.economy.stepped(p, events, &effects.Node)
	w.conduct.stepped(p, events, &effects.Node)
	w.witness.stepped(p, events, &effects.Node)
	p.tellState()
	effects.CarryOut(p)
	p.replied(effects.Node.Replies)
	p.serveWatchers()
	return true
}

// tellState tells of the node's place in term and log, if it has moved.
func (p *process) tellState() {
	if m := p.node.Marks(); m != p.told {
		p.told = m
		p.w.emit(trace.Event{Kind: trace.State, Node: p.number, Numbers: numbers{m.Term, m.Vote, m.Commit, m.Applied, m.Last}})
	}
}

// tellExit tells that the process ends by itself.
func (p *process) tellExit(err error) {
	p.w.emit(trace.Event{Kind: trace.Exit, Node: p.number, Text: err.Error()})
}

var _ replica.Driver = (*process)(nil)

// Release lets the file of a received snapshot go.
func (p *process) Release(mark cluster.SnapshotMark) {
	p.w.probe(probeSnapshotUseless)
	p.store.Release(mark)
}

// Serve has reads made from another machine.
func (p *process) Serve(m *kv.Machine) {
	p.machine = m
	if p.streams.hub != nil {
		p.streams.hub.Serve(m)
	}
}

// OnMembers follows a change of members.
func (p *process) OnMembers(m *cluster.Membership) {
	p.members = *m
	p.w.budget.changed(p.members, p.node.Marks().Applied)
}

// Append queues appends for the disk.
func (p *process) Append(appends []cluster.Append, compact uint64) {
	p.queued = append(p.queued, appends...)
	p.compact(compact)
	p.write()
}

// Send hands messages to the network.
func (p *process) Send(messages []*raftpb.Message) {
	for _, m := range messages {
		p.w.network.send(p, m)
	}
}

// Fail is not called: step sees to it.
func (p *process) Fail(err error) { panic(err) }

// OnRole follows a change of leader.
func (p *process) OnRole(r cluster.Role) {
	p.role = r
	p.w.emit(trace.Event{Kind: trace.Role, Node: p.number, Peer: r.Leader, What: r.State.String(), Numbers: numbers{r.Term}})
	if r.State == cluster.Leader && r.Term > p.w.led {
		p.w.led = r.Term
		p.w.history.leader(p.w.now, fmt.Sprintf("n%d", p.number))
	}
	if r.State == cluster.Candidate || r.State == cluster.PreCandidate {
		p.w.faults.rising(p)
	}
}

// crash takes the power away: what was not synced is in doubt.
func (p *process) crash(why string) {
	p.w.emit(trace.Event{Kind: trace.Crash, Node: p.number, Text: why})
	if p.up {
		if len(p.writing) > 0 {
			p.interrupt()
		}
		p.interruptUpkeep()
	}
	p.disk.crash()
	p.halt()
}

// halt ends a life. Whoever waits for an answer learns that the connection broke, or nothing.
func (p *process) halt() {
	p.up, p.waking, p.receiving, p.leaving = false, false, nil, nil
	p.life++
	p.queued, p.writing, p.compacting, p.preparing, p.unprepared = nil, nil, 0, false, false
	p.incoming, p.room, p.refusesPuts = replica.SnapshotReceiver{}, replica.DiskPolicy{}, false
	p.abandon()
	p.replica, p.node, p.store, p.machine, p.streams = nil, nil, nil, nil, streams{}
	p.refuseConnections()
	p.w.witness.down()
}

// close lets the directory go, as the end of a process does. What it wrote stays in the page cache.
func (p *process) close() {
	if p.store != nil {
		p.disk.resume()
		if err := p.store.Close(); err != nil {
			p.w.fail("disk", "n%d can't close its store: %v", p.number, err)
		}
	}
}

// exit is what a process does about a disk that failed: it ends at once, and is started again.
func (p *process) exit(err error) {
	p.tellExit(err)
	if !injected(err) {
		p.w.fail("disk", "n%d ended though its disk did nothing wrong: %v", p.number, err)
		return
	}
	p.w.probe(probeEnded)
	p.close()
	p.halt()
	p.w.later(p.local.Between(100_000_000, 2_000_000_000), start, p.number, p.life, nil)
}
