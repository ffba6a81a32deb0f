package bugs

import (
	"context"
	"fmt"
	"iter"
	"os/exec"
	"time"

	"github.com/lockstepdb/lockstep/sim/fleet"
	"github.com/lockstepdb/lockstep/sim/plan"
)

// runTimeMax is far longer than any run that terminates, even on a busy machine. A planted bug may
// keep a run from terminating.
const runTimeMax = 2 * time.Minute

// Hunt searches a range of seeds for the first one that fails.
type Hunt struct {
	Binary  string   // the path of a lockstep binary with the bug
	Env     []string // added to the binary's environment, to activate a bug
	Workers int      // the number of processes, at least 1
	Profile string   // from plan.Profiles
	// From is the first seed, and SeedsMax the largest number of seeds to run, at least 1.
	From, SeedsMax uint64
	// Without removes a class of faults from each plan, unless it is empty.
	Without Class
	// Twice runs each seed twice and compares the runs.
	Twice bool
}

// Catch is the result of a search for a failing seed.
type Catch struct {
	Found bool   `json:"found"`
	Seeds uint64 `json:"seeds"` // how many seeds ran, including the failing one
	Seed  uint64 `json:"seed,omitempty"`
	// CPU is the CPU time of those runs.
	CPU time.Duration `json:"cpu"`
	// Kind is the name of the check that failed, and Message its message.
	Kind    string `json:"kind,omitempty"`
	Message string `json:"message,omitempty"`
}

// Run runs the seeds in order until one fails. The result does not depend on the number of workers.
func (h *Hunt) Run(ctx context.Context) (Catch, error) {
	pool := fleet.NewPool(h.Workers, h.worker, runTimeMax)
	defer pool.Close()
	return h.run(ctx, pool)
}

func (h *Hunt) run(ctx context.Context, pool *fleet.Pool) (Catch, error) {
	c := Catch{}
	var first *fleet.Report
	for r, err := range pool.Stream(ctx, h.tasks()) {
		if err != nil {
			return c, err
		}
		c.CPU += r.CPU
		if r.Failure == nil && h.Twice {
			if first == nil {
				first = &r
				continue
			}
			r.Failure = compareRuns(first, &r)
			first = nil
		}
		c.Seeds++
		if r.Failure != nil {
			c.Found, c.Seed, c.Kind, c.Message = true, h.From+c.Seeds-1, r.Failure.Kind, r.Failure.Message
			return c, nil
		}
	}
	return c, ctx.Err()
}

// worker returns the command that starts the binary as a simulator worker.
func (h *Hunt) worker() *exec.Cmd {
	c := exec.Command(h.Binary, "sim")
	c.Env = append(append(c.Environ(), h.Env...), fleet.WorkerVariable+"=1")
	return c
}

// tasks yields the runs of the search in order.
func (h *Hunt) tasks() iter.Seq[fleet.Task] {
	return func(yield func(fleet.Task) bool) {
		for seed := h.From; seed < h.From+h.SeedsMax; seed++ {
			task := fleet.Task{Seed: seed, Profile: h.Profile}
			if h.Without != "" {
				task.Plan = h.planWithoutClass(seed)
			}
			if !yield(task) || h.Twice && !yield(task) {
				return
			}
		}
	}
}

// planWithoutClass returns a seed's plan without the faults of class h.Without. Generated plans are
// always valid.
func (h *Hunt) planWithoutClass(seed uint64) *plan.Plan {
	p, err := plan.Draw(seed, h.Profile)
	if err != nil {
		panic(err)
	}
	h.Without.removeFrom(p)
	return p
}

// compareRuns returns a Failure if two passing runs of one seed differ.
func compareRuns(a, b *fleet.Report) *fleet.Failure {
	if a.TraceHash == b.TraceHash {
		return nil
	}
	return &fleet.Failure{Kind: fleet.Determinism,
		Message: fmt.Sprintf("the same seed took two courses: trace %s, then trace %s",
			fleet.Hash(a.TraceHash), fleet.Hash(b.TraceHash))}
}
