package validate

import (
	"bytes"
	"encoding/json"
	"os/exec"
	"strconv"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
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
func runBench(t *testing.T, address string, flags ...string) (m measurement) {
	line := append([]string{"bench", "run", "kv-http@" + address, "--json", "--keys", "1000",
		"--for", length.String(), "--warmup", "1s", "--out", t.TempDir()}, flags...)
	var errs bytes.Buffer
	c := exec.CommandContext(t.Context(), *binary, line...)
	c.Stderr = &errs
	out, err := c.Output()
	require.NoError(t, err, "lockstep %v: %s", line, &errs)
	var r benchResult
	require.NoError(t, json.Unmarshal(out, &r))
	run := r.Subjects[0].Runs[0]
	if run.Overloaded {
		t.Log("the generator was overloaded, the machine is busy")
	}
	m.rate, m.latencies = run.Rate, map[string][]time.Duration{}
	for _, o := range run.Operations {
		if o.Outcome == "ok" {
			m.latencies[o.Kind] = []time.Duration{o.Sent.P50, o.Sent.P90, o.Sent.P99}
		}
	}
	m.p999 = time.Duration(r.Figures["p99.9-ns/op"][0].Median)
	if cpu := r.Figures["generator-cpu-ns/op"]; len(cpu) > 0 { // it is known only on Linux
		m.cpu = time.Duration(cpu[0].Median)
	}
	return m
}

// runMixed runs the same workload as the scripts in bench/k6, at the configured rate.
func runMixed(t *testing.T, address string) measurement {
	return runBench(t, address, "--workload", "mixed", "--arrivals", "even", "--rate", strconv.Itoa(*rate))
}
