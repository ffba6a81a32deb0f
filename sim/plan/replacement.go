package plan

import "fmt"

// Replacement says what happens to a node that can't use its directory.
type Replacement string

// With one of these values, a supervisor restarts each node that exits, and the cluster must be
// complete again after the faults, if a quorum has survived. Without one, such a node stays down.
const (
	// ManualReplacement needs the action Replace, which an operator takes after the faults.
	ManualReplacement Replacement = "manual"
	// AutomaticReplacement is the setting auto-replace. The operator acts only where the setting
	// does not apply.
	AutomaticReplacement Replacement = "automatic"
)

func (r Replacement) validate() error {
	if r != "" && r != ManualReplacement && r != AutomaticReplacement {
		return fmt.Errorf("replacement %q; %s, %s or none", r, ManualReplacement, AutomaticReplacement)
	}
	return nil
}
