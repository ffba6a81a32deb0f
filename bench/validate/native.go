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

// measured is what a tool says of a run.
type measured struct {
	rate      float64                    // operations a second that were done
	latencies map[string][]time.Duration // by operation, one for each of shares
	worst     time.Duration              // p99.9 of all, from the moment at which operations were due
	cpu       time.Duration              // of the tool, for each operation
}

// result is what the tests need of the JSON of `lockstep bench run`.
type result struct {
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

// native runs `lockstep bench run`. The latencies are those from the sending, which is what k6 measures.
func (s *settings) native(ctx context.Context, driver, address string, flags ...string) (m measured, err error) {
	line := append([]string{"bench", "run", driver + "@" + address, "--json", "--keys", "1000", "--for", s.length.String(), "--warmup", "1s",
		"--out", filepath.Join(s.dir, "runs")}, flags...)
	var errs bytes.Buffer
	c := exec.CommandContext(ctx, s.binary, line...)
	c.Stderr = &errs
	out, err := c.Output()
	if err != nil {
		return m, fmt.Errorf("lockstep %v: %w: %s", line, err, errs.Bytes())
	}
	var r result
	if err := json.Unmarshal(out, &r); err != nil {
		return m, err
	}
	run := r.Subjects[0].Runs[0]
	if run.Overloaded {
		fmt.Println("mind: the generator was overloaded, the machine is busy")
	}
	m.rate, m.latencies = run.Rate, map[string][]time.Duration{}
	for _, o := range run.Operations {
		if o.Outcome == "ok" {
			m.latencies[o.Kind] = []time.Duration{o.Sent.P50, o.Sent.P90, o.Sent.P99}
		}
	}
	m.worst = r.median("p99.9-ns/op")
	m.cpu = r.median("generator-cpu-ns/op")
	return m, nil
}

func (r *result) median(unit string) time.Duration {
	for _, cell := range r.Figures[unit] {
		return time.Duration(cell.Median)
	}
	return 0
}

// mixed is the workload of bench/k6, at a rate.
func (s *settings) mixed(ctx context.Context, address string) (measured, error) {
	return s.native(ctx, "kv-http", address, "--workload", "mixed", "--arrivals", "even", "--rate", strconv.Itoa(s.rate))
}
