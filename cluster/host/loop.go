package host

import (
	"context"
	"runtime"
	"slices"
	"sync"
	"time"

	"go.etcd.io/raft/v3/raftpb"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/peering"
	"github.com/lockstepdb/lockstep/cluster/replica"
	"github.com/lockstepdb/lockstep/cluster/server"
	"github.com/lockstepdb/lockstep/cluster/transport"
	"github.com/lockstepdb/lockstep/cluster/watch"
	"github.com/lockstepdb/lockstep/internal/lib/invariant"
	"github.com/lockstepdb/lockstep/kv"
)

// Recorder receives each batch of events before it is passed to Node.Step. The events are valid
// only during the call.
type Recorder interface {
	Record(events []cluster.Event)
}

// loop is the node's event loop. It steps the replica, and carries out the effects as a
// replica.Driver. It makes no decisions about requests. turnMu is held during every turn (one
// iteration of the loop) and guards the fields.
type loop struct {
	host     *Host
	replica  *replica.Replica
	recorder Recorder

	turnMu sync.Mutex
	// answered counts the requests that were answered since the loop's last iteration began.
	answered  int
	batch     replica.Batch
	statusAt  int64 // when the status was last published; 0 forces a new one
	diskHangs bool  // DiskHangs of the last published status
	role      cluster.Role
	unready   watch.UnreadyTimeout
	memberLog memberLog
	stallLog  stallLog
	wakeAt    int64 // when wakeTimer fires; 0 if it is stopped
	wakeTimer *time.Timer
}

var _ replica.Driver = (*loop)(nil)

// run runs iterations of the event loop until ctx ends, and then answers all pending requests.
func (l *loop) run(ctx context.Context) {
	for ctx.Err() == nil {
		select {
		case <-ctx.Done():
		case <-l.host.queue.wake:
			l.host.queue.gather(runtime.Gosched)
			l.turnMu.Lock()
			l.turn()
			more := l.replica.More()
			l.turnMu.Unlock()
			if more {
				// Yield, or the goroutines that this iteration has woken would wait until the loop
				// is preempted.
				runtime.Gosched()
			}
		}
	}
	l.turnMu.Lock()
	defer l.turnMu.Unlock()
	l.abandon()
}

// tryTurn runs one iteration of the event loop on the caller's goroutine. It returns false if
// another iteration is in progress.
func (l *loop) tryTurn() bool {
	if !l.turnMu.TryLock() {
		return false
	}
	defer l.turnMu.Unlock()
	l.turn()
	return true
}

// turn is one iteration of the event loop: it takes the inbox, steps the replica, and carries out
// the effects.
func (l *loop) turn() {
	if l.host.ctx.Err() != nil {
		return
	}
	l.batch = l.host.queue.take(l.batch, l.answered)
	l.answered = 0
	// Read the time after emptying the inbox, so that it is later than the arrival of every request
	// in the batch.
	now, wall := l.readClocks(l.batch.Tick)
	invariant.Assert(now >= l.statusAt, "the clock does not go back (from %d to %d)", l.statusAt, now)
	l.replica.Turn(now, wall, &l.batch)
	for events := l.replica.Next(); events != nil; events = l.replica.Next() {
		if l.recorder != nil {
			l.recorder.Record(events)
		}
		began := time.Now()
		effects := l.replica.Step()
		l.host.metrics.stepDuration.Observe(time.Since(began).Seconds())
		if s := l.host.stages; s != nil {
			s.onStep(&effects.Node, l.replica.Node().Marks().Commit, began)
		}
		l.setWakeTimer(now, effects.Node.WakeNanos)
		effects.CarryOut(l)
	}
	l.host.watches.onApplied(l.replica.Node().Machine())
	l.publishStatus(now, l.batch.Tick)
	l.assertPublished(now)
	if l.replica.More() {
		l.host.queue.signal()
	}
}

