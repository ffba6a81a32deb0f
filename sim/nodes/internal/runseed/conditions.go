package main

import (
	"math"
	"math/rand/v2"
	"slices"
	"time"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/host"
	"github.com/lockstepdb/lockstep/internal/lib/knobs"
	"github.com/lockstepdb/lockstep/sim/nodes/internal/simrt"
)

const (
	// A slow event loop takes up to delayMax for one step in delayOneIn. A stall can outlast an
	// election and a short request timeout, and still end before the client gives up.
	delayOneIn = 4
	delayMax   = 3 * time.Millisecond
	stallMax   = 2500 * time.Millisecond
)

func (s *setup) has(workload string) bool { return slices.Contains(s.workloads, workload) }

// drawConditions applies those workloads that are no clients, but make the run harsher. Leaving one
// out does not change the values of the others.
func (s *setup) drawConditions(seed uint64) {
	r := rand.New(rand.NewPCG(seed, 3))
	stepTime := pick(r, 200*time.Nanosecond, time.Microsecond, 4*time.Microsecond)
	stallOneIn := pick(r, 300, 600, 2000)
	timeout := pick(r, 200*time.Millisecond, 300*time.Millisecond, 700*time.Millisecond)
	if s.has("slow-steps") {
		s.scheduler.StepTime = stepTime
	}
	if s.has("slow-loops") {
		s.stallOneIn, s.scheduler.DelayOneIn = stallOneIn, readerDelayOneIn
	}
	if s.has("short-timeouts") {
		s.config.Server.RequestTimeout = host.Duration(timeout)
	}
	if s.has("bursts") {
		s.clients = 32 // four clients on each connection
	}
	if s.has("knobs") {
		s.drawKnobs(r)
	}
	// A crowd puts up to 48 MiB into the history. With snapshots at a fixed interval, the nodes
	// would write gigabytes, and exceed the run's limit on CPU time. The knob leaves the interval
	// in proportion to the store. Every fourth process lacks it; see knobsOfProcess.
	if entries := &s.config.Raft.SnapshotEntries; s.has("crowd") && *entries != 0 {
		s.knobs.SnapshotEntries, *entries = knobs.Knob(*entries), 0
	}
}

// drawKnobs lowers a quarter, half or three quarters of the knobs. Each order of magnitude in a
// knob's range is equally likely.
func (s *setup) drawKnobs(r *rand.Rand) {
	quarters := 1 + r.IntN(3)
	for _, k := range knobs.All() {
		if r.IntN(4) < quarters {
			ratio := float64(k.Most+1) / float64(k.Least)
			*k.In(&s.knobs) = knobs.Knob(float64(k.Least) * math.Pow(ratio, r.Float64()))
		}
	}
	// Its range fits the core simulator's states. Here a snapshot has megabytes, and a sync for
	// each few kilobytes would make it take minutes.
	s.knobs.SnapshotSyncBytes *= 256
	// This range also fits only the core simulator. Recovery scans the unused part of a segment, up
	// to a megabyte, and with slow steps each read takes time.
	s.knobs.LogReadBytes *= 32
	// These limits would fail valid transactions, some with an unknown outcome.
	s.knobs.EtcdTxnKeys, s.knobs.EtcdComparedKeys = 0, 0
	// These knobs lower defaults, which apply only without the setting.
	if s.knobs.SnapshotEntries != 0 {
		s.config.Raft.SnapshotEntries = 0
	}
	if s.knobs.TailEntries != 0 {
		s.config.Raft.TailEntries = 0
	}
}

// hasSmallQueues reports whether a healthy cluster may refuse forwarded writes.
func (s *setup) hasSmallQueues() bool {
	return s.knobs.ForwardCalls != 0 || s.knobs.ForwardBytes != 0 || s.knobs.AcceptedCalls != 0
}

// knobsOfProcess returns the caller's knobs. Every fourth process has only the shared ones, since
// the others must not affect results.
func (s *setup) knobsOfProcess() *knobs.Set {
	if simrt.Current()%4 == 0 {
		return new(s.knobs.Shared())
	}
	return &s.knobs
}

// loopDelay is a host.Recorder that makes a node's event loop sleep within its turns, during the
// faults. The servers continue meanwhile, and a pause or a kill can begin. The scheduler can't do
// this: the loop holds a mutex, and the scheduler does not know which mutexes the nodes share.
type loopDelay struct {
	sim  *simulation
	slot int
}

func (d loopDelay) Record([]cluster.Event) {
	switch stallOneIn := d.sim.setup.stallOneIn; {
	case stallOneIn == 0 || !d.sim.inFaults.Load():
	case rand.N(stallOneIn) == 0:
		stall := rand.N(stallMax).Round(time.Millisecond)
		d.sim.log.printf("n%d stalls in its event loop for %v", d.slot, stall)
		time.Sleep(stall)
	case rand.N(delayOneIn) == 0:
		time.Sleep(rand.N(delayMax))
	}
}
