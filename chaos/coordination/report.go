package coordination

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	"github.com/lockstepdb/lockstep/internal/lib/human"
)

// violationsMax limits the violations that one check reports, because one bug tends to cause many.
const violationsMax = 5

// Report holds the results of the checks of watches, leases and locks.
type Report struct {
	Watches Watches `json:"watches"`
	Leases  Leases  `json:"leases"`
	Locks   Locks   `json:"locks"`
}

// Findings is the result of one check.
type Findings struct {
	// Verdict is "passed", "failed", "not checked" or "not run". The field Reason explains the last
	// two.
	Verdict    string   `json:"verdict"`
	Reason     string   `json:"reason,omitempty"`
	Violations []string `json:"violations,omitempty"`
	// Stalled is true if the check lacks evidence although Load.Finish waited for it, on a healed
	// cluster, for its entire timeout. In real time a busy machine can cause that. In virtual time
	// it is a fault of the store.
	Stalled bool `json:"stalled,omitempty"`
	// NotJudged counts what the check could not verify, by kind. It does not affect the verdict.
	NotJudged map[string]int `json:"not_judged,omitempty"`
}

// The values of Findings.Verdict.
const (
	Passed     = "passed"
	Failed     = "failed"
	NotChecked = "not checked"
	NotRun     = "not run"
)

// Watches is the result of the watch check, with counts of what the watches delivered.
type Watches struct {
	Findings
	Watchers  int `json:"watchers"`
	Events    int `json:"events"`
	Progress  int `json:"progress_reports"`
	Compacted int `json:"compacted"`
	Writes    int `json:"writes_compared"` // revisions that were matched with a recorded write
	// Mismatch is true if one of the violations is that a client's result contradicts the watched
	// changes.
	Mismatch bool `json:"mismatch,omitempty"`
}

// Leases is the result of the lease check, with counts of the leases.
type Leases struct {
	Findings
	Granted    int `json:"granted"`
	KeepAlives int `json:"keep_alives"`
	Expired    int `json:"expired"`
	Revoked    int `json:"revoked"`
	// Unwarned counts the leases that expired before their channel Lease.Lost was closed. In real
	// time a busy machine can cause that.
	Unwarned int `json:"unwarned,omitempty"`
}

// Locks is the result of the lock check, with counts of acquisitions and fenced writes.
type Locks struct {
	Findings
	Acquired int `json:"acquired"`
	Accepted int `json:"fenced_writes_accepted"`
	Rejected int `json:"fenced_writes_rejected"`
}

// Skipped returns the report of a run without watches, leases and locks.
func Skipped(reason string) Report {
	f := Findings{Verdict: NotRun, Reason: reason}
	return Report{Watches{Findings: f}, Leases{Findings: f}, Locks{Findings: f}}
}

// Row is the result of one check, formatted for display.
type Row struct {
	Findings
	Name, Detail string
}

// Rows returns a row per check. Its detail is the check's counts, or the reason why the check has
// no verdict.
func (r *Report) Rows() []Row {
	n := human.Thousands[int]
	rows := []Row{
		{r.Watches.Findings,
			"watches", fmt.Sprintf("%s watchers got %s events and %s progress reports, compared with %s writes",
				n(r.Watches.Watchers), n(r.Watches.Events), n(r.Watches.Progress), n(r.Watches.Writes))},
		{r.Leases.Findings, "leases", fmt.Sprintf("%s granted, %s keep-alives, %s expired, %s revoked",
			n(r.Leases.Granted), n(r.Leases.KeepAlives), n(r.Leases.Expired), n(r.Leases.Revoked))},
		{r.Locks.Findings, "locks", fmt.Sprintf("%s acquired; %s writes by holders done, %s by former holders rejected",
			n(r.Locks.Acquired), n(r.Locks.Accepted), n(r.Locks.Rejected))},
	}
	if r.Leases.Unwarned > 0 {
		rows[1].Detail += fmt.Sprintf("; %s expired before Lease.Lost was closed (a busy machine can cause that)",
			n(r.Leases.Unwarned))
	}
	for i := range rows {
		rows[i].Detail = cmp.Or(rows[i].Reason, rows[i].Detail)
		separator := "; tolerated, because a fault can cut off a client or stop the leader: "
		for _, what := range slices.Sorted(maps.Keys(rows[i].NotJudged)) {
			rows[i].Detail += fmt.Sprintf("%s%s (%s)", separator, what, n(rows[i].NotJudged[what]))
			separator = ", "
		}
	}
	return rows
}

// addViolation records violation, unless it is nil or violationsMax have already been recorded.
func (f *Findings) addViolation(violation error) {
	if violation != nil && len(f.Violations) < violationsMax {
		f.Violations = append(f.Violations, violation.Error())
	}
}

// requireEvidence prevents a vacuous pass. shown says whether the run produced the evidence that
// the check needs. If it did not, the check counts as "not checked", and the text in the parameter
// otherwise becomes the reason, unless there already is one.
func (f *Findings) requireEvidence(shown bool, otherwise string) {
	if !shown && f.Reason == "" {
		f.Reason = otherwise
	}
}

// countNotJudged counts one thing that the check could not verify.
func (f *Findings) countNotJudged(what string) {
	if f.NotJudged == nil {
		f.NotJudged = map[string]int{}
	}
	f.NotJudged[what]++
}

func (f *Findings) setVerdict() {
	switch {
	case len(f.Violations) > 0:
		f.Verdict, f.Reason = Failed, ""
	case f.Reason != "":
		f.Verdict = NotChecked
	default:
		f.Verdict = Passed
	}
}
