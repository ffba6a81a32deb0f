package host

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"net"
	"runtime"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"
	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials/insecure"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/server"
	"github.com/lockstepdb/lockstep/internal/testutil/short"
	"github.com/lockstepdb/lockstep/kv"
	"github.com/lockstepdb/lockstep/kv/kvpb"
)

// loadGenerator runs many concurrent clients, each with one write in flight.
type loadGenerator struct {
	clients, writes int // writes of each
	value           []byte

	mu         sync.Mutex
	done       int
	unexpected []cluster.Reply // neither done nor refused as overload
}

// run lets every client make its writes on its node and returns when all are answered.
func (c *loadGenerator) run(members []*member) {
	var all sync.WaitGroup
	for i := range c.clients {
		all.Go(func() { c.client(members[i%len(members)], i) })
	}
	all.Wait()
}

func (c *loadGenerator) client(m *member, number int) {
	for i := range c.writes {
		key := fmt.Appendf(nil, "crowd-%04d-%04d", number, i)
		r := m.submitWithin(&server.Request{
			Kind: server.Write, Command: kv.Command{Kind: kv.Put, Key: key, Value: c.value},
		}, testTimeout)
		c.mu.Lock()
		switch {
		case r.Outcome == cluster.Done:
			c.done++
		case r.Outcome != cluster.Refused || r.Reason != cluster.ReasonOverloaded:
			c.unexpected = append(c.unexpected, r)
		}
		c.mu.Unlock()
	}
}

// A thousand clients at once, while snapshots of a large map are written, do not keep heartbeats
// from being sent: the leader stays. It runs alone, because the goroutines of other tests would
// delay the heartbeats too.
func TestACrowdAndSnapshotsDoNotChangeTheLeader(t *testing.T) {
	keys, writes := short.Pick(10_000, 50_000), short.Pick(8, 24)
	g := newSerialGroup(t, 3, func(c *Config) {
		c.Raft.Tick, c.Raft.ElectionTicks, c.Raft.HeartbeatTicks = Default().Raft.Tick, 50, 1
		c.Raft.SnapshotBytes, c.Raft.TailBytes, c.Raft.TailEntries = 1<<20, 8<<20, 1000
	}).start()
	lead := g.leader()
	lead.fill("large", keys, 500)
	for _, m := range g.members {
		m.get("large000000")
	}
	before := lead.host.Status().Role
	snapshots := strings.Count(lead.logs.String(), "snapshot written")
	c := loadGenerator{clients: 1024, writes: writes, value: bytes.Repeat([]byte("x"), 256)}
	c.run(g.members)
	require.Empty(t, c.unexpected, "neither done nor refused as overload")
	require.Positive(t, c.done)
	eventually(t, "a snapshot that was begun meanwhile is written", func() bool {
		return strings.Count(lead.logs.String(), "snapshot written") > snapshots
	})
	for _, m := range g.members {
		after := m.host.Status().Role
		require.Equal(t, before.Term, after.Term, "node %d saw an election", m.id)
		require.Equal(t, before.Leader, after.Leader)
	}
	value, found := lead.get("large000000")
	require.True(t, found)
	require.Len(t, value, 500)
}

// pipeListener is an in-memory listener. Virtual time needs one, because it cannot advance while a
// goroutine waits for a real socket.
type pipeListener struct {
	connections chan net.Conn
	closed      chan struct{}
	once        sync.Once
}

func newPipeListener() *pipeListener {
	return &pipeListener{connections: make(chan net.Conn), closed: make(chan struct{})}
}

func (p *pipeListener) Accept() (net.Conn, error) {
	select {
	case c := <-p.connections:
		return c, nil
	case <-p.closed:
		return nil, net.ErrClosed
	}
}

func (p *pipeListener) Close() error {
	p.once.Do(func() { close(p.closed) })
	return nil
}

func (p *pipeListener) Addr() net.Addr { return &net.TCPAddr{IP: net.IPv4(127, 0, 0, 1), Port: 1} }

func (p *pipeListener) dial(ctx context.Context, _ string) (net.Conn, error) {
	here, there := net.Pipe()
	select {
	case p.connections <- there:
		return here, nil
	case <-p.closed:
	case <-ctx.Done():
	}
	return nil, io.ErrClosedPipe
}

// A write of a single client waits for no timer between its request and its response. The clock
// here is virtual and advances only while all goroutines wait, so it shows even the shortest delay,
// and no CPU time however slow the machine.
func TestAWriteWaitsForNoTimer(t *testing.T) {
	dir := t.TempDir() + "/data"
	// The server pools its calls, and those from here have timers of the virtual clock, which
	// nothing else may touch: two collections empty a pool.
	defer runtime.GC()
	defer runtime.GC()
	synctest.Test(t, func(t *testing.T) {
		grpcPipes := newPipeListener()
		c := Default()
		c.Node, c.DataDir = 1, dir
		c.KV.DataBytesMax, c.Storage.SegmentBytes, c.Storage.DiskReserve = 1<<30, 4<<20, 1<<20
		h, err := Open(c, Dependencies{
			Listeners: Listeners{
				HTTP: newPipeListener(), GRPC: grpcPipes, Peer: newPipeListener(), Admin: newPipeListener(),
			},
		})
		require.NoError(t, err)
		ran := make(chan error, 1)
		go func() { ran <- h.Run(context.Background()) }()
		defer func() { h.Abort(); <-ran }()
		m := &member{t: t, id: 1, host: h}
		m.awaitReady()
		conn, err := grpc.NewClient("passthrough:///node", grpc.WithTransportCredentials(insecure.NewCredentials()),
			grpc.WithContextDialer(grpcPipes.dial))
		require.NoError(t, err)
		defer conn.Close()
		client := kvpb.NewKVClient(conn)
		write := map[string]func(key string){
			"at the host": func(key string) { require.Equal(t, cluster.Done, m.put(key, "v").Outcome) },
			"by gRPC": func(key string) {
				_, err := client.Put(t.Context(), &kvpb.PutRequest{Key: []byte(key), Value: []byte("v")})
				require.NoError(t, err)
			},
			"by a pipeline": pipelinedPut(t, client),
		}
		for name, one := range write {
			one("first") // connects
			for i := range 100 {
				began := time.Now()
				one(fmt.Sprint("k", i))
				require.Equal(t, began, time.Now(), "a write %s waited for a timer", name)
				// so that writes begin anywhere between two ticks
				<-time.After(time.Duration(i) * 1700 * time.Microsecond)
			}
		}
	})
}

// pipelinedPut returns a function that puts a key through a Pipeline stream that stays open.
func pipelinedPut(t *testing.T, client kvpb.KVClient) func(key string) {
	stream, err := client.Pipeline(t.Context())
	require.NoError(t, err)
	return func(key string) {
		require.NoError(t, stream.Send(&kvpb.PipelineRequest{Operations: []*kvpb.Operation{
			{Id: 1, Kind: kvpb.OperationKind_OPERATION_KIND_PUT, Key: []byte(key), Value: []byte("v")},
		}}))
		answer, err := stream.Recv()
		require.NoError(t, err)
		require.Len(t, answer.Results, 1)
		require.Zero(t, answer.Results[0].Code)
	}
}
