package sim

import (
	"fmt"
	"testing"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/internal/testutil/short"
	"github.com/lockstepdb/lockstep/kv"
	"github.com/stretchr/testify/require"
	"go.etcd.io/raft/v3/raftpb"
	"google.golang.org/protobuf/proto"
)

func message(kind raftpb.MessageType, from, to, term, index uint64, entries ...*raftpb.Entry) *raftpb.Message {
	return &raftpb.Message{Type: kind.Enum(), From: &from, To: &to, Term: &term, Index: &index, Entries: entries}
}

func received(m *raftpb.Message) cluster.Event {
	return cluster.Event{Kind: cluster.EventReceive, Message: m}
}

// Each rule of protocolChecker and efficiencyChecker is given a violation, in a quiescent cluster.
func TestEveryRuleCanBeBroken(t *testing.T) {
	change := func(index, term uint64) *raftpb.Entry {
		e := entry(index, term)
		e.Type = raftpb.EntryConfChangeV2.Enum()
		return e
	}
	for _, c := range []struct {
		kind, says string
		// show commits the violation. l is the leader, f a follower, and last their log position.
		show func(w *World, l, f *process, last cluster.Marks)
	}{
		{"patience", "campaigns", func(w *World, l, f *process, last cluster.Marks) {
			w.stepWithMessage(f, message(raftpb.MsgPreVote, f.number, l.number, last.Term+1, last.Last))
		}},
		{"patience", "gives", func(w *World, l, f *process, last cluster.Marks) {
			w.stepWithMessage(f, message(raftpb.MsgPreVoteResp, f.number, 5, last.Term+1, 0),
				received(message(raftpb.MsgPreVote, 5, f.number, last.Term+1, last.Last)))
		}},
		{"patience", "stays leader", func(w *World, l, f *process, last cluster.Marks) {
			w.protocol.nodes[l.number-1].ticks += 1000
			w.stepWithMessage(l, nil)
		}},
		{"patience", "resigns", func(w *World, l, f *process, last cluster.Marks) {
			w.protocol.checkStep(l, []cluster.Event{{}}, &cluster.Effects{Role: &cluster.Role{Term: last.Term}})
		}},
		{"members", "campaigns", func(w *World, l, f *process, last cluster.Marks) {
			w.checks.recordAppend(f, w.checks.view(f), appendOf(change(last.Last+1, last.Term)))
			b := &w.protocol.nodes[f.number-1]
			b.commit, b.leaderHeardAt = last.Last+1, -never
			w.stepWithMessage(f, message(raftpb.MsgPreVote, f.number, l.number, last.Term+1, last.Last))
		}},
		{"members", "appends a membership change", func(w *World, l, f *process, last cluster.Marks) {
			a := appendOf(change(last.Last+1, last.Term), change(last.Last+2, last.Term))
			w.checks.recordAppend(l, w.checks.view(l), a)
			w.protocol.checkStep(l, []cluster.Event{{}}, &cluster.Effects{Appends: []cluster.Append{*a}})
		}},
		{"members", "own removal", func(w *World, l, f *process, last cluster.Marks) {
			a := appendOf(removal(t, last.Last+1, last.Term, l.number))
			w.checks.recordAppend(l, w.checks.view(l), a)
			w.protocol.checkStep(l, []cluster.Event{{}}, &cluster.Effects{Appends: []cluster.Append{*a}})
		}},
		{"members", "after its own removal", func(w *World, l, f *process, last cluster.Marks) {
			w.checks.recordAppend(l, w.checks.view(l), appendOf(removal(t, last.Last+1, last.Term-1, l.number)))
			e := entry(last.Last+2, last.Term)
			e.Data = []byte("a batch")
			a := appendOf(e)
			w.checks.recordAppend(l, w.checks.view(l), a)
			w.protocol.checkStep(l, []cluster.Event{{}}, &cluster.Effects{Appends: []cluster.Append{*a}})
		}},
		// The node has forgotten its leader, but is still bound by the heartbeat that it answered.
		{"patience", "gives", func(w *World, l, f *process, last cluster.Marks) {
			w.plan.Node.LeaseReads = true
			w.protocol.nodes[f.number-1].heartbeatAckedAt = w.protocol.nodes[f.number-1].ticks
			f.role.Leader = 0
			w.stepWithMessage(f, message(raftpb.MsgVoteResp, f.number, 5, last.Term+1, 0),
				received(message(raftpb.MsgVote, 5, f.number, last.Term+1, last.Last)))
		}},
		{"vote", "more up to date", func(w *World, l, f *process, last cluster.Marks) {
			f.role.Leader, w.protocol.nodes[f.number-1].heartbeatAckedAt = 0, -never
			w.plan.Node.LeaseReads = false
			request := message(raftpb.MsgVote, 5, f.number, last.Term+1, last.Last-1)
			request.LogTerm = &last.Term
			w.stepWithMessage(f, message(raftpb.MsgVoteResp, f.number, 5, last.Term+1, 0), received(request))
		}},
		{"log", "in its memory", func(w *World, l, f *process, last cluster.Marks) {
			last.Last++
			w.checks.checkStepDurable(f, w.checks.view(f), &cluster.Effects{}, &last)
		}},
		{"lease", "promised", func(w *World, l, f *process, last cluster.Marks) {
			w.plan.Node.LeaseReads = true
			// As if the leadership had just begun, and no peer had responded.
			w.protocol.nodes[l.number-1].lease.until = -1
			w.stepWithMessage(l, nil)
		}},
		{"lease", "after its leader lease expired", func(w *World, l, f *process, last cluster.Marks) {
			w.protocol.checkLeaseRead(l, &leaseState{until: 2}, 1)
			require.Nil(t, w.failure)
			l.clock.frozenNanos = 1e9
			w.protocol.checkLeaseRead(l, &leaseState{until: 2}, 1)
		}},
		{"lease", "since its election", func(w *World, l, f *process, last cluster.Marks) {
			w.protocol.checkLogTime(l, last.Term, uint64(w.now/1e6))
		}},
		{"commit", "has matched", func(w *World, l, f *process, last cluster.Marks) {
			w.protocol.checkFollowerCommit(f, &w.protocol.nodes[f.number-1], nil, last.Last+1)
		}},
		{"members", "one of 2 voters", func(w *World, l, f *process, last cluster.Marks) {
			w.checks.recordAppend(l, w.checks.view(l), appendOf(removal(t, last.Last+1, last.Term, f.number)))
			w.protocol.checkAppendAfterRemoval(l, last.Last+2)
			require.Nil(t, w.failure, "of five voters")
			l.members.Members = []cluster.Member{l.member(), f.member()}
			w.protocol.checkAppendAfterRemoval(l, last.Last+2)
		}},
		{"term", "stays", func(w *World, l, f *process, last cluster.Marks) {
			w.stepWithMessage(l, nil, received(message(raftpb.MsgHeartbeatResp, f.number, l.number, last.Term+1, 0)))
		}},
		{"term", "does not answer", func(w *World, l, f *process, last cluster.Marks) {
			w.stepWithMessage(f, nil, received(message(raftpb.MsgHeartbeat, l.number, f.number, last.Term-1, 0)))
		}},
		{"term", "campaign", func(w *World, l, f *process, last cluster.Marks) {
			w.stepWithMessage(f, nil, received(message(raftpb.MsgPreVote, l.number, f.number, last.Term-1, 0)))
		}},
		{"durability", "acknowledges", func(w *World, l, f *process, last cluster.Marks) {
			w.checks.recordAppend(f, w.checks.view(f), appendOf(entry(last.Last+1, last.Term)))
			w.checkMessageDurable(f, message(raftpb.MsgAppResp, f.number, l.number, last.Term, last.Last+1))
		}},
		{"durability", "votes", func(w *World, l, f *process, last cluster.Marks) {
			w.checkMessageDurable(f, message(raftpb.MsgVoteResp, f.number, l.number, last.Term+1, 0))
		}},
		{"durability", "as durable", func(w *World, l, f *process, last cluster.Marks) {
			f.durable.entries, f.durable.snapshotIndex = nil, 0
			w.checkMessageDurable(f, nil)
		}},
		{"vote", "both", func(w *World, l, f *process, last cluster.Marks) {
			for _, to := range []uint64{4, 5} {
				w.checks.recordPromise(w.checks.view(f),
					message(raftpb.MsgVoteResp, f.number, to, last.Term+1, 0), last.Term+1)
			}
		}},
		{"snapshot", "that the log covers", func(w *World, l, f *process, last cluster.Marks) {
			w.checks.checkSnapshotInstall(f, w.checks.view(f), cluster.SnapshotMark{Index: last.Last, Term: last.Term})
		}},
		{"disk", "continues", func(w *World, l, f *process, last cluster.Marks) {
			f.disk.powerLost = true
			require.Error(t, f.store.Seal())
			f.checkStoreHealthy()
		}},
		{"bounds", "received snapshots", func(w *World, l, f *process, last cluster.Marks) {
			require.True(t, f.store.Hold(cluster.SnapshotMark{Index: last.Last, Term: last.Term}))
			w.checks.checkDiskUsage(f)
		}},
		{"snapshot", "still waits", func(w *World, l, f *process, last cluster.Marks) {
			mark := cluster.SnapshotMark{Index: last.Last, Term: last.Term}
			_, err := f.store.CreateSnapshot(mark)
			require.NoError(t, err)
			f.checkSnapshotAborted(mark, errTransferBroken)
		}},
		{"transfer", "lacks", func(w *World, l, f *process, last cluster.Marks) {
			w.checks.recordAppend(l, w.checks.view(l), appendOf(entry(last.Last+1, last.Term)))
			w.stepWithMessage(l, message(raftpb.MsgTimeoutNow, l.number, f.number, last.Term, 0))
		}},
		{"economy", "again", func(w *World, l, f *process, last cluster.Marks) {
			m := message(raftpb.MsgApp, l.number, f.number, last.Term, last.Last, entry(last.Last+1, last.Term))
			w.stepWithMessage(l, nil, received(message(raftpb.MsgAppResp, f.number, l.number, last.Term, last.Last)))
			w.nodeSteps++
			w.stepWithMessage(l, m)
			require.Nil(t, w.failure)
			w.stepWithMessage(l, m)
		}},
		{"log", "has its place", func(w *World, l, f *process, last cluster.Marks) {
			w.stepWithMessage(l, message(raftpb.MsgApp, l.number, f.number, last.Term, last.Last,
				entry(last.Last+2, last.Term)))
		}},
		{"economy", "part", func(w *World, l, f *process, last cluster.Marks) {
			for i := range uint64(2000) {
				m := message(raftpb.MsgAppResp, f.number, l.number, last.Term, 2000-i)
				m.Reject = new(true)
				w.stepWithMessage(l, message(raftpb.MsgApp, l.number, f.number, last.Term, 2000-i))
				w.stepWithMessage(l, nil, received(m))
			}
		}},
		{"economy", "snapshot", func(w *World, l, f *process, last cluster.Marks) {
			w.stepWithMessage(l, message(raftpb.MsgSnap, l.number, f.number, last.Term, 0))
		}},
		{"economy", "syncs its log only", func(w *World, l, f *process, last cluster.Marks) {
			state := cluster.HardState{Term: last.Term + 1, Commit: last.Commit - 1}
			w.efficiency.checkLogWrites(f, []cluster.Append{{HardState: state}})
			require.Nil(t, w.failure)
			state.Commit++
			w.efficiency.checkLogWrites(f, []cluster.Append{{HardState: state}})
		}},
		{"economy", "after its last one", func(w *World, l, f *process, last cluster.Marks) {
			w.efficiency.disks[f.number] = diskWork{snapshotIndex: last.Applied - 1}
			frozen := f.node.Machine().Freeze(kv.Meta{Index: last.Applied, Term: last.Term})
			w.efficiency.checkSnapshotDue(f, nil, &cluster.Effects{Snapshot: frozen})
		}},
		// An address in the message would make the seed's second run differ from its first.
		{"forward", "Txn:{Revision:7}", func(w *World, l, f *process, last cluster.Marks) {
			c := &forwardConn{from: f, to: l, requests: map[uint64]*forwardedRequest{1: {}}}
			c.checkReply(&cluster.Reply{ID: 1, Txn: &kv.TxnResponse{Revision: 7}})
		}},
		{"answer", "answers wrongly: ", func(w *World, l, f *process, last cluster.Marks) {
			w.checks.checkReply(l, &request{command: *put("never proposed", "")}, &cluster.Reply{Outcome: cluster.Done})
		}},
		{"economy", "question", func(w *World, l, f *process, last cluster.Marks) {
			question := &raftpb.Entry{Data: []byte("a question")}
			answer := message(raftpb.MsgReadIndexResp, l.number, f.number, last.Term, 0, question)
			w.stepWithMessage(l, answer, received(message(raftpb.MsgReadIndex, f.number, l.number, 0, 0, question)))
			require.Nil(t, w.failure)
			w.stepWithMessage(l, answer)
		}},
		{"read", "committed before the request", func(w *World, l, f *process, last cluster.Marks) {
			context := &raftpb.Entry{Data: []byte("a context")}
			request := message(raftpb.MsgReadIndex, f.number, l.number, 0, 0, context)
			response := message(raftpb.MsgReadIndexResp, l.number, f.number, last.Term, 0, context)
			response.Index = new(w.checks.commitIndex())
			w.checks.checkReadIndexMessages(l, []*raftpb.Message{request, response})
			require.Nil(t, w.failure)
			*response.Index--
			w.checks.checkReadIndexMessages(l, []*raftpb.Message{response})
		}},
		{"service", "no node has taken", func(w *World, l, f *process, last cluster.Marks) {
			w.healed, l.role.State, w.availability.stalledSince = false, cluster.Follower, -1e12
			onAvailabilityCheck(w, nil)
		}},
		{"service", "has applied", func(w *World, l, f *process, last cluster.Marks) {
			w.healed = false
			onAvailabilityCheck(w, nil)
			w.availability.stableSince, w.availability.committed = -1e12, last.Applied+1
			onAvailabilityCheck(w, nil)
		}},
	} {
		p := smallPlan(1, 5, 0)
		p.Operations = p.Operations[:short.Pick(60, len(p.Operations))]
		w, r := runPlan(t, p)
		require.Nil(t, r.Failure)
		l, f := w.leader(), w.processes[0]
		if l == f {
			f = w.processes[1]
		}
		c.show(w, l, f, l.node.Marks())
		require.NotNil(t, w.failure, c.says)
		require.Equal(t, c.kind, w.failure.Kind, fmt.Sprint(w.failure))
		require.Contains(t, w.failure.Message, c.says)
	}
}

