package plan

import "cmp"

// Faults that make a node slow only now and then, so that a mean would hide them.
const (
	// Retransmit [Node, PPM, Latency] delays a share of the messages between Node and its peers by
	// Latency. On ordered links that is how packet loss appears above TCP.
	Retransmit Kind = "retransmit"
	// DiskPause [Node, Period, Latency] holds up syncs and snapshots for the first Latency of each
	// Period.
	DiskPause Kind = "disk-pause"
)

// validateIntermittent checks the fields of a Retransmit or DiskPause fault.
func (f *Fault) validateIntermittent(p *Plan) error {
	rate := requires(f.PPM > 0 && f.PPM <= 1_000_000, "ppm from 1 to 1000000")
	if f.Do == DiskPause {
		rate = requires(f.Period > f.Latency, "a period that is longer than the latency")
	}
	return cmp.Or(requires(f.Latency > 0 && f.Latency <= DurationMax, "a latency"), rate, f.validateTarget(p))
}
