package main

import (
	"cmp"
	"context"
	"fmt"
	"math"
	"os"
	"path/filepath"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.uber.org/zap"
	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials/insecure"

	"github.com/lockstepdb/lockstep/internal/harness/launch"
)

// logBytes is how much of the end of each log is printed after a failure.
const logBytes = 2000

// clusterPair is the two clusters under comparison. Except in the benchmark, etcd has a single
// node, since it only serves as the oracle.
type clusterPair struct{ etcd, lockstep *cluster }

// cluster is a set of local server processes, with clients for its initial nodes.
type cluster struct {
	launch.Cluster
	name  string
	nodes []*node
}

// node is one server, with clients that connect to no other server.
type node struct {
	address string
	client  *clientv3.Client
	conn    *grpc.ClientConn // a raw connection, without clientv3's retries
	// gateway is nil unless the random requests go through the JSON gateway.
	gateway  grpc.ClientConnInterface
	lockstep bool
}

// withPair starts both clusters, calls use, and stops them.
func withPair(ctx context.Context, o *options, nodes int, use func(clusterPair) error) error {
	parent, etcdNodes, etcdFlags := "", 1, []string{"--unsafe-no-fsync", "--watch-progress-notify-interval", "1s"}
	if o.only == "speed" {
		// The benchmark uses the current directory, because the temporary directory may be a tmpfs,
		// without real fsyncs.
		parent, etcdNodes, etcdFlags = ".", nodes, nil
	}
	dir, err := os.MkdirTemp(parent, "etcd-compare-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(dir)
	etcd := &cluster{name: "etcd",
		Cluster: launch.Cluster{Etcd: true, Binary: o.etcd, Dir: filepath.Join(dir, "etcd"), Flags: etcdFlags}}
	// The election timeout is long, because an election that a busy machine causes would look like
	// a difference from etcd.
	lockstep := &cluster{name: "Lockstep", Cluster: launch.Cluster{
		Binary: o.lockstep, Dir: filepath.Join(dir, "lockstep"), Flags: []string{"--raft-election-ticks", "60"}}}
	defer etcd.stop()
	defer lockstep.stop()
	if err := cmp.Or(etcd.start(ctx, etcdNodes), lockstep.start(ctx, nodes)); err != nil {
		return err
	}
	return cmp.Or(use(clusterPair{etcd, lockstep}), ctx.Err())
}

// start starts the nodes, waits until they serve, and connects to each.
func (c *cluster) start(ctx context.Context, nodes int) (err error) {
	if err := c.Start(ctx, nodes); err != nil {
		return fmt.Errorf("%w\n%s", err, c.logs())
	}
	for _, address := range c.Addresses("") {
		n := &node{address: address, lockstep: !c.Etcd}
		if n.client, err = connect(address); err != nil {
			return err
		}
		n.conn, err = grpc.NewClient(address, grpc.WithTransportCredentials(insecure.NewCredentials()),
			grpc.WithDefaultCallOptions(grpc.MaxCallRecvMsgSize(math.MaxInt32)))
		if err != nil {
			return err
		}
		c.nodes = append(c.nodes, n)
	}
	return nil
}

func connect(addresses ...string) (*clientv3.Client, error) {
	return clientv3.New(clientv3.Config{Endpoints: addresses, Logger: zap.NewNop()})
}

// sync does a linearizable read, after which the node has applied every acknowledged write.
func (n *node) sync(ctx context.Context) error {
	_, err := n.client.Get(ctx, "sync")
	return err
}

// follower returns a node that is not the leader, or the first node if there is no such node.
func (c *cluster) follower(ctx context.Context) *node {
	for _, n := range c.nodes {
		if s, err := n.client.Status(ctx, n.address); err == nil && s.Leader != s.Header.MemberId {
			return n
		}
	}
	return c.nodes[0]
}

// logs returns the tail of each node's log.
func (c *cluster) logs() (all []byte) {
	for _, n := range c.Nodes {
		text, _ := os.ReadFile(n.Log)
		all = fmt.Appendf(all, "the end of %s:\n%s\n", n.Log, text[max(0, len(text)-logBytes):])
	}
	return all
}

func (c *cluster) stop() {
	for _, n := range c.nodes {
		n.conn.Close()
		n.client.Close()
	}
	_ = c.Kill() // a node that was removed from the cluster has exited by itself
}
