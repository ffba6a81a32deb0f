package sim

import (
	"strings"

	"github.com/lockstepdb/lockstep/cluster"
)

// checkReason verifies that a request which is not done has a reason that people can read in an
// error and find in the metrics. A reason without a text or label appears there as its number.
func (p *process) checkReason(r *cluster.Reply) {
	if r.Outcome == cluster.Done || p.w.checks.reasonsChecked[r.Reason] {
		return
	}
	p.w.checks.reasonsChecked[r.Reason] = true
	text, label := (&cluster.Rejection{Outcome: r.Outcome, Reason: r.Reason}).Error(), r.Reason.Label()
	if r.Reason == cluster.ReasonNone || strings.ContainsAny(text+label, "0123456789") {
		p.w.fail("reply", "n%d gives no reason in words: the error is %q, and its label %q", p.number, text, label)
	}
}