// stepWithMessage makes the checkers see a step in which a process gets events and sends a message.
func (w *World) stepWithMessage(p *process, m *raftpb.Message, events ...cluster.Event) {
	e := &cluster.Effects{}
	if m != nil {
		e.Messages = append(e.Messages, m)
	}
	events = append([]cluster.Event{{Kind: cluster.EventTick}}, events...)
	w.protocol.checkStep(p, events, e)
	w.efficiency.checkStep(p, events, e)
}

// checkMessageDurable runs the durability checks on a message that a process sends.
func (w *World) checkMessageDurable(p *process, m *raftpb.Message) {
	e, s := &cluster.Effects{}, p.node.Marks()
	if m != nil {
		e.Messages = append(e.Messages, m)
	}
	w.checks.checkStepDurable(p, w.checks.view(p), e, &s)
}

// removal is an entry that removes a member.
func removal(t *testing.T, index, term, member uint64) *raftpb.Entry {
	data, err := proto.Marshal(&raftpb.ConfChangeV2{
		Changes: []*raftpb.ConfChangeSingle{{Type: raftpb.ConfChangeRemoveNode.Enum(), NodeId: &member}},
	})
	require.NoError(t, err)
	e := entry(index, term)
	e.Type, e.Data = raftpb.EntryConfChangeV2.Enum(), data
	return e
}
