package host

import (
	"context"
	"runtime"
	"sync"
	"time"

	"go.etcd.io/raft/v3/raftpb"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/replica"
	"github.com/lockstepdb/lockstep/cluster/server"
	"github.com/lockstepdb/lockstep/cluster/transport"
	"github.com/lockstepdb/lockstep/cluster/watch"
	"github.com/lockstepdb/lockstep/kv"
)

// Recorder gets the batches given to Node.Step, before each Step. Events are only valid within the call.
type Recorder interface {
	Record(events []cluster.Event)
}

// loop drives the replica. Everything here runs with turning held, and nothing here decides what becomes of a request.
type loop struct {
	host     *Host
	replica  *replica.Replica
	recorder Recorder

	turning  sync.Mutex
	answered int // requests that were answered since the last turn began
	batch    replica.Batch
	statusAt int64 // when the published status was made
	hangs    bool  // the disk hangs, as the published status says
	role     cluster.Role
	patience watch.UnreadyTimeout
}

var _ replica.Driver = (*loop)(nil)

// run turns until ctx ends, and then answers whoever waits.
func (l *loop) run(ctx context.Context) {
	for ctx.Err() == nil {
		select {
		case <-ctx.Done():
		case <-l.host.queue.wake:
			l.host.queue.gather(runtime.Gosched)
			l.turning.Lock()
			l.turn()
			more := l.replica.More()
			l.turning.Unlock()
			if more {
				runtime.Gosched() // or those whom the turn has woken wait until the loop is preempted
			}
		}
	}
	l.turning.Lock()
	defer l.turning.Unlock()
	l.abandon()
}

// tryTurn makes a turn on the caller's goroutine, unless one is in progress.
func (l *loop) tryTurn() bool {
	if !l.turning.TryLock() {
		return false
	}
	defer l.turning.Unlock()
	l.turn()
	return true
}

// turn takes what is waiting through the replica.
func (l *loop) turn() {
	if l.host.life.Err() != nil {
		return
	}
	l.batch = l.host.queue.take(l.batch, l.answered)
	l.answered = 0
	now, wall := l.readClocks(l.batch.Tick) // after take: later than the arrival of every request in the batch
	l.replica.Turn(now, wall, &l.batch)
	for events := l.replica.Next(); events != nil; events = l.replica.Next() {
		if l.recorder != nil {
			l.recorder.Record(events)
		}
		began := time.Now()
		effects := l.replica.Step()
		l.host.metrics.stepDuration.Observe(time.Since(began).Seconds())
		if s := l.host.stages; s != nil {
			s.stepped(&effects.Node, l.replica.Node().Marks().Commit, began)
		}
		effects.CarryOut(l)
	}
	l.host.watches.applied(l.replica.Node().Machine())
	l.publish(now, l.batch.Tick)
	if l.replica.More() {
		l.host.queue.signal()
	}
}

// readClocks takes the time of a turn. A leader must know in each one whether the machine was suspended: for lease reads, and so that
// the suspend is not charged to a lease that was renewed after it. For others once a tick is enough.
func (l *loop) readClocks(tick bool) (now, wall int64) {
	h := l.host
	if tick || l.role.State == cluster.Leader {
		if slept := h.clock.refresh(); slept > 0 {
			h.log.Warn("the machine was suspended", "for", slept.Round(time.Millisecond))
		}
	}
	t := time.Now()
	return h.clock.nanos(t), t.UnixNano()
}

// Release lets the file of a received snapshot go.
func (l *loop) Release(mark cluster.SnapshotMark) { l.host.store.Release(mark) }

// Serve has reads made from another machine.
func (l *loop) Serve(m *kv.Machine) {
	l.host.machine.Store(m)
	l.host.watches.serve(m)
}

// Install builds the machine of a received snapshot.
func (l *loop) Install(mark cluster.SnapshotMark) { l.host.installSnapshot(mark) }

// Append hands appends to the writer.
func (l *loop) Append(appends []cluster.Append, compact uint64) {
	l.host.writer.push(appends, compact)
}

// Send hands messages to the transport.
func (l *loop) Send(messages []*raftpb.Message) { l.host.transport.Send(messages) }

// SendSnapshot streams a snapshot.
func (l *loop) SendSnapshot(m *raftpb.Message) { l.host.sendSnapshot(m) }

