package sim

import (
	"slices"

	"github.com/lockstepdb/lockstep/cluster"
	"go.etcd.io/raft/v3/raftpb"
	"google.golang.org/protobuf/proto"
)

// conduct checks rules that each node can keep by what it knows itself. Breaking one seldom does harm at once: others have to err at the same time, or the next
// election heals it. So it is judged by the act, not by what comes of it.
type conduct struct {
	w     *World
	nodes []bearing // by process number-1
}

// bearing is what a node knows that the rules speak of. Its time is in its own ticks.
type bearing struct {
	last, ticks int64 // the time of the last tick, and their number
	hears       int64 // when it last heard the leader of its term
	heard       []int64
	ledSince    int64
	asked       []uint64 // the highest term in which each peer asked for a vote that the node was free to give
	commit      uint64   // before this step
	disk        int64    // when its disk last answered, or owed nothing
	promised    int64    // when it last answered a heartbeat on which a lease may rest
	silent      bool     // it gives no vote at first: it may have answered one before it restarted
	tenure      tenure
	applied     uint64 // and since when, while there is more to apply
	appliedAt   int64
	compared    uint64 // the highest index up to which a leader has sent this process its log
	// In nanoseconds of its own clock: the latest time that it has seen, and that of its election plus what its batches have added to the log's time.
	now, logTime int64
}

func (c *conduct) init(w *World) { c.w, c.nodes = w, make([]bearing, w.plan.Nodes+w.plan.Spares) }

// started begins a life.
func (c *conduct) started(p *process, r *cluster.Recovered) {
	n := len(c.w.processes) + 1
	c.nodes[p.number-1] = bearing{last: -1, hears: -never, heard: slices.Repeat([]int64{-never}, n), asked: make([]uint64, n), commit: p.node.Marks().Commit,
		promised: -never, silent: r.Restarted && c.w.plan.Node.LeaseReads, tenure: tenure{answered: slices.Repeat([]int64{-never}, n)}}
}

// hangElections is after how many election timeouts without an answer of its disk a leader may resign on purpose, as package cluster has it.
const hangElections = 3

// never is longer ago than any number of ticks that counts.
const never = 1 << 40

// stepped judges a node's step. The process still has the role and the members from before.
func (c *conduct) stepped(p *process, events []cluster.Event, e *cluster.Effects) {
	b, elections := &c.nodes[p.number-1], int64(c.w.plan.Node.ElectionTicks)
	if b.last < 0 {
		b.last = events[0].Now // the first step counts no tick
	}
	if missed := (events[0].Now - b.last) / int64(c.w.plan.Node.Tick); missed > 0 {
		b.last += missed * int64(c.w.plan.Node.Tick)
		b.ticks++
		if p.role.State == cluster.Leader && !e.More {
			c.counts(p)
		}
		marks := p.node.Marks()
		c.applies(p, b, &marks, 2*elections)
	}
	if !p.busy() || slices.ContainsFunc(events, func(e cluster.Event) bool { return e.Kind == cluster.EventPersisted }) {
		b.disk = b.ticks
	}
	b.now = max(b.now, events[0].Now)
	if e.Role != nil && e.Role.State == cluster.Leader {
		b.logTime = b.now
	}
	c.requests(p, b, events)
	for _, m := range e.Messages {
		switch m.GetType() {
		case raftpb.MsgPreVote:
			if since := b.ticks - b.hears; since < elections {
				c.w.fail("patience", "n%d campaigns %d ticks after it heard its leader; at least %d", p.number, since, elections)
			}
			if i := c.change(p, b.commit); i != 0 {
				c.w.fail("members", "n%d campaigns, and has not applied the change of members at %d, which it knows to be committed", p.number, i)
			}
		case raftpb.MsgVoteResp, raftpb.MsgPreVoteResp:
			if !m.GetReject() && m.GetTerm() > b.asked[m.GetTo()] {
				c.w.fail("patience", "n%d gives n%d its vote for term %d, and hears a leader", p.number, m.GetTo(), m.GetTerm())
			}
		case raftpb.MsgTimeoutNow:
			c.successor(p, m.GetTo())
		}
	}
	if r := e.Role; r != nil && r.State != cluster.Leader && r.Term == p.role.Term && p.role.State == cluster.Leader && e.Members == nil && b.ticks-b.disk < hangElections*elections {
		if heard, voters := c.hearing(p, b, elections); 2*heard > voters {
			c.w.fail("patience", "n%d resigns, though it has heard %d of %d voters within %d ticks", p.number, heard, voters, elections)
		}
	}
	c.answers(p, b, events, e)
	c.lease(p, b, events, e)
	c.listen(p, b, events)
	c.leads(p, b, e, 4*elections)
	commit := p.node.Marks().Commit
	c.follows(p, b, events, commit)
	b.commit = commit
}

