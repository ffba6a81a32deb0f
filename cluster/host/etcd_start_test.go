package host

import (
	"context"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"google.golang.org/grpc/connectivity"
)

// Found by `make kube`: a node that restarted got its share of kube-apiserver's writes and watches,
// and refused them with "no leader".
func TestEtcdClientsDoNotUseANodeThatStarts(t *testing.T) {
	g := newGroup(t, 3, func(*Config) {}).withEtcd()
	first := g.members[0]
	first.start()
	conn := dial(t, first.host.listeners.Etcd.Addr().String())

	soon, cancel := context.WithTimeout(t.Context(), 300*time.Millisecond)
	defer cancel()
	_, err := pb.NewKVClient(conn).Range(soon, &pb.RangeRequest{Key: []byte("k")})
	require.Error(t, err)
	require.NotEqual(t, connectivity.Ready, conn.GetState(), "a balancer would pick it")

	g.members[1].start()
	fetch(t, "GET", g.members[1].config.HTTPAddress, "") // the other ports answer at once
	// A node that was never ready stops, too.
	g.members[1].stop()
	g.members[1].start()
	g.members[2].start()
	eventually(t, "it serves", func() bool {
		_, err := pb.NewKVClient(conn).Range(t.Context(), &pb.RangeRequest{Key: []byte("k")})
		return err == nil
	})
}
