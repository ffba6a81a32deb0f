package linearizability

import (
	"github.com/lockstepdb/lockstep/linearizability/history"
	"github.com/lockstepdb/lockstep/linearizability/verdict"
)

// The reasons in verdict.Result.Unchecked.
const (
	uncheckedRefused         = "refused"
	uncheckedUnknown         = "read of unknown outcome"
	uncheckedStaleNoRevision = "stale read without a revision: checked only against what was attempted before it returned"
	uncheckedStaleNoContract = "stale read without a contract on revisions: checked only against what was attempted before it returned"
	uncheckedSkipped         = "the check of its key did not start"
)

// whyUnchecked returns the reason why the check skips an operation, or "" if it checks the
// operation. All counts in a result come from this function, so that they add up.
func (c *checker) whyUnchecked(o *history.Operation, result *verdict.KeyResult) string {
	transaction := o.Kind == history.Transact && o.Transaction != nil
	switch {
	case o.Outcome == history.Refused:
		return uncheckedRefused
	case transaction && o.Outcome == history.Unknown && !o.Transaction.MayWrite():
		return uncheckedUnknown
	case o.Constrains():
		return ""
	case o.Outcome != history.Done:
		return uncheckedUnknown
	case c.multiKey || decidedByPorcupine(result.Porcupine):
		return ""
	case !c.contract || !c.tierEnabled(verdict.Witness) || transaction:
		return uncheckedStaleNoContract
	case o.Revision == 0 && !c.h.Origin.AlwaysRevision:
		return uncheckedStaleNoRevision
	}
	return "" // a stale read, which is compared with the state at its revision
}

// countChecked returns how many operations of a partition the check covers.
func (c *checker) countChecked(part history.Partition, result *verdict.KeyResult) int {
	n := 0
	for _, i := range part.Operations {
		if c.whyUnchecked(&c.h.Operations[i], result) == "" {
			n++
		}
	}
	return n
}

// countUnchecked counts, by reason, the operations that the results of the partitions don't cover.
func (c *checker) countUnchecked(parts []history.Partition, results []verdict.KeyResult) map[string]int {
	counts := map[string]int{}
	for at, part := range parts {
		for _, i := range part.Operations {
			if why := c.whyUnchecked(&c.h.Operations[i], &results[at]); why != "" {
				counts[why]++
			} else if results[at].Operations == 0 {
				counts[uncheckedSkipped]++
			}
		}
	}
	return counts
}
