package cluster

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

func (c *slowCluster) setDiskFull(full bool, ids ...uint64) {
	for _, id := range ids {
		c.drive(id, Event{Kind: EventDiskReserve, Failed: full})
	}
}

func TestALeaderWithAFullDiskHandsOver(t *testing.T) {
	c := newSlowCluster(t)
	c.writes = true
	c.run(2 * time.Second)
	c.setDiskFull(true, 1)
	c.run(3 * time.Second)
	require.Equal(t, []uint64{1, 2}, c.leaders)
	require.Equal(t, HandOver{To: 2, DiskFull: true}, c.status(1).LastHandOver)
	require.Zero(t, c.status(1).HandOverPauseNanos, "a slow leader may still hand over")

	c.drive(2, Event{Kind: EventTransfer, ID: 1})
	c.run(time.Minute)
	require.Equal(t, []uint64{1, 2, 3}, c.leaders, "a transfer without a target avoids the full disk")

	c.stalled, c.writes = 3, false
	c.drive(1, Event{Kind: EventUnreachable, Peer: 3, Failed: true})
	c.drive(2, Event{Kind: EventUnreachable, Peer: 3, Failed: true})
	c.run(2 * time.Second)
	require.Equal(t, []uint64{1, 2, 3, 2}, c.leaders, "and so does an election")
}

func TestALeaderWithAFullDiskStaysUnlessAQuorumHasRoom(t *testing.T) {
	for name, fault := range map[string]func(*slowCluster){
		"all are full":      func(c *slowCluster) { c.setDiskFull(true, 2, 3) },
		"two are full":      func(c *slowCluster) { c.setDiskFull(true, 2) },
		"one sends nothing": func(c *slowCluster) { c.nodes[2].node.config.IgnoreSlowNodes = true },
	} {
		t.Run(name, func(t *testing.T) {
			c := newSlowCluster(t)
			c.run(2 * time.Second)
			fault(c)
			c.run(time.Second)
			c.setDiskFull(true, 1)
			c.run(time.Minute)
			require.Zero(t, c.status(1).HandOvers)
		})
	}
}

// Each node measures its free space once a second, so a follower may notice that much later.
func TestALeaderWaitsForAFollowerThatFillsAtTheSameTime(t *testing.T) {
	for phase := time.Duration(0); phase < 500*time.Millisecond; phase += 50 * time.Millisecond {
		c := newSlowCluster(t)
		c.run(2*time.Second + phase)
		c.setDiskFull(true, 1)
		c.run(time.Second + 50*time.Millisecond)
		c.setDiskFull(true, 2)
		c.run(5 * time.Second)
		require.Zero(t, c.status(1).HandOvers, phase)
	}
}

func TestDisksThatAreFullInTurnStopMovingLeadership(t *testing.T) {
	c := newSlowCluster(t)
	for range 100 {
		leader := c.leader()
		c.setDiskFull(true, leader)
		c.run(4 * time.Second)
		c.setDiskFull(false, leader)
		c.run(time.Second)
	}
	require.LessOrEqual(t, len(c.leaders), 1+3*2)

	c.run(5 * time.Minute)
	leader := c.leader()
	c.setDiskFull(true, leader)
	c.run(3 * time.Second)
	require.NotEqual(t, leader, c.leader(), "the wait is short again")
}
