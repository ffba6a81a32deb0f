package sim

import (
	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/kv"
	"github.com/lockstepdb/lockstep/sim/plan"
	"go.etcd.io/raft/v3/raftpb"
)

// probeObserver detects probes, the situations that some runs must cover, from outside the nodes:
// in their effects, messages and replies.
type probeObserver struct {
	memoryBytes uint64 // the memory budget in the model after the last commit

	w     *World
	nodes []observedNode // by process number-1
}

// observedNode is what the probeObserver remembers of a process since its last start.
type observedNode struct {
	// led is set if the node has been leader.
	led      bool
	overlaid bool // keys were written during the snapshot in progress
	recycled int
	batches  [2]uint64 // the last indexes of its last two batches as leader, the newest first
}

func (s *probeObserver) init(w *World) {
	s.w, s.nodes = w, make([]observedNode, w.plan.Nodes+w.plan.Spares)
}

func (s *probeObserver) node(p *process) *observedNode { return &s.nodes[p.number-1] }

// observeStart resets what the observer remembers of a process that has just started, and triggers
// the faults that wait for a start.
func (s *probeObserver) observeStart(p *process, r *cluster.Recovered) {
	*s.node(p) = observedNode{recycled: p.durable.recycled}
	if n := len(r.Entries); n > 0 && r.Entries[n-1].GetIndex() > max(r.HardState.Commit, r.Snapshot.Index) {
		s.w.probe(probeRecoveredBacklog)
	}
	s.w.faults.trigger(p, plan.Starts, 0)
}

// observeStep records the coverage probes that a step's effects reach, before the effects are
// carried out.
func (s *probeObserver) observeStep(p *process, events []cluster.Event, e *cluster.Effects) {
	for i := range events {
		s.observeCatchingUp(p, events[i].Message)
		if !isRead(&events[i]) {
			continue
		}
		if r := p.requests[events[i].ID]; r != nil {
			r.step, r.term = s.w.nodeSteps, p.role.Term
		}
	}
	if e.Role != nil {
		s.observeRole(p, e.Role)
	}
	for _, m := range e.Messages {
		s.observeRejection(m)
	}
	s.observeAppends(p, e)
	if e.Members != nil && e.Install.Index == 0 { // otherwise the membership came with a snapshot
		s.observeMembers(p, e.Members)
	}
	if e.Compact > 0 && p.role.State == cluster.Leader {
		s.observeCompaction(p, e.Compact)
	}
	s.observeSnapshot(p)
	s.w.faults.detectMoments(p, e)
}

func (s *probeObserver) observeRole(p *process, r *cluster.Role) {
	before := p.role
	switch {
	case r.State == cluster.Candidate && r.Term > cluster.FoundingTerm+1 && s.w.checks.leaders[r.Term-1] == 0:
		s.w.probe(probeNoWinner)
	case r.State == cluster.Leader:
		s.node(p).led = true
		for _, q := range s.w.processes {
			if q != p && q.up && q.role.State == cluster.Leader && q.role.Term < r.Term {
				s.w.probe(probeTwoLeaders)
			}
			if q != p && q.up && q.disk.hangs > 0 && s.node(q).led {
				s.w.probe(probeHungLeaderReplaced)
			}
		}
	case before.State == cluster.Leader && r.Term == before.Term && r.Leader == 0:
		s.w.probe(probeCheckQuorum)
	}
	if before.State == cluster.Leader && r.State != cluster.Leader && len(p.requests) > 0 {
		s.w.probe(probeLeaderLostRequests)
	}
}

// observeCatchingUp records if a leader has extended its log on disk for a follower whose
// rejection m says that it catches up from a snapshot. m may be nil.
func (s *probeObserver) observeCatchingUp(p *process, m *raftpb.Message) {
	if m.GetType() != raftpb.MsgAppResp || m.GetVote() == 0 {
		return
	}
	status, next := p.node.Status(), m.GetRejectHint()+1
	if status.FirstIndex == next && next+uint64(p.node.Queues().Tail) <= status.LastIndex {
		s.w.probe(probeLaggardInherited)
	}
}

