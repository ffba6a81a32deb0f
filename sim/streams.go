package sim

import (
	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/client/policy"
	"github.com/lockstepdb/lockstep/cluster/replica"
	"github.com/lockstepdb/lockstep/cluster/watch"
	"github.com/lockstepdb/lockstep/sim/plan"
)

// streams is a node's side of the watches: the real hub, and what package host does around it.
type streams struct {
	hub     *watch.Hub // nil: nobody has watched since the node started
	open    map[uint64]*feed
	etcd    *etcdStream
	count   uint64
	random  *plan.Stream
	retains bool // the hub's bound on retained changes is more than a run writes
	serving bool // the next look at the hub is on the agenda
	// patience says when the streams end, since the node lags.
	patience watch.UnreadyTimeout
}

// delivery is a batch on its way.
type delivery struct {
	stream *feed
	batch  *watch.Batch
}

// pulseEvery is how often both ends of a stream look whether the other one is still there, in nanoseconds.
const pulseEvery = 1_000_000_000

// watchArrives is the task of a question for a stream that reaches a node.
func watchArrives(w *World, t *task) {
	p, s := w.process(t.a), t.it.(*feed)
	switch {
	case w.network.cut[0][p.number] > 0, s.broken:
	case !p.up, p.leaving != nil:
		if s.watcher.random.Below(2) == 0 {
			s.reply(policy.UnsentAnswer())
		}
	case p.asleep > 0:
		w.later(50_000_000, watchArrives, t.a, 0, s)
	default:
		s.nodeLife, s.asked = p.life, w.checks.replay.state().revision
		if c := watch.Enabling(p.machine); c != nil {
			s.prepare(p, &request{do: askWrite, command: *c, stream: s})
			return
		}
		s.prepare(p, &request{do: askRead, stream: s})
	}
}

// prepare asks the node for what a watch needs first: a history, and that everything which was committed before is applied.
func (s *feed) prepare(p *process, r *request) {
	q := r.replicas()
	q.Deadline = p.clock.now(p.w.now) + int64(p.w.plan.Clients.Attempt)
	p.admit(r, q)
}

// prepared goes on with a watch.
func (s *feed) prepared(p *process, q *replica.Response) {
	r := q.Owner.(*request)
	switch {
	case q.Reply.Outcome != cluster.Done:
		s.reply(policy.Answer{Outcome: policy.Refused, Reason: q.Reply.Why()})
		return
	case r.do == askRead:
		p.w.checks.reads(p, r, q.Reply.Index)
	}
	p.w.later(0, watchPrepared, p.number, p.life, r) // not in the middle of a step
}

// watchPrepared is the task that does it.
func watchPrepared(w *World, t *task) {
	p, r := w.process(t.a), t.it.(*request)
	switch {
	case !p.up || p.life != t.b:
	case r.do == askWrite:
		r.stream.prepare(p, &request{do: askRead, stream: r.stream})
	default:
		p.subscribe(r.stream)
	}
}

// reply answers the question for a stream.
func (s *feed) reply(a policy.Answer) {
	w := s.node.w
	if w.network.cut[s.node.number][0] == 0 {
		w.later(s.watcher.latency(s.node), func(*World, *task) { s.answer(a) }, 0, 0, nil)
	}
}

// subscribe has the hub serve a stream.
func (p *process) subscribe(s *feed) {
	h := &p.streams
	if s.broken {
		return
	}
	if h.hub == nil {
		h.random = plan.NewStream(p.w.plan.Seed+p.life, "hub", p.number)
		o := watch.Options{BatchBytesMax: []int{0, 0, 1, 300}[h.random.Below(4)]}
		if h.retains = o.BatchBytesMax == 0; !h.retains {
			o.RetainedBytesMax = o.BatchBytesMax
		}
		h.hub, h.open = watch.New(o), map[uint64]*feed{}
		h.patience.ElectionNanos = 2 * int64(p.w.plan.Node.Tick) * int64(p.w.plan.Node.ElectionTicks)
		h.hub.Serve(p.machine)
		p.w.later(watch.ProgressNanos, remindWatchers, p.number, p.life, nil)
	}
	h.count++
	// A run has one cluster, so no lag and no change of members may make it look like another.
	membership := p.node.Status().Membership
	var members []watch.Source
	for _, m := range membership.Members {
		members = append(members, watch.Source{Node: m.ID, Instance: m.Instance})
	}
	err := s.request.Resume.Check(members, membership.Removed, p.machine.Revision())
	if err == nil {
		err = h.hub.Subscribe(h.count, s.request)
	}
	if err != nil {
		p.w.fail("watch", "n%d refuses a watch of %s from revision %d: %v", p.number, s.watcher.subject(), s.request.From, err)
		return
	}
	s.number, s.machine = h.count, p.machine
	s.source = watch.Source{Node: p.number, Instance: p.instance}
	s.belowFloor = s.request.From > 0 && s.request.From < p.machine.Compacted()
	h.open[s.number] = s
	p.w.later(pulseEvery, pulse, p.number, p.life, s)
	p.serveWatchers()
}

// serveWatchers has the hub looked at soon: something was applied, or a watcher wants something.
func (p *process) serveWatchers() {
	h := &p.streams
	if h.hub == nil || h.serving {
		return
	}
	h.serving = true
	p.w.later(h.random.Between(0, 200_000), serveWatchers, p.number, p.life, nil)
}

