package grpcapi

import (
	"time"

	"github.com/lockstepdb/lockstep/cluster/etcd"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
)

// A node without a leader delays the refusal of a call that clientv3 repeats. clientv3 gives up
// after 100 attempts, which would otherwise take less than 3 s, whatever its deadline. But the node
// may be the only one that is cut off, and then the delay only keeps the call from the others.
const (
	// noLeaderDelay is the shortest delay. It is enough for a deadline of up to shortDeadlineMax.
	noLeaderDelay    = 100 * time.Millisecond
	shortDeadlineMax = 100 * noLeaderDelay
	// noLeaderDelayMax is how long etcd holds each attempt.
	noLeaderDelayMax = 7 * time.Second
	// noDeadlineDelay is a compromise, since nothing shows whether such a call is a first attempt.
	noDeadlineDelay = time.Second
)

// refusalDelay returns the delay for a call that has the time left until its deadline. longest is
// the most time that any refused call of its connection had left, this call included.
//
// No header numbers the attempts, but longest-left is about the call's age if a client's timeouts
// are equal. So a first attempt moves on quickly, and each further attempt doubles the age. If the
// timeouts differ, a first attempt loses at most a tenth of its time.
func refusalDelay(left, longest time.Duration) time.Duration {
	if left <= shortDeadlineMax {
		return noLeaderDelay
	}
	return max(noLeaderDelay, min(longest-left, left/10, noLeaderDelayMax))
}

// delayRefusal waits if err refuses a repeated call for want of a leader. After noLeaderDelay, it
// waits only while the node is not ready.
func (c *callState) delayRefusal(err error) {
	if err == nil || !c.etcdCaller().Repeats(c.methodName) || etcd.Error(err) != rpctypes.ErrGRPCNoLeader {
		return
	}
	c.leaveGate()
	delay := noDeadlineDelay
	if deadline, ok := c.Deadline(); ok && c.conn != nil {
		left := time.Until(deadline)
		c.conn.mu.Lock()
		c.conn.longestRefused = max(c.conn.longestRefused, left)
		delay = refusalDelay(left, c.conn.longestRefused)
		c.conn.mu.Unlock()
	}
	c.pause(noLeaderDelay, nil)
	// Held calls must not fill the quota, since clientv3 does not repeat "too many requests".
	if delay > noLeaderDelay && !c.etcdCaller().RequiresLeader && !c.s.Calls.IsHalfUsed() {
		c.s.readiness.subscribe()
		defer c.s.readiness.unsubscribe()
		if ready, changed := c.s.readiness.check(); !ready {
			c.pause(delay-noLeaderDelay, changed)
		}
	}
}

// pause waits for d, unless stop is closed, the call ends or the server stops before that.
func (c *callState) pause(d time.Duration, stop <-chan struct{}) {
	select {
	case <-time.After(d):
	case <-stop:
	case <-c.Done():
	case <-c.s.Draining:
	}
}
