package run

import (
	"fmt"
	"os"
	"path/filepath"

	"github.com/lockstepdb/lockstep/internal/lib/human"
)

// busyCPUWait is the Coverage.CPUWait from which the machine counts as busy: the harness waits for
// a CPU three times as long as it runs. On two cores, its own nodes can make it wait longer than it
// runs.
const busyCPUWait = 0.75

// Coverage says how much of what was requested a run has tested. It does not affect the verdict.
type Coverage struct {
	// Rate is the number of acknowledged operations per second, including the time of the faults.
	Rate          int `json:"rate"`
	RequestedRate int `json:"requested_rate"`
	// FaultsNotRun counts the faults that this machine or store does not support, or that an
	// interruption has prevented.
	FaultsInjected int `json:"faults_injected"`
	FaultsNotRun   int `json:"faults_not_run"`
	// CPUWait is Result.CPUWait, and Busy is true if that is above three quarters.
	CPUWait float64 `json:"cpu_wait"`
	Busy    bool    `json:"busy_machine"`
}

// Coverage returns how much the run has tested.
func (r *Result) Coverage() Coverage {
	c := Coverage{RequestedRate: r.Options.Rate, CPUWait: r.CPUWait, Busy: r.CPUWait > busyCPUWait}
	if r.Length > 0 {
		c.Rate = int(float64(r.Load.Total.Acknowledged()) / r.Length.Seconds())
	}
	for _, k := range r.Kinds() {
		c.FaultsInjected += k.Injected
	}
	c.FaultsNotRun = max(len(r.Faults), len(r.Options.Plan.Faults)) - c.FaultsInjected
	return c
}

// String returns the coverage as one line.
func (c Coverage) String() string {
	text := fmt.Sprintf("%s operations/s (limit %s); %s injected, %d not run", human.Thousands(c.Rate),
		human.Thousands(c.RequestedRate), human.Count(c.FaultsInjected, "fault"), c.FaultsNotRun)
	if c.Busy {
		text += "; busy machine"
	}
	return text
}

// measureCPUWait returns the value of Result.CPUWait, from Linux's statistics of this process's
// threads. Unlike the load average, those also hold in a container.
func measureCPUWait() float64 {
	names, _ := filepath.Glob("/proc/self/task/*/schedstat") // the pattern is valid
	var ranSum, waitedSum float64
	for _, name := range names {
		var ran, waited float64
		text, _ := os.ReadFile(name) // a thread that has exited counts as 0
		_, _ = fmt.Sscan(string(text), &ran, &waited)
		ranSum, waitedSum = ranSum+ran, waitedSum+waited
	}
	return waitedSum / max(ranSum+waitedSum, 1)
}
