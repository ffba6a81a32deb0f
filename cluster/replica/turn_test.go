package replica_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/lockstepdb/lockstep/cluster/replica"
	"github.com/lockstepdb/lockstep/kv"
)

// The commands of BenchmarkExpensiveCommands on a small store, by the meter instead of a clock.
func TestNoTurnDoesMuchWork(t *testing.T) {
	// A step applies 512 keys, then frees as much. Checking a command or allocating a response
	// can't be divided.
	const workMax = 2*512*kv.KeyWork + 2*messageMax
	for _, kind := range expensive {
		t.Run(kind.name, func(t *testing.T) {
			l := newLoadedReplica(t, 20_000)
			run, machine := kind.prepare(l), l.Node().Machine()
			l.around = func(turn func()) {
				before := machine.Work()
				turn()
				require.LessOrEqual(t, machine.Work()-before, uint64(workMax))
			}
			run()
		})
	}
}

func TestATurnLeavesRequestsForTheNextOnes(t *testing.T) {
	l := newLoadedReplica(t, 2)
	ops := times(txnOpsMax, func(int) kv.Op { return kv.Op{Kind: kv.OpDelete, Key: []byte("a")} })
	clear(l.results)
	for _, c := range repeat(20, txn(nil, ops...)) {
		require.Zero(t, l.inbox.Admit(replica.Request{Kind: replica.Write, Command: c}))
	}
	l.turn()
	require.Equal(t, 2, l.Open())
	require.True(t, l.More())
	l.settle()
	require.Equal(t, map[kv.Status]int{kv.OK: 20}, l.results)
}

func TestSessionsCannotTakeTheMemory(t *testing.T) {
	l := newLoadedReplica(t, 2)
	l.prepare(times(4096, func(i int) *kv.Command {
		return &kv.Command{Kind: kv.OpenSession, Nonce: [kv.NonceBytes]byte{byte(i), byte(i >> 8)}}
	})...)
	l.send(times(4096, func(i int) *kv.Command {
		return &kv.Command{Kind: kv.Delete, Key: []byte("a"), Session: uint64(i + 1), Sequence: 1024}
	})...)
	const windowBytes = 1024 * 56
	require.InDelta(t, dataBytesMax/8, l.results[kv.OK]*windowBytes, 2*windowBytes)
}
