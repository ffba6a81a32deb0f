package host

import (
	"context"
	"net/http"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"google.golang.org/grpc"
	"google.golang.org/grpc/connectivity"
	"google.golang.org/grpc/credentials/insecure"
)

// Found by `make kube`: a node that restarted got its share of kube-apiserver's writes and watches,
// and refused them with "no leader".
func TestEtcdClientsDoNotUseANodeThatStarts(t *testing.T) {
	g := newGroup(t, 3, func(*Config) {}).withEtcd()
	first := g.members[0]
	first.start()
	conn, err := grpc.NewClient(first.host.listeners.Etcd.Addr().String(),
		grpc.WithTransportCredentials(insecure.NewCredentials()))
	require.NoError(t, err)
	defer conn.Close()

	soon, cancel := context.WithTimeout(t.Context(), 300*time.Millisecond)
	defer cancel()
	_, err = pb.NewKVClient(conn).Range(soon, &pb.RangeRequest{Key: []byte("k")})
	require.Error(t, err)
	require.NotEqual(t, connectivity.Ready, conn.GetState(), "a balancer would pick it")

	g.members[1].start()
	response, err := http.Get("http://" + g.members[1].host.listeners.HTTP.Addr().String())
	require.NoError(t, err, "the other ports answer at once")
	response.Body.Close()
	g.members[1].stop() // a node that was never ready stops, too
	g.members[1].start()
	g.members[2].start()
	eventually(t, "it serves", func() bool {
		_, err := pb.NewKVClient(conn).Range(t.Context(), &pb.RangeRequest{Key: []byte("k")})
		return err == nil
	})
}
