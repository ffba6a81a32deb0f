package main

import (
	"context"
	"fmt"
	"math"
	"os"
	"text/tabwriter"
	"time"

	"github.com/lockstepdb/lockstep/bench/statistics"
)

var (
	kinds       = []string{"put", "get", "delete"}
	percentiles = []string{"p50", "p90", "p99"}
	// comparedPercentiles are the indexes into percentiles on which the tools must agree.
	comparedPercentiles = []int{0, 2}
)

// compare runs `lockstep bench` and k6 alternately against the server at address, and prints their
// results under the title what. It returns the largest relative difference between their latencies.
func (s *settings) compare(ctx context.Context, what, address string) (apart float64, err error) {
	fmt.Printf("%s: put, get, delete at %d operations/s, %d runs of %v each, medians\n\n",
		what, s.rate, s.rounds, s.length)
	tools := [2]func(context.Context, string) (measurement, error){s.runMixed, s.runK6}
	var runs [2][]measurement
	for round := range s.rounds {
		for _, tool := range []int{round % 2, 1 - round%2} { // alternate which tool runs first
			m, err := tools[tool](ctx, address)
			if err != nil {
				return 0, err
			}
			runs[tool] = append(runs[tool], m)
		}
	}
	native, k6 := runs[0], runs[1]
	printTable(native, k6)
	apart = maxDeviation(native, k6)
	fmt.Printf("medians and p99 are up to %.0f%% apart\n\n", 100*apart)
	return apart, nil
}

// printTable prints the medians of both tools and their ratio.
func printTable(native, k6 []measurement) {
	t := tabwriter.NewWriter(os.Stdout, 0, 0, 2, ' ', tabwriter.AlignRight)
	defer t.Flush()
	fmt.Fprintln(t, "\tlockstep bench\tk6\tk6 to lockstep\t")
	for _, kind := range kinds {
		for i, share := range percentiles {
			a, b := median(native, latency(kind, i)), median(k6, latency(kind, i))
			fmt.Fprintf(t, "%s %s\t%v\t%v\t%.2f×\t\n", kind, share, roundDuration(a), roundDuration(b), b/a)
		}
	}
	done := func(m measurement) float64 { return m.rate }
	fmt.Fprintf(t, "operations/s\t%.0f\t%.0f\t%.2f×\t\n",
		median(native, done), median(k6, done), median(k6, done)/median(native, done))
	cpu := func(m measurement) float64 { return float64(m.cpu) }
	fmt.Fprintf(t, "tool's CPU per operation\t%v\t%v\t%.1f×\t\n",
		roundDuration(median(native, cpu)), roundDuration(median(k6, cpu)), median(k6, cpu)/median(native, cpu))
}

// maxDeviation returns the largest difference between the latencies that k6 and `lockstep bench`
// (native) measured, as a fraction of the latter. It compares p50 and p99 of each kind of
// operation.
func maxDeviation(native, k6 []measurement) (apart float64) {
	for _, kind := range kinds {
		for _, i := range comparedPercentiles {
			apart = max(apart, math.Abs(median(k6, latency(kind, i))/median(native, latency(kind, i))-1))
		}
	}
	return apart
}

func latency(kind string, share int) func(measurement) float64 {
	return func(m measurement) float64 {
		if all := m.latencies[kind]; share < len(all) {
			return float64(all[share])
		}
		return math.NaN()
	}
}

func roundDuration(ns float64) time.Duration { return time.Duration(ns).Round(time.Microsecond) }

// median returns the median over all runs of the value that the function `of` extracts from each.
func median(all []measurement, of func(measurement) float64) float64 {
	var values []float64
	for _, m := range all {
		values = append(values, of(m))
	}
	return statistics.Median(values)
}
