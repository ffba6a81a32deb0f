package sim

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"time"

	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/exit"
	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/progress"
	"github.com/lockstepdb/lockstep/internal/lib/human"
	"github.com/lockstepdb/lockstep/sim/fleet"
	"github.com/lockstepdb/lockstep/sim/likelihood"
	"github.com/lockstepdb/lockstep/sim/plan"
)

// likelihoodSettings say how closely `lockstep sim likelihood` looks.
type likelihoodSettings struct{ Tries, Points, Refine int }

// runLikelihood finds out when a failure of a run became certain.
func runLikelihood(ctx context.Context, s settings, o likelihoodSettings) error {
	y, err := s.startAnalysis()
	if err != nil {
		return err
	}
	defer y.close()
	p := newProgressMeter(s.Errs, 0, 0)
	c, err := likelihood.Estimate(ctx, y.plan, y.pool.Stream, likelihood.Options{Tries: o.Tries, Points: o.Points, Refine: o.Refine, Progress: func(lives, atMost int) {
		p.Show("", fmt.Sprintf("%s %s %s of at most %s", progress.Bar(float64(lives), float64(atMost)), time.Since(p.started).Round(time.Second), human.Count(lives, "live"), human.Thousands(atMost)))
	}})
	p.Clear()
	if err != nil {
		return y.failureError(ctx, err, errors.Is(err, likelihood.ErrPasses))
	}
	if err := y.reportCurve(ctx, c); err != nil {
		return err
	}
	if c.Interrupted {
		return exit.New(exit.Undecided, "", "interrupted; the points that were finished are shown")
	}
	return nil
}

// traceLinesMax is how many lines of the trace are shown around the moment.
const traceLinesMax = 20

// reportCurve prints the curve and writes it.
func (y *analysis) reportCurve(ctx context.Context, c *likelihood.Curve) error {
	dir := filepath.Join(y.Dir, y.runDirName())
	if y.File == "" {
		var err error
		if dir, _, err = fleet.Folder(dir, y.file, buildVersion()); err != nil {
			return err
		}
	}
	if err := y.saveRun(ctx, y.plan, &c.Report, fleet.Task{Keep: dir, Replay: y.replay}); err != nil {
		return err
	}
	page := likelihood.Page{Title: y.runLabel(), Curve: c}
	j, found := c.Jump()
	if found {
		var err error
		page.Replay = fmt.Sprintf("%s --trace --until %v | tail -50", y.replay, plan.Duration(j.To))
		if page.Lines, err = readTraceAround(dir, j); err != nil {
			return err
		}
	}
	y.printOriginalFailure(&c.Report)
	c.Text(y.Out)
	fmt.Fprintf(y.Out, "\n%s\n", c.Sentence())
	if len(page.Lines) > 0 {
		fmt.Fprintln(y.Out)
		for _, line := range page.Lines {
			fmt.Fprintln(y.Out, line)
		}
	}
	if found {
		fmt.Fprintf(y.Out, "  what led there: %s\n", page.Replay)
	}
	var html bytes.Buffer
	if err := page.Write(&html); err != nil {
		return err
	}
	name := filepath.Join(dir, fleet.MomentName)
	if err := os.WriteFile(name, html.Bytes(), 0o644); err != nil {
		return err
	}
	fmt.Fprintf(y.Out, "  see %s\n", name)
	return y.writeCurve(c)
}

// readTraceAround reads what the trace says between two moments.
func readTraceAround(dir string, j likelihood.Jump) ([]string, error) {
	f, err := os.Open(filepath.Join(dir, fleet.TraceName))
	if err != nil {
		return nil, err
	}
	defer f.Close()
	return likelihood.Around(f, j.From, j.To, traceLinesMax)
}

// curveJSON is what --json writes.
type curveJSON struct {
	Version     string             `json:"version"`
	Seed        uint64             `json:"seed"`
	Kind        string             `json:"kind"`
	Message     string             `json:"message"`
	End         int64              `json:"end"` // nanoseconds
	Interrupted bool               `json:"interrupted"`
	Points      []likelihood.Point `json:"points"`
	Jumps       []likelihood.Jump  `json:"jumps"`
	Replay      string             `json:"replay"`
}

func (y *analysis) writeCurve(c *likelihood.Curve) error {
	if y.JSON == "" {
		return nil
	}
	jumps := append([]likelihood.Jump{}, c.Jumps()...)
	return y.writeJSONValue(curveJSON{buildVersion(), c.Report.Seed, c.Report.Failure.Kind, c.Report.Failure.Message, c.End, c.Interrupted, c.Points, jumps, y.replay})
}
