package server

import (
	"bufio"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"math"
	"net"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus/testutil"
	"github.com/stretchr/testify/require"
	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"google.golang.org/grpc"
	"google.golang.org/protobuf/proto"

	"github.com/lockstepdb/lockstep/internal/testutil/short"
	"github.com/lockstepdb/lockstep/kv"
	"github.com/lockstepdb/lockstep/kv/kvpb"
)

// A long read has far more bytes than a part, and than the buffers of a socket.
const (
	longReadKeys       = 300
	longReadValueBytes = 100_000
	longReadLimit      = longReadKeys - 10
)

// longRead reads the first longReadLimit keys of startWithKeys. It calls begun when the server has
// sent the first key, and returns the keys that it got.
type longRead func(t *testing.T, own, etcd *testServer, begun func()) (keys []string, err error)

func slowConnection(g *testServer, options ...grpc.DialOption) *grpc.ClientConn {
	return g.dial(append(options, grpc.WithStaticStreamWindowSize(64<<10),
		grpc.WithDefaultCallOptions(grpc.MaxCallRecvMsgSize(math.MaxInt32)))...)
}

// countingConn counts the bytes that are read from a connection.
type countingConn struct {
	net.Conn
	received *atomic.Int64
}

func (c countingConn) Read(p []byte) (int, error) {
	n, err := c.Conn.Read(p)
	c.received.Add(int64(n))
	return n, err
}

// receiveKeys reads a stream to its end.
func receiveKeys[M any](receive func() (M, error), begun func(), keyNames func(M) []string) (keys []string, _ error) {
	for {
		message, err := receive()
		if err == io.EOF {
			return keys, nil
		} else if err != nil {
			return keys, err
		}
		if keys == nil {
			begun()
		}
		keys = append(keys, keyNames(message)...)
	}
}

func keyNames[K interface{ GetKey() []byte }](items []K) (keys []string) {
	for _, item := range items {
		keys = append(keys, string(item.GetKey()))
	}
	return keys
}

// decodeLongBody decodes a JSON response. The error for a truncated one has its last line.
func decodeLongBody(r *http.Response, begun func(), into any) error {
	defer r.Body.Close()
	body := bufio.NewReader(r.Body)
	if _, err := body.Peek(1); err != nil {
		return err
	}
	begun()
	all, err := io.ReadAll(body)
	if err != nil {
		text := strings.TrimSpace(string(all))
		return fmt.Errorf("%w after %.300s", err, text[strings.LastIndexByte(text, '\n')+1:])
	}
	return json.Unmarshal(all, into)
}

var longRange = &pb.RangeRequest{Key: []byte("k/"), RangeEnd: []byte("k0"), Limit: longReadLimit}

// callLong makes a unary call of etcd's API, and calls begun when a part of the first value has
// arrived. The headers would not do: the server may send them before it reads the first key.
func callLong(t *testing.T, etcd *testServer, method string, q, r any, begun func()) error {
	var received atomic.Int64
	conn := slowConnection(etcd, grpc.WithContextDialer(func(ctx context.Context, address string) (net.Conn, error) {
		c, err := new(net.Dialer).DialContext(ctx, "tcp", address)
		return countingConn{c, &received}, err
	}))
	stream, err := conn.NewStream(t.Context(), &grpc.StreamDesc{}, method)
	require.NoError(t, err)
	require.NoError(t, stream.SendMsg(q))
	eventually(t, "the first value arrives", func() bool { return received.Load() > longReadValueBytes/10 })
	begun()
	return stream.RecvMsg(r)
}

