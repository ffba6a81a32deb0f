package sim

import (
	"github.com/lockstepdb/lockstep/cluster/storage"
	"github.com/lockstepdb/lockstep/sim/plan"
)

// checkDamageIsNoticed damages a copy of one node's directory at the end of a run, and verifies
// that recovery refuses the copy or avoids the damage. The fault Rot does so during a run, but
// costs the cluster a node, and therefore has to be rare.
func (w *World) checkDamageIsNoticed() {
	random := plan.NewStream(w.plan.Seed, "damage", 0)
	p := w.processes[random.Below(len(w.processes))]
	if !p.up || !p.isIntact() {
		return
	}
	disk := p.disk.mem.Crash(random.Below)
	defer disk.Discard()
	r := pickByte(disk, "", random)
	if r == nil {
		return
	}
	r.inflict(disk, random)
	prediction := predictRecovery(disk)
	var recovered storage.Recovered
	s, err := storage.Open(disk, dataDir, storage.Options{SegmentBytes: int64(w.plan.Node.SegmentBytes)})
	if err == nil {
		defer s.Close()
		recovered, err = s.Recover()
	}
	switch {
	case err == nil && !r.isAvoidedBy(recovered.Snapshot):
		w.fail("rot", "a copy of n%d's directory is recovered, though %v", p.number, r)
	case err != nil && !r.explains(err):
		w.fail("rot", "a copy of n%d's directory is refused, but that %v does not explain it: %v", p.number, r, err)
	case err != nil && prediction != refusalOf(err):
		w.fail("dump", "the dump of a copy of n%d predicts %q, and its recovery fails: %v", p.number, prediction, err)
	}
}
