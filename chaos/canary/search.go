package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/lockstepdb/lockstep/chaos/strace"
	"github.com/lockstepdb/lockstep/sim/bugs"
)

// searcher tries consecutive seeds on each planted bug until the harness catches it.
type searcher struct {
	limit time.Duration // time limit of the search for each bug
	seed  uint64        // the first seed
	out   string
}

// outcome is the result of the search for one bug.
type outcome struct {
	bug     string
	caught  bool
	seed    uint64        // the seed that caught the bug
	after   time.Duration // since the start of the first run
	finding string        // the violation that the harness reported, or why there is none
	// healthy is the result of the control run: the binary without the bug, with the same seed.
	healthy string
	notRun  string // why the test cannot run here
}

const healthyPassed = "passed"

// errorsMax limits the inconclusive runs per bug, because their cause is likely to persist.
const errorsMax = 3

// searchAll builds a binary for each canary and searches for its bug. A missed bug is not an error;
// a failed build or an interrupt is.
func (s *searcher) searchAll(ctx context.Context, canaries []canary) (rows []outcome, err error) {
	dir, err := os.MkdirTemp("", "lockstep-canary-")
	if err != nil {
		return nil, err
	}
	defer os.RemoveAll(dir)
	healthy, err := build(ctx, bugs.Bug{Name: "healthy"}, dir)
	if err != nil {
		return nil, err
	}
	for i := range canaries {
		c := &canaries[i]
		fmt.Fprintf(os.Stderr, "%d of %d: %s\n", i+1, len(canaries), c.bug)
		binary, err := build(ctx, c.plantedBug(), dir)
		if err != nil {
			return rows, err
		}
		r := s.searchAndControl(ctx, c, binary, healthy)
		if ctx.Err() != nil {
			return rows, ctx.Err()
		}
		rows = append(rows, r)
	}
	return rows, nil
}

func build(ctx context.Context, b bugs.Bug, dir string) (binary string, err error) {
	dir = filepath.Join(dir, b.Name)
	if err := os.Mkdir(dir, 0o755); err != nil {
		return "", err
	}
	return bugs.Build(ctx, b, dir)
}

// searchAndControl tries seeds on binary, which contains the planted bug of c. If the bug is
// caught, it runs healthy, the binary without the bug, with the same seed as a control.
func (s *searcher) searchAndControl(ctx context.Context, c *canary, binary, healthy string) outcome {
	r := outcome{bug: c.bug}
	s.search(ctx, c, binary, &r)
	if !r.caught {
		return r
	}
	findings, err := c.detect(ctx, healthy, s.dir(c, "healthy"), r.seed)
	switch {
	case err != nil:
		r.healthy = err.Error()
	case len(findings) > 0:
		r.healthy = "accused: " + strings.Join(findings, "; ")
	default:
		r.healthy = healthyPassed
	}
	return r
}

// search tests binary, which contains the planted bug of c, with consecutive seeds, and stores the
// outcome in r. It stops when a run catches the bug, the test cannot run on this machine, errorsMax
// runs were inconclusive, or the time limit is reached. A run that the time limit cuts short does
// not count.
func (s *searcher) search(ctx context.Context, c *canary, binary string, r *outcome) {
	began := time.Now()
	ctx, cancel := context.WithTimeout(ctx, s.limit)
	defer cancel()
	r.finding = "no run ended in time"
	errs := 0
	for r.seed = s.seed; ctx.Err() == nil && errs < errorsMax; r.seed++ {
		findings, err := c.detect(ctx, binary, s.dir(c, "planted"), r.seed)
		r.after = time.Since(began)
		switch {
		case errors.Is(err, strace.ErrUnavailable):
			r.notRun = err.Error()
			return
		case len(findings) > 0:
			if r.finding, r.caught = c.matchFinding(findings); r.caught {
				return
			}
		case err == nil:
			r.finding = "all held"
		case ctx.Err() == nil:
			r.finding = err.Error()
			errs++
		}
	}
}

// dir returns the parent directory for the runs of one binary. which is "planted" for the binary
// with c's bug, and "healthy" for the one without.
func (s *searcher) dir(c *canary, which string) string { return filepath.Join(s.out, c.bug, which) }
