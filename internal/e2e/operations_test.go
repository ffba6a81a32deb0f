package e2e

import (
	"bytes"
	"context"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/lockstepdb/lockstep/internal/harness/testcluster"
	"github.com/lockstepdb/lockstep/internal/lib/wait"
	"github.com/stretchr/testify/require"
)

// untestedForm is how docs/operations.md marks a command that no test runs; what follows says why.
var untestedForm = regexp.MustCompile(`^    .* # untested: \S`)

// Whatever the page shows as a command is one that the story below runs, or says why not.
func TestOperationsHaveNoOtherCommands(t *testing.T) {
	shown := 0
	for _, line := range strings.Split(document(t, "docs/operations.md"), "\n") {
		if !strings.HasPrefix(line, "    ") {
			continue
		}
		shown++
		require.True(t, commandForm.MatchString(line) != untestedForm.MatchString(line),
			"it is neither run by TestOperations nor marked `# untested: WHY`: %s", line)
	}
	require.Greater(t, shown, 10)
}

// site is a cluster whose operator follows docs/operations.md, with a directory for each machine.
type site struct {
	*testing.T
	c         *testcluster.Cluster
	machines  []*reader         // of nodes 1 to 4
	running   []*exec.Cmd       // nodes that the page had started
	addresses []map[int]string  // by the port that the page gives them
	sections  map[string]string // that were not followed yet, by title
}

// ports are those of the page, which has each node on a machine of its own.
var ports = []int{8081, 9081, 16801}

func newSite(t *testing.T, c *testcluster.Cluster) *site {
	s := &site{T: t, c: c, sections: map[string]string{}}
	for _, n := range c.Nodes() {
		s.addresses = append(s.addresses, map[int]string{8081: n.HTTP, 9081: n.GRPC, 16801: n.Peer})
	}
	s.addresses = append(s.addresses, map[int]string{})
	for _, port := range ports {
		free, err := testcluster.FreePorts(1)
		require.NoError(t, err)
		s.addresses[3][port] = fmt.Sprintf("127.0.0.1:%d", free.HTTP)
	}
	for range s.addresses {
		m := newReader(t, c)
		for i, all := range s.addresses {
			for port, address := range all {
				m.numbers[net.JoinHostPort(fmt.Sprintf("10.0.0.%d", i+1), strconv.Itoa(port))] = address
			}
		}
		s.machines = append(s.machines, m)
	}
	for _, text := range strings.Split(document(t, "docs/operations.md"), "\n## ")[1:] {
		title, body, _ := strings.Cut(text, "\n")
		if len(examples(body)) > 0 {
			s.sections[title] = body
		}
	}
	return s
}

// configure writes a machine's lockstep.yaml. An option is a line of it.
func (s *site) configure(node int, cluster string, options ...string) {
	a := s.addresses[node-1]
	lines := append(options, "cluster: "+cluster, fmt.Sprint("node: ", node), "data-dir: ./data",
		"http-address: "+a[8081], "grpc-address: "+a[9081], "peer-address: "+a[16801], `admin-address: ""`, "peers:")
	for i, a := range s.addresses[:max(3, node)] {
		lines = append(lines, fmt.Sprintf("  - {node: %d, peer: %q, http: %q, grpc: %q}",
			i+1, a[16801], a[8081], a[9081]))
	}
	require.NoError(s, os.WriteFile(filepath.Join(s.machines[node-1].path, "lockstep.yaml"),
		[]byte(strings.Join(lines, "\n")+"\n"), 0o600))
}

// follow does what a section says, on the machines of these nodes.
func (s *site) follow(title string, nodes ...int) {
	s.Helper()
	body, ok := s.sections[title]
	require.True(s, ok, "docs/operations.md has no commands under %q", title)
	delete(s.sections, title)
	for _, node := range nodes {
		for _, e := range examples(body) {
			s.do(s.machines[node-1], e.command)
		}
	}
}

// do repeats a command until it succeeds, as an operator would when an error says to try again. A
// node runs until the test ends.
func (s *site) do(m *reader, command string) {
	s.Helper()
	if strings.HasPrefix(command, "bin/lockstep serve") {
		node := m.shell(s.Context(), "exec "+m.mine(command))
		require.NoError(s, node.Start())
		s.running = append(s.running, node)
		return
	}
	for deadline := time.Now().Add(waitTimeout); ; time.Sleep(100 * time.Millisecond) {
		var errs bytes.Buffer
		c := m.shell(within(s.T), m.mine(command))
		c.Stderr = &errs
		if err := c.Run(); err == nil {
			return
		}
		require.True(s, time.Now().Before(deadline), "%s: %s", command, errs.String())
	}
}

// stop ends the nodes that the page had started.
func (s *site) stop() {
	for _, node := range s.running {
		_ = node.Process.Signal(syscall.SIGTERM) // it may have ended already
	}
	for _, node := range s.running {
		_ = node.Wait()
	}
	s.running = nil
}

// This follows docs/operations.md: a cluster is inspected, backed up, loses a disk, gets a fourth
// node, loses its majority, and is restored.
func TestOperations(t *testing.T) {
	c := start(t, testcluster.Options{Nodes: 3, Args: []string{"--no-restart"}})
	s := newSite(t, c)
	t.Cleanup(s.stop)
	first := s.machines[0]
	s.do(first, "bin/lockstep kv put a one")
	s.configure(1, "any")
	s.follow("Look at a cluster", 1)
	s.follow("Upgrade", 1)
	s.follow("Back up", 1)
	s.do(first, "bin/lockstep kv put a two")

	name := strings.TrimSpace(identity(t, c.Nodes()[0].Dir, "cluster"))
	require.NoError(t, c.Kill(3))
	s.configure(3, name) // its directory is empty
	// Until the command has marked it, the node exits. Its supervisor starts it again.
	supervisor, stopSupervisor := context.WithCancel(t.Context())
	var supervised sync.WaitGroup
	defer supervised.Wait()
	defer stopSupervisor()
	supervised.Go(func() {
		m := s.machines[2]
		for wait.For(supervisor, 200*time.Millisecond) {
			_ = m.shell(supervisor, "exec "+m.mine("bin/lockstep serve --config lockstep.yaml")).Run()
		}
	})
	s.follow("Replace a node", 1)
	s.configure(4, name, "join: true")
	s.follow("Add a node", 4)
	stopSupervisor()
	supervised.Wait()
	require.NoError(t, os.RemoveAll(filepath.Join(s.machines[2].path, "data")))
	require.NoError(t, c.Kill(2))
	s.follow("A lost majority", 1)
	_, err := c.Stop(within(t))
	require.NoError(t, err)
	s.stop()

	rescued, err := os.ReadFile(filepath.Join(first.path, "rescue.lockstep"))
	require.NoError(t, err)
	for node := 1; node <= 3; node++ {
		s.configure(node, "again")
		// What was rescued is what the page restores: it has the last write.
		require.NoError(t, os.WriteFile(filepath.Join(s.machines[node-1].path, "monday.lockstep"), rescued, 0o600))
	}
	s.follow("Restore", 1, 2, 3)
	s.do(first, `test "$(bin/lockstep kv get a)" = two`)
	require.Empty(t, s.sections, "sections with commands that nobody followed")
}

// identity reads a line of a directory's identity.
func identity(t *testing.T, dir, word string) string {
	text, err := os.ReadFile(filepath.Join(dir, "IDENTITY"))
	require.NoError(t, err)
	m := regexp.MustCompile(`(?m)^` + word + ` (.*)$`).FindSubmatch(text)
	require.NotNil(t, m)
	return string(m[1])
}
