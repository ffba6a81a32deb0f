package client

import (
	"context"
	"net"
	"strings"
	"sync"
	"testing"

	"github.com/lockstepdb/lockstep/kv/kvpb"
	"github.com/stretchr/testify/require"
	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/metadata"
)

// accessList holds the tokens that a node accepts.
type accessList struct{ sync.Map }

func (l *accessList) check(ctx context.Context) error {
	header := strings.Join(metadata.ValueFromIncomingContext(ctx, "authorization"), ",")
	if _, ok := l.Load(strings.TrimPrefix(header, "Bearer ")); !ok {
		return refusedAs(codes.Unauthenticated, "UNAUTHENTICATED", nil)
	}
	return nil
}

// guardedStream ends at the first response after its token has left the list.
type guardedStream struct {
	grpc.ServerStream
	list *accessList
}

func (s guardedStream) SendMsg(m any) error {
	if err := s.list.check(s.Context()); err != nil {
		return err
	}
	return s.ServerStream.SendMsg(m)
}

// guard restarts a node with an access list that has the given token.
func (n *fakeNode) guard(t *testing.T, token string) *accessList {
	list := new(accessList)
	list.Store(token, nil)
	n.kill()
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	n.address = listener.Addr().String()
	unary := func(ctx context.Context, q any, _ *grpc.UnaryServerInfo, handle grpc.UnaryHandler) (any, error) {
		if err := list.check(ctx); err != nil {
			return nil, err
		}
		return handle(ctx, q)
	}
	stream := func(node any, s grpc.ServerStream, _ *grpc.StreamServerInfo, handle grpc.StreamHandler) error {
		return handle(node, guardedStream{s, list})
	}
	n.server = grpc.NewServer(grpc.UnaryInterceptor(unary), grpc.StreamInterceptor(stream))
	kvpb.RegisterKVServer(n.server, n)
	kvpb.RegisterClusterServer(n.server, n)
	go func() { _ = n.server.Serve(listener) }()
	return list
}

func TestOpenStreamsMoveToANewToken(t *testing.T) {
	t.Parallel()
	f, ctx := newFakeCluster(t, 3), within(t, patience)
	f.upgrade()
	first, second := f.nodes[0].guard(t, "old"), f.nodes[1].guard(t, "old")
	f.nodes[2].kill() // it does not prevent the change
	// Without a session, a write on a stream that breaks is not sent again.
	c := connect(t, f, func(c *Config) { c.Token, c.DisableSessions = "old", true })
	changes := c.Watch(ctx, nil)
	written := make(chan string)
	go func() {
		defer close(written)
		for change, err := range changes {
			if err != nil {
				return
			}
			written <- string(change.Key)
		}
	}()
	write := func(key string) {
		_, err := c.Put(ctx, []byte(key), nil)
		require.NoError(t, err)
		require.Equal(t, key, <-written)
	}
	write("before")

	first.Store("new", nil)
	require.ErrorContains(t, c.changeToken("new"), f.nodes[1].address+" does not know the new token")
	first.Delete("new")
	write("with the old token")

	first.Store("new", nil)
	second.Store("new", nil)
	require.NoError(t, c.changeToken("new"))
	first.Delete("old")
	second.Delete("old")
	write("with the new token")

	f.nodes[0].kill()
	f.nodes[1].kill()
	require.ErrorContains(t, c.changeToken("wrong"), "no node has accepted")
}
