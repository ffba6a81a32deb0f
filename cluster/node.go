package cluster

import (
	"fmt"

	"github.com/lockstepdb/lockstep/kv"
	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"
	"go.etcd.io/raft/v3/tracker"
)

// Node is one member of a cluster, as a pure value: events in, effects out. It is for one goroutine; only Machine may be
// read by others.
type Node struct {
	config  Config
	raw     *raft.RawNode
	log     *logCache
	machine *kv.Machine
	members Membership
	conf    *raftpb.ConfState // of the applied index

	// What raft last told through a Ready. commit <= the last index; applied (machine.Applied) <= commit.
	role               Role
	term, vote, commit uint64

	clock          clock
	appends        appendQueue
	applies        applyQueue
	proposals      proposalQueue
	reads          readQueue
	readiness      readiness
	leaderLease    leaderLease
	snapshots      snapshotState
	backups        backupState
	transfer       leaderTransfer
	offered        []uint64 // voters that were offered leadership since the disk hangs; at most hangOffersMax
	logTime        logTime
	memberVersions map[uint64]uint64 // of commands, which other nodes have said to apply; looked up, never walked
	memberMemory   map[uint64]uint64 // Config.MemoryBytes of other nodes; looked up, never walked

	timeoutNow *raftpb.Message // a MsgTimeoutNow that came while a change of members waited for the disk
	campaignAt uint64          // in ticks: when to campaign after the leader's process ended; 0: never

	memoryReports    memoryReports
	diskLow          bool
	gotHeartbeatResp bool              // an answer to a heartbeat, in this Step
	lostEntries      *LostEntriesError // found, and fatal once that is durable
	acks             ackTracker
	failed           error // set once, with Effects.Fatal
	effects          Effects
}

// New returns a node that continues from what its driver recovered. Committed entries behind the snapshot are applied by
// the first Steps. The error names what is wrong with the configuration or the recovered state.
func New(c Config, r Recovered) (*Node, error) {
	c = c.WithDefaults()
	if err := c.validate(); err != nil {
		return nil, err
	}
	if r.Machine == nil || r.Machine.Applied() != r.Snapshot.Index {
		return nil, fmt.Errorf("cluster: recovered machine does not hold the snapshot at %d", r.Snapshot.Index)
	}
	saved := r.Snapshot
	if err := r.bootstrap(); err != nil {
		return nil, err
	}
	log, err := newLogCache(&r)
	if err != nil {
		return nil, err
	}
	if !r.Membership.matches(log.confState) {
		return nil, fmt.Errorf("cluster: recovered configuration %v is not that of the %d recovered members", log.confState, len(r.Membership.Members))
	}
	log.snapshot = saved
	n := &Node{config: c, log: log, machine: r.Machine, members: r.Membership.clone(), conf: log.confState}
	n.term, n.vote, n.commit = log.hardState.Term, log.hardState.Vote, log.hardState.Commit
	n.appends.written = log.hardState
	n.applies.term, n.applies.ackedIndex = r.Snapshot.Term, r.Snapshot.Index
	n.proposals.next = 1
	n.memberMemory = map[uint64]uint64{c.ID: c.MemoryBytes}
	n.leaderLease.restartHoldOff = c.LeaseReads && r.Restarted
	n.leaderLease.driftMax = c.LeaseDriftNanos
	n.snapshots.since = newSnapshotTrigger(r.Snapshot.Index)
	n.role = Role{Term: n.term}
	n.machine.AnswerTxns(c.ID, c.Epoch)
	if n.raw, err = raft.NewRawNode(c.raftConfig(log, r.Snapshot.Index)); err != nil {
		return nil, fmt.Errorf("cluster: %w", err)
	}
	return n, nil
}

// Step takes events in order and returns what is to be done about them. Its work is bounded: see Effects.More.
// After Effects.Fatal every further Step returns the same error and nothing else.
func (n *Node) Step(events ...Event) Effects {
	if n.failed != nil {
		return Effects{Fatal: n.failed}
	}
	n.effects.reset()
	if n.applies.work = 0; n.proposals.deferLarge {
		n.applies.endStep(&n.config)
	}
	n.leaderLease.clockFresh, n.gotHeartbeatResp = false, false
	for i := range events {
		n.handle(&events[i])
	}
	n.processQueues()
	if n.lostEntries != nil {
		n.effects.Messages = n.effects.Messages[:0] // a vote or an acknowledgement would rest on entries that are gone
	}
	n.effects.Fatal = n.failed
	return n.effects
}

