package config

import (
	"fmt"
	"strconv"
	"strings"

	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/input"
)

// joinedIDs is JoinedVariable, read: the ids of the nodes that joined, by place.
type joinedIDs map[uint64]uint64

// parseJoined reads PLACE=ID, more of them by comma.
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
			return nil, &Error{Place: JoinedVariable, Reason: fmt.Sprintf("%q is not PLACE=ID with numbers from 1, each given once; write it like 2=102,4=4", part)}
		}
		j[place], ids[id] = id, true
	}
	return j, nil
}

// applyJoinedIDs gives the nodes that joined their ids. A StatefulSet's pods have one template: each takes its place, which is the number of its pod, for its
// id, although the node that runs there may have replaced another, whose id is spent.
func (e *Effective) applyJoinedIDs(j joinedIDs) {
	for i, p := range e.Config.Peers {
		if id, ok := j[p.Node]; ok {
			e.Config.Peers[i].Node = id // it has the address of the node that it replaced
		}
	}
	if id, ok := j[e.Config.Node]; ok {
		e.Config.Node, e.Config.Join = id, true
		e.Origins["node"] = Origin{Environment, JoinedVariable}
		e.Origins["join"] = Origin{Environment, JoinedVariable}
	}
}
