package sim

import (
	"encoding/binary"
	"slices"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/engine"
	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"
	"go.etcd.io/raft/v3/tracker"
)

var (
	probeFlawedAvoided = newProbe("flawed transferee avoided", "a leader handed over, and passed over a flawed voter")
	probeHandOverAgain = newRareProbe("hand-over repeated", "a leader tried to hand over to one voter a third time")
)

// transfereeState is what the protocolChecker tracks of a node's choices of a successor. It is
// derived from the messages that the node has received. Times are in the node's ticks.
type transfereeState struct {
	reports map[uint64]peerReports // by raft id

	// The rest starts over with each role.
	followers map[uint64]followerState
	to        uint64 // raft's transferee after the last step
	begunAt   int64
	// earlierCommit is a commit index of more than an election timeout ago. nextCommit, of the tick
	// markedAt, will replace it.
	earlierCommit, nextCommit uint64
	markedAt                  int64
}

// peerReports is what a peer's health messages have said.
type peerReports struct {
	epoch, sent uint64 // of the newest message; the node ignores older ones
	// reportNanos is the node's clock at the last report, or 0 if that may not count.
	reportNanos int64
	canServe    bool  // what that report has said
	doubtUntil  int64 // until this tick, the node may hold a report that denies it
}

type followerState struct {
	respondedAt int64
	responded   bool
	flaw        string // that its last heartbeat response has signalled
	tried       bool   // a transfer to it has begun
	handOvers   int    // the transfers to it because the leader was slow
	handOverAt  int64
}

// transferCause is why a leader transfers its leadership.
type transferCause int

const (
	byRequest transferCause = iota
	byHungDisk
	byFullDisk
	bySlowness
)

// raftStarter starts etcd's library without what the plan turns off, and lets the checkers see it.
type raftStarter struct{ p *process }

func (s raftStarter) Start(c *raft.Config) (r engine.Raft, err error) {
	c.PreVote = c.PreVote && s.p.w.plan.Node.HasPreVote()
	c.CheckQuorum = c.CheckQuorum && s.p.w.plan.Node.HasCheckQuorum()
	s.p.raft, err = engine.EtcdStarter{}.Start(c)
	return s.p.raft, err
}

// checkTransferee verifies each transfer that a leader begins without a named target. The parameter
// hung is set if its disk may have counted as hung in this step.
func (c *protocolChecker) checkTransferee(p *process, b *nodeState, events []cluster.Event, e *cluster.Effects,
	hung bool) {
	t, elections := &b.transferees, int64(c.w.plan.Node.ElectionTicks)
	if t.reports == nil {
		t.reports, t.followers = map[uint64]peerReports{}, map[uint64]followerState{}
	}
	named := false
	for i := range events {
		named = named || (events[i].Kind == cluster.EventTransfer && events[i].Peer != 0)
		c.recordSignals(p, b, events[i].Message)
	}
	if p.role.State != cluster.Leader || e.Role != nil {
		clear(t.followers)
		*t = transfereeState{reports: t.reports, followers: t.followers}
		return
	}
	if b.ticks-t.markedAt > elections {
		t.earlierCommit, t.nextCommit, t.markedAt = t.nextCommit, b.commit, b.ticks
	}
	to := p.raft.BasicStatus().LeadTransferee
	begins := to != 0 && (to != t.to || b.ticks-t.begunAt >= elections) // raft gives up after that
	t.to = to
	if !begins {
		return
	}
	cause := byRequest
	switch {
	case p.node.Queues().Transfers > 0:
	case p.node.Status().LastHandOver.DiskFull:
		cause = byFullDisk // an assertion checks the backoff of that rule
	case hung || p.node.DiskHangs():
		cause = byHungDisk
	default:
		cause = bySlowness
	}
	if !named && e.Members == nil {
		c.checkChoice(p, b, events, to, cause)
	}
	f := t.followers[to]
	if cause == bySlowness {
		c.checkBackoff(p, to, f.handOvers, b.ticks-f.handOverAt)
		f.handOvers, f.handOverAt = f.handOvers+1, b.ticks
	}
	f.tried = true
	t.followers[to], t.begunAt = f, b.ticks
}

