package sim

import (
	"fmt"
	"slices"

	"github.com/lockstepdb/lockstep/kv"
	"github.com/lockstepdb/lockstep/sim/plan"
)

// checkImport takes the steps of an import from etcd, with the current keys and leases of process p
// as the source. The snapshot from which the new cluster would start must hold exactly those.
func (c *safetyChecker) checkImport(p *process, random *plan.Stream) {
	if !p.up || p.machine.Applying() || p.machine.Released() {
		return
	}
	if err := c.importFrom(p.machine, random); err != nil {
		c.w.fail("restore", "an import of the keys and leases of n%d at index %d: %v",
			p.number, p.machine.Applied(), err)
	}
}

func (c *safetyChecker) importFrom(source *kv.Machine, random *plan.Stream) error {
	all := &kv.Range{Key: []byte{0}, End: []byte{0}}
	importer, err := kv.NewImporter(c.w.machineOptions(), kv.FoundingLimits(), source.Revision())
	if err != nil {
		return err
	}
	leases := source.LeaseIDs(0, 0)
	for _, id := range leases {
		l, _ := source.Lease(id)
		if err := importer.AddLease(l); err != nil {
			return err
		}
	}
	items := slices.Clone(c.model.Range(all, source.Revision()).Items)
	for i := range items { // etcd's file has the keys in the order of their last writes
		j := i + random.Below(len(items)-i)
		items[i], items[j] = items[j], items[i]
		if err := importer.AddKey(items[i]); err != nil {
			return fmt.Errorf("%s: %w", items[i].Key, err)
		}
	}
	imported := importer.Finish(1)
	imported.SkipAhead(imported.GapsMax())
	m, err := c.w.throughSnapshot(imported)
	if err != nil {
		return err
	}
	got, err := m.Range(all)
	if err != nil {
		return err
	}
	if got.Revision < source.Revision()+kv.RestoreGap {
		return fmt.Errorf("revision %d, which the source may still reach", got.Revision)
	}
	got.Revision = source.Revision()
	if wrong := c.model.DiffRange(all, &got); wrong != "" {
		return fmt.Errorf("%s", wrong)
	}
	for _, id := range leases {
		want, _ := source.Lease(id)
		if l, _ := m.Lease(id); l != want {
			return fmt.Errorf("the lease %+v has become %+v", want, l)
		}
	}
	return nil
}

// throughSnapshot returns the state machine that a snapshot of m restores to.
func (w *World) throughSnapshot(m *kv.Machine) (*kv.Machine, error) {
	s := m.Freeze(kv.Meta{Index: m.Applied(), Term: 1})
	defer m.Thaw()
	r, err := kv.NewRestorer(w.machineOptions())
	var chunk []byte
	for done := false; !done && err == nil; {
		chunk, done = s.Next(chunk[:0])
		err = r.Add(chunk)
	}
	if err != nil {
		return nil, err
	}
	restored, _, err := r.Finish()
	return restored, err
}
