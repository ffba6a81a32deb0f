package sim

import (
	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/client/policy"
	"github.com/lockstepdb/lockstep/cluster/replica"
	"github.com/lockstepdb/lockstep/kv"
	"github.com/lockstepdb/lockstep/sim/plan"
)

// newEntrance is what requests meet at a process, as at a real server.
func (w *World) newEntrance() *replica.Admission {
	bytes := int64(w.plan.Node.RequestBytes)
	if bytes == 0 {
		bytes = 1 << 40
	}
	return replica.NewAdmission(w.machineOptions(), bytes, !w.plan.Clients.LeaderReads)
}

// enters says why a client's request is refused before the replica hears of it. What it holds counts until its response.
func (p *process) enters(r *request) cluster.Reason {
	c := &r.command
	switch r.do {
	case askRead, askStale:
		if r.list != nil {
			break
		}
		if p.entrance.InvalidKey(c.Key) != "" {
			return cluster.ReasonInvalid
		}
		if r.do == askRead && !p.entrance.ServesReads(p.role) {
			return cluster.ReasonNotLeader
		}
	case askWrite:
		if p.entrance.InvalidCommand(c, uint32(c.Condition)) != "" {
			return cluster.ReasonInvalid
		}
		bytes := int64(len(c.Key) + len(c.Value))
		if !p.entrance.Bytes().Reserve(bytes) {
			p.w.probe(probeBytesInFlight)
			return cluster.ReasonOverloaded
		}
		r.bytes = bytes
	}
	return cluster.ReasonNone
}

// unfit says that no node may take the operation: its key or value is too long.
func (k *call) unfit() bool {
	o, key := k.client.w.machineOptions().WithDefaults(), len(k.key)
	switch k.asks.Do {
	case plan.List, plan.Past, plan.Pages, plan.Compact:
		return false
	case plan.Txn:
		key += len(companion)
	}
	return key > o.KeyBytesMax || len(k.value) > o.ValueBytesMax
}

// misjudged says in which way a node is wrong about whether an operation is valid; empty: it is right.
func misjudged(v *response) string {
	invalid := v.a.Outcome == policy.Refused && v.a.Reason == policy.ReasonInvalid
	unfit := v.r.call.unfit() && v.r.command.Kind != kv.OpenSession // which may be answered late, when the call has gone on
	switch {
	case unfit && v.a.Outcome == policy.Done:
		return "takes an operation whose key or value is too long"
	case invalid && !unfit:
		return "refuses a valid operation as invalid"
	case invalid:
		v.r.call.client.w.probe(probeInvalid)
	}
	return ""
}
