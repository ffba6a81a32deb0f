package main

import (
	"fmt"
	"math/bits"
	"math/rand/v2"
	"strings"

	"github.com/lockstepdb/lockstep/sim/fleet"
	"github.com/lockstepdb/lockstep/sim/plan"
)

// A guided search runs rounds of guidedRound runs. In each, half are fresh seeds. The others vary a
// run that was among the first novelRunsMax to reach some feature.
const (
	guidedRound  = 200
	novelRunsMax = 2
)

// featuresOf returns the probes of a run, each with the magnitude of its count.
func featuresOf(r *fleet.Report) (features []string) {
	for name, count := range r.Probes {
		if count > 0 && !strings.HasPrefix(name, probePrefix) {
			features = append(features, fmt.Sprint(name, bits.Len(uint(count))))
		}
	}
	return features
}

// novelRuns returns the latest passing runs that have reached something new.
func novelRuns(runs []healthyRun) (novel []healthyRun) {
	reached := map[string]int{}
	for _, r := range runs {
		isNovel := false
		for _, f := range r.Features {
			reached[f]++
			isNovel = isNovel || reached[f] <= novelRunsMax
		}
		if isNovel && r.Failure == nil {
			novel = append(novel, r)
		}
	}
	return novel[max(0, len(novel)-guidedRound/2):]
}

// vary returns the plan of one of the runs, with other random numbers from a random time on.
func vary(runs []healthyRun, seed uint64) fleet.Task {
	random := rand.New(rand.NewPCG(seed, 0))
	task := runs[random.IntN(len(runs))].Task
	p, _ := plan.Draw(task.Seed, task.Profile) // it has run before
	task.Reseed.At, task.Reseed.Seed = random.Int64N(int64(p.Safety)/2+1), seed
	return task
}
