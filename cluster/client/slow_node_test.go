package client

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// targetAddress returns the address to which the client's next call goes.
func (c *Client) targetAddress() string {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.nodes[c.policy.Target()].address
}

func (c *Client) knownNodes() int {
	c.mu.Lock()
	defer c.mu.Unlock()
	return len(c.nodes)
}

// putUntil writes until done returns true. Every write must succeed.
func putUntil(t *testing.T, c *Client, done func() bool) (puts int) {
	for ctx := within(t, patience); !done(); puts++ {
		_, err := c.Put(ctx, []byte("k"), fmt.Append(nil, puts))
		require.NoError(t, err)
		time.Sleep(time.Millisecond)
	}
	return puts
}

func TestAClientWithOnlyTheLeadersAddressSurvivesIt(t *testing.T) {
	f := newFakeCluster(t, 3)
	c := connect(t, f, func(c *Config) { c.Addresses = c.Addresses[:1] })
	putUntil(t, c, func() bool { return c.knownNodes() == 3 })
	f.nodes[0].kill()
	f.lead(2)
	mustPut(t, c, "k")
}

func TestResolveKeepsAClientOnOneAddress(t *testing.T) {
	f := newFakeCluster(t, 3)
	f.lead(1)
	f.nodes[0].slow.Store(true)
	only := f.nodes[0].address
	c := connect(t, f, func(c *Config) {
		c.Addresses, c.Resolve = []string{only}, func(string) string { return only }
	})
	c.askForMembers(0)
	require.Equal(t, 1, c.knownNodes())
}

func TestAClientLeavesANodeThatOnlyItSeesAsSlow(t *testing.T) {
	t.Parallel()
	f := newFakeCluster(t, 3)
	f.nodes[0].delay.Store(int64(50 * time.Millisecond))
	c := connect(t, f, sessionless) // so a write that the move interrupted would fail
	puts := putUntil(t, c, func() bool { return c.targetAddress() != f.nodes[0].address })
	item, _ := f.item("k")
	require.EqualValues(t, puts, item.Version)

	c.askForMembers(1)
	require.NotEqual(t, f.nodes[0].address, c.targetAddress(), "the client has returned to the slow leader")

	before := f.nodes[0].serves.Load()
	_, err := c.Get(within(t, patience), []byte("k"), Node(f.nodes[0].address))
	require.NoError(t, err)
	require.Greater(t, f.nodes[0].serves.Load(), before, "a pinned call still goes there")
}

func TestAClientLeavesAReportedFollowerIfItCannotUseTheLeader(t *testing.T) {
	f := newFakeCluster(t, 3)
	f.lead(2)
	f.nodes[2].kill()
	f.nodes[0].slow.Store(true)
	c := connect(t, f)
	for range 6 {
		c.policy.Left(c.now(), 2) // as after repeated failures
	}
	putUntil(t, c, func() bool { return c.targetAddress() == f.nodes[1].address })
}

func TestAWatchLeavesASlowNodeWithoutLosingAChange(t *testing.T) {
	f := newFakeCluster(t, 3)
	f.upgrade()
	c, writer := connect(t, f), connect(t, f)
	ctx := within(t, patience)
	changes := c.Watch(ctx, []byte("k"))
	f.lead(1)
	f.nodes[0].slow.Store(true)
	c.askForMembers(0)
	const puts = 20
	for i := range puts {
		_, err := writer.Put(ctx, []byte("k"), fmt.Append(nil, i))
		require.NoError(t, err)
	}
	seen := 0
	for change, err := range changes {
		require.NoError(t, err)
		require.Equal(t, fmt.Sprint(seen), string(change.Value))
		if seen++; seen == puts {
			break
		}
	}
	require.Equal(t, puts, seen)
	require.Equal(t, 2, Fake{f}.Watches(), "one stream on the slow node, and one on the leader")
}
