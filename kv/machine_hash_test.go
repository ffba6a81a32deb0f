package kv

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestTheHashNamesThePartInWhichStatesDiffer(t *testing.T) {
	partsAfter := func(c *Command) *StateParts {
		m := newLeaseMachine(t, DefaultLimits())
		applyAll(t, m, c)
		var h StateHasher
		require.Equal(t, m.StateHash(), h.Hash(m))
		return new(h.Parts())
	}
	for part, commands := range map[string][2]*Command{
		"":         {put("k", "a"), put("k", "a")},
		"keys":     {put("k", "a"), put("k", "b")},
		"sessions": {open(1), open(2)},
		"leases":   {grant(1, 60_000), grant(2, 60_000)},
	} {
		require.Equal(t, part, partsAfter(commands[0]).FirstDifference(partsAfter(commands[1])))
	}
}
