package verdict

import (
	"fmt"

	"github.com/lockstepdb/lockstep/internal/lib/human"
)

// Tally counts the confirmations of the histories of many seeds.
type Tally struct {
	// Checked counts the histories that porcupine ran on, and NotRun the others.
	Checked     int `json:"checked"`
	NotRun      int `json:"not_run"`
	Confirmed   int `json:"confirmed"`
	Alone       int `json:"alone"`
	BudgetEnded int `json:"budget_ended"`
	Unconfirmed int `json:"unconfirmed"`
	// UnconfirmedSeed is the highest seed whose history is unconfirmed.
	UnconfirmedSeed uint64 `json:"unconfirmed_seed,string,omitempty"`
}

// Add counts the history of a seed.
func (t *Tally) Add(seed uint64, c Confirmation) {
	switch c {
	case "":
		t.NotRun++
		return
	case Confirmed:
		t.Confirmed++
	case Alone:
		t.Alone++
	case BudgetEnded:
		t.BudgetEnded++
	case Unconfirmed:
		t.Unconfirmed++
		t.UnconfirmedSeed = max(t.UnconfirmedSeed, seed)
	}
	t.Checked++
}

// String returns a clause that has porcupine as its subject: "confirmed 97 of 97 checks".
func (t Tally) String() string {
	text := fmt.Sprintf("confirmed %s of %s", human.Thousands(t.Confirmed), human.Count(t.Checked, "check"))
	if t.Alone > 0 {
		text += ", and decided " + human.Thousands(t.Alone) + " alone"
	}
	if t.BudgetEnded > 0 {
		text += "; its budget ended on " + human.Thousands(t.BudgetEnded)
	}
	if t.Unconfirmed > 0 {
		text += fmt.Sprintf("; %s unconfirmed, such as seed %d", human.Thousands(t.Unconfirmed), t.UnconfirmedSeed)
	}
	if t.NotRun > 0 {
		text += "; " + human.Count(t.NotRun, "seed") + " had no history to check"
	}
	return text
}
