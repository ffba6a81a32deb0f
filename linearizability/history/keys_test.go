package history

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestKeyCount(t *testing.T) {
	h := History{Operations: []Operation{
		{Kind: Put, Key: "plain"},
		{Kind: Transact, Key: SeveralKeys, Transaction: &Transaction{Kind: Compact}},
		{Kind: Transact, Key: SeveralKeys, Transaction: &Transaction{
			Kind:     Steps,
			Compares: []Compare{{Key: "compared"}, {Key: "bound", End: "end"}},
			Then:     []Step{{Kind: Get, Key: "bound", End: AllKeys}, {Kind: Put, Key: "plain"}},
			Else:     []Step{{Kind: Transact, Nested: &Nested{Else: []Step{{Kind: Delete, Key: "nested"}}}}},
			Results:  []StepResult{{Pairs: []Pair{{Key: "plain"}, {Key: "returned"}}}},
		}},
	}}
	require.Equal(t, 4, h.KeyCount())
}
