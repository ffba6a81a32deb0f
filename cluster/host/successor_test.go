package host

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"
	pb "go.etcd.io/etcd/api/v3/etcdserverpb"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/server"
	"github.com/lockstepdb/lockstep/cluster/watch"
	"github.com/lockstepdb/lockstep/kv"
)

func TestClientsKnowASuccessorByItsNumber(t *testing.T) {
	g := replacementGroup(t, 3, 0, func(c *Config) { c.EtcdAddress = "127.0.0.1:0" })
	one, three := g.members[0], g.members[2]
	old := watch.Source{Node: 3, Instance: three.host.Identity().Instance}
	three.wipe()
	s := three.serve(true)
	s.awaitReplaced(3)
	successor := s.current.Load()
	eventually(t, "the successor leads, and a redirect names it", func() bool {
		write := &server.Request{Kind: server.Write, Command: kv.Command{Kind: kv.Put, Key: []byte("k")}}
		write.NoForward = true
		return one.host.Transfer(t.Context(), 3) == nil && one.host.Status().Role.Leader == 3 &&
			one.submit(write).Leader == 3
	})
	require.EqualValues(t, 3, successor.Status().ID)
	require.NotContains(t, one.logs.String(), fmt.Sprint("leader=", successor.Identity().Node))

	resume := func(source watch.Source) (err error) {
		eventually(t, "the watch is checked", func() bool {
			err = one.host.checkResume(t.Context(), watch.Resume{Source: source})
			_, refused := err.(*cluster.Rejection)
			return !refused
		})
		return err
	}
	require.NoError(t, resume(old))
	require.NoError(t, resume(watch.Source{Node: 3, Instance: successor.Identity().Instance}))
	require.ErrorIs(t, resume(watch.Source{Node: 2, Instance: old.Instance}), watch.ErrOtherCluster)

	// The successor's address is kept under its number, whose first id is removed.
	address := successor.listeners.Etcd.Addr().String()
	eventually(t, "the address is saved", func() bool {
		saved, _ := readEtcdAddresses(one.host.fs, one.dir+"/"+etcdAddressesName)
		return saved[3] == address
	})
	list, err := one.etcd().MemberList(t.Context(), &pb.MemberListRequest{})
	require.NoError(t, err)
	require.Len(t, list.Members, 3)
	require.Equal(t, []any{uint64(3), "node-3", []string{"http://" + address}},
		[]any{list.Members[2].ID, list.Members[2].Name, list.Members[2].ClientURLs})
}