var longReads = []struct {
	name   string
	read   longRead
	failed string // in the client's error
	logged string
	cut    float64 // gRPC connections
}{
	{"gRPC", func(t *testing.T, own, _ *testServer, begun func()) ([]string, error) {
		q := prefixed("k/")
		q.Limit = longReadLimit
		stream, err := kvpb.NewKVClient(slowConnection(own)).List(t.Context(), q)
		require.NoError(t, err)
		return receiveKeys(stream.Recv, begun, func(r *kvpb.RangeResponse) []string { return keyNames(r.Items) })
	}, "continue after the last key at the newest revision", "list failed", 0},

	{"HTTP", func(t *testing.T, own, _ *testServer, begun func()) (keys []string, _ error) {
		r, err := http.Get(fmt.Sprintf("http://%s/keys?prefix=k/&limit=%d", own.http, longReadLimit))
		require.NoError(t, err)
		var list struct{ Keys []struct{ Key string } }
		err = decodeLongBody(r, begun, &list)
		for _, item := range list.Keys {
			keys = append(keys, item.Key)
		}
		return keys, err
	}, "unexpected EOF after error: The revision is no longer readable: revision 300 was compacted", "list failed", 0},

	{"etcd's stream", func(t *testing.T, _, etcd *testServer, begun func()) ([]string, error) {
		stream, err := pb.NewKVClient(slowConnection(etcd)).RangeStream(t.Context(), longRange)
		require.NoError(t, err)
		return receiveKeys(stream.Recv, begun, func(r *pb.RangeStreamResponse) []string {
			return keyNames(r.RangeResponse.Kvs)
		})
	}, "etcdserver: mvcc: required revision has been compacted", "list failed", 0},

	{"etcd's range", func(t *testing.T, _, etcd *testServer, begun func()) ([]string, error) {
		r := new(pb.RangeResponse)
		err := callLong(t, etcd, etcdRangeMethod, longRange, r, begun)
		return keyNames(r.Kvs), err
	}, "Unavailable", "connection closed", 1},

	{"etcd's gateway", func(t *testing.T, _, etcd *testServer, begun func()) (keys []string, _ error) {
		q := fmt.Sprintf(`{"key":%q,"range_end":%q,"limit":%d}`, toBase64("k/"), toBase64("k0"), longReadLimit)
		r, err := http.Post("http://"+etcd.grpcAddr+"/v3/kv/range", "application/json", strings.NewReader(q))
		require.NoError(t, err)
		var page struct{ Kvs []struct{ Key []byte } }
		err = decodeLongBody(r, begun, &page)
		for _, item := range page.Kvs {
			keys = append(keys, string(item.Key))
		}
		return keys, err
	}, "unexpected EOF after error: the request succeeded, but", "connection closed", 0},
}

func longReadKey(i int) string { return fmt.Sprintf("k/%05d", i) }

func (n *fakeNode) remove(key string) { n.apply(&kv.Command{Kind: kv.Delete, Key: []byte(key)}) }
func (n *fakeNode) compact()          { n.apply(&kv.Command{Kind: kv.Compact, Revision: n.machine.Revision()}) }

func TestALongReadSurvivesACompactionIfItsKeysAreUnchanged(t *testing.T) {
	short.SkipRace(t, "copies many megabytes")
	t.Parallel()
	var want []string
	for i := range longReadLimit {
		want = append(want, longReadKey(i))
	}
	for _, c := range longReads {
		t.Run(c.name, func(t *testing.T) {
			own, etcd := startWithKeys(t, longReadKeys, longReadValueBytes)
			keys, err := c.read(t, own, etcd, func() {
				own.node.write(longReadKey(0), "was sent")
				own.node.write(longReadKey(longReadLimit-2)+"/new", "is newer")
				own.node.remove(longReadKey(longReadLimit)) // is beyond the limit
				own.node.compact()
			})
			require.NoError(t, err)
			require.Equal(t, want, keys)
			require.NotContains(t, own.logged.String(), "level=WARN")
			own.requireNothingHeld()
		})
	}
}

func TestALongReadThatFailsIsLoggedAndHasNoGap(t *testing.T) {
	short.SkipRace(t, "copies many megabytes")
	t.Parallel()
	for _, c := range longReads {
		t.Run(c.name, func(t *testing.T) {
			own, etcd := startWithKeys(t, longReadKeys, longReadValueBytes)
			keys, err := c.read(t, own, etcd, func() {
				own.node.remove(longReadKey(longReadLimit - 20))
				own.node.write(longReadKey(longReadLimit-2)+"/new", "makes the count of keys equal")
				own.node.compact()
			})
			require.ErrorContains(t, err, c.failed)
			for i, key := range keys {
				require.Equal(t, longReadKey(i), key)
			}
			own.requireNothingHeld()
			require.Equal(t, 1, strings.Count(own.logged.String(), c.logged), own.logged.String())
			require.Equal(t, c.cut, testutil.ToFloat64(own.Metrics.ConnectionsCut))
		})
	}
}

