package sim

import (
	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/replica"
)

// newAdmission returns the admission control of a process, which is the real server's.
func (w *World) newAdmission() *replica.Admission {
	bytes := int64(w.plan.Node.RequestBytes)
	if bytes == 0 {
		bytes = 1 << 40
	}
	return replica.NewAdmission(w.machineOptions(), bytes, !w.plan.Clients.LeaderReads)
}

// checkAdmission returns why a client's request is refused before it reaches the replica, or
// ReasonNone. An admitted write's bytes stay reserved until its response.
func (p *process) checkAdmission(r *request) cluster.Reason {
	c := &r.command
	switch r.kind {
	case kindRead, kindStaleRead:
		if r.list != nil {
			if p.admission.InvalidRange(r.list) != "" {
				return cluster.ReasonInvalid
			}
			break
		}
		if p.admission.InvalidKey(c.Key) != "" {
			return cluster.ReasonInvalid
		}
		if r.kind == kindRead && !p.admission.ServesReads(p.role) {
			return cluster.ReasonNotLeader
		}
	case kindWrite:
		if p.admission.InvalidCommand(c, uint32(c.Condition)) != "" {
			return cluster.ReasonInvalid
		}
		bytes := int64(len(c.Key) + len(c.Value))
		if !p.admission.Bytes().Reserve(bytes) {
			p.w.probe(probeBytesInFlight)
			return cluster.ReasonOverloaded
		}
		r.bytes = bytes
	}
	return cluster.ReasonNone
}
