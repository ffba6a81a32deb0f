package cluster

import (
	"testing"

	"github.com/lockstepdb/lockstep/chaos/driver"
	"github.com/stretchr/testify/require"
)

func TestAllVote(t *testing.T) {
	c := &Cluster{o: Options{Nodes: 2}, nodes: []*node{{place: driver.Place{ID: 1}}, {place: driver.Place{ID: 2}}}}
	allVote := func(members ...driver.Member) bool {
		return c.AllVote(map[int]driver.State{1: {Ready: true, Leads: true}, 2: {Ready: true, Members: members}})
	}
	one, two, learner := driver.Member{ID: 1}, driver.Member{ID: 2}, driver.Member{ID: 2, Learner: true}
	require.True(t, allVote(one, two))
	require.True(t, allVote(), "a store need not report its members")
	require.False(t, allVote(one))
	require.False(t, allVote(one, learner))
	require.False(t, allVote(one, two, learner))
}
