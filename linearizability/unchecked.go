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
	uncheckedNoRevision      = "result without a revision, in a history with operations on several keys"
	uncheckedStaleNoContract = "stale read without a contract on revisions: checked only against what was attempted before it returned"
	uncheckedSkipped         = "the check of its key did not start"
)

// whyUnchecked returns the reason why the check skips an operation, or "" if it checks the
// operation. All counts in a result come from this function, so that they add up.
func (c *checker) whyUnchecked(o *history.Operation) string {
	transaction := o.Kind == history.Transact && o.Transaction != nil
	switch {
	case c.lacksRevision(o):
		return uncheckedNoRevision
	case o.Outcome == history.Refused:
		return uncheckedRefused
	case transaction && o.Outcome == history.Unknown && !o.Transaction.MayWrite():
		return uncheckedUnknown
	case o.Constrains():
		return ""
	case o.Outcome != history.Done:
		return uncheckedUnknown
	case !c.contract || !c.tierEnabled(verdict.Witness) || transaction && !c.multiKey:
		return uncheckedStaleNoContract
	case o.Revision == 0:
		return uncheckedStaleNoRevision
	}
	return "" // a stale read, which is compared with the state at its revision
}

// countChecked returns how many operations of a partition the check covers.
func (c *checker) countChecked(part history.Partition) int {
	n := 0
	for _, i := range part.Operations {
		if c.whyUnchecked(&c.h.Operations[i]) == "" {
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
			if why := c.whyUnchecked(&c.h.Operations[i]); why != "" {
				counts[why]++
			} else if results[at].Operations == 0 {
				counts[uncheckedSkipped]++
			}
		}
	}
	return counts
}
