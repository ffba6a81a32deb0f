package service

import (
	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/kv/kvpb"
)

// SlowNodes converts the slow nodes in a status. The causes have the same numbers in the API.
func SlowNodes(st *cluster.Status) (nodes []*kvpb.SlowNode) {
	for _, n := range st.Slow {
		nodes = append(nodes, &kvpb.SlowNode{
			Node: n.ID, Cause: kvpb.SlowCause(n.Cause), Nanos: uint64(n.Nanos), UsualNanos: uint64(n.UsualNanos),
		})
	}
	return nodes
}
