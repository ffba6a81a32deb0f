package model_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/lockstepdb/lockstep/internal/testutil/short"
	"github.com/lockstepdb/lockstep/linearizability"
	"github.com/lockstepdb/lockstep/linearizability/model"
	"github.com/lockstepdb/lockstep/linearizability/verdict"
)

// Brute force confirms every violation that the checker declares before its search. The witness
// tier is off, because it would keep correct histories away from these shortcuts.
func TestStoreShortcutsAgreeWithBruteForce(t *testing.T) {
	options := linearizability.Options{Steps: 1, Workers: 1, Tiers: []verdict.Tier{verdict.Search}}
	found := map[verdict.Kind]int{}
	for seed := range short.Pick(5_000, 30_000) {
		h, isLinearizable := model.GenerateStoreHistory(uint64(seed))
		if why := linearizability.Check(t.Context(), h, options).Keys[0].Contradiction; why != nil {
			require.False(t, isLinearizable(), "seed %d: %s", seed, why.Sentence)
			found[why.Kind]++
		}
	}
	t.Log(found)
	for _, kind := range []verdict.Kind{
		verdict.StaleRead, verdict.RevisionBackwards, verdict.RevisionReused, verdict.Phantom,
	} {
		require.NotZero(t, found[kind], kind)
	}
}
