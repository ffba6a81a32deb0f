package sim

import (
	"fmt"
	"io"
	"time"

	"github.com/lockstepdb/lockstep/internal/lib/human"
	"github.com/lockstepdb/lockstep/internal/lib/progress"
	"github.com/lockstepdb/lockstep/sim/fleet"
)

// logDelay is the time before progress is first shown if stderr is not a terminal.
const logDelay = 5 * time.Second

// progressMeter shows the progress of a simulation on stderr.
type progressMeter struct {
	*progress.Line
	seeds   uint64        // the number of seeds to run; 0 means no limit
	length  time.Duration // the time to run; 0 means no limit
	started time.Time
}

func newProgressMeter(out io.Writer, seeds uint64, length time.Duration) *progressMeter {
	return &progressMeter{
		Line: progress.NewLine(out).Delay(0, logDelay), seeds: seeds, length: length, started: time.Now(),
	}
}

// show updates the progress line with the workers' counts.
func (m *progressMeter) show(c fleet.Counts) { m.Show("", m.format(c, time.Since(m.started))) }

// format returns the text of the progress line. after is the elapsed time.
func (m *progressMeter) format(c fleet.Counts, after time.Duration) string {
	share := 0.0
	if m.length > 0 {
		share = after.Seconds() / m.length.Seconds()
	}
	if m.seeds > 0 {
		share = max(share, float64(c.Seeds)/float64(m.seeds))
	}
	seeds := human.Count(int(c.Seeds), "seed")
	if c.Failures > 0 {
		seeds += ", FAILED: " + human.Thousands(c.Failures)
	}
	return fmt.Sprintf("%s %s %s, %s simulated, %s, %s, slowest %d (%.2f s)", progress.Bar(share, 1),
		after.Round(time.Second), seeds, c.Simulated.Round(time.Second),
		human.Count(c.Operations, "operation"), human.Count(c.Injected, "fault"), c.Slowest, c.SlowestTime.Seconds())
}
