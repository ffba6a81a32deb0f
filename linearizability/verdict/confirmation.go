package verdict

import (
	"fmt"
	"slices"

	"github.com/lockstepdb/lockstep/internal/lib/human"
)

// Confirmation is porcupine's opinion on a verdict. It is empty if porcupine did not run.
type Confirmation string

const (
	// Confirmed: the fast checker and porcupine reached the same verdict.
	Confirmed Confirmation = "confirmed"
	// Alone: only porcupine reached the verdict.
	Alone Confirmation = "alone"
	// NotModelled: the verdict depends on something that porcupine's model does not describe.
	NotModelled Confirmation = "not-modelled"
	// BudgetEnded: porcupine reached no verdict within its budget.
	BudgetEnded Confirmation = "budget-ended"
	// Unconfirmed: porcupine rejected the order with which the fast checker passed the history, and
	// its search for another one did not end. That may be a bug of either.
	Unconfirmed Confirmation = "unconfirmed"
	// Disagreed: the two reached opposite verdicts, so one has a bug. The verdict is Undecided.
	Disagreed Confirmation = "disagreed"
)

// DescribePorcupine states how much of the result porcupine confirmed, in a clause that has
// porcupine as its subject: "confirmed 1,200 of 1,200 checked operations".
func (r *Result) DescribePorcupine() string {
	share := fmt.Sprintf("%s of %s checked operations", human.Thousands(r.Confirmed), human.Thousands(r.Checked))
	text := "confirmed " + share
	if r.Verdict == Violation {
		share = "the violation"
		text = "did not confirm the violation"
	}
	switch r.Porcupine {
	case Confirmed:
		return "confirmed " + share
	case Alone:
		if r.Verdict == Violation {
			return "found the violation, without the fast checker"
		}
		if slices.ContainsFunc(r.Keys, func(k KeyResult) bool { return k.Porcupine == Confirmed }) {
			return "accepted " + share + ", on some keys without the fast checker"
		}
		return "accepted " + share + ", without the fast checker"
	case NotModelled:
		return text + ": its model lacks revisions across keys, and some rules of etcd's leases and compactions"
	case BudgetEnded:
		return text + ": its budget ended"
	case Unconfirmed:
		return text + "; the rest is unconfirmed: it rejected the fast checker's order, and found no other in time"
	case Disagreed:
		return "disagreed with the fast checker, which is a bug of Lockstep"
	}
	return "did not run"
}
