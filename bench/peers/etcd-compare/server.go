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
	// Ports are below those of outgoing connections, which could take one before its node listens, and below those of Lockstep's tests.
	portsLowest, portsHighest = 10000, 12000
)

// pair is what is compared. Unless speed is measured, etcd has one node: it only says what the right answer is.
type pair struct{ etcd, lockstep *cluster }

// cluster is nodes that run here.
type cluster struct {
	name, dir string
	nodes     []*node
	peers     []string // flags that name all nodes
}

// node is a process, and a client that knows no other.
type node struct {
	address, peer string
	args          []string
	command       *exec.Cmd
	log           string
	client        *clientv3.Client
	plain         *grpc.ClientConn // repeats nothing
}

// withPair runs servers while use does.
func withPair(ctx context.Context, o *options, nodes int, use func(pair) error) error {
	parent := ""
	if o.only == "speed" {
		parent = "." // the temporary directory may be in memory
	}
	dir, err := os.MkdirTemp(parent, "etcd-compare-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(dir)
	p := pair{&cluster{name: "etcd", dir: filepath.Join(dir, "etcd")}, &cluster{name: "Lockstep", dir: filepath.Join(dir, "lockstep")}}
	defer p.etcd.stop()
	defer p.lockstep.stop()
	if o.only == "speed" {
		err = p.etcd.planEtcd(nodes)
	} else {
		err = p.etcd.planEtcd(1, "--unsafe-no-fsync", "--watch-progress-notify-interval", "1s")
	}
	for range nodes {
		err = cmp.Or(err, p.lockstep.planLockstep())
	}
	if err == nil {
		err = errors.Join(p.etcd.start(o.etcd), p.lockstep.start(o.lockstep))
	}
	if err == nil {
		err = errors.Join(p.etcd.await(ctx), p.lockstep.await(ctx))
	}
	if err != nil {
		return err
	}
	return cmp.Or(use(p), ctx.Err())
}

func (c *cluster) planEtcd(nodes int, flags ...string) error {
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

// planLockstep adds a node. No other is given its address for etcd's clients. Elections wait long: one that a busy machine causes would look like a difference.
func (c *cluster) planLockstep(flags ...string) error {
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

// start runs the nodes that are planned and don't run yet.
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

func (c *cluster) await(ctx context.Context) (err error) {
	ctx, cancel := context.WithTimeout(ctx, startTimeout)
	defer cancel()
	for _, n := range c.nodes {
		if n.client, err = connect(n.address); err != nil {
			return err
		}
		n.plain, err = grpc.NewClient(n.address, grpc.WithTransportCredentials(insecure.NewCredentials()), grpc.WithDefaultCallOptions(grpc.MaxCallRecvMsgSize(math.MaxInt32)))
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

// sync waits until the node has applied what any has acknowledged.
func (n *node) sync(ctx context.Context) error {
	_, err := n.client.Get(ctx, "sync")
	return err
}

// follower is a node that does not lead, or the only one.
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

// logs are the ends of the nodes' logs.
func (c *cluster) logs() (all []byte) {
	for _, n := range c.nodes {
		text, _ := os.ReadFile(n.log)
		all = fmt.Appendf(all, "the end of %s:\n%s\n", n.log, text[max(0, len(text)-logBytes):])
	}
	return all
}

func (c *cluster) stop() {
	for _, n := range c.nodes {
		if n.plain != nil {
			n.plain.Close()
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

// freeAddresses returns addresses that are not in use, each once.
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
