package client

import (
	"context"
	"crypto/tls"
	"errors"
	"io"
	"net"
	"os"
	"os/exec"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/lockstepdb/lockstep/cluster/certificate/certificatetest"
	"github.com/lockstepdb/lockstep/internal/testutil/closed"
	"github.com/stretchr/testify/require"
	"google.golang.org/grpc/credentials"
)

// startHighLatencyProxy is an address at which a server is reached with a round trip that light
// needs to the other side of the earth and back, and more. The kernel accepts at once; what the
// round trip of a TCP handshake takes is waited for before the first bytes go on.
func startHighLatencyProxy(t *testing.T, server string, roundTrip time.Duration) string {
	var links sync.WaitGroup
	t.Cleanup(links.Wait) // after the listener is closed
	l := listen(t)
	links.Go(func() {
		for {
			near, err := l.Accept()
			if err != nil {
				return
			}
			accepted := time.Now()
			far, err := net.Dial("tcp", server)
			if err != nil {
				_ = near.Close()
				continue
			}
			links.Go(func() { copyWithDelay(far, near, accepted.Add(3*roundTrip/2), roundTrip/2) })
			links.Go(func() { copyWithDelay(near, far, accepted, roundTrip/2) })
		}
	})
	return l.Addr().String()
}

// copyWithDelay copies bytes, each some time after it came and none before an instant.
func copyWithDelay(to, from net.Conn, earliest time.Time, delay time.Duration) {
	type piece struct {
		at    time.Time
		bytes []byte
	}
	travelling := make(chan piece, 1024)
	go func() {
		defer close(travelling)
		for {
			b := make([]byte, 32<<10)
			n, err := from.Read(b)
			if err != nil {
				return
			}
			at := time.Now().Add(delay)
			if at.Before(earliest) {
				at = earliest
			}
			travelling <- piece{at, b[:n]}
		}
	}()
	for p := range travelling {
		time.Sleep(time.Until(p.at))
		if _, err := to.Write(p.bytes); err != nil {
			break
		}
	}
	_ = to.Close()
	_, _ = io.Copy(io.Discard, from)
	for range travelling { // until the reader has ended
	}
}

// TLS needs three round trips before a call can begin.
func TestNodesFarAwayAreReached(t *testing.T) {
	t.Parallel()
	bothModes(t, func(t *testing.T, mode func(*Config)) {
		folder := certificatetest.New(t)
		f := newFakeClusterWith(t, 1, credentials.NewTLS(folder.Keyring("c", 1).ForClients()))
		issued, err := folder.Client("alice", time.Hour)
		folder.Write("alice", issued, err)
		secured, err := TLSFiles{
			CA: folder.File("ca.pem"), Certificate: folder.File("alice.pem"), Key: folder.File("alice-key.pem"),
		}.Config()
		require.NoError(t, err)
		c := connect(t, f, mode, func(c *Config) {
			c.Addresses, c.TLS = []string{startHighLatencyProxy(t, f.nodes[0].address, 300*time.Millisecond)}, secured
		})
		require.EqualValues(t, 1, mustPut(t, c, "k").Version)
	})
}

// names is a name server whose answers change.
type names struct {
	mu    sync.Mutex
	ips   []string
	asked int
}

func (n *names) lookup(context.Context, string) ([]string, error) {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.asked++
	if len(n.ips) == 0 {
		return nil, &net.DNSError{Err: "no such host", Name: "node.example", IsNotFound: true}
	}
	return n.ips, nil
}

func (n *names) point(ips ...string) {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.ips = ips
}

// needLoopback skips the test unless this machine has the addresses. macOS has only 127.0.0.1.
func needLoopback(t *testing.T, ips ...string) {
	for _, ip := range ips {
		l, err := net.Listen("tcp", ip+":0")
		if errors.Is(err, syscall.EADDRNOTAVAIL) {
			t.Skipf("this machine lacks the address %s; on macOS, run: sudo ifconfig lo0 alias %[1]s", ip)
		}
		require.NoError(t, err)
		l.Close()
	}
}

