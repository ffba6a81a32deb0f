package plan

import "fmt"

// Idle describes a long part of the phase with faults in which the watchers keep their watches and
// the Bulk client sends nothing except keep-alives.
type Idle struct {
	At  Duration `yaml:"at,omitempty"`
	For Duration `yaml:"for,omitempty"`
	// Lease is the time to live of a lease that the Bulk client renews during the entire phase; 0
	// for none. The replicated clock runs in an idle cluster only while a lease or request key
	// exists.
	Lease Duration `yaml:"lease,omitempty"`
}

// Skip returns t, or a time after the idle part if t is not before it. It maps a clock that stands
// still during that part to the time of the run.
func (i *Idle) Skip(t Duration) Duration {
	if t >= i.At {
		return t + i.For
	}
	return t
}

// Left returns how much of the idle part is left at time t, or 0 if t is outside of it.
func (i *Idle) Left(t Duration) Duration {
	if t < i.At {
		return 0
	}
	return max(0, i.At+i.For-t)
}

func (i *Idle) validate() error {
	for _, d := range []Duration{i.At, i.For, i.Lease} {
		if d < 0 || d > DurationMax {
			return fmt.Errorf("idle: a time of %v; 0 to %v", d, DurationMax)
		}
	}
	return nil
}