// follows checks that a follower commits only entries that it has compared with a leader's since it started. What it acknowledged before is no proof:
// a disk that loses its last writes brings back the entries that they replaced.
func (c *conduct) follows(p *process, b *bearing, events []cluster.Event, commit uint64) {
	for i := range events {
		switch m := events[i].Message; {
		case events[i].Kind != cluster.EventReceive, m.GetTerm() < p.role.Term:
		case m.GetType() == raftpb.MsgApp:
			b.compared = max(b.compared, m.GetIndex()+uint64(len(m.GetEntries())))
		case m.GetType() == raftpb.MsgSnap:
			b.compared = max(b.compared, m.GetSnapshot().GetMetadata().GetIndex())
		}
	}
	if p.role.State != cluster.Leader && commit > max(b.commit, b.compared) {
		c.w.fail("commit", "n%d commits entry %d, and has compared its log with a leader's only up to %d since it started", p.number, commit, b.compared)
	}
}

// addsTime checks that the batches of a leader add no more to the log's time than has passed since its election: earlier leaders may have counted the
// rest. A lease would end early only if its holder's keep-alives were late at that moment.
func (c *conduct) addsTime(p *process, term, millis uint64) {
	if p.role.State != cluster.Leader || p.role.Term != term {
		return
	}
	b := &c.nodes[p.number-1]
	b.logTime += int64(millis) * 1_000_000
	if ahead := b.logTime - max(b.now, p.clock.now(c.w.now)); ahead > 0 {
		c.w.fail("lease", "n%d has added %.3f s more to the log's time than has passed since its election", p.number, float64(ahead)/1e9)
	}
}

// requests notes for whom the node may vote: who hears its leader ignores a campaign, unless the leader wanted it.
func (c *conduct) requests(p *process, b *bearing, events []cluster.Event) {
	free := p.role.Leader == 0 || b.ticks-b.hears >= int64(c.w.plan.Node.ElectionTicks)
	for i := range events {
		m := events[i].Message
		switch {
		case events[i].Kind != cluster.EventReceive:
			free = free || ended(events[i])
		case m.GetType() == raftpb.MsgHeartbeat && m.GetTerm() >= p.role.Term && m.GetCommit() <= p.told.Last:
			b.promised = b.ticks
			free = free || m.GetTerm() > p.role.Term
		case m.GetType() == raftpb.MsgTimeoutNow:
			free = true // it campaigns, and may then vote for who does so in a later term
		case (m.GetType() == raftpb.MsgVote || m.GetType() == raftpb.MsgPreVote) && c.waits(b, m):
		case m.GetType() != raftpb.MsgVote && m.GetType() != raftpb.MsgPreVote:
			free = free || m.GetTerm() > p.role.Term // it has no leader then
		case free || m.GetTerm() <= p.role.Term || len(m.GetContext()) > 0:
			free = free || len(m.GetContext()) > 0
			b.asked[m.GetFrom()] = max(b.asked[m.GetFrom()], m.GetTerm())
		}
	}
}

// waits says whether a node must not vote yet, whoever leads: with lease reads a heartbeat that it answered keeps it from that, also if it has heard of a later
// term since, or has restarted.
func (c *conduct) waits(b *bearing, m *raftpb.Message) bool {
	elections := int64(c.w.plan.Node.ElectionTicks)
	return c.w.plan.Node.LeaseReads && (b.silent && b.ticks < elections || b.ticks-b.promised < elections && len(m.GetContext()) == 0)
}

