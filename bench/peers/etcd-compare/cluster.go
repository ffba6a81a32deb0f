package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math"
	"math/rand/v2"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.uber.org/zap"
	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials/insecure"
)

const (
	startTimeout = 60 * time.Second
	logBytes     = 2000
	// The ports are below the ephemeral range, where an outgoing connection could take one before
	// its node listens, and below the ports of Lockstep's tests.
	portsLowest, portsHighest = 10000, 12000
)

// clusterPair is the two clusters under comparison. Except in the benchmark, etcd has a single
// node, since it only serves as the oracle.
type clusterPair struct{ etcd, lockstep *cluster }

// cluster is a set of local server processes.
type cluster struct {
	name, dir string
	nodes     []*node
	peers     []string // flags that list all members
}

// node is a server process, with clients that connect to it alone.
type node struct {
	address, peer string
	args          []string
	command       *exec.Cmd
	log           string
	client        *clientv3.Client
	conn          *grpc.ClientConn // a raw connection, without clientv3's retries
}

// withPair starts both clusters, calls use, and stops them.
func withPair(ctx context.Context, o *options, nodes int, use func(clusterPair) error) error {
	parent := ""
	if o.only == "speed" {
		parent = "." // the temporary directory may be a tmpfs, without real fsyncs
	}
	dir, err := os.MkdirTemp(parent, "etcd-compare-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(dir)
	p := clusterPair{&cluster{name: "etcd", dir: filepath.Join(dir, "etcd")}, &cluster{name: "Lockstep", dir: filepath.Join(dir, "lockstep")}}
	defer p.etcd.stop()
	defer p.lockstep.stop()
	if o.only == "speed" {
		err = p.etcd.configureEtcd(nodes)
	} else {
		err = p.etcd.configureEtcd(1, "--unsafe-no-fsync", "--watch-progress-notify-interval", "1s")
	}
	for range nodes {
		err = cmp.Or(err, p.lockstep.addLockstepNode())
	}
	if err == nil {
		err = errors.Join(p.etcd.start(o.etcd), p.lockstep.start(o.lockstep))
	}
	if err == nil {
		err = errors.Join(p.etcd.awaitReady(ctx), p.lockstep.awaitReady(ctx))
	}
	if err != nil {
		return err
	}
	return cmp.Or(use(p), ctx.Err())
}

func (c *cluster) configureEtcd(nodes int, flags ...string) error {
	var members []string
	for i := range nodes {
		at, err := freeAddresses(2)
		if err != nil {
			return err
		}
		name, client, peer := strconv.Itoa(i+1), "http://"+at[0], "http://"+at[1]
		members = append(members, name+"="+peer)
		c.nodes = append(c.nodes, &node{address: at[0], args: append([]string{"--name", name, "--log-level", "error",
			"--listen-client-urls", client, "--advertise-client-urls", client, "--listen-peer-urls", peer, "--initial-advertise-peer-urls", peer}, flags...)})
	}
	c.peers = []string{"--initial-cluster", strings.Join(members, ",")}
	return nil
}

// addLockstepNode configures another node, without starting it. The peers are not given its address
// for etcd's API. The election timeout is long, because an election caused by a busy machine would
// look like a difference from etcd.
func (c *cluster) addLockstepNode(flags ...string) error {
	at, err := freeAddresses(5)
	if err != nil {
		return err
	}
	id := strconv.Itoa(len(c.nodes) + 1)
	c.peers = append(c.peers, "--peer", fmt.Sprintf("%s=%s,http=%s,grpc=%s", id, at[1], at[2], at[3]))
	c.nodes = append(c.nodes, &node{address: at[0], peer: at[1], args: append([]string{"serve", "--node", id, "--raft-election-ticks", "60",
		"--etcd-address", at[0], "--peer-address", at[1], "--http-address", at[2], "--grpc-address", at[3], "--admin-address", at[4]}, flags...)})
	return nil
}

// start starts the configured nodes that are not yet running.
func (c *cluster) start(binary string) error {
	if err := os.MkdirAll(c.dir, 0o700); err != nil {
		return err
	}
	for i, n := range c.nodes {
		if n.command != nil {
			continue
		}
		data := filepath.Join(c.dir, strconv.Itoa(i+1))
		log, err := os.Create(data + ".log")
		if err != nil {
			return err
		}
		defer log.Close()
		command := exec.Command(binary, append(append(n.args, "--data-dir", data), c.peers...)...)
		command.Stdout, command.Stderr = log, log
		if err := command.Start(); err != nil {
			return fmt.Errorf("%w: run `make build peers`", err)
		}
		n.command, n.log = command, log.Name()
	}
	return nil
}

func (c *cluster) awaitReady(ctx context.Context) (err error) {
	ctx, cancel := context.WithTimeout(ctx, startTimeout)
	defer cancel()
	for _, n := range c.nodes {
		if n.client, err = connect(n.address); err != nil {
			return err
		}
		n.conn, err = grpc.NewClient(n.address, grpc.WithTransportCredentials(insecure.NewCredentials()), grpc.WithDefaultCallOptions(grpc.MaxCallRecvMsgSize(math.MaxInt32)))
		if err != nil {
			return err
		}
		for n.sync(ctx) != nil {
			select {
			case <-ctx.Done():
				return fmt.Errorf("%s does not answer\n%s", c.name, c.logs())
			case <-time.After(100 * time.Millisecond):
			}
		}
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

func (c *cluster) addresses() (all []string) {
	for _, n := range c.nodes {
		all = append(all, n.address)
	}
	return all
}

// logs returns the tail of each node's log.
func (c *cluster) logs() (all []byte) {
	for _, n := range c.nodes {
		text, _ := os.ReadFile(n.log)
		all = fmt.Appendf(all, "the end of %s:\n%s\n", n.log, text[max(0, len(text)-logBytes):])
	}
	return all
}

func (c *cluster) stop() {
	for _, n := range c.nodes {
		if n.conn != nil {
			n.conn.Close()
		}
		if n.client != nil {
			n.client.Close()
		}
		if n.command != nil {
			_ = n.command.Process.Kill() // it may have exited by itself
			_ = n.command.Wait()
		}
	}
}

var nextPort = rand.IntN(portsHighest - portsLowest)

// freeAddresses returns n unused loopback addresses, which differ from those of earlier calls.
func freeAddresses(n int) (free []string, err error) {
	for range portsHighest - portsLowest {
		nextPort = (nextPort + 1) % (portsHighest - portsLowest)
		l, err := net.Listen("tcp", "127.0.0.1:"+strconv.Itoa(portsLowest+nextPort))
		if err != nil {
			continue
		}
		l.Close()
		if free = append(free, l.Addr().String()); len(free) == n {
			return free, nil
		}
	}
	return nil, errors.New("no free ports")
}
