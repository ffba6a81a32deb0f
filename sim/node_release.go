package sim

import (
	"errors"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/internal/peering"
	"github.com/lockstepdb/lockstep/kv"
)

// A process of an older release runs today's code with the newest format version of that release.
// It reports that version, never lets the cluster switch beyond it, and lacks what later releases
// added to the handshake. check_release.go verifies that it never needs more.

var (
	probeUpgraded   = newProbe("node upgraded", "a node of an older release restarted with the newest")
	probeDowngraded = newProbe("node downgraded", "a node restarted with an older release before the switch")
)

// release is the release that a process runs, named by its newest format version.
type release struct {
	version    uint64
	next       uint64 // the version that the next start installs
	downgraded bool   // the process has run a newer release before
}

// upgrade stops the process, and starts the newest release after downtime nanoseconds.
func (p *process) upgrade(downtime int64) {
	p.release.next = kv.BatchVersion
	p.beginShutdown(downtime)
}

// downgrade stops the process, and starts the plan's older release after downtime nanoseconds.
func (p *process) downgrade(downtime int64) {
	if older := p.w.plan.Releases.Older; older > 0 {
		p.release.next = uint64(older)
	}
	p.beginShutdown(downtime)
}

// installRelease selects the release for a start. An operator downgrades only before the switch.
func (p *process) installRelease() {
	switch r := &p.release; {
	case r.next > r.version:
		r.version = r.next
		p.w.probe(probeUpgraded)
	case r.next < r.version && r.next >= p.w.releases.proposed:
		r.version, r.downgraded = r.next, true
		p.w.probe(probeDowngraded)
	}
}

func (p *process) runsOlderRelease() bool { return p.release.version < kv.BatchVersion }

// isOutdated reports whether the cluster has switched to a version that the process lacks, so that
// its peers refuse it.
func (p *process) isOutdated() bool {
	return p.release.version < uint64(p.w.checks.model.Settings.Version)
}

// limitToRelease removes from a Hello what the process's release does not send.
func (p *process) limitToRelease(h *peering.Hello) {
	if !p.runsOlderRelease() {
		return
	}
	h.Commands.Newest, h.MemoryBytes, h.AcceptsLogins = p.release.version, 0, false
	h.Frames.Newest, h.TargetState = 1, peering.TargetUnknown
	if p.release.version == 1 {
		h.HTTP, h.GRPC = "", ""
	}
}

// configureRelease removes from a node's configuration what the process's release does not have.
func (p *process) configureRelease(c *cluster.Config) {
	if p.runsOlderRelease() {
		c.VersionMax, c.FoundingVersion, c.FoundersVersion, c.MemoryBytes = p.release.version, 0, 0, 0
	}
}

var errDowngradedTooLate = errors.New("downgraded between its report and the switch; it is upgraded again")

// onLateDowngrade upgrades a process that was downgraded after the leader got its report, and
// before the leader proposed the switch. A real one exits at the entry that it can't decode, and
// its operator upgrades it; see kv.BatchVersion.
func onLateDowngrade(w *World, ev *event) {
	p := w.processOf(ev)
	p.release.next = kv.BatchVersion
	if p.isAlive() && p.runsOlderRelease() {
		p.exit(errDowngradedTooLate)
		p.after(p.random.Between(100_000_000, 2_000_000_000), onStart, nil)
	}
}
