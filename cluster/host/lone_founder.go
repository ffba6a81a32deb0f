package host

import (
	"slices"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/internal/lib/manual"
)

// foundsAlone reports whether a node with these settings founds a cluster on an empty directory
// without waiting for any peer. It can't know then that it has been a member before. So it must be
// its cluster's only voter, or the loss of its disk would split the cluster.
func foundsAlone(c *Config) bool { return !c.Join && len(c.Peers) <= 1 && !c.OthersJoined }

// isGrownFounder reports whether the settings say that this node has founded its cluster alone, and
// that others have joined since. An empty directory is then a lost one.
func isGrownFounder(c *Config) bool { return !c.Join && len(c.Peers) <= 1 && c.OthersJoined }

// grownFounderAdvice follows the refusal of such a node to start on an empty directory.
const grownFounderAdvice = "; to found a new cluster, use a new volume, and unset LOCKSTEP_JOINED " +
	"(in the chart, set joined to 0)"

// checkOtherVoters refuses a node that foundsAlone if the membership m, with node numbers, has
// other voters. m is empty for a successor, which only other voters can have added.
func checkOtherVoters(c *Config, m *cluster.Membership) error {
	isOtherVoter := func(o cluster.Member) bool { return o.ID != c.Node && (!o.Learner || o.BecomesVoter) }
	hasOtherVoters := len(m.Members) == 0 || slices.ContainsFunc(m.Members, isOtherVoter)
	if !foundsAlone(c) || !hasOtherVoters {
		return nil
	}
	return &ConfigError{Field: "peers", Value: []uint64{c.Node}, Text: "the cluster has other voters, so this node " +
		"would found a second cluster if it lost its disk: list all nodes in peers; see " +
		manual.Dir + "members.md#grow-from-one-node"}
}
