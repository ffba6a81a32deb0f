// Package outcome defines what the process that runs one seed reports to the command that started
// it.
package outcome

import (
	"time"

	"github.com/lockstepdb/lockstep/linearizability/verdict"
)

// The files that a run writes into its directory if it is asked for a report.
const (
	PlanFile   = "plan.yaml"
	LogFile    = "merged.log" // of all nodes and the faults, in the order of virtual time
	ReportFile = "index.html"
	CheckFile  = "report.html" // the linearizability checker's page
)

// File holds the Outcome, as JSON, in the directory of every run that has not crashed. Standard
// output is left to the code under test.
const File = "outcome.json"

// Outcome is the result of a run.
type Outcome struct {
	// Hash covers the order in which goroutines ran, all bytes on the network with their times, and
	// the nodes' logs. Two runs with the same arguments must have the same one.
	Hash string `json:"hash"`
	// Setup describes the drawn cluster in a few words.
	Setup string `json:"setup"`
	// Workloads names the workloads that ran next to chaos's key-value clients.
	Workloads  []string             `json:"workloads"`
	Virtual    time.Duration        `json:"virtual_ns"`
	Operations int                  `json:"operations"`
	Faults     int                  `json:"faults"` // that were injected
	Porcupine  verdict.Confirmation `json:"porcupine,omitempty"`
	// Each failure begins with the name of its check and a colon.
	Failures []string `json:"failures,omitempty"`
	// Bounds lists the failures that are missed bounds. The others are broken guarantees.
	Bounds []string `json:"bounds,omitempty"`
	// Unchecked says why a check had too little evidence. That is no failure of one seed.
	Unchecked []string `json:"unchecked,omitempty"`
	// NotJudged counts what no check could judge, such as errors during faults, by kind.
	NotJudged map[string]int `json:"not_judged,omitempty"`
}
