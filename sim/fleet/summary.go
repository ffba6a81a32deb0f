package fleet

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"github.com/lockstepdb/lockstep/linearizability/verdict"
	"github.com/lockstepdb/lockstep/sim"
)

// Counts holds the totals of the finished runs.
type Counts struct {
	Seeds      uint64
	Simulated  time.Duration
	Events     uint64
	Operations int
	Steps      int
	Injected   int // faults of all kinds
	Failures   int
	Twice      int // seeds that ran twice to check determinism
	// Slowest is the seed that took the most real time, and SlowestTime is that time.
	Slowest     uint64
	SlowestTime time.Duration
}

// Found is a failure with its seed.
type Found struct {
	Seed uint64
	Failure
	// Replay is the command that reproduces the failure.
	Replay string
	// Dir is the directory with the run's plan, trace, history and reports, or "" if it was not
	// saved.
	Dir string
}

// Summary is the result of a Job.
type Summary struct {
	Counts
	From        uint64
	Profile     string
	Workers     int
	Wall        time.Duration
	CPU         time.Duration // the workers' CPU time; 0 if unknown
	Interrupted bool          // the job was cancelled
	Outcomes    map[string]int
	Faults      map[string]int
	Probes      map[string]int
	Unchecked   map[string]int // see sim.Result
	Porcupine   verdict.Tally
	Failures    []Found // sorted by seed
	last        Report  // of the highest seed
	eventful    *Report
	eventfulDir string
}

func newSummary(job *Job) *Summary {
	return &Summary{
		From: job.From, Profile: job.Profile, Workers: job.Workers, Outcomes: map[string]int{},
		Faults: map[string]int{}, Probes: map[string]int{}, Unchecked: map[string]int{},
	}
}

// Single returns the summary of one run. replay is the command that reproduces the run, and dir the
// directory in which it was saved, or "".
func Single(r Report, profile, replay, dir string) *Summary {
	s := newSummary(&Job{From: r.Seed, Profile: profile, Workers: 1})
	s.add(r)
	s.Wall, s.Interrupted = time.Duration(r.Nanoseconds), r.Stopped
	if r.Failure != nil {
		s.Failures = append(s.Failures, Found{Seed: r.Seed, Failure: *r.Failure, Replay: replay, Dir: dir})
	}
	return s
}

// add adds a run. The totals do not depend on the order in which runs finish, except for which of
// two equally slow seeds is named.
func (s *Summary) add(r Report) {
	s.Seeds++
	s.Simulated += time.Duration(r.Simulated)
	s.Events += r.Events
	s.Operations += r.Operations
	s.Steps += r.Steps
	s.Injected += addCounts(s.Faults, r.Faults)
	addCounts(s.Outcomes, r.Outcomes)
	addCounts(s.Probes, r.Probes)
	addCounts(s.Unchecked, r.Unchecked)
	s.Porcupine.Add(r.Seed, r.Porcupine)
	if took := time.Duration(r.Nanoseconds); took > s.SlowestTime {
		s.Slowest, s.SlowestTime = r.Seed, took
	}
	if r.Failure != nil {
		s.Counts.Failures++
	} else if isMoreEventful(&r, s.eventful) {
		s.eventful = &r
	}
	if r.Twice {
		s.Twice++
	}
	if s.Seeds == 1 || r.Seed >= s.last.Seed {
		s.last = r
	}
}

// addFailure adds a failure of a run that was already counted.
func (s *Summary) addFailure(f Found) {
	s.Counts.Failures++
	s.Failures = append(s.Failures, f)
	if s.eventful != nil && s.eventful.Seed == f.Seed {
		s.eventful = nil
	}
}

func (s *Summary) sort() {
	slices.SortFunc(s.Failures, func(a, b Found) int { return cmp.Compare(a.Seed, b.Seed) })
}

// Unreached returns the coverage probes that no run reached.
func (s *Summary) Unreached() (all []sim.Probe) {
	for _, p := range sim.Probes() {
		if s.Probes[p.Name] == 0 {
			all = append(all, p)
		}
	}
	return all
}

// Undecided returns the number of runs for which the linearizability checker reached no verdict.
// Their other checks passed or failed as usual.
func (s *Summary) Undecided() int { return s.Probes[sim.UndecidedProbe] }

// These constants bound the share of runs in which the linearizability checker reaches no verdict.
// About one in a thousand is normal, and a small job may have a few by chance.
const (
	undecidedPerMille = 10
	undecidedMin      = 10
)

// TooManyUndecided reports whether the linearizability checker reached no verdict in so many runs
// that the job proves little about linearizability.
func (s *Summary) TooManyUndecided() bool {
	n := uint64(s.Undecided())
	return n >= undecidedMin && n*1000 > s.Seeds*undecidedPerMille
}

// Last returns the highest finished seed. It is meaningful only if a seed has finished.
func (s *Summary) Last() uint64 { return s.last.Seed }

// TraceHash returns the trace hash of the highest finished seed.
func (s *Summary) TraceHash() uint64 { return s.last.TraceHash }

// addCounts adds counts to a map and returns their sum.
func addCounts(into, counts map[string]int) (sum int) {
	for _, name := range slices.Sorted(maps.Keys(counts)) {
		into[name] += counts[name]
		sum += counts[name]
	}
	return sum
}
