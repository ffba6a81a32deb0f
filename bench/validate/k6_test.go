package validate

import (
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// scenario is the k6 script that sends the same requests as runMixed.
const scenario = "bench/k6/constant.js"

// k6ThresholdExitCode is k6's exit code for a run that completed, but crossed a threshold.
const k6ThresholdExitCode = 99

// runK6 runs k6, which measures latency from the actual send time.
func runK6(t *testing.T, address string) measurement {
	file := filepath.Join(t.TempDir(), "k6.json")
	c := exec.CommandContext(t.Context(), *k6Binary, "run", "--quiet", "--no-usage-report", "--summary-export", file,
		"-e", "ADDRESS="+address, "-e", "RATE="+strconv.Itoa(*rate), "-e", "FOR="+length.String(), scenario)
	if out, err := c.CombinedOutput(); c.ProcessState.ExitCode() == k6ThresholdExitCode {
		t.Log("a threshold of k6 was crossed, as its latency or a dropped iteration; the machine is busy")
	} else {
		require.NoError(t, err, "k6: %s", out)
	}
	text, err := os.ReadFile(file)
	require.NoError(t, err)
	m, err := parseK6(text)
	require.NoError(t, err)
	m.cpu = (c.ProcessState.UserTime() + c.ProcessState.SystemTime()) /
		time.Duration(max(1, int(m.rate*length.Seconds())))
	return m
}

// parseK6 parses k6's summary export, whose times are in milliseconds.
func parseK6(text []byte) (m measurement, err error) {
	var summary struct {
		Metrics map[string]map[string]json.RawMessage
	}
	if err := json.Unmarshal(text, &summary); err != nil {
		return m, err
	}
	number := func(metric, name string) (v float64) {
		if e := json.Unmarshal(summary.Metrics[metric][name], &v); e != nil {
			err = errors.Join(err, fmt.Errorf("k6's summary has no %s of %s: %w", name, metric, e))
		}
		return v
	}
	m.rate, m.latencies = number("http_reqs", "rate"), map[string][]time.Duration{}
	for _, kind := range kinds {
		for _, name := range []string{"med", "p(90)", "p(99)"} {
			ms := number("http_req_duration{operation:"+kind+"}", name)
			m.latencies[kind] = append(m.latencies[kind], time.Duration(ms*float64(time.Millisecond)))
		}
	}
	return m, err
}