// recordSignals records what a message, which may be nil, says of its sender. The encodings are in
// docs/format/message.md.
func (c *protocolChecker) recordSignals(p *process, b *nodeState, m *raftpb.Message) {
	t, from, elections := &b.transferees, m.GetFrom(), int64(c.w.plan.Node.ElectionTicks)
	if m.GetType() == raftpb.MsgHeartbeatResp && m.GetTerm() == p.role.Term {
		f := t.followers[from]
		f.respondedAt, f.responded, f.flaw = b.ticks, true, ""
		switch flags := m.GetVote(); {
		case flags&flagDiskLow != 0:
			f.flaw = "has signalled that its disk is full"
		case flags&flagCanCommit == 0:
			f.flaw = "has signalled that it can't help to commit"
		case flags&flagCannotForward != 0:
			f.flaw = "has signalled that it can't forward writes"
		}
		t.followers[from] = f
	}
	if cluster.KindOf(m) != cluster.MsgHealth || !p.avoidsSlowNodes() {
		return
	}
	var numbers [8]uint64
	for i, rest := 0, m.GetContext(); i < len(numbers) && len(rest) > 0; i++ {
		number, size := binary.Uvarint(rest)
		numbers[i], rest = number, rest[size:]
	}
	r, epoch, sent, hasReport, canServe := t.reports[from], numbers[1], numbers[2], numbers[5] == 1, numbers[7] == 1
	newest := epoch != r.epoch || int64(sent) > int64(r.sent)
	if newest {
		r.epoch, r.sent = epoch, sent
	}
	if hasReport && !canServe {
		r.doubtUntil = b.ticks + 5*elections
	}
	if hasReport {
		r.reportNanos, r.canServe = 0, canServe
	}
	// The node ignores a new member's reports for up to an election timeout.
	if hasReport && newest && b.ticks-b.leaderSince > elections {
		r.reportNanos = b.now
	}
	t.reports[from] = r
}

// checkChoice verifies that a leader chooses no voter that it knows to be unfit, cut off or far
// behind while it knows of one without these flaws. It disregards a voter that an event of this
// step concerns, since the leader may have chosen before that event.
func (c *protocolChecker) checkChoice(p *process, b *nodeState, events []cluster.Event, to uint64,
	cause transferCause) {
	t, o, status := &b.transferees, &c.w.plan.Node, p.node.Status()
	flaws, better, matchMin := map[uint64]string{}, uint64(0), t.nextCommit
	if cause == byHungDisk {
		matchMin = max(matchMin, c.w.checks.view(p).last())
	}
	p.raft.WithProgress(func(id uint64, kind raft.ProgressType, pr tracker.Progress) {
		concerns := func(e cluster.Event) bool { return e.Peer == id || e.Message.GetFrom() == id }
		if id == p.id || kind == raft.ProgressTypeLearner || slices.ContainsFunc(events, concerns) {
			return
		}
		f, r := t.followers[id], t.reports[id]
		reports := r.reportNanos != 0 && b.now-r.reportNanos < 3*c.w.electionTimeout()
		responds := f.responded && b.ticks-f.respondedAt <= int64(min(2*o.HeartbeatTicks, o.ElectionTicks-1))
		keepsUp := pr.State == tracker.StateReplicate && pr.Match >= matchMin && t.markedAt > 0
		slow := slices.ContainsFunc(status.Slow, func(s cluster.SlowNode) bool { return s.ID == id })
		eligible := !f.tried && !slow && (reports || cause != byFullDisk)
		switch {
		case b.ticks-max(f.respondedAt, b.leaderSince+1) >= int64(o.ElectionTicks):
			flaws[id] = "has not responded for an election timeout"
		case pr.Match < t.earlierCommit:
			flaws[id] = "lacks entries that were committed an election timeout ago"
		case f.flaw != "":
			flaws[id] = f.flaw
		case reports && !r.canServe:
			flaws[id] = "has reported that it can't serve writes"
		case responds && keepsUp && eligible && b.ticks > r.doubtUntil:
			better = id
		}
	})
	if better != 0 && flaws[to] != "" {
		c.w.fail(transfereeCheck, "n%d chooses n%d as its successor, which %s; it knows that n%d has no such flaw",
			p, aboutNode(c.w.numberOf(to)), flaws[to], aboutNode(c.w.numberOf(better)))
	} else if better != 0 && len(flaws) > 0 {
		c.w.probe(probeFlawedAvoided)
	}
}

// checkBackoff verifies that hand-overs which fail, and each hold up writes for an election
// timeout, become rarer. The last of that many failures with one voter began some ticks ago.
func (c *protocolChecker) checkBackoff(p *process, to uint64, failures int, ticks int64) {
	if failures < 2 {
		return
	}
	c.w.probe(probeHandOverAgain)
	if least := int64(c.w.plan.Node.ElectionTicks) << min(failures, 8); ticks < least {
		c.w.fail(transfereeCheck, "n%d has failed %d times to hand over to n%d, and holds up writes for another "+
			"attempt after only %d ticks; it must wait %d", p, failures, aboutNode(c.w.numberOf(to)), ticks, least)
	}
}
