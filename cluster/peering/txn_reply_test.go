package peering

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/kv"
)

// transactionReply has something in every part of a reply to a transaction.
func transactionReply() cluster.Reply {
	item := kv.KeyValue{
		Key: []byte("k"), Value: []byte("v"), CreateRevision: 1, ModRevision: 2, Version: 3,
	}
	leased := item
	leased.Lease = 1 << 62
	return cluster.Reply{
		ID: 1, Outcome: cluster.Done, Leader: 2, Index: 3,
		Result: kv.Result{Revision: 9, Branch: 5, Changed: 2, Lease: 8, TTLMillis: 1000},
		Txn: &kv.TxnResponse{Succeeded: true, Revision: 9, Ops: []kv.OpResponse{
			{Kind: kv.OpPut, Previous: []kv.KeyValue{leased}},
			{Kind: kv.OpDelete, Deleted: 1},
			{Kind: kv.OpRange, Range: &kv.RangeResult{
				Revision: 9, Items: []kv.KeyValue{item, item}, Count: 7, More: true,
			}},
			{Kind: kv.OpTxn, Txn: &kv.TxnResponse{Revision: 9, ReadsUnavailable: true, Ops: []kv.OpResponse{}}},
		}},
	}
}

func TestWhatATransactionReadGoesBackToItsClientsNode(t *testing.T) {
	want := transactionReply()
	encoded := appendReply(nil, &want)[FrameHeaderBytes:]
	got, err := DecodeReply(encoded)
	require.NoError(t, err)
	require.Equal(t, want, got)
	for cut := range encoded {
		if r, err := DecodeReply(encoded[:cut]); err == nil {
			require.Nil(t, r.Txn, "cut at %d: it ends where the reply to another command does", cut)
		}
	}
}

// A reply that nests deeper than a transaction may is refused, whatever it says of its length.
func TestRepliesNestAsDeepAsTransactions(t *testing.T) {
	response := &kv.TxnResponse{Ops: []kv.OpResponse{}}
	for range kv.TxnDepthMax + 1 {
		response = &kv.TxnResponse{Ops: []kv.OpResponse{{Kind: kv.OpTxn, Txn: response}}}
	}
	_, err := DecodeReply(appendReply(nil, &cluster.Reply{Outcome: cluster.Done, Txn: response})[FrameHeaderBytes:])
	require.Error(t, err)
}
