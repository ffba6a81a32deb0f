package main

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"os"
	"os/exec"
	"regexp"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/lockstepdb/lockstep/internal/lib/process"
	"github.com/lockstepdb/lockstep/internal/testutil/binary"
)

const patience = time.Minute

// The binaries of the two engines. raftCore is the test binary.
var raftCore, etcdRaft string

func TestMain(m *testing.M) {
	if os.Getenv("TEST_RUNS_MAIN") != "" {
		main()
		return
	}
	os.Setenv("TEST_RUNS_MAIN", "1")
	os.Setenv("LOCKSTEP_STORAGE_SEGMENT_BYTES", "4MiB")
	dir := must(os.MkdirTemp("", "lockstep-raft-core"))
	defer os.RemoveAll(dir)
	raftCore, etcdRaft = must(os.Executable()), must(binary.Path(dir))
	m.Run()
}

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

// testCluster runs the nodes 1 to 3, and commands, in one directory.
type testCluster struct {
	*testing.T
	dir       string
	firstPort int
	nodes     [4]*process.Process
}

// The offsets of node 1's ports.
const httpPort, grpcPort, peerPort, adminPort, etcdPort = 0, 3, 6, 9, 12

func newCluster(t *testing.T) *testCluster {
	t.Parallel()
	return &testCluster{T: t, dir: t.TempDir(), firstPort: must(process.FreePorts(15))}
}

func (c *testCluster) address(n, port int) string {
	return process.Loopback(c.firstPort + port + n - 1)
}
func (c *testCluster) endpoint(n int) string { return " --endpoint " + c.address(n, grpcPort) }

// flags returns the settings of node n, whose data directory is named by its number.
func (c *testCluster) flags(n int) string {
	text := fmt.Sprintf(" --node %d --data-dir %[1]d --raft-tick 30ms", n)
	for i, name := range []string{"http", "grpc", "peer", "admin", "etcd"} {
		text += fmt.Sprintf(" --%s-address %s", name, c.address(n, 3*i))
	}
	for p := 1; p <= 3; p++ {
		text += fmt.Sprintf(" --peer %d=%s,http=%s,grpc=%s",
			p, c.address(p, peerPort), c.address(p, httpPort), c.address(p, grpcPort))
	}
	return text + " "
}

// run returns the output of a command that must exit with that code.
func (c *testCluster) run(code int, program, args string) string {
	c.Helper()
	ctx, cancel := context.WithTimeout(c.Context(), patience)
	defer cancel()
	command := exec.CommandContext(ctx, program, strings.Fields(args)...)
	command.Dir = c.dir
	out, _ := command.CombinedOutput()
	c.Logf("%.40s: %s", args, out)
	require.Equal(c, code, command.ProcessState.ExitCode())
	return string(out)
}

// spawn starts a command as c.nodes[n], with a new log.
func (c *testCluster) spawn(n int, program, args string) {
	log := must(os.Create(fmt.Sprint(c.dir, "/log", n)))
	defer log.Close()
	command := exec.Command(program, strings.Fields(args)...)
	command.Dir, command.Stdout, command.Stderr = c.dir, log, log
	c.nodes[n] = must(process.Start(command, nil, process.OnThread))
	c.Cleanup(func() { c.stop(syscall.SIGKILL, n) })
}

// start starts nodes and waits until they are ready.
func (c *testCluster) start(program, flags string, nodes ...int) {
	for _, n := range nodes {
		c.spawn(n, program, "serve"+c.flags(n)+flags)
	}
	for _, n := range nodes {
		c.await(`\nlockstep_ready 1`, c.metrics, n)
	}
}

func (c *testCluster) stop(signal syscall.Signal, nodes ...int) {
	for _, n := range nodes {
		_ = c.nodes[n].Signal(signal) // it may have exited
		c.nodes[n].Wait()
	}
}

func (c *testCluster) log(n int) string {
	return string(must(os.ReadFile(fmt.Sprint(c.dir, "/log", n))))
}
func (c *testCluster) metrics(n int) string {
	return call("GET", c.address(n, adminPort)+"/metrics", "")
}

// await returns the first of the nodes for which read returns a match of the pattern.
func (c *testCluster) await(pattern string, read func(n int) string, nodes ...int) int {
	c.Helper()
	for began := time.Now(); time.Since(began) < patience; time.Sleep(20 * time.Millisecond) {
		for _, n := range nodes {
			if regexp.MustCompile(pattern).MatchString(read(n)) {
				return n
			}
		}
	}
	c.Errorf("no %s in %.3000s\n%s", pattern, read(nodes[0]), c.log(nodes[0]))
	return nodes[0]
}

// each makes concurrent requests for 30 keys at node n, until each response matches the pattern.
func (c *testCluster) each(n int, method, body, pattern string) {
	var clients sync.WaitGroup
	for key := range 30 {
		url := fmt.Sprint(c.address(n, httpPort), "/v1/k", key)
		clients.Go(func() { c.await(pattern, func(int) string { return call(method, url, body) }, n) })
	}
	clients.Wait()
}

// call returns the status code and the body of an HTTP response, or the error.
func call(method, url, body string) string {
	request := must(http.NewRequest(method, "http://"+url, strings.NewReader(body)))
	request.Close = true
	if strings.HasSuffix(url, "/") {
		request.Header.Set("Accept", "text/html")
	}
	response, err := http.DefaultClient.Do(request)
	if err != nil {
		return err.Error()
	}
	defer response.Body.Close()
	text, _ := io.ReadAll(response.Body)
	return fmt.Sprintf("%d %s", response.StatusCode, text)
}