// ended says that a process has ended, as a closed port tells: who followed it need not wait for its silence.
func ended(e cluster.Event) bool { return e.Kind == cluster.EventUnreachable && e.Failed }

// listen notes from whom the node heard.
func (c *conduct) listen(p *process, b *bearing, events []cluster.Event) {
	term := p.node.Marks().Term
	defer func(hears bool) {
		if !hears {
			b.hears = -never
		}
	}(!slices.ContainsFunc(events, ended))
	for i := range events {
		if events[i].Kind != cluster.EventReceive {
			continue
		}
		switch m := events[i].Message; m.GetType() {
		case raftpb.MsgHeartbeat:
			if m.GetTerm() == term {
				b.hears = b.ticks
			}
		case raftpb.MsgAppResp, raftpb.MsgHeartbeatResp:
			// A refusal that comes after the acknowledgement of the same entries is dropped before raft hears of it.
			if m.GetTerm() == term && !(m.GetReject() && m.GetType() == raftpb.MsgAppResp) {
				b.heard[m.GetFrom()] = b.ticks
			}
		}
	}
}

// leads checks that a leader which hears no quorum resigns, and that it makes one change of members at a time.
func (c *conduct) leads(p *process, b *bearing, e *cluster.Effects, most int64) {
	if e.Role != nil || e.Members != nil || p.role.State != cluster.Leader {
		b.ledSince = b.ticks
		return
	}
	for i := range e.Appends {
		for _, entry := range e.Appends[i].Entries {
			if entry.GetType() != raftpb.EntryConfChangeV2 {
				if len(entry.GetData()) > 0 {
					c.addsBehind(p, entry.GetIndex())
				}
				continue
			}
			if c.removes(p, entry, p.number) {
				c.w.fail("members", "n%d leads, and proposes its own removal at %d: who is left may need its vote", p.number, entry.GetIndex())
			}
			if first := c.change(p, entry.GetIndex()-1); first != 0 {
				c.w.fail("members", "n%d changes the members at %d, and has not applied the change at %d", p.number, entry.GetIndex(), first)
			}
		}
	}
	if b.ticks-b.ledSince < most {
		return
	}
	if heard, voters := c.hearing(p, b, most); 2*heard <= voters {
		c.w.fail("patience", "n%d leads, and has heard %d of %d voters within %d ticks", p.number, heard, voters, most)
	}
}

// hearing counts the voters that a leader has heard within so many ticks, itself included.
func (c *conduct) hearing(p *process, b *bearing, within int64) (heard, voters int) {
	for i := range p.members.Members {
		m := &p.members.Members[i]
		if m.Learner {
			continue
		}
		voters++
		if m.ID == p.number || b.ticks-b.heard[m.ID] < within {
			heard++
		}
	}
	return heard, voters
}

// change is the first change of members up to an index that a node has not applied; 0: none.
func (c *conduct) change(p *process, last uint64) uint64 {
	v := c.w.checks.view(p)
	for i := p.node.Marks().Applied + 1; i <= last; i++ {
		if e := v.at(i); e != nil && e.entry.GetType() == raftpb.EntryConfChangeV2 {
			return i
		}
	}
	return 0
}

// lastChange is the last change of members between two indexes; 0: none.
func (c *conduct) lastChange(p *process, before, last uint64) uint64 {
	v := c.w.checks.view(p)
	for i := last; i > before; i-- {
		if e := v.at(i); e != nil && e.entry.GetType() == raftpb.EntryConfChangeV2 {
			return i
		}
	}
	return 0
}