// installSnapshot releases the state, as the host does. Once a reader has found no state many
// times, a copy replaces it.
func (n *fakeNode) installSnapshot(t *testing.T) {
	restorer, err := kv.NewRestorer(n.machine.Options())
	require.NoError(t, err)
	snapshot := n.machine.Freeze(kv.Meta{Index: n.machine.Applied()})
	for done := false; !done; {
		var chunk []byte
		chunk, done = snapshot.Next(nil)
		require.NoError(t, restorer.Add(chunk))
	}
	restored, _, err := restorer.Finish()
	require.NoError(t, err)
	n.machine.Release()
	go func() {
		for n.releasedReads.Load() < 10 && t.Context().Err() == nil {
			time.Sleep(time.Millisecond)
		}
		n.installed.Store(restored)
	}()
}

func TestALongReadWaitsForASnapshot(t *testing.T) {
	t.Parallel()
	for _, c := range longReads {
		t.Run(c.name, func(t *testing.T) {
			own, etcd := startWithKeys(t, longReadKeys, longReadValueBytes)
			keys, err := c.read(t, own, etcd, func() {
				own.node.write(longReadKey(0), "was sent")
				own.node.compact()
				own.node.installSnapshot(t)
			})
			require.NoError(t, err)
			require.Len(t, keys, longReadLimit)
			require.NotNil(t, own.node.installed.Load())
		})
	}
}

func TestALongReadFailsIfTheSnapshotTakesTooLong(t *testing.T) {
	t.Parallel()
	own, etcd := startWithEtcd(t, func(o *Options) { o.MemoryLimit, o.RequestTimeout = 128<<20, time.Second })
	for i := range longReadKeys {
		own.node.write(longReadKey(i), strings.Repeat("v", longReadValueBytes))
	}
	q := proto.CloneOf(longRange)
	q.Serializable = true // so that a busy machine can't exceed the timeout in a read barrier
	err := callLong(t, etcd, etcdRangeMethod, q, new(pb.RangeResponse), own.node.machine.Release)
	require.ErrorContains(t, err, "Unavailable")
	require.Regexp(t, "connection closed.*installing a snapshot", own.logged.String())
	require.NotContains(t, own.logged.String(), "advice", "more history would not help")
}

func TestAStopEndsTheWaitForASnapshot(t *testing.T) {
	own, _ := startWithKeys(t, 1, 1)
	own.node.machine.Release()
	require.False(t, own.AwaitState(time.Millisecond))
	require.NoError(t, own.Stop(t.Context()))
	require.False(t, own.AwaitState(time.Hour))
}

// Only a read that has begun survives. A new request for its revision is refused, and not logged.
func TestANewReadOfACompactedRevisionIsRefused(t *testing.T) {
	own, etcd := startWithKeys(t, 10, 1)
	own.node.write("other", "v")
	own.node.compact()
	q := prefixed("k/")
	q.Revision = 10
	stream, err := own.kv().List(t.Context(), q)
	require.NoError(t, err)
	_, err = stream.Recv()
	require.ErrorContains(t, err, "revision 10 was asked for, the oldest readable one is 11")
	r, _ := own.send("GET /keys?revision=10", "", "-")
	require.Equal(t, http.StatusGone, r.StatusCode)
	_, err = pb.NewKVClient(etcd.dial()).Range(t.Context(), &pb.RangeRequest{
		Key: []byte("k/"), RangeEnd: []byte("k0"), Revision: 11,
	})
	require.ErrorContains(t, err, "required revision has been compacted")
	require.NotContains(t, own.logged.String(), "level=WARN")
}
