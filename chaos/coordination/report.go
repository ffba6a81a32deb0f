package coordination

import (
	"fmt"

	"github.com/lockstepdb/lockstep/internal/lib/human"
)

// violationsMax bounds the violations that one check reports: one fault tends to cause many.
const violationsMax = 5

// Report is what the checks found.
type Report struct {
	Watches Watches `json:"watches"`
	Leases  Leases  `json:"leases"`
	Locks   Locks   `json:"locks"`
}

// Findings are the outcome of one check.
type Findings struct {
	// Verdict is "passed", "failed", "not checked" or "not run". Reason explains the last two.
	Verdict    string   `json:"verdict"`
	Reason     string   `json:"reason,omitempty"`
	Violations []string `json:"violations,omitempty"`
}

// The verdicts.
const (
	Passed     = "passed"
	Failed     = "failed"
	NotChecked = "not checked"
	NotRun     = "not run"
)

// Watches counts what watchers delivered.
type Watches struct {
	Findings
	Watchers  int `json:"watchers"`
	Events    int `json:"events"`
	Progress  int `json:"progress_reports"`
	Compacted int `json:"compacted"`
	Writes    int `json:"writes_compared"` // revisions of the log that a recorded write explains
	// Mismatch says that a client's result contradicts the changes that were watched, which is one of the violations.
	Mismatch bool `json:"mismatch,omitempty"`
}

// Leases counts leases and how they ended.
type Leases struct {
	Findings
	Granted    int `json:"granted"`
	KeepAlives int `json:"keep_alives"`
	Expired    int `json:"expired"`
	Revoked    int `json:"revoked"`
}

// Locks counts holders and their writes.
type Locks struct {
	Findings
	Acquired int `json:"acquired"`
	Accepted int `json:"fenced_writes_accepted"`
	Rejected int `json:"fenced_writes_rejected"`
}

// Skipped is the report of a run without watchers, leases and locks.
func Skipped(reason string) Report {
	f := Findings{Verdict: NotRun, Reason: reason}
	return Report{Watches{Findings: f}, Leases{Findings: f}, Locks{Findings: f}}
}

// Row is one check for people.
type Row struct {
	Findings
	Name, Detail string
}

// Rows lists the checks, each with its counts or with the reason why it has none.
func (r *Report) Rows() []Row {
	n := human.Thousands[int]
	rows := []Row{
		{r.Watches.Findings, "watches", fmt.Sprintf("%s watchers got %s events and %s progress reports, compared with %s writes",
			n(r.Watches.Watchers), n(r.Watches.Events), n(r.Watches.Progress), n(r.Watches.Writes))},
		{r.Leases.Findings, "leases", fmt.Sprintf("%s granted, %s keep-alives, %s expired, %s revoked",
			n(r.Leases.Granted), n(r.Leases.KeepAlives), n(r.Leases.Expired), n(r.Leases.Revoked))},
		{r.Locks.Findings, "locks", fmt.Sprintf("%s acquired; the fence accepted %s writes and rejected %s",
			n(r.Locks.Acquired), n(r.Locks.Accepted), n(r.Locks.Rejected))},
	}
	for i := range rows {
		if rows[i].Reason != "" {
			rows[i].Detail = rows[i].Reason
		}
	}
	return rows
}

// add notes a violation, if there is one.
func (f *Findings) add(violation error) {
	if violation != nil && len(f.Violations) < violationsMax {
		f.Violations = append(f.Violations, violation.Error())
	}
}

// require leaves the check open unless something was shown.
func (f *Findings) require(shown bool, otherwise string) {
	if !shown && f.Reason == "" {
		f.Reason = otherwise
	}
}

func (f *Findings) conclude() {
	switch {
	case len(f.Violations) > 0:
		f.Verdict, f.Reason = Failed, ""
	case f.Reason != "":
		f.Verdict = NotChecked
	default:
		f.Verdict = Passed
	}
}
