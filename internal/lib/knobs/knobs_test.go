package knobs

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestAKnobOnlyLowers(t *testing.T) {
	for knob, want := range map[Knob]int{-1: 62, 0: 62, 1: 1, 61: 61, 62: 62, 1000: 62} {
		require.Equal(t, want, knob.Or(62), "knob %d", knob)
	}
	require.Zero(t, (*Set)(nil).Value())
}

func TestEveryKnobHasANameAndARange(t *testing.T) {
	var s Set
	names := map[string]bool{}
	for _, k := range All() {
		require.Regexp(t, `^[a-z_]+$`, k.Name)
		require.False(t, names[k.Name], k.Name)
		names[k.Name] = true
		require.True(t, 1 <= k.Least && k.Least <= k.Most, k.Name)
		require.Zero(t, *k.In(&s), k.Name)
		*k.In(&s) = k.Least
	}
	require.Equal(t, Knob(3), s.LeafKeys)
}
