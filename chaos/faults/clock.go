package faults

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/lockstepdb/lockstep/internal/lib/wait"
	"github.com/lockstepdb/lockstep/sim/plan"
)

func isClockFault(k plan.Kind) bool { return k == ClockAhead || k == ClockBack }

// shiftClocks kills a node and restarts it with shifted clocks. The shift is never healed, so the
// skew between the nodes accumulates.
func (j *Injector) shiftClocks(ctx context.Context, i *Injected, slot int) error {
	by := i.Fault.By
	if i.Fault.Do == ClockBack {
		by = -by
	}
	j.o.Cluster.Kill(slot)
	wait.For(ctx, time.Duration(i.Fault.For))
	moved, err := j.o.Cluster.ShiftClocks(slot, by)
	if err == nil {
		i.Note = fmt.Sprintf("monotonic and boot clocks moved by %v", moved)
	}
	return errors.Join(err, j.o.Cluster.StartNode(slot))
}
