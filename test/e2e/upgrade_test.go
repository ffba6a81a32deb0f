package e2e

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// A cluster of the newest release is upgraded node by node, taken back, and upgraded again, while
// clients use transactions, a watch and leases. Whatever that release does to a directory in
// between, the directory must not look wrong.
func TestUpgradeFromTheNewestReleaseUnderLoad(t *testing.T) {
	t.Parallel()
	old := buildRelease(t, newestRelease)
	m := newMixed(t)
	m.env = []string{"LOCKSTEP_RAFT_SNAPSHOT_ENTRIES=50", "LOCKSTEP_RAFT_TAIL_ENTRIES=5",
		"LOCKSTEP_STORAGE_SEGMENT_BYTES=1MiB"}
	dir := func(id int) string { return filepath.Join(m.dir, fmt.Sprint(id)) }
	m.runAll(old)
	marks := []string{"founded"} // keys that are written once, unlike those of the load
	leases := startLeases(t, m)
	watched := startWatch(t, leases.client)
	m.put(1, marks[0], "1")
	l := startLoad(t, m.grpc(1), m.grpc(2), m.grpc(3))
	l.transact(t, m)

	// restartAll restarts the nodes one by one. Node 2 is killed, and the others stop cleanly. Node
	// 1 stays down until it needs a snapshot, which the other build has written.
	restartAll := func(step, binary string) {
		t.Helper()
		for id := 1; id <= 3; id++ {
			if id == 2 {
				require.NoError(t, m.nodes[id-1].Process.Kill())
			}
			m.stop(id)
			marks = append(marks, fmt.Sprint(step, id))
			m.put(id%3+1, marks[len(marks)-1], "1")
			if id == 1 {
				m.awaitSnapshots(2, 3)
			}
			require.NoError(t, os.Truncate(m.logFile(id), 0))
			m.replace(id, binary, "LOCKSTEP_PEER_TRANSPORT="+[]string{"grpc", "direct"}[id%2])
			if id == 1 {
				eventually(t, "node 1 installs a snapshot", func() bool {
					return strings.Contains(m.log(1), "snapshot installed")
				})
			}
			require.NotContains(t, m.log(id), "snapshot passed over")
			l.goesOn(t)
			mustRun(t, binary, "kv", "put", "expiring", "v", "--ttl", "1h",
				"--endpoint", m.grpc(id), "--timeout", "30s")
		}
		leases.check(t)
	}
	requireHealthy := func() {
		t.Helper()
		for _, key := range marks {
			m.has(key, "1", 1, 2, 3)
		}
		out, errs, code := lockstep(t, "status", "--endpoint", m.grpc(1))
		require.Zero(t, code, out+errs)
		for id := 1; id <= 3; id++ {
			require.NotRegexp(t, `ERROR|can't be used`, m.log(id), "node %d", id)
		}
	}

	restartAll("up", binary)
	requireHealthy()
	restartAll("back", old)

	// The old release removes the segments that the new build last wrote.
	segments, err := filepath.Glob(filepath.Join(dir(1), "log", "*.seg"))
	require.NoError(t, err)
	eventually(t, "the log is compacted", func() bool {
		_, _ = l.client.Put(within(t), []byte("large"), []byte(strings.Repeat("v", 100<<10)))
		_, err := os.Stat(segments[len(segments)-1])
		return os.IsNotExist(err)
	})
	// It also replaces a node.
	m.stop(3)
	require.NoError(t, os.Truncate(filepath.Join(dir(3), "IDENTITY"), 40))
	m.run(3, old, "LOCKSTEP_AUTO_REPLACE=true")
	mustRun(t, old, "member", "replace", "3", "--endpoint", m.grpc(1))
	require.FileExists(t, filepath.Join(dir(3), "replaced/1/IDENTITY"))

	restartAll("again", binary)
	requireHealthy()
	h := l.check(t)
	m.put(1, "key-last", "1")
	watched.check(t, h)

	// Finally it restores a backup of the new build.
	mustRun(t, binary, "backup", filepath.Join(m.dir, "backup"), "--endpoint", m.grpc(1))
	m.restoreAll(old)
	for id := 1; id <= 3; id++ {
		require.NoError(t, os.Truncate(m.logFile(id), 0))
	}
	m.run(1, binary)
	m.run(2, binary)
	m.run(3, old)
	m.put(3, "restored", "1")
	m.replace(3, binary)
	requireHealthy()

	// It makes the first start on directories that the new build has restored.
	m.restoreAll(binary)
	m.run(1, old)
	m.run(2, old)
	m.run(3, binary)
	m.put(1, "restored", "1")
	requireHealthy()

	// It also runs on such directories after the new build has made the first start.
	m.restoreAll(binary)
	m.runAll(binary)
	m.put(1, "restored", "2")
	m.has("restored", "2", 1, 2, 3)
	for id := 1; id <= 3; id++ {
		m.replace(id, old)
	}
	m.put(1, "back", "1")
	m.has("restored", "2", 1, 2, 3)
}