// handle dispatches one event.
func (n *Node) handle(e *Event) {
	switch e.Kind {
	case EventTick:
		n.onTick(e.Now, e.Wall)
	case EventReceive:
		n.onReceive(e.Message, e.Staged)
	case EventPersisted:
		n.onPersisted(e.ID)
	case EventPropose:
		n.onPropose(e.ID, e.Command)
	case EventRead, EventGet:
		n.onRead(e.ID, e.Kind == EventGet)
	case EventChangeMember:
		n.onChangeMember(e.ID, e.Change)
	case EventTransfer:
		n.onTransfer(e.ID, e.Peer)
	case EventSnapshotSaved:
		n.onSnapshotSaved(e.Index, e.Failed)
	case EventSnapshotSent:
		n.onSnapshotSent(e.Peer, e.Failed)
	case EventUnreachable:
		n.raw.ReportUnreachable(e.Peer)
		if e.Failed {
			n.onPeerExited(e.Peer)
		}
	case EventDiskReserve:
		n.diskLow = e.Failed
	case EventCancel:
		n.onCancel(e.ID)
	case EventSnapshotWanted:
		n.onSnapshotWanted(e.Index, e.Failed)
	case EventBackup:
		n.backups.wanted, n.backups.id = true, e.ID
	case EventBackupWritten:
		n.onBackupWritten()
	case EventSnapshotUnreadable:
		n.onSnapshotUnreadable(e.Index)
	case EventSnapshotInstalled:
		n.onSnapshotInstalled(e.Staged)
	case EventMemberVersion:
		n.onMemberVersion(e.Peer, e.Index)
	case EventMemberMemory:
		n.memberMemory[e.Peer] = e.Index
	default:
		panic(fmt.Sprintf("cluster: unknown event kind %d", e.Kind))
	}
}

// processQueues brings raft and the node's queues to rest, within the bound on applied bytes.
func (n *Node) processQueues() {
	n.cancelRequests()
	n.drainReady()
	n.handleTimeoutNow()
	if n.proposeLeaderCommand() {
		n.drainReady() // so that it counts among the appends in flight
	}
	proposed := n.propose() || n.proposeLeaseExpiry()
	if n.startReads() || proposed {
		n.drainReady()
	}
	n.dropStaged()
	n.releaseReads()
	n.confirmReady()
	n.startBackupOrSnapshot()
	n.trimLogCache()
	if !n.isInstalling() && n.machine.Maintain(n.config.MaintainSteps) || n.applies.hasWork() {
		n.effects.More = true
	}
}

// drainReady alternates between what raft has ready and applying it, until raft is at rest or the bound is reached.
func (n *Node) drainReady() {
	for n.failed == nil {
		if n.raw.HasReady() {
			n.onReady(n.raw.Ready())
			continue
		}
		if !n.applyNext() {
			return
		}
	}
}

// onReady sorts one Ready into the queues. Entries and hard state are in the messages to the local append thread.
func (n *Node) onReady(rd raft.Ready) {
	var late []*raftpb.Message
	for _, m := range rd.Messages {
		switch {
		case m.GetType() == raftpb.MsgStorageAppend: // not by the id that it is sent to, which an old log may have given to a member
			n.onStorageAppend(m)
		case m.GetType() == raftpb.MsgStorageApply:
			n.applies.push(m)
		case m.GetType() == raftpb.MsgVote, n.mustBeDurableFirst(m):
			late = append(late, m)
		default:
			n.onOutgoing(m)
		}
	}
	// Raft would let a candidate ask for votes while its own is being written, since it does not count that one before it is
	// durable. But the others' votes may suffice: it would lead a term that it forgets in a crash, and could lead the same
	// term again, with other entries under the same index and term.
	n.respondAfterAppends(late)
	if rd.SoftState != nil || n.term != n.role.Term {
		n.onRole(rd.SoftState)
	}
	for _, rs := range rd.ReadStates {
		n.onReadState(rs)
	}
}

// onOutgoing passes a message on that may leave at once.
func (n *Node) onOutgoing(m *raftpb.Message) {
	if m.GetType() == raftpb.MsgSnap {
		n.noteLaggard(m.GetTo())
	}
	n.shortenProbe(m)
	if m.GetType() == raftpb.MsgPreVote && !n.canLead() || n.canSkipCommitNotice(m) {
		return
	}
	if m.GetType() == raftpb.MsgHeartbeatResp {
		if n.isInstalling() {
			m.Reject = new(true)
		}
		n.acks.requestLogCheck(m)
		n.reportMemory(m)
	}
	n.effects.Messages = append(n.effects.Messages, m)
}

// canLead says whether this node would answer writes if it led. If not, it does not campaign: its log may be the longest, but then the others wait
// for it. It still votes.
func (n *Node) canLead() bool { return !n.isDiskHung() && !n.isInstalling() }

// canSkipCommitNotice says whether a message can be left out since it carries only a commit index. Entries are on their way to the peer then, and
// the next message carries the index too. After an answer to a heartbeat the same message may be raft's question whether entries were lost: it is sent.
func (n *Node) canSkipCommitNotice(m *raftpb.Message) (spared bool) {
	if m.GetType() != raftpb.MsgApp || len(m.GetEntries()) > 0 || m.GetIndex() <= m.GetCommit() || n.gotHeartbeatResp {
		return false
	}
	if n.proposals.confChangeTerm == n.term {
		return false // who does not know that a member is gone would need its vote, if this leader ended now
	}
	n.raw.WithProgress(func(id uint64, _ raft.ProgressType, pr tracker.Progress) {
		spared = spared || id == m.GetTo() && pr.State == tracker.StateReplicate
	})
	return spared
}

