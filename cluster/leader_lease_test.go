package cluster

import (
	"testing"

	"github.com/stretchr/testify/require"
)

// TestALeaseEndsWhenTheClocksDiverge: a virtual machine was paused, and its monotonic clock with
// it. Others lead since. The wall clock was corrected, which is the one sign that time has passed.
func TestALeaseEndsWhenTheClocksDiverge(t *testing.T) {
	const wall = int64(1e18)
	for name, c := range map[string]struct {
		before, after int64 // of the wall clock
		leased        bool
	}{
		"both clocks agree":         {wall, wall + 1, true},
		"the wall clock jumped":     {wall, wall + 1e9, false},
		"it was set back":           {wall, wall - 1e9, false},
		"the driver sends no wall":  {0, 0, true},
		"within the allowed drift":  {wall, wall + 1 + 600, true},
		"beyond the allowed drift":  {wall, wall + 1 + 700, false},
		"below the allowed drift":   {wall, wall + 1 - 700, false},
		"only one reading is known": {0, wall, true},
	} {
		t.Run(name, func(t *testing.T) {
			s := newScenario(t, 3, func(c *Config) { c.LeaseReads = true })
			s.campaign(1)
			s.everyTick()
			s.settleAll()
			require.EqualValues(t, 625, s.nodes[1].config.WithDefaults().LeaseDriftNanos)
			now := s.nodes[1].now
			s.step(1, Event{Kind: EventTick, Now: now, Wall: c.before}, Event{Kind: EventRead, ID: 1})
			s.settleAll()
			require.Equal(t, Done, s.replies[1].Outcome, "by a round, which begins a lease")
			s.step(1, Event{Kind: EventTick, Now: now + 1, Wall: c.after}, Event{Kind: EventRead, ID: 2})
			_, answered := s.replies[2]
			require.Equal(t, c.leased, answered)
			s.settleAll()
			require.Equal(t, Done, s.replies[2].Outcome, "by a round")
		})
	}
}

// The wall clock jumps between the begin of a round and its last answer.
func TestARoundOfBeforeAPauseGivesNoLease(t *testing.T) {
	s := newScenario(t, 3, func(c *Config) { c.LeaseReads = true })
	s.campaign(1)
	s.everyTick()
	s.settleAll()
	now := s.nodes[1].now
	s.step(1, Event{Kind: EventTick, Now: now, Wall: 1e18}, Event{Kind: EventRead, ID: 1})
	s.step(1, Event{Kind: EventTick, Now: now + 1, Wall: 2e18})
	s.settleAll()
	require.Equal(t, Done, s.replies[1].Outcome)
	s.step(1, Event{Kind: EventTick, Now: now + 2, Wall: 2e18 + 1}, Event{Kind: EventRead, ID: 2})
	require.NotContains(t, s.replies, uint64(2))
}
