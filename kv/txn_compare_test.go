package kv

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"
)

// What all nodes do in one go has a bound: compares that would look at more keys are refused, and
// change nothing.
func TestComparesLookAtABoundedNumberOfKeys(t *testing.T) {
	m, err := New(Options{})
	require.NoError(t, err)
	limits := DefaultLimits()
	commands := []*Command{{Kind: Upgrade, Limits: &limits}}
	for i := range 1000 {
		commands = append(commands, &Command{Kind: Put, Key: fmt.Appendf(nil, "k%03d", i)})
	}
	_, _, err = m.Apply(1, AppendBatch(nil, BatchID{}, commands), nil)
	require.NoError(t, err)
	all := Compare{Key: []byte{0}, End: []byte{0}, Target: CompareVersion, Relation: Greater}
	for compares, want := range map[int]Status{TxnCompareKeysMax / 1000: OK, TxnCompareKeysMax/1000 + 1: Invalid} {
		txn := &Txn{Then: []Op{{Kind: OpPut, Key: []byte("written")}}}
		for range compares {
			txn.Compares = append(txn.Compares, all)
		}
		m.AnswerTxns(0, 0)
		before := m.Revision()
		_, results, err := m.Apply(m.Applied()+1,
			AppendBatch(nil, BatchID{}, []*Command{{Kind: Transaction, Txn: txn}}), nil)
		require.NoError(t, err)
		require.Equal(t, want, results[0].Status, "%d compares", compares)
		require.Equal(t, want == OK, m.Revision() > before)
		_, _, err = m.Apply(m.Applied()+1, AppendBatch(nil, BatchID{},
			[]*Command{{Kind: Delete, Key: []byte("written")}}), nil)
		require.NoError(t, err)
	}
}
