package cluster

import (
	"slices"

	"go.etcd.io/raft/v3/raftpb"
)

// Every node measures its syncs, the lateness of its ticks, and its round trips to all members, and
// reports them to all members once in each interval (see delay_window.go). A leader alone could not
// distinguish its own slow link from equal distances. From the reports, every node decides which
// nodes are slow (rule_slow_node.go), and a leader whether to hand over (rule_slow_leader.go).
//
// While the cluster serves requests, round trips are measured at every tick, because packet loss
// delays only a few of them. An idle cluster sends only the reports, and syncs once a minute.

// diskProbeNanos is the longest time for which a node does not measure its disk.
const diskProbeNanos = 60e9

// health holds what a node measures, and what it concludes.
type health struct {
	intervalStart int64 // on the node's clock
	disk, cpu     delayWindow
	syncedAt      int64         // when the last sync ended
	links         []linkTimer   // one for each other member
	own           *healthReport // the last one
	// idleIntervals counts the intervals since the last request of a client.
	idleIntervals int

	// commits holds how long a leader's entries take to commit, with or without its own disk. One
	// entry at a time is timed: that of timedIndex, if it is not 0.
	commits    delayWindow
	timedIndex uint64
	timedSince int64
	// timedDurableAt is when that entry became durable on this node, or else the current time.
	timedDurable   bool
	timedDurableAt int64

	slow         []slowVerdict // by id
	shedding     loadShedding
	pause        handOverPause
	attemptTerm  uint64 // the last term in which this node has tried to hand over
	attempts     int    // in a row, in that term
	fullDisk     fullDiskWait
	handOvers    uint64
	lastHandOver HandOver
	leaderLostAt uint64 // in ticks
}

// linkTimer measures the round trips to another member.
type linkTimer struct {
	id         uint64
	roundTrips delayWindow
	lastSent   healthTime // of the peer's newest message
	// echo is the time in the peer's oldest message that was not echoed yet, less the time of its
	// arrival. Of messages that arrive together, the oldest has had the longest delay.
	echo healthTime
}

// slowVerdict is a node that counts as slow, until it has not been slow for a window.
type slowVerdict struct {
	SlowNode
	intervalsLeft int
}

// intervalNanos returns the length of a delayWindow's intervals.
func (c *Config) intervalNanos() int64 { return int64(c.ElectionTicks) * c.TickNanos }

// link returns the timer of the link to a member, or nil.
func (h *health) link(id uint64) *linkTimer {
	for i := range h.links {
		if h.links[i].id == id {
			return &h.links[i]
		}
	}
	return nil
}

// isSlow reports whether the member with that id counts as slow.
func (n *Node) isSlow(id uint64) bool {
	return slices.ContainsFunc(n.health.slow, func(s slowVerdict) bool { return s.ID == id })
}

// noteSync records how long a write to the log took.
func (n *Node) noteSync(nanos int64) {
	n.health.disk.observe(nanos, n.config.intervalNanos())
	n.health.syncedAt = n.clock.now
}

// noteTimer records the time between two ticks of the driver's timer.
func (n *Node) noteTimer(nanos int64) {
	n.health.cpu.observe(nanos-n.config.TickNanos, n.config.intervalNanos())
}

// noteRequest records a client's request.
func (n *Node) noteRequest() {
	n.health.idleIntervals = 0
	n.health.shedding.requests++
}

// timeCommit measures, at the end of a leader's Step, how long entries take to commit.
func (n *Node) timeCommit() {
	h := &n.health
	if !h.timedDurable {
		h.timedDurable, h.timedDurableAt = n.log.lastDurable >= h.timedIndex, n.clock.now
	}
	if h.timedIndex != 0 && n.commit >= h.timedIndex {
		h.commits.observe(n.clock.now-h.timedSince, n.config.intervalNanos())
		sync, roundTrip := h.timedDurableAt-h.timedSince, n.clock.now-h.timedDurableAt
		n.proposals.policy.onCommit(commitTime{sync, roundTrip})
		h.timedIndex = 0
	}
	if h.timedIndex == 0 && len(n.effects.Appends) > 0 && len(n.effects.Appends[0].Entries) > 0 {
		h.timedIndex, h.timedSince = n.effects.Appends[0].Entries[0].GetIndex(), n.clock.now
		h.timedDurable = false
	}
}

// onHealthMessage handles a peer's MsgHealth.
func (n *Node) onHealthMessage(m *raftpb.Message) {
	p := n.health.link(m.GetFrom())
	h, err := decodeHealthMessage(bodyOf(m))
	if p == nil || err != nil || h.sent.epoch == p.lastSent.epoch && h.sent.nanos <= p.lastSent.nanos {
		return // a duplicate would look like a long round trip
	}
	if p.lastSent = h.sent; p.echo.epoch != h.sent.epoch {
		p.echo = healthTime{h.sent.epoch, h.sent.nanos - n.clock.now}
	}
	if h.echo.epoch == n.config.Epoch {
		p.roundTrips.observe(n.clock.now-h.echo.nanos, n.config.intervalNanos())
	}
	if h.report != nil {
		n.peers.onReport(p.id, h.report)
		n.health.pause.merge(h.report.pause)
	}
}

