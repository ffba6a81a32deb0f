package launch

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials/insecure"

	"github.com/lockstepdb/lockstep/internal/lib/process"
)

// Cluster is a cluster of Lockstep or etcd. Set the exported fields except Nodes, and call Start.
type Cluster struct {
	Etcd   bool // Binary is etcd's, and not Lockstep's
	Binary string
	Dir    string   // for the nodes' data and logs; Start creates it
	Flags  []string // added to every node's command line
	Nodes  []*Node

	members []string // the nodes, in the store's syntax for listing peers
}

// Node is one server of a Cluster.
type Node struct {
	Server
	Address string // for clients of etcd's API
	Peer    string // for the other nodes
}

// Start starts a cluster of the given size and waits until it serves. After an error no node is
// left running.
func (c *Cluster) Start(ctx context.Context, nodes int) error {
	err := c.Add(nodes)
	if err == nil {
		_, err = c.AwaitLeader(ctx)
	}
	if err != nil {
		return errors.Join(err, c.Kill())
	}
	return nil
}

// Add starts more nodes with additional flags, and does not wait until they serve. Their command
// lines list all nodes so far as peers.
func (c *Cluster) Add(nodes int, flags ...string) error {
	if err := os.MkdirAll(c.Dir, 0o700); err != nil {
		return err
	}
	running := len(c.Nodes)
	for range nodes {
		if err := c.configureNode(); err != nil {
			return err
		}
	}
	peers := c.members
	if c.Etcd {
		peers = []string{"--initial-cluster", strings.Join(c.members, ",")}
	}
	for _, n := range c.Nodes[running:] {
		n.Args = slices.Concat(n.Args, peers, c.Flags, flags)
		if err := n.Start(); err != nil {
			return err
		}
	}
	return nil
}

// configureNode appends a node with free ports and its own directory. A Lockstep node's address for
// etcd's API is not given to its peers, which must learn it from the node.
func (c *Cluster) configureNode() error {
	port, err := process.FreePorts(5)
	if err != nil {
		return err
	}
	address := func(i int) string { return process.Loopback(port + i) }
	id := strconv.Itoa(len(c.Nodes) + 1)
	dir := filepath.Join(c.Dir, id)
	n := &Node{Server{Path: c.Binary, Log: dir + ".log"}, address(0), address(1)}
	c.Nodes = append(c.Nodes, n)
	if c.Etcd {
		client, peer := "http://"+n.Address, "http://"+n.Peer
		c.members = append(c.members, id+"="+peer)
		n.Args = []string{"--name", id, "--data-dir", dir, "--log-level", "error",
			"--listen-client-urls", client, "--advertise-client-urls", client,
			"--listen-peer-urls", peer, "--initial-advertise-peer-urls", peer}
		return nil
	}
	c.members = append(c.members, fmt.Sprintf("--peer=%s=%s,http=%s,grpc=%s", id, n.Peer, address(2), address(3)))
	n.Args = []string{"serve", "--node", id, "--data-dir", dir, "--etcd-address", n.Address, "--peer-address", n.Peer,
		"--http-address", address(2), "--grpc-address", address(3), "--admin-address", address(4)}
	return nil
}

// Addresses returns the nodes' addresses for etcd's API, each after a prefix such as "http://".
func (c *Cluster) Addresses(prefix string) (all []string) {
	for _, n := range c.Nodes {
		all = append(all, prefix+n.Address)
	}
	return all
}

// Processes returns the nodes' process IDs. All nodes must be running.
func (c *Cluster) Processes() (pids []int) {
	for _, n := range c.Nodes {
		pids = append(pids, n.Process.PID)
	}
	return pids
}

// AwaitLeader waits until every node serves linearizable reads and there is a leader. It returns
// the leader's index.
func (c *Cluster) AwaitLeader(ctx context.Context) (int, error) {
	leader := -1
	for leader < 0 {
		for i, n := range c.Nodes {
			err := n.AwaitReady(ctx, func(ctx context.Context) error {
				leads, err := probe(ctx, n.Address)
				if leads {
					leader = i
				}
				return err
			})
			if err != nil {
				return 0, err
			}
		}
	}
	return leader, nil
}

// probe does a linearizable read on a node and reports whether the node is the leader. It dials a
// new connection, because an old one would be in reconnect backoff after a kill.
func probe(ctx context.Context, address string) (leads bool, err error) {
	conn, err := grpc.NewClient(address, grpc.WithTransportCredentials(insecure.NewCredentials()), grpc.WithNoProxy())
	if err != nil {
		return false, err
	}
	defer conn.Close()
	if _, err := pb.NewKVClient(conn).Range(ctx, &pb.RangeRequest{Key: []byte("health")}); err != nil {
		return false, err
	}
	status, err := pb.NewMaintenanceClient(conn).Status(ctx, &pb.StatusRequest{})
	return err == nil && status.Leader == status.Header.MemberId, err
}

// Kill kills all nodes. It returns an error if any had crashed before.
func (c *Cluster) Kill() (err error) {
	for _, n := range c.Nodes {
		err = errors.Join(err, n.Kill())
	}
	return err
}