// setWakeTimer carries out cluster.Effects.WakeNanos for a Step at the time now.
func (l *loop) setWakeTimer(now, nanos int64) {
	var at int64
	if nanos > 0 {
		at = now + nanos
	}
	switch {
	case at == l.wakeAt:
	case at == 0:
		l.wakeTimer.Stop()
	case l.wakeTimer == nil:
		l.wakeTimer = time.AfterFunc(time.Duration(nanos), l.host.queue.signal)
	default:
		l.wakeTimer.Reset(time.Duration(nanos))
	}
	l.wakeAt = at
}

// readClocks returns the monotonic and the wall time, in nanoseconds, for one iteration of the
// event loop. tick says that a Raft tick is due in it. A leader checks for a suspend of the machine
// in every iteration: its leader lease depends on that, and the suspend must not be charged to a
// key's lease that was renewed afterwards. Other nodes check only when a tick is due.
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

// Release ends the protection from removal that the file of a received snapshot got on arrival.
// mark has the snapshot's log index and term.
func (l *loop) Release(mark cluster.SnapshotMark) { l.host.store.Release(mark) }

// Serve switches reads and watches to another state machine.
func (l *loop) Serve(m *kv.Machine) {
	l.host.machine.Store(m)
	l.host.watches.setMachine(m)
}

// Install starts building the state machine from the received snapshot whose log index and term are
// in mark.
func (l *loop) Install(mark cluster.SnapshotMark) { l.host.installSnapshot(mark) }

// Append queues appends for the log writer. If compact is not 0, it also requests a compaction of
// the log up to that index.
func (l *loop) Append(appends []cluster.Append, compact uint64) {
	l.host.writer.enqueue(appends, compact)
}

// Send passes Raft messages to the transport.
func (l *loop) Send(messages []*raftpb.Message) { l.host.transport.Send(messages) }

// SendSnapshot starts streaming a snapshot to a follower.
func (l *loop) SendSnapshot(m *raftpb.Message) {
	l.logResend(m.GetTo())
	l.host.sendSnapshot(m)
}

// Save starts writing a snapshot to disk.
func (l *loop) Save(s *kv.Snapshot) { l.host.saveSnapshot(s) }

// Fail stops the host with err.
func (l *loop) Fail(err error) {
	l.publishStatus(l.host.Now(), true) // with what the node has found out, so that it is saved
	l.host.fail(err)
}

// Forward sends a request to the leader.
func (l *loop) Forward(f *replica.Forward) {
	c := peering.NewCall(f)
	if q, ok := f.Request.Owner.(*server.Request); ok && q.Trace != nil {
		c.Trace.Parent, c.Trace.State = q.Trace.Forward(cluster.NodeNumber(f.To))
	}
	l.host.metrics.forwarded.Inc()
	l.host.transport.Forward(f.To, &c)
}

// Withdraw cancels a forwarded request if it was not sent yet, and reports the result to the
// replica.
func (l *loop) Withdraw(w replica.Withdrawal) {
	unsent := l.host.transport.Withdraw(w.To, w.ID)
	l.host.queue.update(func(i *replica.Inbox) { i.Withdrawn(w, unsent) })
}

// OnRole logs and counts a change of leader.
func (l *loop) OnRole(r cluster.Role) {
	before := l.role
	l.role = r
	l.statusAt = 0
	leader := cluster.NodeNumber(r.Leader)
	switch {
	case r.Leader == before.Leader && r.Term == before.Term:
	case r.Leader != 0:
		l.host.metrics.leaderChanges.Inc()
		l.host.server.LeaderChanged(r.Term, leader)
		l.host.log.Info("leader elected", "leader", leader, "term", r.Term)
	case before.Leader != 0:
		l.host.server.LeaderChanged(r.Term, 0)
		l.host.log.Warn("leader lost", "leader", cluster.NodeNumber(before.Leader), "term", r.Term)
	}
}

// OnMembers updates the transport's peers after a membership change.
func (l *loop) OnMembers(m *cluster.Membership) {
	l.host.identity.setMembership(*m)
	removed := m.RemovedNodes()
	l.host.peerDirectory.forget(removed)
	l.host.movedPeers.forget(removed)
	l.host.updatePeers()
	l.statusAt = 0
	nodes := cluster.Status{Membership: *m}.ByNumber().Membership.Members
	l.host.log.Info("membership changed", "members", len(nodes), "removed", len(removed))
}