// checkHealth runs at each tick. It sends this node's health messages and, at the end of an
// interval, acts on what it knows.
func (n *Node) checkHealth() {
	if n.config.IgnoreSlowNodes {
		return
	}
	h := &n.health
	if h.own == nil {
		h.intervalStart, h.syncedAt, h.idleIntervals = n.clock.last, n.clock.now, windowIntervals
	}
	var report *healthReport
	if elapsed := n.clock.last - h.intervalStart; elapsed >= n.config.intervalNanos() || h.own == nil {
		h.intervalStart, h.pause.leftNanos = n.clock.last, max(0, h.pause.leftNanos-elapsed)
		loaded := n.updateExcuses()
		n.endInterval()
		v := n.healthView()
		if n.shedLoadIfSlow(v, loaded) {
			h.own.hideDelays()
		}
		n.updateSlowNodes(v)
		n.endPauseIfProven(v)
		n.handOverIfDiskFull()
		n.handOverIfSlow(v)
		h.own.pause, report = h.pause, h.own
	} else {
		n.advanceShedding(elapsed)
	}
	busy := h.own.busy || slices.ContainsFunc(h.links, func(l linkTimer) bool {
		r := n.peers.peer(l.id).report
		return r != nil && r.busy
	})
	for i := range h.links {
		if p := &h.links[i]; report != nil || (busy && n.peers.peer(p.id).report != nil) {
			n.sendHealth(p, report)
		}
	}
}

// endInterval advances all windows, and makes this node's report.
func (n *Node) endInterval() {
	h := &n.health
	if ticks := n.appendTicks(); ticks > 1 { // a sync that takes long counts before it ends
		h.disk.observe(int64(ticks-1)*n.config.TickNanos, n.config.intervalNanos())
	}
	h.disk.endInterval()
	h.cpu.endInterval()
	h.commits.endInterval()
	h.idleIntervals = min(h.idleIntervals+1, windowIntervals)
	h.own = &healthReport{
		busy: h.idleIntervals < windowIntervals, disk: h.disk.summary(), cpu: h.cpu.summary(),
		canServe: n.canLead() && !n.diskLow && !n.nearMemoryLimit() && n.commit <= n.machine.Applied()+readyLagMax,
	}
	n.peers.ageReports()
	h.links = slices.DeleteFunc(h.links, func(p linkTimer) bool {
		_, member := n.members.Find(p.id)
		return !member
	})
	for i := range n.members.Members {
		id := n.members.Members[i].ID
		if id == n.config.ID {
			continue
		}
		if h.link(id) == nil {
			h.links = append(h.links, linkTimer{id: id})
		}
		p := h.link(id)
		p.roundTrips.endInterval()
		h.own.links = append(h.own.links, linkReport{id, p.roundTrips.summary()})
	}
	if n.needsDiskSample() {
		n.probeDisk()
	}
}

// needsDiskSample reports whether this node should sync only to measure its disk. It does so
// rarely, except for the few intervals that it takes to confirm a change, or to show that the disk
// is faster than that of a slow node.
func (n *Node) needsDiskSample() bool {
	h, t := &n.health, threshold{frequency: often}
	if len(h.links) == 0 || n.diskLow || n.isInstalling() || n.clock.now-h.syncedAt < n.config.intervalNanos()/2 {
		return false
	}
	if n.clock.now-h.syncedAt >= diskProbeNanos || h.disk.count < windowIntervalsMin && len(h.slow) > 0 {
		return true
	}
	known := h.disk.longest[:max(1, h.disk.count)]
	slower := t.exceeds(known[0], slices.Min(known[:min(len(known), lastingIntervals+1)]))
	return slower || t.exceeds(slices.Max(h.disk.longest[:recentIntervals]), known[0])
}

func (n *Node) healthView() healthView {
	v := make(healthView, len(n.members.Members))
	for i := range v {
		m := &n.members.Members[i]
		v[i] = memberHealth{id: m.ID, voter: !m.Learner, report: n.health.own}
		if m.ID != n.config.ID {
			v[i].report = n.peers.peer(m.ID).report
		}
	}
	return v
}

// slowness reports whether a member is slow, by the reports or by what this node knows as leader.
func (n *Node) slowness(v healthView, m *memberHealth, t threshold) (SlowNode, bool) {
	s, slow := v.slowness(m, t)
	if !slow && m.id == n.config.ID {
		return n.diskBehindQuorum(v, t)
	}
	return s, slow
}

// updateSlowNodes updates the list of slow nodes. A node keeps its cause while that still shows at
// some frequency.
func (n *Node) updateSlowNodes(v healthView) {
	var all []slowVerdict
	for i := range v {
		var verdict slowVerdict
		if at := slices.IndexFunc(n.health.slow, func(s slowVerdict) bool { return s.ID == v[i].id }); at >= 0 {
			verdict = n.health.slow[at]
			verdict.intervalsLeft--
		}
		for f := range frequencies {
			s, slow := n.slowness(v, &v[i], threshold{frequency: f, lenient: verdict.intervalsLeft > 0})
			if slow && (s.Cause == verdict.Cause || verdict.intervalsLeft <= windowIntervals/4) {
				verdict = slowVerdict{s, windowIntervals}
				break
			}
		}
		if verdict.intervalsLeft > 0 {
			all = append(all, verdict)
		}
	}
	n.health.slow = all
}

func (n *Node) sendHealth(p *linkTimer, report *healthReport) {
	h := healthMessage{sent: healthTime{n.config.Epoch, n.clock.now}, report: report}
	h.assertDecodes()
	if p.echo.epoch != 0 {
		h.echo, p.echo = healthTime{p.echo.epoch, p.echo.nanos + n.clock.now}, healthTime{}
	}
	n.sendOwn(MsgHealth, p.id, h.append)
}
