package admin

import (
	"bytes"
	"context"
	"net"
	"strings"
	"testing"
	"time"

	"github.com/lockstepdb/lockstep/cluster/client"
	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/cli"
	"github.com/lockstepdb/lockstep/internal/lib/exit"
	"github.com/lockstepdb/lockstep/internal/testutil/closed"
	"github.com/lockstepdb/lockstep/kv/kvpb"
	"github.com/spf13/cobra"
	"github.com/stretchr/testify/require"
	"google.golang.org/grpc"
)

// fakeNode is a node with predefined responses.
type fakeNode struct {
	kvpb.UnimplementedClusterServer
	status  *kvpb.StatusResponse
	members []*kvpb.Member
}

func (f *fakeNode) Status(context.Context, *kvpb.StatusRequest) (*kvpb.StatusResponse, error) {
	return f.status, nil
}

func (f *fakeNode) Members(context.Context, *kvpb.MembersRequest) (*kvpb.MembersResponse, error) {
	return &kvpb.MembersResponse{Members: f.members}, nil
}

// startFakes serves nodes that know each other and returns their addresses.
func startFakes(t *testing.T, nodes ...*fakeNode) []string {
	t.Helper()
	var addresses []string
	var members []*kvpb.Member
	for _, n := range nodes {
		l, err := net.Listen("tcp", "127.0.0.1:0")
		require.NoError(t, err)
		s := grpc.NewServer()
		kvpb.RegisterClusterServer(s, n)
		go s.Serve(l)
		t.Cleanup(s.Stop)
		addresses = append(addresses, l.Addr().String())
		members = append(members, &kvpb.Member{Node: n.status.GetNode(), GrpcAddress: l.Addr().String()})
	}
	for _, n := range nodes {
		n.members = members
	}
	return addresses
}

func queryEndpoints(t *testing.T, endpoints ...string) (clusterStatus, error) {
	return queryCluster(withinMinute(t), endpoints, client.SecurityOptions(nil, ""))
}

func withinMinute(t *testing.T) cli.DialTimeout {
	c := new(cobra.Command)
	c.SetContext(t.Context())
	return cli.NewDialTimeout(c, time.Minute)
}

func TestAskFindsAllMembersFromOne(t *testing.T) {
	addresses := startFakes(t,
		&fakeNode{
			status: &kvpb.StatusResponse{
				Node: 1, Role: "follower", Term: 4, Leader: 2, CommitIndex: 90, AppliedIndex: 80,
			},
		},
		&fakeNode{
			status: &kvpb.StatusResponse{
				Node: 2, Role: "leader", Term: 4, Leader: 2, CommitIndex: 100, AppliedIndex: 99,
			},
		},
		&fakeNode{
			status: &kvpb.StatusResponse{
				Node: 3, Role: "follower", Term: 3, Leader: 1, CommitIndex: 50, AppliedIndex: 50,
			},
		},
	)
	s, err := queryEndpoints(t, addresses[2])
	require.NoError(t, err)
	require.EqualValues(t, 2, s.Leader)
	require.EqualValues(t, 4, s.Term)
	require.Len(t, s.Nodes, 3)
	for i, lag := range []uint64{20, 1, 50} {
		require.EqualValues(t, i+1, s.Nodes[i].Node)
		require.Equal(t, lag, s.Nodes[i].Lag)
	}
	var table bytes.Buffer
	require.NoError(t, s.writeTable(&table))
	require.Equal(t, 4, strings.Count(table.String(), "\n"))
}

