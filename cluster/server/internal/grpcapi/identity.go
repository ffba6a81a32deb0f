package grpcapi

import (
	"encoding/hex"
	"strings"

	"github.com/lockstepdb/lockstep/cluster/outcome"
	"github.com/lockstepdb/lockstep/cluster/server/internal/service"
	"google.golang.org/grpc/codes"
)

// instancesHeader is the metadata in which a client names the cluster that a call is meant for: the
// instances of its members, in hexadecimal and separated by commas.
const instancesHeader = "lockstep-instances"

// checkCluster refuses a call that is meant for another cluster. A node that knows no members yet
// only describes itself, since it may become part of any cluster while the call lasts.
func (c *callState) checkCluster() *service.Failure {
	wanted := c.headers[instancesHeader]
	if len(wanted) == 0 {
		return nil
	}
	members := c.s.Backend.Status().Membership.Members
	for i := range members {
		var text [2 * len(members[i].Instance)]byte
		hex.Encode(text[:], members[i].Instance[:])
		if strings.Contains(wanted[0], string(text[:])) {
			return nil
		}
	}
	switch {
	case len(members) > 0:
		f := *service.Failures[outcome.ReasonOtherCluster]
		// The code differs from that for a watch, because another node may serve this call.
		f.Code, f.Title = codes.Unavailable, "The node at this address belongs to another cluster"
		return &f
	case c.method == service.MethodStatus, c.method == service.MethodMembers:
		return nil
	}
	return service.Failures[outcome.ReasonNoLeader]
}
