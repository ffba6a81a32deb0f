package bugs

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"iter"
	"os"
	"path/filepath"

	"github.com/lockstepdb/lockstep/sim/fleet"
	"github.com/lockstepdb/lockstep/sim/plan"
)

// Guard plants each bug and runs the plan that once showed it, to see whether it still does.
type Guard struct {
	Woven   *Woven
	Workers int
	Plans   string // the folder of the plans, each called after its bug
}

// Sight is what came of one bug.
type Sight struct {
	Bug  string
	Seen bool
	Kind string // of the check that failed
	// Seed is the one under which the plan showed it, and Own says that it is the plan's own. Whatever changes in the code shifts random numbers, such as when
	// a message arrives, so that a plan may need another seed.
	Seed uint64
	Own  bool
	// Why is why the bug was not seen; Excused says that nothing else can be expected.
	Why     string
	Excused bool
}

// twiceSeedsMax is how many seeds are lived twice for a bug that no single life shows.
const twiceSeedsMax = 200

// Run yields what came of each bug, in their order.
func (g *Guard) Run(ctx context.Context, bank []Bug) iter.Seq2[Sight, error] {
	return func(yield func(Sight, error) bool) {
		type result struct {
			sight Sight
			err   error
		}
		ctx, stop := context.WithCancel(ctx)
		defer stop()
		places := make(chan struct{}, g.Workers)
		results := make([]chan result, len(bank))
		for i := range results {
			results[i] = make(chan result, 1)
		}
		go func() {
			for i := range bank {
				places <- struct{}{}
				go func() {
					s, err := g.look(ctx, &bank[i])
					results[i] <- result{s, err}
					<-places
				}()
			}
		}()
		for _, c := range results {
			if r := <-c; !yield(r.sight, r.err) {
				return
			}
		}
	}
}

// look looks for one bug.
func (g *Guard) look(ctx context.Context, b *Bug) (Sight, error) {
	s := Sight{Bug: b.Name}
	v, err := g.Woven.Wake(ctx, b)
	if err != nil {
		return s, err
	}
	if b.Twice {
		h := Hunt{Binary: v.Binary, Env: v.Env, Workers: 1, Profile: plan.Profiles[0], From: 1, SeedsMax: twiceSeedsMax, Twice: true}
		c, err := h.Run(ctx)
		s.Seen, s.Kind = c.Found, c.Kind
		if !c.Found {
			s.Why = fmt.Sprintf("none of %d seeds takes two courses", twiceSeedsMax)
		}
		return s, err
	}
	text, err := os.ReadFile(filepath.Join(g.Plans, b.Name+".yaml"))
	if errors.Is(err, fs.ErrNotExist) {
		s.Excused, s.Why = b.Seldom, "there is no plan that shows it"
		return s, nil
	}
	if err != nil {
		return s, err
	}
	p, err := plan.Decode(text)
	if err != nil {
		return s, fmt.Errorf("%s.yaml: %w", b.Name, err)
	}
	seed, f, err := v.live(ctx, p, seedsPerPlan)
	if err != nil {
		return s, err
	}
	if f == nil {
		s.Excused, s.Why = b.Seldom, "its plan passes, though the bug is planted"
		return s, nil
	}
	s.Seen, s.Kind, s.Seed, s.Own = true, f.Kind, seed, seed == p.Seed
	return s, nil
}

// seedsPerPlan is under how many seeds a plan may show its bug. A small plan is lived in some milliseconds.
const seedsPerPlan = 200

// live runs a plan under its own seed and those after it until one fails, and returns that one; nil: none of so many did. The plan stays as it is.
func (v *Victim) live(ctx context.Context, p *plan.Plan, seeds int) (seed uint64, f *fleet.Failure, err error) {
	h := Hunt{Binary: v.Binary, Env: v.Env}
	pool := fleet.NewPool(1, h.worker, lifeTimeMax)
	defer pool.Close()
	lived := *p
	for range seeds {
		if r, err := pool.RunSeed(ctx, fleet.Task{Plan: &lived}); err != nil || r.Failure != nil {
			return lived.Seed, r.Failure, err
		}
		lived.Seed++
	}
	return 0, nil, nil
}
