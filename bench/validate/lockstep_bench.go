package main

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"os/exec"
	"path/filepath"
	"strconv"
	"time"
)

// measurement is the result of one run of `lockstep bench` or k6.
type measurement struct {
	rate      float64                    // successful operations per second
	latencies map[string][]time.Duration // p50, p90 and p99, by kind of operation
	p999      time.Duration              // of all operations, from the intended send time
	cpu       time.Duration              // the tool's CPU time per operation
}

// benchResult is the part of the JSON output of `lockstep bench run` that is used here.
type benchResult struct {
	Subjects []struct {
		Runs []struct {
			Rate       float64 `json:"operations_per_second"`
			Overloaded bool    `json:"generator_overloaded"`
			Operations []struct {
				Kind, Outcome string
				Sent          struct {
					P50 time.Duration `json:"p50_ns"`
					P90 time.Duration `json:"p90_ns"`
					P99 time.Duration `json:"p99_ns"`
				} `json:"latency_from_sending"`
			}
		}
	}
	Figures map[string][]struct{ Median float64 }
}

// runBench runs `lockstep bench run`. It takes the latencies from the actual send time, because k6
// measures those.
func (s *settings) runBench(ctx context.Context, driver, address string, flags ...string) (m measurement, err error) {
	line := append([]string{"bench", "run", driver + "@" + address, "--json", "--keys", "1000",
		"--for", s.length.String(), "--warmup", "1s", "--out", filepath.Join(s.dir, "runs")}, flags...)
	var errs bytes.Buffer
	c := exec.CommandContext(ctx, s.binary, line...)
	c.Stderr = &errs
	out, err := c.Output()
	if err != nil {
		return m, fmt.Errorf("lockstep %v: %w: %s", line, err, errs.Bytes())
	}
	var r benchResult
	if err := json.Unmarshal(out, &r); err != nil {
		return m, err
	}
	run := r.Subjects[0].Runs[0]
	if run.Overloaded {
		fmt.Println("note: the generator was overloaded, the machine is busy")
	}
	m.rate, m.latencies = run.Rate, map[string][]time.Duration{}
	for _, o := range run.Operations {
		if o.Outcome == "ok" {
			m.latencies[o.Kind] = []time.Duration{o.Sent.P50, o.Sent.P90, o.Sent.P99}
		}
	}
	m.p999 = r.median("p99.9-ns/op")
	m.cpu = r.median("generator-cpu-ns/op")
	return m, nil
}

func (r *benchResult) median(unit string) time.Duration {
	for _, cell := range r.Figures[unit] {
		return time.Duration(cell.Median)
	}
	return 0
}

// runMixed runs the same workload as the scripts in bench/k6, at the configured rate.
func (s *settings) runMixed(ctx context.Context, address string) (measurement, error) {
	return s.runBench(ctx, "kv-http", address, "--workload", "mixed", "--arrivals", "even",
		"--rate", strconv.Itoa(s.rate))
}
