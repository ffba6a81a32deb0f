package main

import (
	"fmt"
	"os/exec"
	"slices"
	"strings"
)

// slowest are the packages whose tests take longest, most of it waiting for real processes. They start first, so that the others
// run meanwhile.
var slowest = []string{"internal/e2e", "cluster/host", "chaos/run", "linearizability", "cmd/lockstep", "internal/devtools/story", "cluster/server", "sim", "chaos/canary"}

// sequential are packages that calculate in one goroutine, in their tests, too. The race detector has nothing to find there, and
// makes them ten times slower. A test keeps the list true.
var sequential = []string{
	"internal/lint", "bench/machine", "bench/report", "bench/statistics", "bench/usage", "bench/workload", "chaos/report", "chaos/strace",
	"cluster", "cluster/client/endpoint", "cluster/client/policy", "cluster/outcome", "cluster/replica", "cluster/server/access",
	"cmd/lockstep/internal/certs", "cmd/lockstep/internal/config", "cmd/lockstep/internal/exit", "cmd/lockstep/internal/input",
	"deploy/deb", "deploy/grafana", "internal/lib/chart", "internal/lib/page", "internal/lib/page/pagetest",
	"linearizability/explain", "linearizability/history", "linearizability/internal/generate", "linearizability/model", "linearizability/readers", "linearizability/report",
	"linearizability/witness", "linearizability/zones",
	"sim", "sim/likelihood", "sim/plan", "sim/shrink", "sim/timeline", "sim/trace",
}

// calculating are tests that calculate for long in one goroutine, in packages whose other tests need the race detector. They run without it.
var calculating = map[string][]string{
	"linearizability":        {"TestComparisonTable", "TestPorcupineJepsenLogs", "TestPorcupineKeyValueLogs", "TestTiersAgreeWithPorcupine"},
	"linearizability/search": {"TestLongHistoryTakesLinearTimeAndMemory", "TestSearchAgreesWithExhaustiveSearch"},
}

// waiting is how many packages are tested at once beyond the number of processors: real processes and browsers are mostly waited for.
const waiting = 2

// commands are packages whose tests mostly run their own binary, as nodes, simulators and load generators. What runs there concurrently is tested
// with the race detector in the packages that it comes from, and here by `make search`: it takes five times as long.
var commands = []string{"cmd/lockstep", "internal/e2e", "internal/devtools/story", "sim/fleet"}

// listPackages resolves patterns like ./... and puts the slowest first.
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

// divide separates the packages that are tested with the race detector from those that are not.
func divide(all []string) (raced, plain []string) {
	for _, pkg := range all {
		if slices.Contains(sequential, short(pkg)) || slices.Contains(commands, short(pkg)) {
			plain = append(plain, pkg)
		} else {
			raced = append(raced, pkg)
		}
	}
	return raced, plain
}

// calculatingOf returns the tests that calculate, as a pattern, and their packages among those that are tested with the race detector.
func calculatingOf(raced []string) (pattern string, pkgs []string) {
	var names []string
	for _, pkg := range raced {
		if tests := calculating[short(pkg)]; len(tests) > 0 {
			names, pkgs = append(names, tests...), append(pkgs, pkg)
		}
	}
	return "^(" + strings.Join(names, "|") + ")$", pkgs
}

// splitArgs separates the flags of `go test` from the patterns of packages behind them.
func splitArgs(args []string) (flags, patterns []string) {
	at := slices.IndexFunc(args, func(arg string) bool { return strings.HasPrefix(arg, ".") })
	if at < 0 {
		return args, nil
	}
	return args[:at], args[at:]
}
