package plan

import (
	"math/bits"
	"slices"

	"github.com/lockstepdb/lockstep/internal/lib/knobs"
)

var allKnobs = knobs.All()

// drawKnobs lowers internal limits in half of the plans: a quarter, half or three quarters of the
// knobs. Of those plans, one in six also gets a few dozen keys.
func (d *generator) drawKnobs() {
	s, n := d.fork("knobs"), &d.p.Node
	if s.Below(2) == 0 {
		return
	}
	quarters, bulk := 1+s.Below(3), s.Below(6) == 0
	if bulk {
		quarters = 3
	}
	n.KnobsDiffer = s.Below(2) == 0
	for _, k := range allKnobs {
		// A stream for each knob, so that a new knob leaves the others' values as they are.
		if s := d.fork(k.Name); s.Below(4) < quarters {
			// Each order of magnitude is about as likely as the others.
			most := max(k.Least, k.Most>>s.Below(bits.Len(uint(k.Most/k.Least))))
			*k.In(&n.Knobs) = knobs.Knob(s.Between(int64(max(k.Least, most/2)), int64(most)))
		}
	}
	// The defaults of these options grow with the store, and apply only if the options are 0.
	if n.Knobs.SnapshotEntries != 0 && !d.focused {
		n.SnapshotEntries = 0
	}
	if n.Knobs.TailEntries != 0 && !d.focused {
		n.TailEntries = 0
	}
	n.RebuildDeletes = pick(s, 0, 1, 4)
	if !bulk {
		return
	}
	s.drawSmallBulk()
	// Operations with a request key rely on it for the entire run.
	keyed := d.p.Clients.TTLKeys || slices.ContainsFunc(d.p.Operations, func(o Operation) bool { return o.Keyed })
	if !keyed {
		n.RequestKeyTime = pick(s, 100*milli, second, 3*second)
	}
}
