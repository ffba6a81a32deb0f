package main

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
)

const (
	module      = "github.com/lockstepdb/lockstep/"
	profileFile = "bin/sim-cover.out"
	// seedsPerProcess is small enough for a line of progress every few seconds.
	seedsPerProcess = 100
)

var errSeedFailed = errors.New("some seeds failed")

// measurement runs a range of standard seeds in the test binary of package sim.
type measurement struct{ from, seeds, workers uint64 }

// run writes the coverage of the goals' packages to profileFile, also if it returns errSeedFailed.
// `go tool cover -html` reads that file.
func (m *measurement) run(ctx context.Context, goals []*goal) error {
	dir, err := os.MkdirTemp("", "lockstep-sim-cover-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(dir)
	var packages []string
	for _, g := range goals {
		packages = append(packages, module+g.dir)
	}
	fmt.Fprintln(os.Stderr, "building the simulator with counters")
	binary := filepath.Join(dir, "sim.test")
	build := exec.CommandContext(ctx, "go", "test", "-c", "-o", binary, "-covermode=set",
		"-coverpkg="+strings.Join(packages, ","), "./sim")
	build.Stderr = os.Stderr
	if err := build.Run(); err != nil {
		return err
	}
	profile, failed := m.runSeeds(ctx, binary)
	if ctx.Err() != nil {
		return ctx.Err()
	}
	if err := os.MkdirAll(filepath.Dir(profileFile), 0o755); err != nil {
		return err
	}
	if err := os.WriteFile(profileFile, profile, 0o644); err != nil {
		return err
	}
	return failed
}

// runSeeds runs all seeds and returns the concatenation of the processes' profiles.
func (m *measurement) runSeeds(ctx context.Context, binary string) (profile []byte, failed error) {
	const header = "mode: set\n"
	profile = []byte(header)
	var (
		mu         sync.Mutex
		workers    sync.WaitGroup
		next, done uint64
	)
	for range m.workers {
		workers.Go(func() {
			mu.Lock()
			defer mu.Unlock()
			for next < m.seeds && ctx.Err() == nil {
				first, count := m.from+next, min(seedsPerProcess, m.seeds-next)
				next += count
				mu.Unlock()
				part, err := runProcess(ctx, binary, first, first+count-1)
				mu.Lock()
				if err != nil {
					fmt.Fprintln(os.Stderr, err)
					failed = errSeedFailed
				}
				profile, done = append(profile, bytes.TrimPrefix(part, []byte(header))...), done+count
				fmt.Fprintf(os.Stderr, "%d of %d seeds\n", done, m.seeds)
			}
		})
	}
	workers.Wait()
	return profile, failed
}

// runProcess runs the seeds from first to last in one process, and returns its profile.
func runProcess(ctx context.Context, binary string, first, last uint64) ([]byte, error) {
	name := fmt.Sprintf("%s.%d.out", binary, first)
	c := exec.CommandContext(ctx, binary, "-test.run=^TestSeeds$", "-test.timeout=20m", "-test.coverprofile="+name)
	c.Dir = "sim"
	c.Env = append(c.Environ(), fmt.Sprintf("LOCKSTEP_SIM_SEEDS=%d-%d", first, last), "GOMAXPROCS=1", "GOGC=800")
	out, err := c.CombinedOutput()
	profile, missing := os.ReadFile(name)
	if err != nil {
		return profile, fmt.Errorf("seeds %d to %d: %w\n%s", first, last, err, out)
	}
	return profile, missing
}
