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
		require.Equal(t, cluster.ReasonNone, q.Push(transfer(id), 0))
	}
	require.True(t, q.Withdraw(2))
	_, n := q.Take(nil)
	require.Equal(t, 2, n)
	require.False(t, q.Withdraw(1))
	require.Equal(t, cluster.ReasonNone, q.Push(transfer(4), 0))
	replies, unsent := q.Disconnect()
	require.Equal(t, []cluster.Reply{
		{ID: 4, Outcome: cluster.Refused, Reason: cluster.ReasonNoLeader},
		{ID: 1, Outcome: cluster.Unknown, Reason: cluster.ReasonConnectionLost},
		{ID: 3, Outcome: cluster.Unknown, Reason: cluster.ReasonConnectionLost},
	}, replies)
	require.Equal(t, 1, unsent)
	require.Zero(t, q.bytes)
	require.Equal(t, cluster.ReasonNoLeader, q.Push(transfer(5), 0))
}

func TestACallGetsOneReply(t *testing.T) {
	q := connectedQueue(Features{})
	q.Push(transfer(1), 0)
	q.Take(nil)
	q.Push(transfer(2), 0)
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
		require.Equal(t, cluster.ReasonNone, q.Push(EncodeCall(&traced), 0))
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
		require.Equal(t, cluster.ReasonNone, q.Push(transfer(id), 0))
	}
	require.Equal(t, cluster.ReasonOverloaded, q.Push(transfer(1<<40), 0))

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

func write(id uint64, kind kv.CommandKind) EncodedCall {
	command := put("k", "v")
	if kind != kv.Put {
		command = &kv.Command{Kind: kind, Lease: id}
	}
	return EncodeCall(&Call{ID: id, Kind: CallWrite, Command: command})
}

// takeIDs sends one packet, and returns the ids of its calls.
func takeIDs(t *testing.T, q *ForwardQueue) (ids []uint64) {
	packet, _ := q.Take(nil)
	calls, err := DecodeCalls(1, packet)
	require.NoError(t, err)
	for i := range calls {
		ids = append(ids, calls[i].ID)
	}
	return ids
}

func TestKeepAlivesOvertakeOtherCallsButNotEachOther(t *testing.T) {
	q := connectedQueue(Features{})
	for i, kind := range []kv.CommandKind{kv.Put, kv.KeepAlive, kv.Put, kv.KeepAlive, kv.Put} {
		q.Push(write(uint64(i+1), kind), 0)
	}
	require.Equal(t, []uint64{2, 4, 1, 3, 5}, takeIDs(t, q))
}

// For 30 s, 20 puts and a keep-alive arrive each second, and the link carries 10 calls.
func TestASlowLinkRefusesCallsOnlyIfCallersGiveUp(t *testing.T) {
	const step, patience = 50_000_000, 100 // in nanoseconds, and in steps
	for _, givesUp := range []bool{false, true} {
		q := connectedQueue(Features{})
		q.packetBytes = 1
		refused, longestWait := 0, uint64(0)
		for id := uint64(1); id <= 600; id++ {
			kind := kv.Put
			if id%20 == 0 {
				kind = kv.KeepAlive
			} else if id%100 == 1 {
				kind = kv.RevokeLease
			}
			q.Push(write(id, kind), int64(id*step))
			for _, r := range q.RefuseLate(int64(id * step)) {
				require.NotZero(t, r.ID%20, "a keep-alive is not refused")
				require.NotEqualValues(t, 1, r.ID%100, "a revocation is not refused")
				require.Equal(t, cluster.Reply{ID: r.ID, Outcome: cluster.Refused, Reason: cluster.ReasonOverloaded}, r)
				refused++
			}
			if givesUp && id > patience {
				q.Withdraw(id - patience)
			}
			if id%2 == 0 {
				sent := takeIDs(t, q)[0]
				q.Settle([]cluster.Reply{{ID: sent}})
				if id > 400 {
					longestWait = max(longestWait, id-sent)
				}
			}
		}
		require.Equal(t, givesUp, refused > 0)
		require.Equal(t, givesUp, longestWait*step < 2e9, "a call waits for %d steps", longestWait)
	}
}