// Respond delivers a response to the caller that submitted the request.
func (l *loop) Respond(r *replica.Response) {
	l.answered++
	l.host.metrics.observeResponse(r, l.host.Now())
	switch owner := r.Owner.(type) {
	case *server.Request:
		if owner.Trace != nil {
			l.host.stages.finish(owner.Trace, r)
		}
		owner.Reply = r.Reply
		if _, forwarded := owner.Caller.(*forwardedRequest); !forwarded {
			owner.Reply.UseNumbers()
		}
		owner.Done(owner)
	case *func(cluster.Reply):
		(*owner)(r.Reply)
	case *backupRequest:
		if r.Backup != nil {
			l.host.lastSave = &owner.save
		}
		invariant.Equal(len(owner.answer), 0, "a backup gets one response, so the event loop does not block")
		owner.answer <- *r
	}
}

// publishStatus updates the status that other goroutines read. It does so if tick is set (a Raft
// tick is due), if the role or membership has changed, or if statusInterval has passed since the
// last update. It then also cancels watches if the node has been unready for too long, and logs
// when the disk starts or stops hanging.
func (l *loop) publishStatus(now int64, tick bool) {
	if !tick && l.statusAt != 0 && now-l.statusAt < int64(statusInterval) {
		return
	}
	l.statusAt = now
	byID := l.replica.Node().Status()
	s := byID.ByNumber()
	s.Cluster = l.host.config.Cluster
	moved := map[uint64]transport.Place{}
	for id, place := range l.host.transport.Moved() {
		// A predecessor's place must not hide that of its successor.
		_, replaced := byID.Membership.FindSuccessor(id)
		if !replaced && !slices.Contains(byID.Membership.Removed, id) {
			moved[cluster.NodeNumber(id)] = place
		}
	}
	l.host.identity.overrideAddresses(&s.Membership, moved)
	s.Overloaded = s.Overloaded || l.host.transport.Overloaded(byID.Role.Leader)
	s.NoInodes = l.host.disk.noInodes.Load()
	s.Contradictions = append(s.Contradictions, *l.host.identity.contradictions.Load()...)
	l.host.record.Store(l.replica.Node().Record())
	l.host.logContradictions(l.host.status.Swap(&s).Contradictions, s.Contradictions)
	l.host.watches.membership.Store(new(byID.Membership))
	l.host.server.ShedLoad(s.ShedsLoad)
	l.host.server.SetMemoryShort(l.replica.Node().MemoryUse().Short)
	l.memberLog.update(l.host.log, l.host.metrics.slowHandOvers, &s)
	l.stallLog.update(l.host.log, &s)
	l.host.ignoredPeers.update(l.host.log, &s)
	if l.unready.Over(now, s.KeepsUp) {
		l.host.watches.cancelAllUnready()
	}
	if s.DiskHangs != l.diskHangs {
		l.diskHangs = s.DiskHangs
		l.logDiskHang(&s)
	}
}

// logDiskHang logs that the disk has started or stopped hanging.
func (l *loop) logDiskHang(s *cluster.Status) {
	if !s.DiskHangs {
		l.host.log.Info("the disk answers again", "dir", l.host.config.DataDir)
		return
	}
	l.host.log.Error("the disk hangs: a write to the log has not returned; this node does not lead while others can",
		"dir", l.host.config.DataDir, "for", time.Duration(s.AppendNanos))
}

// abandon closes the queue and answers all pending requests, when the host stops.
func (l *loop) abandon() {
	rest := l.host.queue.close(cluster.ReasonStopping)
	responses := l.replica.Abandon(&rest)
	for i := range responses {
		l.Respond(&responses[i])
	}
	invariant.Equal(l.answered, l.host.queue.unanswered(), "a stopped node has answered each remaining request once")
}
