package main

import (
	"context"
	"fmt"
	"math"
	"os"
	"slices"
	"text/tabwriter"
	"time"
)

var (
	kinds  = []string{"put", "get", "delete"}
	shares = []string{"p50", "p90", "p99"}
	// weighed are the shares by which the tools are held against each other, by their index.
	weighed = []int{0, 2}
)

// compare has both tools use a server in turns, prints how they stand to each other, and returns how far apart they are.
func (s *settings) compare(ctx context.Context, what, address string) (apart float64, err error) {
	fmt.Printf("%s: put, get, delete at %d operations/s, %d runs of %v each, medians\n\n", what, s.rate, s.rounds, s.length)
	var native, k6 []measured
	for round := range s.rounds {
		turns := []func() error{
			func() error { return collect(&native, func() (measured, error) { return s.mixed(ctx, address) }) },
			func() error { return collect(&k6, func() (measured, error) { return s.runK6(ctx, address) }) },
		}
		if round%2 == 1 {
			slices.Reverse(turns)
		}
		for _, turn := range turns {
			if err := turn(); err != nil {
				return 0, err
			}
		}
	}
	table(native, k6)
	apart = distance(native, k6)
	fmt.Printf("medians and p99 are up to %.0f%% apart\n\n", 100*apart)
	return apart, nil
}

func collect(all *[]measured, run func() (measured, error)) error {
	m, err := run()
	*all = append(*all, m)
	return err
}

// table prints the medians of both tools and their ratio.
func table(native, k6 []measured) {
	t := tabwriter.NewWriter(os.Stdout, 0, 0, 2, ' ', tabwriter.AlignRight)
	defer t.Flush()
	fmt.Fprintln(t, "\tlockstep bench\tk6\tk6 to lockstep\t")
	for _, kind := range kinds {
		for i, share := range shares {
			a, b := median(native, latency(kind, i)), median(k6, latency(kind, i))
			fmt.Fprintf(t, "%s %s\t%v\t%v\t%.2f×\t\n", kind, share, span(a), span(b), b/a)
		}
	}
	done := func(m measured) float64 { return m.rate }
	fmt.Fprintf(t, "operations/s\t%.0f\t%.0f\t%.2f×\t\n", median(native, done), median(k6, done), median(k6, done)/median(native, done))
	cpu := func(m measured) float64 { return float64(m.cpu) }
	fmt.Fprintf(t, "tool's CPU per operation\t%v\t%v\t%.1f×\t\n", span(median(native, cpu)), span(median(k6, cpu)), median(k6, cpu)/median(native, cpu))
}

// distance is the greatest one between the tools, as a share of what `lockstep bench` measured.
func distance(native, k6 []measured) (apart float64) {
	for _, kind := range kinds {
		for _, i := range weighed {
			apart = max(apart, math.Abs(median(k6, latency(kind, i))/median(native, latency(kind, i))-1))
		}
	}
	return apart
}

func latency(kind string, share int) func(measured) float64 {
	return func(m measured) float64 {
		if all := m.latencies[kind]; share < len(all) {
			return float64(all[share])
		}
		return math.NaN()
	}
}

func span(ns float64) time.Duration { return time.Duration(ns).Round(time.Microsecond) }

// median of what the runs of a tool say.
func median(all []measured, of func(measured) float64) float64 {
	var values []float64
	for _, m := range all {
		values = append(values, of(m))
	}
	slices.Sort(values)
	n := len(values)
	return (values[(n-1)/2] + values[n/2]) / 2
}
