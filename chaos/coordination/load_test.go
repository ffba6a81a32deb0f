package coordination

import (
	"testing"

	"github.com/lockstepdb/lockstep/linearizability/history"
	"github.com/stretchr/testify/require"
)

func TestARunThatSawNothingDoesNotPass(t *testing.T) {
	r, _ := (&Load{final: true}).Check(&history.History{})
	for _, row := range r.Rows() {
		require.Equal(t, NotChecked, row.Verdict, row.Name)
	}
}
