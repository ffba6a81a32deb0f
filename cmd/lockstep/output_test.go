package main

import (
	"encoding/json"
	"io"
	"net"
	"net/http"
	"os"
	"os/exec"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/lockstepdb/lockstep/chaos/cluster"
	"github.com/stretchr/testify/require"
	"golang.org/x/sys/unix"
)

// fullPipe returns both ends of a pipe whose buffer is full.
func fullPipe(t *testing.T) (reader, writer *os.File) {
	t.Helper()
	reader, writer, err := os.Pipe()
	require.NoError(t, err)
	t.Cleanup(func() { reader.Close(); writer.Close() })
	fd := int(writer.Fd()) // which makes it blocking
	require.NoError(t, unix.SetNonblock(fd, true))
	for _, size := range []int{4096, 1} {
		for err = nil; err == nil; {
			_, err = unix.Write(fd, make([]byte, size))
		}
		require.ErrorIs(t, err, unix.EAGAIN)
	}
	require.NoError(t, unix.SetNonblock(fd, false))
	return reader, writer
}

// serveInto starts a node with its log in a file, and returns its HTTP address.
func serveInto(t *testing.T, log *os.File, flags ...string) (node *exec.Cmd, address string) {
	t.Helper()
	address, err := cluster.FreeAddress()
	require.NoError(t, err)
	node = exec.Command("lockstep", append([]string{"serve", "--node", "1", "--data-dir", t.TempDir() + "/data",
		"--log-level", "debug", "--http-address", address, "--grpc-address", "127.0.0.1:0",
		"--peer-address", "127.0.0.1:0", "--admin-address="}, flags...)...)
	node.Stderr = log
	require.NoError(t, node.Start())
	t.Cleanup(func() { // it may have exited; its directory is removed next
		_ = node.Process.Kill()
		_ = node.Wait()
	})
	return node, address
}

// putUntilDone retries until the node, which may still be starting, has taken a key.
func putUntilDone(t *testing.T, address string) {
	t.Helper()
	require.Eventually(t, func() bool {
		request, err := http.NewRequestWithContext(t.Context(), http.MethodPut, "http://"+address+"/v1/a",
			strings.NewReader("b"))
		require.NoError(t, err)
		response, err := http.DefaultClient.Do(request)
		if err != nil {
			return false
		}
		defer response.Body.Close()
		return response.StatusCode < 300
	}, time.Minute, 10*time.Millisecond)
}

// A stalled reader of the log does not block a node: not while it starts, serves, stops or fails.
func TestALogThatIsNotRead(t *testing.T) {
	t.Parallel()
	_, full := fullPipe(t)
	node, address := serveInto(t, full)
	putUntilDone(t, address)
	require.NoError(t, node.Process.Signal(syscall.SIGTERM))
	require.NoError(t, node.Wait())

	node, _ = serveInto(t, full, "--raft-tick", "1h")
	var failed *exec.ExitError
	require.ErrorAs(t, node.Wait(), &failed)
	require.Equal(t, 64, failed.ExitCode())
}

// A node survives the exit of its log's reader, and a late reader still learns why a node failed.
func TestALogWhoseReaderExits(t *testing.T) {
	t.Parallel()
	reader, writer, err := os.Pipe()
	require.NoError(t, err)
	defer writer.Close()
	node, address := serveInto(t, writer)
	_, err = reader.Read(make([]byte, 1))
	require.NoError(t, err)
	require.NoError(t, reader.Close())
	putUntilDone(t, address)
	require.NoError(t, node.Process.Signal(syscall.SIGTERM))
	require.NoError(t, node.Wait())

	late, full := fullPipe(t)
	node, _ = serveInto(t, full, "--raft-tick", "1h")
	require.NoError(t, full.Close())
	log, err := io.ReadAll(late)
	require.NoError(t, err)
	require.Contains(t, string(log), "lockstep: --raft-tick: ")
	require.Error(t, node.Wait())
}

// `nohup lockstep up` outlives its terminal, and `lockstep up --json | head -1` its reader: it
// still starts a dead node again.
func TestUpRunsOn(t *testing.T) {
	t.Parallel()
	args := []string{"-c", `trap "" HUP; exec lockstep up --json --nodes 1 "$@"`, "up", "--dir", t.TempDir() + "/data"}
	var http string
	for _, flag := range []string{"--grpc-port", "--peer-port", "--admin-port", "--http-port"} {
		var err error
		http, err = cluster.FreeAddress()
		require.NoError(t, err)
		_, port, _ := net.SplitHostPort(http)
		args = append(args, flag, port)
	}
	up := exec.Command("sh", args...)
	out, err := up.StdoutPipe()
	require.NoError(t, err)
	require.NoError(t, up.Start())
	t.Cleanup(func() {
		_ = up.Process.Kill() // it may have exited
		_ = up.Wait()
	})
	var first struct{ Nodes []struct{ PID int } }
	require.NoError(t, json.NewDecoder(out).Decode(&first))
	require.NoError(t, out.Close())

	require.NoError(t, up.Process.Signal(syscall.SIGHUP))
	require.NoError(t, syscall.Kill(first.Nodes[0].PID, syscall.SIGKILL))
	require.Eventually(t, func() bool {
		return syscall.Kill(first.Nodes[0].PID, 0) != nil
	}, time.Minute, 10*time.Millisecond)
	putUntilDone(t, http)
	require.NoError(t, up.Process.Signal(syscall.SIGTERM))
	require.NoError(t, up.Wait())
}
