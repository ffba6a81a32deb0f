package host

import (
	"context"
	"errors"
	"io"
	"net"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/lockstepdb/lockstep/cluster/client"
	"github.com/lockstepdb/lockstep/cluster/client/recipes"
)

// balancer is a TCP load balancer that gives each connection to the next node that accepts it.
type balancer struct {
	address  string
	accepted atomic.Int64
	open     atomic.Int64
	frozen   atomic.Pointer[member] // its connections stay open, but pass no bytes
}

// newBalancer gives its first connection to the first of the nodes.
func newBalancer(t *testing.T, nodes ...*member) *balancer {
	l := bind(t)
	t.Cleanup(func() { l.Close() })
	b := &balancer{address: l.Addr().String()}
	go func() {
		next := 0
		for in, err := l.Accept(); err == nil; in, err = l.Accept() {
			b.accepted.Add(1)
			for range nodes {
				m := nodes[next%len(nodes)]
				next++
				if out, err := net.Dial("tcp", m.config.GRPCAddress); err == nil {
					b.open.Add(1)
					go b.relay(m, in, out)
					go func() { b.relay(m, out, in); b.open.Add(-1) }()
					break
				}
			}
		}
	}()
	return b
}

func (b *balancer) relay(m *member, to, from net.Conn) {
	defer to.Close()
	for buffer := make([]byte, 16<<10); ; {
		n, err := from.Read(buffer)
		if err == nil && b.frozen.Load() != m {
			_, err = to.Write(buffer[:n])
		}
		if err != nil {
			return
		}
	}
}

// client returns a client that uses no address but the balancer's.
func (b *balancer) client(t *testing.T, config client.Config) *client.Client {
	config.Resolve = func(string) string { return b.address }
	return newClientWith(t, config, b.address)
}

// startingWith returns all members, with m first.
func (g *group) startingWith(m *member) []*member {
	return append(g.members[m.id-1:len(g.members):len(g.members)], g.members[:m.id-1]...)
}

// cutOffGroup returns a group whose nodes soon notice a partition, one of its followers, and a
// function that cuts that node off from its peers and waits until it knows no leader.
func cutOffGroup(t *testing.T) (g *group, m *member, cutOff func()) {
	g = newGroup(t, 3, func(c *Config) { c.Raft.ElectionTicks, c.Raft.HeartbeatTicks = 12, 2 })
	links := g.withNetwork()
	m = g.start().follower()
	return g, m, func() {
		links.isolated.Store(m)
		eventually(t, "the node knows no leader", func() bool { return m.host.Status().Role.Leader == 0 })
	}
}

func TestALockOutlastsItsNodeBehindABalancer(t *testing.T) {
	inParallel(t)
	for _, fault := range []string{"cut off", "frozen"} {
		t.Run(fault, func(t *testing.T) {
			g, m, cutOff := cutOffGroup(t)
			ctx := testContext(t)
			first, second := newBalancer(t, g.startingWith(m)...), newBalancer(t, g.startingWith(m)...)
			holder, waiter := first.client(t, client.Config{}), second.client(t, client.Config{})
			held, err := recipes.Lock(ctx, holder, "job", recipes.Options{})
			require.NoError(t, err)
			waiting, granted := make(chan struct{}), make(chan error, 1)
			go func() {
				granted <- errorOf(recipes.Lock(ctx, waiter, "job", recipes.Options{
					Waiting: func(client.KeyValue) { close(waiting) },
				}))
			}()
			<-waiting
			if fault == "frozen" {
				first.frozen.Store(m)
				second.frozen.Store(m)
			} else {
				cutOff()
			}
			// Only keep-alives show the clients that their node has failed.
			eventually(t, "both clients have replaced their connections", func() bool {
				moved := func(b *balancer) bool { return b.accepted.Load() > 1 && b.open.Load() == 1 }
				return held.Err() != nil || (moved(first) && moved(second))
			})
			require.NoError(t, held.Err())
			require.Empty(t, granted)
			require.NoError(t, held.Release())
			require.NoError(t, <-granted)
		})
	}
}

