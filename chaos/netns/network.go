package netns

import (
	"errors"
	"fmt"
	"net"
	"os"
	"os/exec"
	"strconv"
	"strings"
	"sync"

	"github.com/lockstepdb/lockstep/chaos/driver"
	"github.com/lockstepdb/lockstep/chaos/network"
	"github.com/lockstepdb/lockstep/internal/lib/process"
)

const (
	// All nodes listen on the same ports.
	etcdPort  = 7000
	httpPort  = 7001
	grpcPort  = 7002
	peerPort  = 7003
	adminPort = 7004 // exempt from faults, since the harness observes nodes through it
)

// Network consists of the nodes' namespaces and the router between them. It is safe for concurrent
// use.
type Network struct {
	router *process.Thread
	// rateUnsupported and delayUnsupported are set if the kernel cannot throttle or cannot delay
	// packets.
	rateUnsupported, delayUnsupported error

	mu     sync.Mutex // held while the network is reconfigured
	linked bool       // the harness is connected to the router
	nodes  map[int]*process.Thread
	qdiscs map[int]string // by node: the tc commands applied to its router interface
}

var _ network.Network = (*Network)(nil)

// New creates the router and connects the harness to it. Enter must have been called.
func New() (*Network, error) {
	if name, err := currentNamespace(); err != nil || os.Getenv(namespaceVariable) != name {
		return nil, errors.Join(errors.New("the harness has no network namespace of its own"), err)
	}
	n := &Network{router: process.NewThread(), nodes: map[int]*process.Thread{}, qdiscs: map[int]string{}}
	if err := n.prepare(); err != nil {
		return nil, errors.Join(err, n.Close())
	}
	return n, nil
}

func (n *Network) prepare() error {
	if err := n.router.Run(n.setUpRouter); err != nil {
		return err
	}
	here := func(f func() error) error { return f() }
	if err := n.connect(network.Clients, here); err != nil {
		return err
	}
	n.linked = true
	return n.Set(nil)
}

// setUpRouter creates the router's namespace on the calling thread, and probes which queueing
// disciplines the kernel supports.
func (n *Network) setUpRouter() error {
	if err := unshare(); err != nil {
		return err
	}
	try := func(queue string) error {
		return runTool("qdisc add dev lo root "+queue+"\nqdisc del dev lo root\n", "tc", "-batch", "-")
	}
	n.rateUnsupported, n.delayUnsupported = try("htb"), try("netem delay 1ms")
	return os.WriteFile("/proc/sys/net/ipv4/ip_forward", []byte("1"), 0)
}

// connect links a namespace to the router by a veth pair. run must call its argument on a thread in
// that namespace.
func (n *Network) connect(node int, run func(func() error) error) error {
	var there *os.File
	err := run(func() (err error) {
		there, err = os.Open("/proc/thread-self/ns/net")
		return err
	})
	if err != nil {
		return err
	}
	defer there.Close()
	router, own := fmt.Sprintf("198.18.%d.1", node), address(node)
	// Segmentation offload is disabled below (gso_max_segs 1), so that a drop loses one packet
	// instead of a batch of up to 64 KiB, and a limit on the size of packets sees their real size.
	err = n.router.Run(func() error {
		return runTool(fmt.Sprintf("link add %[1]s type veth peer name eth0 netns /proc/%[2]d/fd/%[3]d\n"+
			"addr add %[4]s/24 dev %[1]s\nlink set %[1]s up\n",
			routerInterface(node), os.Getpid(), there.Fd(), router), "ip", "-batch", "-")
	})
	if err != nil {
		return err
	}
	return run(func() error {
		return runTool(fmt.Sprintf("link set lo up\nlink set eth0 gso_max_segs 1\naddr add %s/24 dev eth0\n"+
			"link set eth0 up\nroute add default via %s\n", own, router),
			"ip", "-batch", "-")
	})
}

// address returns the IP address of a node, or of the harness for network.Clients.
func address(node int) string { return fmt.Sprintf("198.18.%d.2", node) }

