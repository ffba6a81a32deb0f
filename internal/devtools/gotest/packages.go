package main

import (
	"fmt"
	"os/exec"
	"slices"
	"strings"
)

// slowest are the packages whose tests take longest, mostly waiting for real processes. They start
// first, so that the other packages run meanwhile.
var slowest = []string{
	"internal/e2e", "cluster/host", "chaos/run", "linearizability", "cmd/lockstep",
	"cluster/server", "sim", "chaos/canary",
}

// sequential are the packages that use a single goroutine, in their tests too. The race detector
// would find nothing there and make them ten times slower. A test verifies the list.
var sequential = []string{
	"internal/lint", "bench/machine", "bench/report", "bench/statistics", "bench/usage", "bench/workload",
	"chaos/report", "chaos/strace", "cluster", "cluster/client/endpoint", "cluster/client/policy", "cluster/outcome",
	"cluster/replica", "cluster/server/access", "cmd/lockstep/internal/certs", "cmd/lockstep/internal/config",
	"internal/lib/exit", "cmd/lockstep/internal/input", "deploy/deb", "deploy/grafana", "internal/lib/chart",
	"internal/lib/page", "internal/lib/page/pagetest", "linearizability/explain", "linearizability/history",
	"linearizability/internal/generate", "linearizability/model", "linearizability/readers", "linearizability/report",
	"linearizability/witness", "linearizability/zones", "sim", "sim/internal/model", "sim/likelihood", "sim/plan",
	"sim/shrink", "sim/timeline", "sim/trace",
}

// cpuBoundTests are long single-goroutine tests in packages whose other tests need the race
// detector. They run without it.
var cpuBoundTests = map[string][]string{
	// This test counts allocations, which the race detector changes.
	"cluster/server": {"TestAPutAllocatesLittleMoreThanGRPCDoes"},
	"linearizability": {"TestComparisonTable", "TestPorcupineJepsenLogs", "TestPorcupineKeyValueLogs",
		"TestTiersAgreeWithPorcupine"},
	"linearizability/search": {"TestLongHistoryTakesLinearTimeAndMemory", "TestSearchAgreesWithExhaustiveSearch"},
}

// extraParallelism is how many more packages are tested at once than there are CPUs. Many tests
// mostly wait for real processes and browsers.
const extraParallelism = 2

// commands are the packages whose tests mostly run their own binary as nodes, simulators and load
// generators. The race detector makes them five times slower, so only `make search` tests them with
// it. The concurrent code in those binaries gets the race detector in the tests of its own
// packages.
var commands = []string{"cmd/lockstep", "internal/e2e", "sim/fleet"}

// listPackages expands patterns such as ./... and sorts the slowest packages first.
func listPackages(patterns []string) ([]string, error) {
	out, err := exec.Command("go", append([]string{"list"}, patterns...)...).Output()
	if err != nil {
		if exit, ok := err.(*exec.ExitError); ok {
			err = fmt.Errorf("%w: %s", err, exit.Stderr)
		}
		return nil, fmt.Errorf("go list %s: %w", strings.Join(patterns, " "), err)
	}
	all := strings.Fields(string(out))
	slices.SortStableFunc(all, func(a, b string) int { return rank(a) - rank(b) })
	return all, nil
}

func rank(pkg string) int {
	if i := slices.Index(slowest, short(pkg)); i >= 0 {
		return i
	}
	return len(slowest)
}

// splitByRace separates the packages that are tested with the race detector from the others.
func splitByRace(all []string) (raced, plain []string) {
	for _, pkg := range all {
		if slices.Contains(sequential, short(pkg)) || slices.Contains(commands, short(pkg)) {
			plain = append(plain, pkg)
		} else {
			raced = append(raced, pkg)
		}
	}
	return raced, plain
}

// cpuBoundOf selects the long single-goroutine tests that must run without the race detector,
// although their packages, listed in `raced`, are otherwise tested with it. It returns a -run
// pattern for those tests, and the packages that have any.
func cpuBoundOf(raced []string) (pattern string, pkgs []string) {
	var names []string
	for _, pkg := range raced {
		if tests := cpuBoundTests[short(pkg)]; len(tests) > 0 {
			names, pkgs = append(names, tests...), append(pkgs, pkg)
		}
	}
	return "^(" + strings.Join(names, "|") + ")$", pkgs
}

// splitArgs separates the flags of `go test` from the package patterns after them.
func splitArgs(args []string) (flags, patterns []string) {
	at := slices.IndexFunc(args, func(arg string) bool { return strings.HasPrefix(arg, ".") })
	if at < 0 {
		return args, nil
	}
	return args[:at], args[at:]
}
