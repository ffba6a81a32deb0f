package plan

import "fmt"

// Releases says which releases the nodes run. The faults Upgrade and Downgrade change that. When
// the faults end, all nodes are upgraded, and the cluster must switch to the newest format version.
type Releases struct {
	// Older names the older release by its newest format version: 1 for commit dab7e6b, 3 for
	// c84084d. With 0 all nodes run the newest release.
	Older int `yaml:"older,omitempty"`
	// Nodes lists the nodes that start with the older release.
	Nodes []int `yaml:"nodes,omitempty,flow"`
	// Switches holds the times of requests that need the newest format version.
	Switches []Duration `yaml:"switches,omitempty,flow"`
}

func (r *Releases) validate(p *Plan) error {
	if r.Older < 0 || r.Older >= FoundingVersionMax || r.Older == 0 && len(r.Nodes)+len(r.Switches) > 0 {
		return fmt.Errorf("releases: older %d; a format version from 1 to %d", r.Older, FoundingVersionMax-1)
	}
	for _, n := range r.Nodes {
		if !p.isNode(n) {
			return fmt.Errorf("releases: node %d; 1 to %d", n, p.Nodes+p.Spares)
		}
	}
	for _, at := range r.Switches {
		if at < 0 || at > DurationMax {
			return fmt.Errorf("releases: a switch at %v; 0 to %v", at, DurationMax)
		}
	}
	return nil
}