func TestATableThatIsTooWideIsSplit(t *testing.T) {
	s := clusterStatus{Nodes: []nodeStatus{
		{
			Node: 1, Endpoint: "10.0.0.101:9081", Role: "follower", Ready: true, Term: 12, Leader: 2, Version: "v0.1.0",
			Commit: 123456789, Applied: 123456780, Lag: 9, Revision: 98765432, Keys: 1000000, HistoryComplete: true,
		},
		{Endpoint: "10.0.0.102:9081", Error: "no answer: dial tcp 10.0.0.102:9081: connect: connection refused"},
	}}
	require.Equal(t, `NODE  ENDPOINT         ROLE      READY  TERM  LEADER  VERSION
1     10.0.0.101:9081  follower  true   12    2       v0.1.0
?     10.0.0.102:9081  no answer: dial tcp 10.0.0.102:9081: connect: connection
                       refused

NODE  COMMIT     APPLIED    LAG  REVISION  KEYS     HISTORY  ENGINE
1     123456789  123456780  9    98765432  1000000  all      etcd-raft
`, s.formatTable(80))
	require.Equal(t, s.formatTable(0), s.formatTable(140))
	s.Nodes = s.Nodes[1:]
	require.NotContains(t, s.formatTable(80), "COMMIT", "no node has responded")
}

func TestADeadNodeIsALineAtTheEnd(t *testing.T) {
	addresses := startFakes(t, &fakeNode{status: &kvpb.StatusResponse{Node: 5, Term: 1, Leader: 5}})
	s, err := queryEndpoints(t, closed.Address(t), addresses[0], addresses[0])
	require.NoError(t, err)
	require.Len(t, s.Nodes, 2)
	require.Empty(t, s.Nodes[0].Error)
	require.Contains(t, s.Nodes[1].Error, "no answer")
}

func TestStatusShowsNoForeignNodeAsAMember(t *testing.T) {
	own := &fakeNode{status: &kvpb.StatusResponse{Node: 1, Leader: 1, Term: 1}}
	foreign := &fakeNode{status: &kvpb.StatusResponse{Node: 2, Leader: 2, Term: 9}}
	joining := &fakeNode{status: &kvpb.StatusResponse{Node: 3}}
	addresses := startFakes(t, own, foreign, joining)
	own.members[0].Instance = []byte("own")
	foreign.members, joining.members = []*kvpb.Member{{Node: 2, Instance: []byte("foreign")}}, nil

	s, err := queryEndpoints(t, addresses[2], addresses[0])
	require.NoError(t, err)
	require.EqualValues(t, 1, s.Leader)
	require.Empty(t, s.Nodes[1].Error, "a node without members is not foreign")
	require.Contains(t, s.Nodes[2].Error, "belongs to another cluster")

	_, err = queryEndpoints(t, addresses...)
	require.ErrorContains(t, err, "different clusters")
}

func TestVerdicts(t *testing.T) {
	_, err := queryEndpoints(t, closed.Address(t))
	require.Equal(t, exit.Unavailable, exit.CodeOf(err))
	addresses := startFakes(t, &fakeNode{status: &kvpb.StatusResponse{Node: 1, Term: 1}})
	_, err = queryEndpoints(t, addresses...)
	require.Equal(t, exit.Failure, exit.CodeOf(err))
	_, err = queryEndpoints(t)
	require.Equal(t, exit.Usage, exit.CodeOf(err))
}

func TestAnOutdatedStatusIsQueriedAgain(t *testing.T) {
	address := startFakes(t, &fakeNode{status: &kvpb.StatusResponse{Node: 1, AppliedIndex: 200}})[0]
	now := time.Now()
	early := &nodeStatus{Endpoint: address, Applied: 1, answered: now.Add(-5 * time.Second)}
	gone := &nodeStatus{Endpoint: closed.Address(t), Applied: 2, answered: early.answered}
	recent := &nodeStatus{Endpoint: address, Applied: 3, answered: now}
	round := &statusQuery{
		timeout: withinMinute(t), dialOptions: client.SecurityOptions(nil, ""),
		statuses: []*nodeStatus{early, gone, recent},
	}
	round.refreshOutdated()
	require.Equal(t, []uint64{200, 2, 3}, []uint64{early.Applied, gone.Applied, recent.Applied})
	require.Empty(t, gone.Error)
}
