package main

import (
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"strconv"
	"strings"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials/insecure"

	"github.com/lockstepdb/lockstep/internal/lib/process"
)

// The values of --store.
const (
	lockstep = "lockstep"
	etcd     = "etcd"
)

// The offsets of a node's consecutive ports.
const (
	etcdPort = iota
	peerPort
	httpPort
	grpcPort
	adminPort
	portsPerNode
)

// cluster is a cluster of Lockstep or etcd on loopback.
type cluster struct {
	nodes     []*serverProcess
	firstPort int
}

// startCluster starts nodes with default settings and the given flags, and waits until they serve.
func startCluster(ctx context.Context, o options, flags ...string) (*cluster, error) {
	first, err := process.FreePorts(o.nodes * portsPerNode)
	if err != nil {
		return nil, err
	}
	c := &cluster{firstPort: first}
	for i := range o.nodes {
		dir := filepath.Join(o.dir, fmt.Sprintf("%s-%d", o.store, i+1))
		p := &serverProcess{path: filepath.Join(o.bin, "lockstep"), args: c.lockstepArgs(i, o.nodes), log: dir + ".log"}
		if o.store == etcd {
			p.path, p.args = filepath.Join(o.bin, "peers", "etcd"), c.etcdArgs(i, o.nodes)
		}
		p.args = append(append(p.args, "--data-dir", dir), flags...)
		c.nodes = append(c.nodes, p)
		if err := p.start(); err != nil {
			return nil, errors.Join(err, c.kill())
		}
	}
	if _, err := c.awaitLeader(ctx); err != nil {
		return nil, errors.Join(err, c.kill())
	}
	return c, nil
}

func (c *cluster) address(node, port int) string {
	return process.Loopback(c.firstPort + node*portsPerNode + port)
}

func (c *cluster) lockstepArgs(node, of int) []string {
	args := []string{"serve", "--node", strconv.Itoa(node + 1), "--etcd-address", c.address(node, etcdPort), "--peer-address", c.address(node, peerPort),
		"--http-address", c.address(node, httpPort), "--grpc-address", c.address(node, grpcPort), "--admin-address", c.address(node, adminPort)}
	for i := range of {
		args = append(args, "--peer", fmt.Sprintf("%d=%s,http=%s,grpc=%s,admin=%s,etcd=%s", i+1,
			c.address(i, peerPort), c.address(i, httpPort), c.address(i, grpcPort), c.address(i, adminPort), c.address(i, etcdPort)))
	}
	return args
}

func (c *cluster) etcdArgs(node, of int) []string {
	var peers []string
	for i := range of {
		peers = append(peers, fmt.Sprintf("%d=http://%s", i+1, c.address(i, peerPort)))
	}
	client, peer := "http://"+c.address(node, etcdPort), "http://"+c.address(node, peerPort)
	return []string{"--name", strconv.Itoa(node + 1), "--log-level", "error", "--listen-client-urls", client, "--advertise-client-urls", client,
		"--listen-peer-urls", peer, "--initial-advertise-peer-urls", peer, "--initial-cluster", strings.Join(peers, ",")}
}

// urls returns the nodes' endpoints for etcd's API.
func (c *cluster) urls() (urls []string) {
	for i := range c.nodes {
		urls = append(urls, "http://"+c.address(i, etcdPort))
	}
	return urls
}

// awaitLeader waits until every node serves linearizable reads and there is a leader. It returns
// the leader's index.
func (c *cluster) awaitLeader(ctx context.Context) (int, error) {
	leader := -1
	for leader < 0 {
		for i, p := range c.nodes {
			err := p.awaitReady(ctx, func(ctx context.Context) error {
				leads, err := probe(ctx, c.address(i, etcdPort))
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

func (c *cluster) kill() (err error) {
	for _, p := range c.nodes {
		err = errors.Join(err, p.kill())
	}
	return err
}