func (s *probeObserver) observeRejection(m *raftpb.Message) {
	switch {
	case !m.GetReject():
	case m.GetType() == raftpb.MsgPreVoteResp:
		s.w.probe(probePreVoteRefused)
	case m.GetType() == raftpb.MsgVoteResp:
		s.w.probe(probeVoteRefused)
	}
}

func (s *probeObserver) observeAppends(p *process, e *cluster.Effects) {
	waiting := countWithEntries(p.queued) + countWithEntries(p.writing)
	for i := range e.Appends {
		if e.Appends[i].Snapshot.Index != 0 && waiting+countWithEntries(e.Appends[:i]) > 0 {
			s.w.probe(probeSnapshotInFlight)
		}
		s.observeBatch(p, e.Appends[i].Entries)
	}
	if now := countWithEntries(e.Appends); now > 0 && waiting > 0 {
		s.w.probe(probeAppendsWaited)
	}
	if site := s.node(p); p.durable.recycled > site.recycled {
		site.recycled = p.durable.recycled
		s.w.probe(probeSegmentRecycled)
	}
}

// observeBatch records the entries of an append, if they are a leader's batch of writes.
func (s *probeObserver) observeBatch(p *process, entries []*raftpb.Entry) {
	if p.role.State != cluster.Leader || len(entries) == 0 || len(entries[0].GetData()) <= kv.BatchHeaderBytesMax {
		return
	}
	batches := &s.node(p).batches
	if batches[1] > p.node.Marks().Commit {
		s.w.probe(probeDeepPipeline)
	}
	*batches = [2]uint64{entries[len(entries)-1].GetIndex(), batches[0]}
}

func countWithEntries(appends []cluster.Append) (n int) {
	for i := range appends {
		if len(appends[i].Entries) > 0 {
			n++
		}
	}
	return n
}

// observeMembers records the coverage probes for a membership change at a process: a member was
// added, promoted or removed. The parameter now is the new membership.
func (s *probeObserver) observeMembers(p *process, now *cluster.Membership) {
	for _, m := range p.members.Members {
		after, ok := now.Find(m.ID)
		switch {
		case !ok && m.ID == p.number && p.role.State == cluster.Leader:
			s.w.probe(probeLeaderRemoved)
			fallthrough
		case !ok:
			s.w.probe(probeMemberRemoved)
		case m.Learner && !after.Learner:
			s.w.probe(probeMemberPromoted)
		}
	}
	if len(now.Members) > len(p.members.Members) {
		s.w.probe(probeMemberAdded)
	}
	for from, links := range s.w.network.cut[1:] {
		for to, faults := range links[1:] {
			if from != to && faults > 0 {
				s.w.probe(probeChangePartitioned)
				return
			}
		}
	}
}

// observeCompaction records a coverage probe if compacting p's log up to index drops entries that a
// member still needs.
func (s *probeObserver) observeCompaction(p *process, index uint64) {
	for _, m := range p.members.Members {
		if s.w.checks.view(s.w.process(m.ID)).last() < index {
			s.w.probe(probeCompactedPast)
			return
		}
	}
}

func (s *probeObserver) observeSnapshot(p *process) {
	site, m := s.node(p), p.node.Machine()
	overlaid := m.Frozen() && m.Stats().OverlayKeys > 0
	if overlaid && !site.overlaid {
		s.w.probe(probeApplyDuringSnapshot)
	}
	site.overlaid = overlaid
}

