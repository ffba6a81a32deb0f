package cluster

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// loadedCluster is a slowCluster whose leader is crowded, and late by busy unless it sheds load.
// Node 1 is also late by starved.
type loadedCluster struct {
	*slowCluster
	busy, starved time.Duration
	shed          time.Duration // for how long a leader has shed load
	named         bool          // a node has listed another as slow
}

func newLoadedCluster(t *testing.T) *loadedCluster {
	c := &loadedCluster{slowCluster: newSlowCluster(t), busy: 40 * time.Millisecond}
	c.writes = true
	c.late = func(id uint64) time.Duration {
		late := only(1, max(c.starved, time.Millisecond))(id)
		if id == c.leader() && !c.status(id).ShedsLoad {
			late += c.busy
		}
		return late
	}
	return c
}

// run lets time pass, at most until the leader changes, and returns how much has.
func (c *loadedCluster) run(d time.Duration) time.Duration {
	began := c.now
	for leader := c.leader(); c.now-began < d && c.leader() == leader; {
		if c.busy > 0 {
			c.drive(leader, Event{Kind: EventCrowded})
		}
		if c.slowCluster.run(slowTick); c.status(leader).ShedsLoad {
			c.shed += slowTick
		}
		for id := range c.nodes {
			c.named = c.named || len(c.status(id).Slow) > 0
		}
	}
	return c.now - began
}

func TestABusyLeaderStaysAndRarelyShedsLoad(t *testing.T) {
	c := newLoadedCluster(t)
	c.run(4 * time.Minute)
	require.Equal(t, 300*time.Millisecond, c.shed)
	c.run(2 * time.Minute)
	require.Equal(t, 600*time.Millisecond, c.shed, "the excuse ends after 5 minutes")
	c.busy = 0
	c.run(20 * time.Second)
	require.Equal(t, []uint64{1}, c.leaders)
	require.False(t, c.named)
}

func TestAStarvedLeaderHandsOverUnderAnyLoad(t *testing.T) {
	light := newLoadedCluster(t)
	light.busy = 0
	light.run(10 * time.Second)
	light.starved = 80 * time.Millisecond
	usual := light.run(time.Minute)
	require.Len(t, light.leaders, 2)
	require.Zero(t, light.shed, "a leader without load needs no experiment")

	// The fault may begin before, during or after the experiment that the load causes.
	for after := time.Duration(0); after < 12*time.Second; after += 300 * time.Millisecond {
		c := newLoadedCluster(t)
		c.run(after)
		c.starved = 80 * time.Millisecond
		require.LessOrEqual(t, c.run(time.Minute), usual+time.Second, "starved after %v", after)
		require.Len(t, c.leaders, 2)
	}
}

func TestLoadExcusesNoSlowDisk(t *testing.T) {
	c := newLoadedCluster(t)
	c.run(20 * time.Second)
	c.sync = only(1, 300*time.Millisecond)
	require.Less(t, c.run(time.Minute), 7*time.Second)
}

func TestAHiccupDuringTheExperimentMovesNoLeader(t *testing.T) {
	c := newLoadedCluster(t)
	for c.shed < 2*slowTick {
		c.run(slowTick)
	}
	c.starved = 80 * time.Millisecond
	c.run(slowTick)
	c.starved = 0
	c.run(20 * time.Second)
	require.Equal(t, []uint64{1}, c.leaders)
	require.Equal(t, 800*time.Millisecond, c.shed)
}