// Save writes a snapshot.
func (l *loop) Save(s *kv.Snapshot) { l.host.saveSnapshot(s) }

// Fail ends the host.
func (l *loop) Fail(err error) { l.host.fail(err) }

// callKinds are the transport's names of what a request asks for.
var callKinds = [...]transport.CallKind{
	replica.Write: transport.CallWrite, replica.ChangeMember: transport.CallChangeMember, replica.Transfer: transport.CallTransfer,
}

// Forward sends a request to the node that leads.
func (l *loop) Forward(f *replica.Forward) {
	r := &f.Request
	c := &transport.Call{ID: f.ID, Kind: callKinds[r.Kind], Timeout: time.Duration(f.Timeout), Command: r.Command, Peer: r.Peer}
	if r.Change != nil {
		c.Change = *r.Change
	}
	if q, ok := r.Owner.(*server.Request); ok && q.Trace != nil {
		c.Trace.Parent, c.Trace.State = q.Trace.Forward(f.To)
	}
	l.host.metrics.forwarded.Inc()
	l.host.transport.Forward(f.To, c)
}

// Withdraw takes a forwarded request back, if it has not left.
func (l *loop) Withdraw(w replica.Withdrawal) {
	unsent := l.host.transport.Withdraw(w.To, w.ID)
	l.host.queue.put(func(i *replica.Inbox) { i.Withdrawn(w, unsent) })
}

// OnRole reports a change of leader.
func (l *loop) OnRole(r cluster.Role) {
	before := l.role
	l.role = r
	l.statusAt = 0
	switch {
	case r.Leader == before.Leader && r.Term == before.Term:
	case r.Leader != 0:
		l.host.metrics.leaderChanges.Inc()
		l.host.server.LeaderChanged(r.Term, r.Leader)
		l.host.log.Info("leader elected", "leader", r.Leader, "term", r.Term)
	case before.Leader != 0:
		l.host.server.LeaderChanged(r.Term, 0)
		l.host.log.Warn("leader lost", "leader", before.Leader, "term", r.Term)
	}
}

// OnMembers connects to the members as they are now.
func (l *loop) OnMembers(m *cluster.Membership) {
	l.host.identity.setMembership(*m)
	l.host.connect()
	l.statusAt = 0
	l.host.log.Info("membership changed", "members", len(m.Members), "removed", len(m.Removed))
}

// Respond answers the caller.
func (l *loop) Respond(r *replica.Response) {
	l.answered++
	l.host.metrics.observeResponse(r, l.host.Now())
	switch owner := r.Owner.(type) {
	case *server.Request:
		if owner.Trace != nil {
			l.host.stages.finish(owner.Trace, r)
		}
		owner.Reply = r.Reply
		owner.Done(owner)
	case *func(cluster.Reply):
		(*owner)(r.Reply)
	case *backupOwner:
		if r.Backup != nil {
			l.host.save = &owner.save
		}
		owner.answer <- *r
	}
}

// publish makes a status for everyone else: at ticks, after changes, and often while the node is not ready.
func (l *loop) publish(now int64, tick bool) {
	if !tick && l.statusAt != 0 && now-l.statusAt < int64(statusInterval) {
		return
	}
	l.statusAt = now
	s := l.replica.Node().Status()
	s.Cluster = l.host.config.Cluster
	l.host.identity.overlay(&s.Membership, l.host.transport.Moved())
	l.host.status.Store(&s)
	if l.patience.Over(now, s.Ready) {
		l.host.watches.leave()
	}
	if s.DiskHangs != l.hangs {
		l.hangs = s.DiskHangs
		l.reportDisk(&s)
	}
}

// reportDisk logs that the disk hangs, or no longer does.
func (l *loop) reportDisk(s *cluster.Status) {
	if !s.DiskHangs {
		l.host.log.Info("the disk answers again", "dir", l.host.config.DataDir)
		return
	}
	l.host.log.Error("the disk hangs: a write to the log has not returned; this node does not lead while others can", "dir", l.host.config.DataDir,
		"for", time.Duration(s.AppendNanos))
}

// abandon answers all requests that are still open.
func (l *loop) abandon() {
	rest := l.host.queue.close(cluster.ReasonStopping)
	responses := l.replica.Abandon(&rest)
	for i := range responses {
		l.Respond(&responses[i])
	}
}
