package config

import (
	"fmt"
	"strconv"
	"strings"

	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/input"
)

// joinedIDs is the parsed value of the environment variable LOCKSTEP_JOINED. It maps the id that
// the configuration gives a node to the id with which that node has joined the cluster.
type joinedIDs map[uint64]uint64

// parseJoined parses a list such as "2=102,4=4". Each pair is a node's configured id and the id
// with which it has joined the cluster.
func parseJoined(text string) (joinedIDs, error) {
	j, ids := joinedIDs{}, map[uint64]bool{}
	text = input.Unquote(text)
	if text == "" {
		return nil, nil
	}
	for part := range strings.SplitSeq(text, ",") {
		a, b, _ := strings.Cut(input.Unquote(part), "=")
		place, err := strconv.ParseUint(a, 10, 64)
		id, err2 := strconv.ParseUint(b, 10, 64)
		if err != nil || err2 != nil || place == 0 || id == 0 || j[place] != 0 || ids[id] {
			return nil, &Error{
				Place: JoinedVariable, Reason: fmt.Sprintf(
					"%q is not PLACE=ID with numbers from 1, each given once; write it like 2=102,4=4", part),
			}
		}
		j[place], ids[id] = id, true
	}
	return j, nil
}

// applyJoinedIDs replaces the configured ids of nodes that joined later with their real ids. The
// pods of a Kubernetes StatefulSet share one template, so each pod derives its id from its ordinal.
// But a pod may replace a removed node, and the id of a removed node can never be used again.
func (e *Effective) applyJoinedIDs(j joinedIDs) {
	e.Config.OthersJoined = len(j) > 0
	for i, p := range e.Config.Peers {
		if id, ok := j[p.Node]; ok {
			e.Config.Peers[i].Node = id // the new node keeps the replaced node's address
		}
	}
	if id, ok := j[e.Config.Node]; ok {
		e.Config.Node, e.Config.Join = id, true
		e.Origins["node"] = Origin{Environment, JoinedVariable}
		e.Origins["join"] = Origin{Environment, JoinedVariable}
	}
}
