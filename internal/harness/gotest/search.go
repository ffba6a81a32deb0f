package gotest

import (
	"context"
	"errors"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/lockstepdb/lockstep/internal/harness/parallel"
)

// A Test is a top-level test, and what its runs have shown.
type Test struct {
	Package string `json:"package"`
	Name    string `json:"name"`
	Pattern string `json:"-"` // selects the test with -run

	// Run is the one with the most severe status, and among those with the lowest seed.
	Run
	Replay     string         `json:"replay,omitempty"` // left to the caller
	Runs       map[Status]int `json:"runs"`
	Twice      int            `json:"twice"`                // seeds that ran twice
	Differed   int            `json:"differed"`             // those of them whose runs differed
	FailsCalm  bool           `json:"fails_calm,omitempty"` // it failed with seed 0 too
	Simulated  float64        `json:"simulated_seconds"`
	CPUSeconds float64        `json:"cpu_seconds"`

	binary *Binary
}

var bySeverity = []Status{Skipped, Passed, NotChecked, FailedOtherwise, Failed}

// isSettled reports whether further seeds are useless. A test that only some seeds leave unchecked
// may still fail.
func (t *Test) isSettled() bool {
	const sampleMin = 3
	useless := t.Runs[NotChecked] + t.Runs[Skipped]
	useful := t.Runs[Passed] + t.Runs[FailedOtherwise]
	isEvident := useless >= sampleMin || t.CPUSeconds > runCPUMax.Seconds()
	return t.Status == Failed || useless > useful && isEvident
}

func (t *Test) record(r Run) {
	worse := slices.Index(bySeverity, r.Status) - slices.Index(bySeverity, t.Status)
	if len(t.Runs) == 0 || worse > 0 || worse == 0 && r.Seed < t.Seed {
		t.Run = r
	}
	t.Runs[r.Status]++
	t.Simulated += r.simulated.Seconds()
	t.CPUSeconds += r.cpu.Seconds()
	if r.Repeats != nil {
		t.Twice++
		if !*r.Repeats {
			t.Differed++
		}
	}
}

// A Search gives one seed after another to all tests, and to each until it fails.
type Search struct {
	From, Seeds uint64        // 0 seeds means no limit
	For         time.Duration // no further seed starts after this time; 0 means no limit
	Profile     string
	Match       string // only a failure whose output contains it counts
	Repeat      uint64 // every Repeat-th seed runs twice, as all failures do; 0 means none
	Workers     int
	FailFast    bool
	KeepOutput  bool // of runs that pass, too
	// Progress is called after each run, by one goroutine at a time.
	Progress func(Run)

	// running is shared by ordinary runs. Those that verify a failure hold it alone, or else a file
	// that another run has locked would look like a repeatable failure.
	running sync.RWMutex
}

// Run runs the search, and records the results in tests.
func (s *Search) Run(ctx context.Context, tests []*Test) error {
	for _, t := range tests {
		t.Run, t.Runs = Run{Status: NotChecked, Reason: "did not run"}, map[Status]int{}
	}
	var mu sync.Mutex // guards tests and the next three variables
	var started uint64
	var pending []*Test // those that lack the last of the started seeds
	var stopped bool
	began := time.Now()

	next := func() (t *Test, seed uint64) {
		mu.Lock()
		defer mu.Unlock()
		pending = slices.DeleteFunc(pending, (*Test).isSettled)
		isLate := s.For > 0 && time.Since(began) >= s.For
		mayStart := started == 0 || started != s.Seeds && !isLate
		if len(pending) == 0 && mayStart {
			pending = slices.DeleteFunc(slices.Clone(tests), (*Test).isSettled)
			started++
		}
		if stopped || len(pending) == 0 {
			return nil, 0
		}
		t, pending = pending[0], pending[1:]
		return t, s.From + started - 1
	}
	err := parallel.For(ctx, s.Workers, s.Workers, func(_, _ int) error {
		for t, seed := next(); t != nil; t, seed = next() {
			r, err := s.runSeed(ctx, t, seed)
			mu.Lock()
			stopped = stopped || err != nil || s.FailFast && r.Status == Failed
			if err == nil {
				t.record(r)
				s.Progress(r)
			}
			mu.Unlock()
			if err != nil {
				return err
			}
		}
		return nil
	})
	// A test that never passed may need something that the simulation lacks and can't detect.
	return errors.Join(err, parallel.For(ctx, s.Workers, len(tests), func(_, i int) error {
		t := tests[i]
		if t.Status != Failed || t.Runs[Passed] > 0 {
			return nil
		}
		calm, err := s.runOnce(ctx, t, 0, firstGOGC, &s.running)
		t.FailsCalm = calm.Status == Failed
		return err
	}))
}

// runSeed runs a test once, or twice to see whether the run repeats.
func (s *Search) runSeed(ctx context.Context, t *Test, seed uint64) (Run, error) {
	lock := s.running.RLocker()
	r, err := s.runOnce(ctx, t, seed, firstGOGC, lock)
	isSampled := r.Status == Passed && s.Repeat > 0 && (seed-s.From+1)%s.Repeat == 0
	if err != nil || r.Status != Failed && !isSampled {
		return r, err
	}
	if r.Status == Failed {
		lock = &s.running
	}
	again, err := s.runOnce(ctx, t, seed, secondGOGC, lock)
	repeats, cpu := again.Status == r.Status && again.Hash == r.Hash, r.cpu+again.cpu
	if r.Status == Passed && again.Status == Failed {
		r = again
	}
	r.Repeats, r.cpu = &repeats, cpu
	return r, err
}

func (s *Search) runOnce(ctx context.Context, t *Test, seed uint64, gogc string, lock sync.Locker) (Run, error) {
	lock.Lock()
	defer lock.Unlock()
	r, err := t.binary.run(ctx, "-test.run="+t.Pattern, drawSchedule(seed, s.Profile), gogc)
	if r.Status == Failed && !strings.Contains(singleSpaced(r.Output), singleSpaced(s.Match)) {
		r.Status = FailedOtherwise
	}
	if r.Status == Skipped && t.Pattern == noTests {
		r.Status, r.Reason = NotChecked, "lists no tests"
	}
	if r.Status == Passed && !s.KeepOutput {
		r.Output = ""
	}
	return r, err
}

// singleSpaced removes the differences in white space that copying from a log causes.
func singleSpaced(text string) string { return strings.Join(strings.Fields(text), " ") }
