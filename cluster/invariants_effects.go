package cluster

import (
	"slices"

	"github.com/lockstepdb/lockstep/cluster/internal/crosscheck"
	"github.com/lockstepdb/lockstep/internal/lib/invariant"
	"github.com/lockstepdb/lockstep/kv"
)

// assertRefusal checks the reason for refusing the command c, which may add growth bytes.
func (n *Node) assertRefusal(c *kv.Command, growth int64, reason Reason) {
	if !invariant.Enabled() {
		return
	}
	p, holds := &n.proposals, true
	switch reason {
	case ReasonNoLeader, ReasonNotLeader:
		holds = n.role.Leader != n.config.ID && (reason == ReasonNoLeader) == (n.role.Leader == 0)
	case ReasonDiskFull:
		holds = growth > 0 && n.diskLow
	case ReasonDataFull:
		holds = min(growth, n.config.DataBytesMax) > 0 && growth > n.config.DataBytesMax-n.machine.DataBytes()-p.growth
	case ReasonOverloaded:
		queueFull := len(p.queue)+p.open >= n.config.PendingMax || p.queuedBytes >= n.config.PendingBytesMax
		memoryLow := n.nearMemoryLimit() || n.peers.isMemoryLow()
		holds = queueFull || c.Session != 0 && c.Sequence-c.Acknowledged > 1 || growth > 0 && memoryLow
	}
	invariant.Assert(holds, "the reason %q is true (leader %d, %d writes, %d bytes queued, growth %d)",
		reason, n.role.Leader, len(p.queue)+p.open, p.queuedBytes, growth)
}

func assertReportDecodes(r *crosscheck.Report) {
	if invariant.Enabled() {
		d := crosscheck.DecodeReport(r.Append(nil))
		same := d != nil && d.Own == r.Own && slices.Equal(d.Samples, r.Samples)
		invariant.Assert(same, "the report of commit index %d decodes to the same", r.Own.Commit)
	}
}

func (h *healthMessage) assertDecodes() {
	// Only a forged report makes the number of hand-overs exceed the decoder's bound.
	if r := h.report; invariant.Enabled() && r != nil && r.pause.number <= indexMax {
		d, err := decodeHealthMessage(h.append(nil))
		same := err == nil && d.report.disk == r.disk && d.report.cpu == r.cpu && slices.Equal(d.report.links, r.links)
		invariant.Assert(same, "the health report of time %d decodes to the same delays", h.sent.nanos)
	}
}

func (m *Membership) assertDecodes(b []byte) {
	if invariant.Enabled() {
		d, _, _ := DecodeMembership(b)
		same := len(d.Members) == len(m.Members) && slices.Equal(d.Removed, m.Removed)
		invariant.Assert(same, "the membership %x decodes to the same", b)
		for i, got := range d.Members {
			invariant.Assert(got == m.Members[i], "a member decodes to the same: got %+v, want %+v", got, m.Members[i])
		}
	}
}