// removes says whether an entry removes a member.
func (c *conduct) removes(p *process, e *raftpb.Entry, member uint64) bool {
	var change raftpb.ConfChangeV2
	if err := proto.Unmarshal(e.GetData(), &change); err != nil {
		c.w.fail("codec", "the change of members at %d, which n%d appends, does not decode: %v", e.GetIndex(), p.number, err)
		return false
	}
	return slices.ContainsFunc(change.GetChanges(), func(s *raftpb.ConfChangeSingle) bool {
		return s.GetType() == raftpb.ConfChangeRemoveNode && s.GetNodeId() == member
	})
}

// addsBehind checks that a leader adds nothing to the log behind its own removal: its log would be the longer one, and it gives nobody its vote any more.
// The same holds for any one of an even number of voters, whose vote the others need until they know that it is removed.
func (c *conduct) addsBehind(p *process, index uint64) {
	i := c.change(p, index-1)
	if i == 0 {
		return
	}
	change := c.w.checks.view(p).at(i).entry
	if c.removes(p, change, p.number) {
		c.w.fail("members", "n%d adds entry %d to the log behind its own removal at %d", p.number, index, i)
	}
	count := voters(&p.members)
	for _, m := range p.members.Members {
		if count%2 == 0 && !m.Learner && c.removes(p, change, m.ID) {
			c.w.fail("members", "n%d adds entry %d to the log before it has applied the removal of n%d, one of %d voters, at %d", p.number, index, m.ID, count, i)
		}
	}
}

// voters counts the members that are no learners.
func voters(m *cluster.Membership) (count int) {
	for i := range m.Members {
		if !m.Members[i].Learner {
			count++
		}
	}
	return count
}

// applies checks that a node gets on with what is committed once its disk has it.
func (c *conduct) applies(p *process, b *bearing, m *cluster.Marks, most int64) {
	inParts := p.machine.Applying() && p.replica.More() // a key in each step, and steps may be a tick apart
	if inParts || m.Applied != b.applied || m.Applied == m.Commit || p.node.Queues().Appends > 0 || p.machine.Released() {
		b.applied, b.appliedAt = m.Applied, b.ticks
	}
	if b.ticks-b.appliedAt > most {
		c.w.fail("applied", "n%d has applied %d, and nothing keeps it from applying up to %d", p.number, m.Applied, m.Commit)
	}
}

// successor checks that leadership is offered to who has all entries: another one can't be elected, and nobody leads meanwhile.
func (c *conduct) successor(p *process, to uint64) {
	q := c.w.process(to)
	if member, _ := p.members.Find(to); member.Instance != q.instance {
		return // it has lost the directory whose log the leader knows, and is turned away
	}
	own, other := c.w.checks.view(p), c.w.checks.view(q)
	last := own.last()
	if chain, ok := c.w.checks.chainAt(other, last); q.up && q.forgot == nil && (!ok || chain != own.entries[len(own.entries)-1].chain) {
		c.w.fail("transfer", "n%d offers leadership to n%d, which lacks entry %d", p.number, to, last)
	}
}

// counts checks that a leader commits what a quorum has acknowledged, as far as it is of its own term. Later entries would bring it along, but there may be none.
func (c *conduct) counts(p *process) {
	s := p.node.Marks()
	if c.w.checks.view(p).last() <= s.Commit {
		return // there is nothing that it could commit
	}
	status := p.node.Status()
	if status.Role.State != cluster.Leader {
		return
	}
	var acknowledged []uint64
	for _, m := range status.Membership.Members {
		if m.ID == p.number && !m.Learner {
			acknowledged = append(acknowledged, s.Last)
		}
	}
	for _, peer := range status.Peers {
		if !peer.Learner {
			acknowledged = append(acknowledged, peer.Match)
		}
	}
	c.count(p, acknowledged, &s)
}

func (c *conduct) count(p *process, acknowledged []uint64, s *cluster.Marks) {
	if len(acknowledged) == 0 {
		return
	}
	slices.Sort(acknowledged)
	index := acknowledged[(len(acknowledged)-1)/2]
	if e := c.w.checks.view(p).at(index); index > s.Commit && e != nil && e.mark.term == s.Term {
		c.w.fail("commit", "n%d leads, and does not commit entry %d, which a quorum has acknowledged: it stops at %d", p.number, index, s.Commit)
	}
}