func TestAWatchAloneLeavesANodeWithoutALeader(t *testing.T) {
	g, m, cutOff := cutOffGroup(t)
	ctx, key := testContext(t), []byte("k")
	changes := newBalancer(t, g.startingWith(m)...).client(t, client.Config{}).WatchKey(ctx, key)
	cutOff()
	writer := newClientWith(t, client.Config{}, g.startingWith(m)[1].config.GRPCAddress)
	put, err := writer.Put(ctx, key, nil)
	require.NoError(t, err)
	change, err := firstOf(changes)
	require.NoError(t, err)
	require.Equal(t, put.Revision, change.ModRevision)
}

// requireNewClientsAreServed runs each kind of call with a new client, whose first connection
// reaches the first of the nodes.
func requireNewClientsAreServed(t *testing.T, nodes []*member) {
	ctx, key := testContext(t), []byte("k")
	connect := func(config client.Config) *client.Client { return newBalancer(t, nodes...).client(t, config) }
	require.NoError(t, errorOf(connect(client.Config{}).Put(ctx, key, nil)))
	require.NoError(t, errorOf(connect(client.Config{}).Get(ctx, key)))
	require.NoError(t, errorOf(firstOf(connect(client.Config{}).WatchBatches(ctx, key))))

	// `lockstep backup` and `lockstep member` repeat their calls themselves.
	c := connect(client.Config{})
	eventually(t, "a backup succeeds", func() bool { return c.Backup(ctx, io.Discard, nil) == nil })
	b := newBalancer(t, nodes...)
	c = b.client(t, client.Config{AttemptsMax: 1})
	eventually(t, "the address names a leader", func() bool {
		members, _ := c.Members(ctx, client.Node(b.address))
		return members.GetLeader() != 0
	})
}

func TestANewClientLeavesANodeWithoutALeader(t *testing.T) {
	g, m, cutOff := cutOffGroup(t)
	cutOff()
	requireNewClientsAreServed(t, g.startingWith(m))
	direct := newClientWith(t, client.Config{}, m.config.GRPCAddress)
	require.NoError(t, errorOf(direct.Put(testContext(t), []byte("k"), nil)), "the node reports the others' addresses")
}

func TestANewClientLeavesANodeThatWaitsToBeAdded(t *testing.T) {
	g := newGroup(t, 2, nil).withJoiners(1).start()
	g.leader()
	requireNewClientsAreServed(t, g.startingWith(g.members[1]))
}

func TestAnElectionCausesNoStormOfConnections(t *testing.T) {
	g := newGroup(t, 3, func(c *Config) { c.Raft.ElectionTicks = 20 }).start() // the default 500 ms
	old := g.leader()
	b := newBalancer(t, g.members...)
	const clients = 12
	var puts [clients]atomic.Int64
	var unknown atomic.Int64
	var writers sync.WaitGroup
	defer writers.Wait()
	ctx, stop := context.WithCancel(t.Context())
	defer stop()
	for i := range puts {
		c := b.client(t, client.Config{})
		writers.Go(func() {
			for ; ctx.Err() == nil; time.Sleep(pollInterval) {
				if _, err := c.Put(context.Background(), []byte("k"), nil); err == nil {
					puts[i].Add(1)
				} else if errors.Is(err, client.ErrUnknown) {
					unknown.Add(1)
				}
			}
		})
	}
	awaitPuts := func() {
		for i := range puts {
			before := puts[i].Load()
			eventually(t, "the client writes", func() bool { return puts[i].Load() > before+1 })
		}
	}
	awaitPuts()
	before, began := b.accepted.Load(), time.Now()
	old.kill()
	awaitPuts()
	opened, took := b.accepted.Load()-before, time.Since(began)
	t.Logf("%d clients opened %d connections in %v, with %d unknown outcomes", clients, opened, took, unknown.Load())
	require.Zero(t, unknown.Load())
	// The clients of the old leader reconnect. Only an election that has taken over a second, as on
	// a busy machine, causes trial connections.
	require.LessOrEqual(t, opened, clients*(1+5*int64(took/time.Second)))
}
