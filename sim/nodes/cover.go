package main

import (
	"context"
	"fmt"
	"maps"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/lockstepdb/lockstep/internal/lib/human"
)

const (
	modulePrefix = "github.com/lockstepdb/lockstep/"
	// A program writes no counters unless its main package is covered, too.
	coveredPackages = modulePrefix + "cluster/host/...," + modulePrefix + "cluster/transport," +
		modulePrefix + "cluster/server/...,./internal/runseed"
)

// coverage counts the statements of a package.
type coverage struct {
	Statements int `json:"statements"`
	Reached    int `json:"reached"`
}

// printCoverage merges the counters that the runs have left in c.temp, and prints the shares.
func (c *command) printCoverage(ctx context.Context) error {
	profile := filepath.Join(c.summary.Report, "cover.out")
	merge := c.goCommand(ctx, "tool", "covdata", "textfmt", "-i", c.temp, "-o", profile,
		"-pkg", modulePrefix+"cluster/...")
	merge.Dir = ""
	c.line.Show("cover", "merging the coverage of all seeds")
	if text, err := merge.CombinedOutput(); err != nil {
		return fmt.Errorf("go tool covdata: %w: %s", err, text)
	}
	text, err := os.ReadFile(profile)
	if err != nil {
		return err
	}
	byPackage := parseProfile(string(text))
	if len(byPackage) == 0 {
		c.printf("no coverage: a run that crashes writes none\n")
		return nil
	}
	c.summary.Coverage = byPackage
	row := func(name string, n coverage) {
		c.printf("  %5.1f%% of %6s  %s\n", 100*float64(n.Reached)/float64(max(1, n.Statements)),
			human.Thousands(n.Statements), name)
	}
	c.printf("\nstatements that ran\n")
	var total coverage
	for _, name := range slices.Sorted(maps.Keys(byPackage)) {
		n := byPackage[name]
		total = coverage{total.Statements + n.Statements, total.Reached + n.Reached}
		row(name, n)
	}
	row("in total; see them with go tool cover -html "+profile, total)
	return nil
}

// parseProfile sums a profile, whose lines are like "FILE:RANGE STATEMENTS COUNT", by package.
func parseProfile(profile string) map[string]coverage {
	byPackage := map[string]coverage{}
	for line := range strings.Lines(profile) {
		var place string
		var statements, count int
		if _, err := fmt.Sscan(line, &place, &statements, &count); err == nil {
			name := strings.TrimPrefix(path.Dir(place), modulePrefix)
			n := byPackage[name]
			byPackage[name] = coverage{n.Statements + statements, n.Reached + statements*min(1, count)}
		}
	}
	return byPackage
}