// onRole follows a change of term, leader or state.
func (n *Node) onRole(soft *raft.SoftState) {
	next := Role{State: n.role.State, Term: n.term, Leader: n.role.Leader}
	if soft != nil {
		next.State, next.Leader = stateOf(soft.RaftState), soft.Lead
	}
	if next.State == Follower || next.State == Learner {
		next.State = Follower
		if n.isLearner(n.config.ID) {
			next.State = Learner
		}
	}
	if next == n.role {
		return
	}
	if next.Term != n.role.Term {
		n.campaignAt = 0 // another candidate has begun, and may have this node's vote
	}
	led := n.role.State == Leader
	n.role = next
	n.effects.Role = &Role{State: next.State, Term: next.Term, Leader: next.Leader}
	if led && next.State != Leader {
		n.onLostLeadership()
	}
	n.leaderLease.invalidate()
	n.restartReads()
	n.settleTransfer()
}

// onLostLeadership refuses what never got into an entry. What did stays pending: the next leader may commit it.
func (n *Node) onLostLeadership() {
	n.refuseQueued(n.notLeaderReason())
	n.snapshots.laggards, n.snapshots.installers = nil, nil
}

func stateOf(s raft.StateType) State {
	switch s {
	case raft.StateLeader:
		return Leader
	case raft.StateCandidate:
		return Candidate
	case raft.StatePreCandidate:
		return PreCandidate
	default:
		return Follower
	}
}

// onReceive takes a peer's message. What no peer of this version would send is dropped, since raft panics on some of it.
func (n *Node) onReceive(m *raftpb.Message, staged *Staged) {
	if !isValidMessage(m, n.config.ID) || n.lostEntries != nil {
		return
	}
	take := true
	switch m.GetType() {
	case raftpb.MsgVote, raftpb.MsgPreVote:
		take = n.leaderLease.mayVote(m, n.clock.ticks)
	case raftpb.MsgTimeoutNow:
		take = !n.leaderLease.restartHoldOff && n.canLead()
		if take && n.applies.blocked {
			take, n.timeoutNow = false, m
		}
	case raftpb.MsgHeartbeat:
		if take = m.GetCommit() <= n.log.last(); take {
			n.onHeartbeat(m)
			m = n.clampCommit(m)
		} else {
			n.onCommitBeyondLog(m.GetCommit())
		}
	case raftpb.MsgApp:
		take = len(m.GetEntries()) == 0 || n.canAcceptEntries()
	case raftpb.MsgAppResp:
		take = !n.isRejectionOfMatch(m)
	case raftpb.MsgHeartbeatResp:
		n.gotHeartbeatResp = true
		n.noteInstaller(m)
		n.noteMemory(m)
		n.onLogCheckRequest(m)
	case raftpb.MsgReadIndex:
		take = n.canAnswerReadIndex()
	case raftpb.MsgSnap:
		take = n.stageSnapshot(m, staged)
	}
	if take {
		n.stepRaft(m)
	}
}

// canAnswerReadIndex says whether raft may see a peer's question now. A follower would pass it on in the peer's name, and a
// single voter would answer at once, also before it applied an entry of its own term. The peer asks again.
func (n *Node) canAnswerReadIndex() bool {
	status := n.raw.BasicStatus()
	if status.RaftState != raft.StateLeader {
		return false
	}
	return len(n.conf.GetVoters()) > 1 || n.applies.term == status.HardState.GetTerm()
}

// stepRaft gives raft a message. The errors that Step knows (a proposal that was dropped, an answer from a node that
// is no peer any more) are of no consequence for messages.
func (n *Node) stepRaft(m *raftpb.Message) {
	_ = n.raw.Step(m)
}

// fail stops the node for good.
func (n *Node) fail(err error) {
	if n.failed == nil {
		n.failed = err
	}
}

// reply answers a request.
func (n *Node) reply(r Reply) { n.effects.Replies = append(n.effects.Replies, r) }

// refuse answers that nothing happened and nothing will.
func (n *Node) refuse(id uint64, reason Reason) {
	n.reply(Reply{ID: id, Outcome: Refused, Reason: reason, Leader: n.role.Leader})
}

// notLeaderReason says why this node cannot propose.
func (n *Node) notLeaderReason() Reason {
	if n.role.Leader == 0 {
		return ReasonNoLeader
	}
	return ReasonNotLeader
}

// Machine is the serving state machine, safe for concurrent readers. It changes with Effects.Machine.
func (n *Node) Machine() *kv.Machine { return n.machine }

// reset keeps the slices' arrays: effects are valid until the next Step only.
func (e *Effects) reset() {
	clear(e.Appends)
	clear(e.Messages)
	*e = Effects{Appends: e.Appends[:0], Messages: e.Messages[:0], Replies: e.Replies[:0]}
}
