package run

import (
	"bufio"
	"context"
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/lockstepdb/lockstep/chaos/cluster"
	"github.com/lockstepdb/lockstep/chaos/driver"
	"github.com/lockstepdb/lockstep/internal/lib/wait"
)

// samplesName is the file in a run's directory that has one metrics sample per line.
const samplesName = "metrics.jsonl"

// retainedMetrics are the metrics that are kept in memory for the report. The others are only
// written to the run's file metrics.jsonl.
var retainedMetrics = []string{
	"go_goroutines", "process_open_fds", "process_resident_memory_bytes", startTimeMetric, "lockstep_log_bytes",
	"lockstep_raft_applied_index",
}

// samplesMax limits the samples of the nodes' metrics that are kept in memory. When it is reached,
// every other sample is dropped.
const samplesMax = 4000

// watchLeader records leader changes and reports progress until ctx is done.
func (r *run) watchLeader(ctx context.Context) {
	since := time.Duration(0)
	seen := 0
	change := func(leader int) {
		now := r.timeline.Now()
		if seen > 0 {
			r.result.Leaders = append(r.result.Leaders, Span{Node: seen, From: since, To: now})
		}
		since, seen = now, leader
		name := ""
		if leader > 0 {
			name = nodeName(leader)
		}
		r.recorder.Leader(name)
		r.mu.Lock()
		r.leader = leader
		r.mu.Unlock()
	}
	for wait.For(ctx, leaderPollInterval) {
		if leader := cluster.LeaderOf(r.cluster.States(ctx)); leader != seen {
			change(leader)
		}
		r.reportProgress()
	}
	change(0)
}

// reportProgress calls Options.Progress with the current state.
func (r *run) reportProgress() {
	if r.o.Progress == nil {
		return
	}
	r.progressMu.Lock()
	defer r.progressMu.Unlock()
	last, _ := r.timeline.Since(4)
	r.mu.Lock()
	p := Progress{
		Phase: r.phase, Of: time.Duration(r.o.Plan.Safety), Counts: last.Counts, Median: last.Latencies.Quantile(.5),
		Leader: r.leader,
	}
	injector, began := r.injector, r.began
	r.mu.Unlock()
	p.LastWrite = r.timeline.Now() - r.timeline.LastWrite()
	if injector != nil {
		p.After = r.timeline.Now() - began
		p.Faults, p.Active = injector.Lasting()
	}
	r.o.Progress(p)
}

// sampleMetrics periodically scrapes the nodes' metrics and writes them to a file, until ctx is
// done.
func (r *run) sampleMetrics(ctx context.Context) {
	f, err := os.Create(filepath.Join(r.o.Dir, samplesName))
	if err != nil {
		r.unchecked("metrics: %v", err)
		return
	}
	defer f.Close()
	w := bufio.NewWriter(f)
	defer w.Flush()
	for wait.For(ctx, sampleInterval) {
		s := Sample{At: r.timeline.Now(), Nodes: r.scrapeAll(ctx)}
		if line, err := json.Marshal(s); err == nil {
			// Errors are ignored: a lost sample does not affect the verdict.
			w.Write(append(line, '\n'))
		}
		keepRetained(s.Nodes)
		r.leakDetector.add(s)
		r.retainSample(s)
	}
}

func (r *run) scrapeMetrics(ctx context.Context, slot int) map[string]float64 {
	meter, ok := r.o.Driver.(driver.Meter)
	if !ok || r.cluster.PID(slot) == 0 || r.cluster.Paused(slot) {
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, sampleInterval)
	defer cancel()
	values, err := meter.Metrics(ctx, r.cluster.Place(slot))
	if err != nil {
		return nil // the node has just exited or been paused
	}
	for name, v := range values {
		if v == 0 || strings.HasPrefix(name, "go_") && name != "go_goroutines" {
			delete(values, name)
		}
	}
	return values
}

// keepRetained deletes all series except retainedMetrics from each node's values, and returns
// nodes.
func keepRetained(nodes map[int]map[string]float64) map[int]map[string]float64 {
	for slot, values := range nodes {
		// Copy into a new map, because a Go map keeps its memory when entries are deleted.
		nodes[slot] = map[string]float64{}
		for _, name := range retainedMetrics {
			if v, ok := values[name]; ok {
				nodes[slot][name] = v
			}
		}
	}
	return nodes
}

func (r *run) retainSample(s Sample) {
	r.result.Samples = append(r.result.Samples, s)
	if len(r.result.Samples) < samplesMax {
		return
	}
	half := r.result.Samples[:0]
	for i, s := range r.result.Samples {
		if i%2 == 0 {
			half = append(half, s)
		}
	}
	r.result.Samples = half
}

// scrapeAll returns the metrics of each node that responds, by node number and metric name.
func (r *run) scrapeAll(ctx context.Context) map[int]map[string]float64 {
	all := map[int]map[string]float64{}
	for slot := 1; slot <= r.cluster.Nodes(); slot++ {
		if values := r.scrapeMetrics(ctx, slot); values != nil {
			all[slot] = values
		}
	}
	return all
}

// checkLeaks fails the run if a node leaks resources. It compares each node's goroutines and file
// descriptors with before, the nodes' metrics from before the workload. It also compares each
// process's resources early and late during the workload.
func (r *run) checkLeaks(ctx context.Context, before map[int]map[string]float64) {
	for slot := 1; slot <= r.cluster.Nodes(); slot++ {
		r.leakDetector.checkProcess(slot)
	}
	for _, grown := range r.leakDetector.findings {
		r.fail("%s", grown)
	}
	r.result.LivesJudged = r.leakDetector.checkedCount
	wait.For(ctx, idleTime)
	after := keepRetained(r.scrapeAll(ctx))
	for slot := 1; slot <= r.cluster.Nodes(); slot++ {
		u := Usage{
			Slot: slot, Before: before[slot], Last: after[slot], Most: r.leakDetector.peak[slot],
			Restarted: r.cluster.Starts(slot) > 1,
		}
		r.result.Usage = append(r.result.Usage, u)
		for _, name := range []string{"go_goroutines", "process_open_fds"} {
			if grown := u.Last[name] - u.Before[name]; u.Before != nil && u.Last != nil && grown > leakMax {
				r.fail("node %d has %s %.0f after the load and had %.0f before it",
					slot, name, u.Last[name], u.Before[name])
			}
		}
	}
}

// leakMax is how many more goroutines or file descriptors a node may have after the workload than
// before. It allows for links to peers that were down at first, and for idle connections that are
// not yet closed.
const leakMax = 100

// isConverged reports whether all nodes serve and vote, have applied the same index, and have
// applied everything that is committed.
func (r *run) isConverged(all map[int]driver.State) bool {
	if !r.cluster.AllVote(all) {
		return false
	}
	for _, s := range all {
		if s.Applied != all[1].Applied || s.Applied < s.Commit {
			return false
		}
	}
	return true
}
