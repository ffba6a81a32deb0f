package run

import (
	"context"
	"sync/atomic"
	"testing"

	"github.com/lockstepdb/lockstep/chaos/coordination"
	"github.com/lockstepdb/lockstep/chaos/driver"
	"github.com/lockstepdb/lockstep/internal/testutil/short"
	"github.com/lockstepdb/lockstep/linearizability/verdict"
	"github.com/stretchr/testify/require"
)

// unreadyDriver reports that node 3 is not ready once unready is set.
type unreadyDriver struct {
	driver.Driver
	unready atomic.Bool
}

func (d *unreadyDriver) State(ctx context.Context, p driver.Place) (driver.State, error) {
	s, err := d.Driver.State(ctx, p)
	if p.ID == 3 && d.unready.Load() {
		s.Ready = false
	}
	return s, err
}

// The run names the node, and waits neither for the watches nor for equal indexes. It still does
// the final reads and checks the history.
func TestAnUnhealedClusterFailsOnce(t *testing.T) {
	short.Skip(t, "waits for a timeout")
	t.Parallel()
	o := lockstepOptions(t)
	d := &unreadyDriver{Driver: o.Driver}
	o.Driver, o.Plan, o.Rate = d, planOf(), 60
	o.Progress = func(p Progress) {
		if p.Phase == "healing" {
			d.unready.Store(true)
		}
	}
	r, err := Run(t.Context(), o)
	require.NoError(t, err)
	require.Equal(t, Failed, r.Verdict())
	require.Len(t, r.Failures, 1)
	require.Regexp(t, "^after the last fault: .*(node 3 is not ready|no leader)", r.Failures[0])
	require.Equal(t, coordination.NotChecked, r.Coordination.Watches.Verdict)
	require.Positive(t, r.KeysRead)
	require.Equal(t, verdict.Linearizable, r.Check.Verdict)
}
