package verdict

import (
	"testing"

	"github.com/stretchr/testify/require"
)

// The stage nightly of CI searches the output for the word "unconfirmed".
func TestUnconfirmedIsNamedOnlyIfItOccurs(t *testing.T) {
	var tally Tally
	for seed, c := range []Confirmation{Confirmed, Alone, BudgetEnded, ""} {
		tally.Add(uint64(seed), c)
		require.NotContains(t, (&Result{Porcupine: c}).DescribePorcupine(), "unconfirmed")
	}
	require.Equal(t, "confirmed 1 of 3 checks, and decided 1 alone; its budget ended on 1; "+
		"1 seed had no history to check", tally.String())
	tally.Add(7, Unconfirmed)
	require.Contains(t, tally.String(), "; 1 unconfirmed, such as seed 7")
	require.Contains(t, (&Result{Porcupine: Unconfirmed}).DescribePorcupine(), " unconfirmed")
}