// awaitSnapshots waits until each of the nodes has written two more snapshots. Its log then begins
// after all entries that it had before.
func (m *mixed) awaitSnapshots(nodes ...int) {
	m.t.Helper()
	before := map[int]int{}
	for _, id := range nodes {
		before[id] = len(m.log(id))
	}
	for _, id := range nodes {
		eventually(m.t, "it writes snapshots", func() bool {
			return strings.Count(m.log(id)[before[id]:], "snapshot written") >= 2
		})
	}
}

// A cluster with TLS is upgraded node by node, and taken back, without a change of its settings.
// Node 2 uses direct links and the old build's example configuration, and the other nodes use gRPC
// links and the new build's example.
func TestUpgradeWithTLS(t *testing.T) {
	t.Parallel()
	old := buildRelease(t, newestRelease)
	for _, clients := range []string{"anonymous clients", "client certificates"} {
		t.Run(clients, func(t *testing.T) {
			t.Parallel()
			m := newMixed(t)
			certs := filepath.Join(m.dir, "certs")
			mustRun(t, old, "certs", "--dir", certs, "--cluster", "example")
			examples := []string{writeFile(t, m.dir, "old.yaml", mustRun(t, old, "config", "example")),
				writeFile(t, m.dir, "new.yaml", mustRun(t, binary, "config", "example"))}
			m.env = []string{"LOCKSTEP_TLS_CA=" + filepath.Join(certs, "ca.pem")}
			access := "LOCKSTEP_SERVER_ALLOW_ANONYMOUS=true"
			if clients == "client certificates" {
				access = "LOCKSTEP_TLS_CLIENT_CERTIFICATES=required"
				m.env = append(m.env, "LOCKSTEP_TLS_CERTIFICATE="+filepath.Join(certs, "client.pem"),
					"LOCKSTEP_TLS_KEY="+filepath.Join(certs, "client-key.pem"))
			}
			env := func(id int) []string {
				return []string{access, "LOCKSTEP_CONFIG=" + examples[id%2], "LOCKSTEP_ETCD_ADDRESS=0.0.0.0:0",
					"LOCKSTEP_PEER_TRANSPORT=" + []string{"direct", "grpc"}[id%2],
					fmt.Sprintf("LOCKSTEP_TLS_CERTIFICATE=%s/node-%d.pem", certs, id),
					fmt.Sprintf("LOCKSTEP_TLS_KEY=%s/node-%d-key.pem", certs, id)}
			}
			for id := 1; id <= 3; id++ {
				m.run(id, old, env(id)...)
			}
			m.put(1, "before", "1")

			for step, build := range []string{binary, old} {
				for id := 1; id <= 3; id++ {
					m.stop(id)
					m.run(id, build, env(id)...)
					m.put(id, "k", fmt.Sprint(step, id))
					m.has("k", fmt.Sprint(step, id), 1, 2, 3)
				}
				m.has("before", "1", 1, 2, 3)
			}
		})
	}
}