// observeCommit records the coverage probes that an entry reaches when it is committed for the
// first time. evicted is true if applying the entry evicted a client session.
func (s *probeObserver) observeCommit(p *process, e *logEntry, evicted bool) {
	if p.role.State == cluster.Leader && e.id.term < p.role.Term {
		s.w.probe(probeOlderTerm)
	}
	if e.entry.GetType() == raftpb.EntryConfChangeV2 {
		s.w.faults.trigger(p, plan.CommitsChange, 0)
	}
	if evicted {
		s.w.probe(probeEvicted)
	}
	rules := &s.w.checks.model.Settings
	if rules.KeptPastAge {
		s.w.probe(probeHistoryKeptPastAge)
	}
	if rules.CutForMemory {
		s.w.probe(probeHistoryCutForMemory)
	}
	if rules.KeptNewest {
		s.w.probe(probeNewestKept)
	}
	if s.memoryBytes != 0 && s.memoryBytes != rules.Limits.MemoryBytes {
		s.w.probe(probeBudgetChanged)
	}
	s.memoryBytes, rules.KeptPastAge, rules.CutForMemory, rules.KeptNewest =
		rules.Limits.MemoryBytes, false, false, false
}

// observeReply records the coverage probes that a node's reply to a request reaches.
func (s *probeObserver) observeReply(p *process, r *request, e *cluster.Reply) {
	switch {
	case r.kind == kindTransfer && e.Outcome == cluster.Done:
		s.w.probe(probeTransferDone)
	case r.kind == kindTransfer && e.Outcome == cluster.Unknown:
		s.w.probe(probeTransferFailed)
	case r.kind == kindRead && e.Outcome == cluster.Done:
		s.observeRead(p, r)
	case e.Outcome == cluster.Unknown:
		s.observeUnknown(p, e)
	case e.Outcome == cluster.Refused:
		s.observeRefusal(r, e.Reason)
	case r.kind == kindWrite:
		s.observeResult(r, &e.Result)
	}
}

func (s *probeObserver) observeRead(p *process, r *request) {
	leads := p.role.State == cluster.Leader
	switch {
	case !leads:
		s.w.probe(probeFollowerRead)
	case !s.w.plan.Node.LeaseReads || len(p.members.Members) < 2:
	case r.step == s.w.nodeSteps: // answered in the step that received it, so no peer was asked
		s.w.probe(probeLeaseRead)
	default:
		s.w.probe(probeReadWithoutLease)
	}
	if r.term < p.role.Term {
		s.w.probe(probeReadOverChange)
	}
}

func (s *probeObserver) observeUnknown(p *process, e *cluster.Reply) {
	if s.node(p).led && p.role.State != cluster.Leader {
		s.w.probe(probeLeaderLostUnknown)
	}
	switch e.Reason {
	case cluster.ReasonExpired:
		s.w.probe(probeExpired)
	case cluster.ReasonSnapshotSkipped:
		s.w.probe(probeSnapshotSkipped)
	}
}

func (s *probeObserver) observeRefusal(r *request, reason cluster.Reason) {
	switch reason {
	case cluster.ReasonSuperseded:
		s.w.probe(probeSuperseded)
	case cluster.ReasonOverloaded:
		s.w.probe(probeOverloaded)
	case cluster.ReasonDiskFull:
		s.w.probe(probeDiskLow)
	case cluster.ReasonDataFull:
		s.w.probe(probeDataFull)
	case cluster.ReasonBehind:
		s.w.probe(probeLearnerBehind)
	case cluster.ReasonQuorum:
		s.w.probe(probeRemovalRefused)
	case cluster.ReasonExpired:
		if r.kind == kindRead {
			s.w.probe(probeReadExpired)
		}
	}
}

func (s *probeObserver) observeResult(r *request, result *kv.Result) {
	switch {
	case result.Status == kv.ConditionFailed:
		s.w.probe(probeConditionFailed)
	case result.Status == kv.SessionExpired:
		s.w.probe(probeSessionExpired)
	case result.Replayed && r.command.Session != 0:
		s.w.probe(probeDeduplicated)
	}
}

// observeExit records a coverage probe if no process is running any more.
func (s *probeObserver) observeExit() {
	for _, p := range s.w.processes {
		if p.up {
			return
		}
	}
	s.w.probe(probeAllDown)
}
