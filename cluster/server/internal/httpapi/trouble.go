package httpapi

import (
	"strings"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/server/internal/service"
)

// troubleDocument is the part of /healthz and /raft that is empty in a healthy cluster.
type troubleDocument struct {
	Slow           []slowNodeDocument      `json:"slow_nodes,omitempty"`
	Replacements   []replacementDocument   `json:"replacements,omitempty"`
	Waiting        string                  `json:"waiting,omitempty"`
	Contradictions []contradictionDocument `json:"contradictions,omitempty"`
}

type contradictionDocument struct {
	Kind    string `json:"kind"`
	Peer    uint64 `json:"peer,omitempty"`
	Index   uint64 `json:"index,omitempty"`
	Message string `json:"message"`
}

type slowNodeDocument struct {
	Node       uint64 `json:"node"`
	Cause      string `json:"cause"`
	Nanos      uint64 `json:"nanos"`
	UsualNanos uint64 `json:"usual_nanos"`
}

type replacementDocument struct {
	Node  uint64 `json:"node"`
	State string `json:"state"`
}

func (s *Server) describeTrouble(st *cluster.Status) troubleDocument {
	d := troubleDocument{Waiting: s.WaitReason()}
	for _, n := range service.SlowNodes(st) {
		cause := strings.ToLower(strings.TrimPrefix(n.Cause.String(), "SLOW_CAUSE_"))
		d.Slow = append(d.Slow, slowNodeDocument{n.Node, cause, n.Nanos, n.UsualNanos})
	}
	for _, r := range st.Replacements {
		if r.State.InProgress() {
			state := strings.ReplaceAll(r.State.String(), " ", "_")
			d.Replacements = append(d.Replacements, replacementDocument{r.Node, state})
		}
	}
	for _, c := range st.Contradictions {
		d.Contradictions = append(d.Contradictions, contradictionDocument{c.Kind.String(), c.Peer, c.Index, c.String()})
	}
	return d
}