// A node that is replaced comes back under another address of its name, as pods do. gRPC's own
// resolver would ask after half a minute.
func TestANodeIsFoundUnderItsNewAddress(t *testing.T) {
	t.Parallel()
	needLoopback(t, "127.0.0.2", "127.0.0.3")
	bothModes(t, func(t *testing.T, mode func(*Config)) {
		f := newFakeCluster(t, 1)
		host, port, err := net.SplitHostPort(f.nodes[0].address)
		require.NoError(t, err)
		dns, began := &names{ips: []string{host}}, time.Now()
		c := connect(t, f, mode, func(c *Config) {
			c.Addresses, c.lookup = []string{"node.example:" + port}, dns.lookup
		})
		mustPut(t, c, "k")
		// the second one within the time that a single lookup would be kept
		for _, next := range []string{"127.0.0.2", "127.0.0.3"} {
			f.nodes[0].kill()
			dns.point() // for a moment it has none
			f.mu.Lock() // a handler of the stopped server may still read the address
			f.nodes[0].address = net.JoinHostPort(next, port)
			f.mu.Unlock()
			f.nodes[0].restart(t)
			dns.point(next)
			changed := time.Now()
			mustPut(t, c, "k")
			t.Logf("found after %v", time.Since(changed))
		}
		dns.mu.Lock()
		defer dns.mu.Unlock()
		require.Less(t, dns.asked, 10+2*int(time.Since(began)/lookupInterval), "name servers are not flooded")
	})
}

func TestANameWithoutAnAddressIsReported(t *testing.T) {
	bothModes(t, func(t *testing.T, mode func(*Config)) {
		c := connect(t, newFakeCluster(t, 1), mode, func(c *Config) {
			c.Addresses, c.lookup = []string{"node.example"}, (&names{}).lookup
		})
		e := refusal(t, func(limit time.Duration) error {
			_, err := c.Get(within(t, limit), []byte("k"))
			return err
		}, func(e *RefusedError) bool { return e.Attempts > 1 })
		require.Equal(t, "lookup node.example: no such host", e.Message)
		require.Equal(t, "node.example:9081", e.Node)
	})
}

// A name may stand for all nodes. One of them that accepts connections and says nothing must not
// hide the others.
func TestOneAddressOfANameHangs(t *testing.T) {
	t.Parallel()
	needLoopback(t, "127.0.0.2")
	f := newFakeCluster(t, 1)
	host, port, err := net.SplitHostPort(f.nodes[0].address)
	require.NoError(t, err)
	silent, err := net.Listen("tcp", "127.0.0.2:"+port)
	require.NoError(t, err)
	defer silent.Close()
	dns := &names{ips: []string{"127.0.0.2", host}}
	c := connect(t, f, func(c *Config) { c.Addresses, c.lookup = []string{"nodes.example:" + port}, dns.lookup })
	mustPut(t, c, "k")
}

// Go reads HTTPS_PROXY once per process, so the test runs in a child process.
func TestNoProxyIsAsked(t *testing.T) {
	const again = "TEST_NO_PROXY_IS_ASKED"
	if os.Getenv(again) == "" {
		child := exec.Command(os.Args[0], "-test.run=^TestNoProxyIsAsked$", "-test.v")
		child.Env = append(os.Environ(), again+"=1", "HTTPS_PROXY=http://"+closed.Address(t), "NO_PROXY=", "no_proxy=")
		output, err := child.CombinedOutput()
		require.NoError(t, err, "%s", output)
		require.Contains(t, string(output), "--- PASS: TestNoProxyIsAsked")
		return
	}
	f := newFakeCluster(t, 1)
	host, port, err := net.SplitHostPort(f.nodes[0].address)
	require.NoError(t, err)
	dns := &names{ips: []string{host}}
	c := connect(t, f, func(c *Config) { c.Addresses, c.lookup = []string{"node.example:" + port}, dns.lookup })
	mustPut(t, c, "k")
}

func TestAddressesAsPeopleTypeThem(t *testing.T) {
	typed := []string{" a:1", "http://b:2/", "c"}
	c, err := New(Config{Addresses: typed})
	require.NoError(t, err)
	defer c.Close()
	require.Equal(t, []string{"a:1", "b:2", "c:9081"}, c.config.Addresses)
	require.Equal(t, " a:1", typed[0], "the caller's stay as they are")
	require.Nil(t, c.config.TLS)

	secured, err := New(Config{Addresses: []string{"https://a:1"}})
	require.NoError(t, err)
	defer secured.Close()
	require.NotNil(t, secured.config.TLS)

	for _, config := range []Config{
		{Addresses: []string{"https://a:1", "http://b:1"}},
		{Addresses: []string{"http://a:1"}, TLS: &tls.Config{}},
	} {
		_, err := New(config)
		require.ErrorContains(t, err, "whose scheme contradicts")
	}
}