// serveWatchers is the task that looks at a hub.
func serveWatchers(w *World, t *task) {
	p := w.process(t.a)
	if !p.up || p.life != t.b {
		return
	}
	h := &p.streams
	if p.paused > 0 {
		w.later(stillEvery, serveWatchers, t.a, t.b, nil)
		return
	}
	h.serving = false
	sends, more := h.hub.Step()
	for i := range sends {
		s := h.open[sends[i].Watcher]
		if s == nil {
			w.fail("watch", "n%d has a batch for a watcher that is gone", p.number)
			return
		}
		s.send(sends[i].Batch)
	}
	if more {
		p.serveWatchers()
	}
}

// send puts a batch on its way. The next one follows when there is room for it: soon, unless the client is slow.
func (s *feed) send(b *watch.Batch) {
	if b.Compacted != 0 && s.resumable(b) {
		s.node.w.fail("watch", "n%d ends the watch of %s after revision %d, though the key is unchanged",
			s.node.number, s.watcher.subject(), b.Revision)
	} else if b.Compacted == 0 && s.belowFloor {
		s.node.w.probe(probeWatchBelowFloor)
	}
	s.belowFloor = false
	if s.etcd != nil {
		s.sendAsEtcd(b)
		return
	}
	if b.Compacted != 0 {
		if p := s.node; p.streams.retains && s.arrives != 0 && s.machine == p.machine {
			p.w.fail("watch", "n%d ends the watch of %s, which has begun and takes its batches, at floor %d",
				p.number, s.watcher.subject(), b.Compacted)
		}
		s.leaveHub()
	}
	if s.transmit(b); !s.broken {
		s.awaitRoom()
	}
}

// resumable says whether the log proves that a watch which ends as compacted could have continued:
// it is of one key that exists and was last changed before, and no client has compacted it.
func (s *feed) resumable(end *watch.Batch) bool {
	r := s.node.w.checks.replay
	key := r.keys[string(s.request.Key)]
	if len(s.request.End) > 0 || key == nil || end.Revision < r.settings.requested {
		return false
	}
	now := key.at(r.applied())
	return now.exists && now.item.ModRevision <= end.Revision
}

func (s *feed) transmit(b *watch.Batch) {
	p, w := s.node, s.node.w
	first := s.arrives == 0
	s.arrives = max(s.arrives+1, w.now+s.watcher.latency(p))
	if w.network.cut[p.number][0] > 0 {
		s.lose()
		return
	}
	number := uint64(1)
	if first {
		number = 0
	}
	w.at(s.arrives, batchArrives, number, 0, &delivery{s, b})
}

func (s *feed) awaitRoom() {
	p, w := s.node, s.node.w
	room := p.streams.random.Between(0, 100_000)
	if p.streams.random.Below(20) == 0 && !w.ended { // a fault, which ends with the others
		room = p.streams.random.Between(0, 3_000_000_000)
	}
	w.later(room, readyWatcher, p.number, p.life, s)
}

// readyWatcher is the task of a stream that has room for another batch.
func readyWatcher(w *World, t *task) {
	p, s := w.process(t.a), t.it.(*feed)
	if !p.up || p.life != t.b || s.number == 0 {
		return
	}
	p.streams.hub.Ready(s.number)
	if s.etcd == nil && p.streams.random.Below(30) == 0 {
		p.streams.hub.Ask(s.number)
	}
	p.serveWatchers()
}

// remindWatchers is the task that has quiet watchers hear how far they are.
func remindWatchers(w *World, t *task) {
	p := w.process(t.a)
	if !p.up || p.life != t.b {
		return
	}
	p.streams.hub.Remind()
	p.serveWatchers()
	w.later(watch.ProgressNanos, remindWatchers, t.a, t.b, nil)
}

// lose has a stream break, since something of it was lost: its client notices after a while.
func (s *feed) lose() {
	s.broken = true
	s.unsubscribe()
	s.node.w.later(s.watcher.random.Between(0, pulseEvery), streamLost, 0, 0, s)
}

// streamLost is the task of a client that notices it.
func streamLost(w *World, t *task) {
	if s := t.it.(*feed); s.watcher.life == s.life {
		s.breaks()
	}
}

// pulse is the task of both ends that look whether the other one is still there.
func pulse(w *World, t *task) {
	p, s := w.process(t.a), t.it.(*feed)
	if s.broken || s.watcher.life != s.life {
		s.close()
		return
	}
	if !p.up || p.life != t.b || p.paused == 0 && p.streams.patience.Over(p.clock.now(w.now), p.node.Status().Ready) || w.network.cut[0][p.number]+w.network.cut[p.number][0] > 0 {
		s.lose()
		return
	}
	w.later(pulseEvery, pulse, t.a, t.b, s)
}

// close ends a stream.
func (s *feed) close() {
	s.broken = true
	s.unsubscribe()
}

// unsubscribe takes a stream from the hub.
func (s *feed) unsubscribe() {
	if s.etcd != nil && s.etcd.stream != nil {
		s.etcd.cancel()
		return
	}
	s.leaveHub()
}

func (s *feed) leaveHub() {
	if p := s.node; s.number > 0 && p.up && p.life == s.nodeLife {
		p.streams.hub.Cancel(s.number)
		delete(p.streams.open, s.number)
	}
	s.number = 0
}