// Place creates a node's namespace, which exists until Close, and stores the node's addresses in p.
// There are no proxies, so the public addresses are those that it binds.
func (n *Network) Place(p *driver.Place) error {
	n.mu.Lock()
	defer n.mu.Unlock()
	t := process.NewThread()
	n.nodes[p.Slot] = t
	if err := t.Run(unshare); err != nil {
		return err
	}
	at := func(port int) string { return net.JoinHostPort(address(p.Slot), strconv.Itoa(port)) }
	p.Listen = driver.Addresses{HTTP: at(httpPort), GRPC: at(grpcPort), Etcd: at(etcdPort), Peer: at(peerPort)}
	p.Public, p.Admin = p.Listen, at(adminPort)
	return n.connect(p.Slot, t.Run)
}

// Run calls f in the network namespace of node number slot, on an OS thread that exists until
// Close.
func (n *Network) Run(slot int, f func() error) error {
	n.mu.Lock()
	t := n.nodes[slot]
	n.mu.Unlock()
	return t.Run(f)
}

// Can returns an error if the kernel lacks a queueing discipline that c needs.
func (n *Network) Can(c network.Condition) error {
	switch {
	case needsShaping(c) && n.rateUnsupported != nil:
		return fmt.Errorf("this kernel can't shape traffic (sch_htb): %w", n.rateUnsupported)
	case hasDelay(c) && n.delayUnsupported != nil:
		return fmt.Errorf("this kernel can't delay packets (sch_netem): %w", n.delayUnsupported)
	}
	return nil
}

// Set replaces the faults of all links with those in w. Links that are not in w are healed.
func (n *Network) Set(w network.Weather) error {
	n.mu.Lock()
	defer n.mu.Unlock()
	return n.router.Run(func() error {
		if err := n.applyQdiscs(w); err != nil {
			return err
		}
		return runTool(nftRuleset(w), "nft", "-f", "-")
	})
}

// applyQdiscs updates the queueing disciplines of the router's interfaces. Packets that are queued
// in a replaced one are lost.
func (n *Network) applyQdiscs(w network.Weather) error {
	text, now := "", map[int]string{}
	for node := range len(n.nodes) + 1 {
		now[node] = tcCommands(w, node)
		if now[node] == n.qdiscs[node] {
			continue
		}
		if n.qdiscs[node] != "" {
			text += fmt.Sprintf("qdisc del dev %s root\n", routerInterface(node))
		}
		text += now[node]
	}
	if text == "" {
		return nil
	}
	n.qdiscs = now
	return runTool(text, "tc", "-batch", "-")
}

// Reset kills a node's TCP connections with ss --kill, except those of its admin port.
func (n *Network) Reset(node int) error {
	return n.Run(node, func() error {
		return runTool("", "ss", "--kill", "--tcp", "state", "connected", "sport", "!=", fmt.Sprintf(":%d", adminPort))
	})
}

// Reboot clears the kernel state that a node would lose in a reboot: its connections, and the
// clocks that count from boot.
func (n *Network) Reboot(node int) error {
	return errors.Join(n.Reset(node), n.Run(node, restartClocks))
}

// Close removes the namespaces of the router and the nodes, and thereby kills the nodes' processes.
func (n *Network) Close() error {
	n.mu.Lock()
	defer n.mu.Unlock()
	var err error
	if n.linked { // the kernel would remove the interface too, but only after a delay
		n.linked, err = false, runTool("", "ip", "link", "del", "eth0")
	}
	for _, t := range n.nodes {
		t.Close()
	}
	n.router.Close()
	return err
}

// runTool runs a program in the calling thread's namespace, with input as its stdin.
func runTool(input string, line ...string) error {
	c := exec.Command(line[0], line[1:]...)
	c.Stdin = strings.NewReader(input)
	if out, err := c.CombinedOutput(); err != nil {
		return fmt.Errorf("%s: %w: %s", line[0], err, strings.Join(strings.Fields(string(out)), " "))
	}
	return nil
}
