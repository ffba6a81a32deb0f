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

// Network is the namespaces of a cluster, and the router between them. It is safe for concurrent use.
type Network struct {
	router *process.Thread
	// noRate and noDelay say why the kernel can't bound a rate, and can't delay packets; nil: it can.
	noRate, noDelay error

	mu     sync.Mutex // held while the network changes
	linked bool       // the harness is connected
	nodes  map[int]*process.Thread
	queues map[int]string // what tc was told of each interface
}

var _ network.Network = (*Network)(nil)

// New makes a router and connects the harness to it. Enter comes before it.
func New() (*Network, error) {
	if name, err := current(); err != nil || os.Getenv(variable) != name {
		return nil, errors.Join(errors.New("the harness has no network namespace of its own"), err)
	}
	n := &Network{router: process.NewThread(), nodes: map[int]*process.Thread{}, queues: map[int]string{}}
	if err := n.prepare(); err != nil {
		return nil, errors.Join(err, n.Close())
	}
	return n, nil
}

func (n *Network) prepare() error {
	if err := n.router.Run(n.route); err != nil {
		return err
	}
	here := func(f func() error) error { return f() }
	if err := n.connect(network.Clients, here); err != nil {
		return err
	}
	n.linked = true
	return n.Set(nil)
}

// route makes the calling thread's namespace the router's, and finds out what its queues can do.
func (n *Network) route() error {
	if err := unshare(); err != nil {
		return err
	}
	try := func(queue string) error {
		return tool("qdisc add dev lo root "+queue+"\nqdisc del dev lo root\n", "tc", "-batch", "-")
	}
	n.noRate, n.noDelay = try("htb"), try("netem delay 1ms")
	return os.WriteFile("/proc/sys/net/ipv4/ip_forward", []byte("1"), 0)
}

// connect joins a namespace to the router: the one of the threads on which run calls its function.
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
	// Packets leave one by one: a loss concerns one of them, and not the 64 KiB that the kernel would pass on at once.
	err = n.router.Run(func() error {
		return tool(fmt.Sprintf("link add %[1]s type veth peer name eth0 netns /proc/%[2]d/fd/%[3]d\naddr add %[4]s/24 dev %[1]s\nlink set %[1]s up\n",
			port(node), os.Getpid(), there.Fd(), router), "ip", "-batch", "-")
	})
	if err != nil {
		return err
	}
	return run(func() error {
		return tool(fmt.Sprintf("link set lo up\nlink set eth0 gso_max_segs 1\naddr add %s/24 dev eth0\nlink set eth0 up\nroute add default via %s\n", own, router),
			"ip", "-batch", "-")
	})
}

// address is that of a node, or of the harness.
func address(node int) string { return fmt.Sprintf("198.18.%d.2", node) }

// Place makes a node's namespace, which stays until Close, and says where the node listens there. Nothing stands between it and others.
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

// Run calls f in a node's namespace, on a thread that lives until Close.
func (n *Network) Run(slot int, f func() error) error {
	n.mu.Lock()
	t := n.nodes[slot]
	n.mu.Unlock()
	return t.Run(f)
}

// Can says what this kernel lacks.
func (n *Network) Can(c network.Condition) error {
	switch {
	case shaped(c) && n.noRate != nil:
		return fmt.Errorf("this kernel can't shape traffic (sch_htb): %w", n.noRate)
	case late(c) && n.noDelay != nil:
		return fmt.Errorf("this kernel can't delay packets (sch_netem): %w", n.noDelay)
	}
	return nil
}

// Set replaces the weather.
func (n *Network) Set(w network.Weather) error {
	n.mu.Lock()
	defer n.mu.Unlock()
	return n.router.Run(func() error {
		if err := n.queue(w); err != nil {
			return err
		}
		return tool(rules(w), "nft", "-f", "-")
	})
}

// queue gives the router's interfaces the queues that they need. What waits in one that is replaced is lost.
func (n *Network) queue(w network.Weather) error {
	text, now := "", map[int]string{}
	for node := range len(n.nodes) + 1 {
		now[node] = queues(w, node)
		if now[node] == n.queues[node] {
			continue
		}
		if n.queues[node] != "" {
			text += fmt.Sprintf("qdisc del dev %s root\n", port(node))
		}
		text += now[node]
	}
	if text == "" {
		return nil
	}
	n.queues = now
	return tool(text, "tc", "-batch", "-")
}

// Reset breaks a node's connections, as an administrator would.
func (n *Network) Reset(node int) error {
	return n.Run(node, func() error {
		return tool("", "ss", "--kill", "--tcp", "state", "connected", "sport", "!=", fmt.Sprintf(":%d", adminPort))
	})
}

// Reboot makes what a node left behind in the kernel go: its connections, and the clocks that count from the machine's start.
func (n *Network) Reboot(node int) error {
	return errors.Join(n.Reset(node), n.Run(node, restartClocks))
}

// Close removes everything but the harness's namespace, and kills what runs there.
func (n *Network) Close() error {
	n.mu.Lock()
	defer n.mu.Unlock()
	var err error
	if n.linked { // the kernel would do it, too, a moment after the router has gone
		n.linked, err = false, tool("", "ip", "link", "del", "eth0")
	}
	for _, t := range n.nodes {
		t.Close()
	}
	n.router.Close()
	return err
}

// tool runs a program in the calling thread's namespace.
func tool(input string, line ...string) error {
	c := exec.Command(line[0], line[1:]...)
	c.Stdin = strings.NewReader(input)
	if out, err := c.CombinedOutput(); err != nil {
		return fmt.Errorf("%s: %w: %s", line[0], err, strings.Join(strings.Fields(string(out)), " "))
	}
	return nil
}
