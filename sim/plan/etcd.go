package plan

import "fmt"

// Etcd describes the clients of etcd's API, whose numbers are in Clients. Controllers always use
// the API as Kubernetes does. Each flag adds a part of its grammar.
type Etcd struct {
	// Reads adds Range and RangeStream, Writes adds Put and DeleteRange, Txns adds transactions of
	// any shape, and Leases adds the Lease service, each with all options, valid or not.
	Reads  bool `yaml:"reads,omitempty"`
	Writes bool `yaml:"writes,omitempty"`
	Txns   bool `yaml:"txns,omitempty"`
	Leases bool `yaml:"leases,omitempty"`
	// Locks adds the Lock and the Election service.
	Locks bool `yaml:"locks,omitempty"`
	// Admin adds the Maintenance, Cluster and Auth services. The plan's member changes and leader
	// transfers are then also asked for through this API.
	Admin bool `yaml:"admin,omitempty"`
	// Pause is the longest pause of a client between two requests; 0 means 3 s.
	Pause Duration `yaml:"pause,omitempty"`
	// StallPPM is how often, in a million, a handler is delayed by up to a second between two of
	// its steps.
	StallPPM int `yaml:"stall_ppm,omitempty"`
	// RefusalPPM is how often, in a million, a node denies a handler access or memory.
	RefusalPPM int `yaml:"refusal_ppm,omitempty"`
}

func (e *Etcd) validate() error {
	switch {
	case e.Pause != 0 && e.Pause < milli || e.Pause > DurationMax:
		return fmt.Errorf("etcd: a pause of %v; %v to %v", e.Pause, milli, DurationMax)
	case min(e.StallPPM, e.RefusalPPM) < 0 || max(e.StallPPM, e.RefusalPPM) > 1_000_000:
		return fmt.Errorf("etcd: stall_ppm %d and refusal_ppm %d; 0 to 1000000", e.StallPPM, e.RefusalPPM)
	}
	return nil
}
