package sim

import (
	"fmt"
	"io"
	"time"

	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/progress"
	"github.com/lockstepdb/lockstep/internal/lib/human"
	"github.com/lockstepdb/lockstep/sim/fleet"
)

// quietFor is how long nothing is shown where there is no terminal.
const quietFor = 5 * time.Second

// meter shows on stderr how far the run is.
type meter struct {
	*progress.Line
	seeds   uint64        // 0: no bound
	length  time.Duration // likewise
	started time.Time
}

func newMeter(out io.Writer, seeds uint64, length time.Duration) *meter {
	return &meter{Line: progress.NewLine(out).Quiet(0, quietFor), seeds: seeds, length: length, started: time.Now()}
}

// show shows the counts of a fleet.
func (m *meter) show(c fleet.Counts) { m.Show("", m.line(c, time.Since(m.started))) }

// line says how far the run is after a while.
func (m *meter) line(c fleet.Counts, after time.Duration) string {
	share := 0.0
	if m.length > 0 {
		share = after.Seconds() / m.length.Seconds()
	}
	if m.seeds > 0 {
		share = max(share, float64(c.Seeds)/float64(m.seeds))
	}
	line := fmt.Sprintf("%s %s %s, %s simulated, %s, %s, slowest %d (%.2f s)", progress.Bar(share, 1), after.Round(time.Second), human.Count(int(c.Seeds), "seed"),
		c.Simulated.Round(time.Second), human.Count(c.Operations, "operation"), human.Count(c.Injected, "fault"), c.Slowest, c.SlowestTime.Seconds())
	if c.Failures > 0 {
		line += ", FAILED: " + human.Thousands(c.Failures)
	}
	return line
}
