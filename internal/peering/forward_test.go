package peering

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/internal/lib/knobs"
	"github.com/lockstepdb/lockstep/kv"
)

func put(key, value string) *kv.Command {
	return &kv.Command{Kind: kv.Put, Key: []byte(key), Value: []byte(value), Session: 5, Sequence: 6, Acknowledged: 4}
}

func connectedQueue(f Features) *ForwardQueue {
	q := NewForwardQueue(nil)
	q.Connect(f)
	return &q
}

func transfer(id uint64) EncodedCall { return EncodeCall(&Call{ID: id, Kind: CallTransfer}) }

func TestACallThatLeftCanNotBeWithdrawn(t *testing.T) {
	q := connectedQueue(Features{})
	for id := uint64(1); id <= 3; id++ {
		require.Equal(t, cluster.ReasonNone, q.Push(transfer(id)))
	}
	require.True(t, q.Withdraw(2))
	_, n := q.Take(nil)
	require.Equal(t, 2, n)
	require.False(t, q.Withdraw(1))
	require.Equal(t, cluster.ReasonNone, q.Push(transfer(4)))
	replies, unsent := q.Disconnect()
	require.Equal(t, []cluster.Reply{
		{ID: 4, Outcome: cluster.Refused, Reason: cluster.ReasonNoLeader},
		{ID: 1, Outcome: cluster.Unknown, Reason: cluster.ReasonConnectionLost},
		{ID: 3, Outcome: cluster.Unknown, Reason: cluster.ReasonConnectionLost},
	}, replies)
	require.Equal(t, 1, unsent)
	require.Zero(t, q.bytes)
	require.Equal(t, cluster.ReasonNoLeader, q.Push(transfer(5)))
}

func TestACallGetsOneReply(t *testing.T) {
	q := connectedQueue(Features{})
	q.Push(transfer(1))
	q.Take(nil)
	q.Push(transfer(2))
	require.Equal(t, []cluster.Reply{{ID: 1}}, q.Settle([]cluster.Reply{{ID: 2}, {ID: 1}, {ID: 1}, {ID: 9}}))
	require.True(t, q.Withdraw(2))
}

// A node of a release without traces announces nothing: it must get the very bytes that it got
// before.
func TestATraceGoesOnlyToWhoTakesIt(t *testing.T) {
	plain := &Call{ID: 1, Kind: CallWrite, Command: put("k", "v")}
	traced := *plain
	traced.Trace = Trace{Parent: "00-parent"}
	for _, announced := range []bool{false, true} {
		q := connectedQueue(Features{Traces: announced})
		require.Equal(t, cluster.ReasonNone, q.Push(EncodeCall(&traced)))
		sent, _ := q.Take(nil)
		if !announced {
			require.Equal(t, appendCall(nil, plain), sent)
			continue
		}
		got, err := DecodeCalls(1, sent)
		require.NoError(t, err)
		require.Equal(t, []Call{traced}, got)
	}
}

func TestForwardedRequestsAreBounded(t *testing.T) {
	q := connectedQueue(Features{})
	for id := range uint64(forwardCallsMax) {
		require.Equal(t, cluster.ReasonNone, q.Push(transfer(id)))
	}
	require.Equal(t, cluster.ReasonOverloaded, q.Push(transfer(1<<40)))

	a := NewAnswerQueue(&knobs.Set{AcceptedCalls: 2})
	require.Len(t, a.Admit([]Call{{ID: 1}, {ID: 2}, {ID: 3}}), 2)
	require.Empty(t, a.Admit([]Call{{ID: 4}}))
	a.Answer(cluster.Reply{ID: 1})
	require.Equal(t, []cluster.Reply{
		{ID: 3, Outcome: cluster.Refused, Reason: cluster.ReasonOverloaded},
		{ID: 4, Outcome: cluster.Refused, Reason: cluster.ReasonOverloaded}, {ID: 1},
	}, a.Take(nil))
	require.Len(t, a.Admit(make([]Call, 7)), 1)
}

func FuzzCalls(f *testing.F) {
	for _, c := range []*Call{{ID: 1, Kind: CallWrite, Timeout: 5, Command: put("k", "v")},
		{ID: 2, Kind: CallTransfer, Peer: 3},
		{ID: 3, Kind: CallChangeMember, Change: cluster.MemberChange{
			Kind: cluster.Remove, Member: cluster.Member{ID: 3},
		}}} {
		f.Add(appendCall(nil, c))
		f.Add(appendCall(appendTrace(nil, &Trace{Parent: "p", State: "s"}), c))
	}
	f.Fuzz(func(t *testing.T, b []byte) {
		calls, err := DecodeCalls(1, b)
		if err != nil {
			return
		}
		var again []byte
		for i := range calls {
			again = appendCall(appendTrace(again, &calls[i].Trace), &calls[i])
		}
		twice, err := DecodeCalls(1, again)
		require.NoError(t, err)
		require.Equal(t, calls, twice)
	})
}

func FuzzReply(f *testing.F) {
	r := cluster.Reply{ID: 1, Outcome: cluster.Done, Result: kv.Result{Revision: 3, Existed: true}}
	f.Add(appendReply(nil, &r)[FrameHeaderBytes:])
	r = transactionReply()
	f.Add(appendReply(nil, &r)[FrameHeaderBytes:])
	f.Fuzz(func(t *testing.T, b []byte) {
		r, err := DecodeReply(b)
		if err != nil {
			return
		}
		again, err := DecodeReply(appendReply(nil, &r)[FrameHeaderBytes:])
		require.NoError(t, err)
		require.Equal(t, r, again)
	})
}
