package sim

import (
	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/client/policy"
	"github.com/lockstepdb/lockstep/cluster/replica"
	"github.com/lockstepdb/lockstep/kv"
	"github.com/lockstepdb/lockstep/sim/plan"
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

// isOversized reports whether the call's key or value is too long, so that every node must refuse
// it.
func (k *call) isOversized() bool {
	o, key := k.client.w.machineOptions().WithDefaults(), len(k.key)
	switch k.effective.Do {
	case plan.List, plan.Past, plan.Pages, plan.Compact:
		return false
	case plan.Txn:
		key += len(companionSuffix)
	}
	return key > o.KeyBytesMax || len(k.value) > o.ValueBytesMax
}

// checkValidation describes how a node accepted an invalid operation or refused a valid one, or
// returns "".
func checkValidation(v *response) string {
	invalid := v.a.Outcome == policy.Refused && v.a.Reason == policy.ReasonInvalid
	// The answer to opening a session may arrive late, when the call has moved on to its write.
	oversized := v.r.call.isOversized() && v.r.command.Kind != kv.OpenSession
	switch {
	case oversized && v.a.Outcome == policy.Done:
		return "takes an operation whose key or value is too long"
	case invalid && !oversized:
		return "refuses a valid operation as invalid"
	case invalid:
		v.r.call.client.w.probe(probeInvalid)
	}
	return ""
}
