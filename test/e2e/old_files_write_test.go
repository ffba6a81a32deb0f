package e2e

import (
	"archive/zip"
	"bytes"
	"encoding/json"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/lockstepdb/lockstep/test/stored"
	"github.com/lockstepdb/lockstep/test/testcluster"
)

var update = flag.Bool("update", false, "write the archives and answers that testdata/releases lacks")

// Each release and each old format has an archive and its answers. With -update the test writes
// those that are missing, and never replaces one.
func TestWriteArchives(t *testing.T) {
	t.Parallel()
	writers := map[string]func(t *testing.T, dir string){}
	for _, commit := range releases {
		writers[archiveOf(commit)] = func(t *testing.T, dir string) { writeRelease(t, commit, dir) }
	}
	for _, format := range oldFormats {
		writers[archiveOfFormat(format)] = func(t *testing.T, dir string) {
			writeCluster(t, buildRelease(t, releases[1]), format, filepath.Join(dir, "etcd-raft"))
		}
	}
	for archive, write := range writers {
		t.Run(filepath.Base(archive), func(t *testing.T) {
			t.Parallel()
			if *update && !isStored(archive) {
				dir := t.TempDir()
				write(t, dir)
				pack(t, dir, archive)
			}
			if *update && !isStored(stored.FileOf(archive)) {
				recordAnswers(t, archive)
			}
			require.FileExists(t, stored.FileOf(archive), "pass -args -update to write it")
		})
	}
}

func isStored(path string) bool {
	_, err := os.Stat(path)
	return err == nil
}

func pack(t *testing.T, dir, archive string) {
	for name, text := range tree(t, dir) {
		require.False(t, strings.Contains(text, os.TempDir()+"/"), "%s names a path of this machine", name)
	}
	var packed bytes.Buffer
	w := zip.NewWriter(&packed)
	require.NoError(t, w.AddFS(os.DirFS(dir)))
	require.NoError(t, w.Close())
	require.NoError(t, os.WriteFile(archive, packed.Bytes(), 0o644))
}

// recordAnswers lets the newest release open copies of an archive's clusters and backups.
func recordAnswers(t *testing.T, archive string) {
	parts, dir := map[string]stored.Answers{}, unpack(t, archive)
	for engine, build := range map[string]func(*testing.T, string) string{
		"etcd-raft": buildRelease, "raft-core": buildRaftCore,
	} {
		if !isStored(filepath.Join(dir, engine)) {
			continue
		}
		old, m := build(t, newestRelease), newStored(t, archive, engine)
		m.runAll(old)
		parts[engine] = m.ask()
		m.restoreAll(old)
		m.runAll(old)
		parts[engine+"/backup"] = m.ask().WithoutClock()
		if part := engine + "/restored"; isStored(filepath.Join(dir, part)) {
			m := newStored(t, archive, part)
			m.runAll(old)
			parts[part] = m.ask()
		}
	}
	if up := filepath.Join(dir, "up"); isStored(up) {
		parts["up"] = stored.Ask(t, strings.Split(endpoints(startUp(t, buildRelease(t, newestRelease), up)), ",")...)
	}
	text, err := json.MarshalIndent(parts, "", "\t")
	require.NoError(t, err)
	require.NoError(t, os.WriteFile(stored.FileOf(archive), append(text, '\n'), 0o644))
}

func buildRaftCore(t *testing.T, commit string) string {
	return buildOnce(t, commit+"-raft-core", func(dir string) string {
		checkOut(t, commit, dir)
		module := filepath.Join(dir, "cmd", "lockstep", "lockstep-raft-core")
		build := exec.CommandContext(t.Context(), "go", "build", "-C", module)
		build.Env = append(os.Environ(), "GOWORK="+filepath.Join(module, "shared-cache.work"))
		output(t, build)
		return filepath.Join(module, "lockstep-raft-core")
	})
}

// writeRelease builds a release, and lets it write the files of its archive to dir.
func writeRelease(t *testing.T, commit, dir string) {
	old, reports := buildRelease(t, commit), t.TempDir()

	// The history records the command, which must not contain a path of this machine.
	sim := exec.CommandContext(within(t), old, "sim", "--seed", "1", "--out", ".")
	sim.Args[0], sim.Dir = "lockstep", reports
	output(t, sim)
	for _, name := range []string{"history.jsonl", "plan.yaml"} {
		require.NoError(t, os.Rename(filepath.Join(reports, "1", name), filepath.Join(dir, name)))
	}
	writeFile(t, dir, "chaos-plan.yaml", mustRun(t, old, "chaos", "plan", "--seed", "1", "--for", "10m"))

	for engine, old := range map[string]string{"etcd-raft": old, "raft-core": buildRaftCore(t, commit)} {
		writeCluster(t, old, 4, filepath.Join(dir, engine))
		writeRestored(t, old, filepath.Join(dir, engine, "backup"), filepath.Join(dir, engine, "restored"))
	}

	up := startUp(t, old, filepath.Join(dir, "up"))
	for _, prefix := range []string{"snapshot-", "log-"} {
		writeEachKind(t, old, up.Nodes()[0].GRPC, 4, prefix)
	}
	_, err := up.Stop(within(t))
	require.NoError(t, err)
	// These name paths of this machine, and each start writes them again.
	for _, pattern := range []string{"node-?/node.log", ".node-?.log", "prometheus", "grafana"} {
		names, err := filepath.Glob(filepath.Join(up.Dir, pattern))
		require.NoError(t, err)
		for _, name := range names {
			require.NoError(t, os.RemoveAll(name))
		}
	}
}

// smallFiles are settings with which a few writes result in a snapshot, and in short segments.
var smallFiles = []string{"LOCKSTEP_RAFT_SNAPSHOT_ENTRIES=50", "LOCKSTEP_RAFT_TAIL_ENTRIES=2",
	"LOCKSTEP_STORAGE_SEGMENT_BYTES=1MiB"}

func startUp(t *testing.T, old, dir string) *testcluster.Cluster {
	c, err := testcluster.Start(within(t), testcluster.Options{Binary: old, Dir: dir, Nodes: 3, Env: smallFiles})
	require.NoError(t, err)
	t.Cleanup(c.Close)
	return c
}

// writeCluster runs a cluster of a release's binary, and leaves its data directories and a backup
// in dir. Each kind of write occurs before the snapshot and again after it.
func writeCluster(t *testing.T, old string, format int, dir string) {
	m := newMixed(t)
	m.dir, m.env = dir, smallFiles
	require.NoError(t, os.Mkdir(dir, 0o700))
	m.runAll(old)
	m.awaitReady(1)

	writeEachKind(t, old, m.grpc(1), format, "snapshot-")
	for id := 1; id <= 3; id++ {
		for n := 0; !strings.Contains(m.log(id), "snapshot written"); n++ {
			require.Less(t, n, 1000, "node %d writes no snapshot", id)
			mustRun(t, old, "kv", "put", "filler", fmt.Sprint(n), "--endpoint", m.grpc(1), "--timeout", "30s")
		}
	}
	writeEachKind(t, old, m.grpc(1), format, "log-")
	for id := 1; id <= 3; id++ {
		mustRun(t, old, "kv", "get", "log-changed", "--endpoint", m.grpc(id), "--timeout", "30s")
	}
	mustRun(t, old, "backup", filepath.Join(dir, "backup"), "--endpoint", m.grpc(1))

	// Node 2 is killed, and the others stop cleanly.
	require.NoError(t, m.nodes[1].Process.Kill())
	for id := 1; id <= 3; id++ {
		m.stop(id)
		require.NoError(t, os.Remove(m.logFile(id)))
	}
}

// writeRestored lets a release's binary restore a backup for three nodes in dir. It starts no node.
func writeRestored(t *testing.T, old, backup, dir string) {
	m := newMixed(t)
	m.dir = dir
	require.NoError(t, os.Mkdir(dir, 0o700))
	for id := 1; id <= 3; id++ {
		restore := exec.CommandContext(within(t), old, append([]string{"restore", backup}, m.settings(id)...)...)
		restore.Env = append(os.Environ(), smallFiles...)
		output(t, restore)
	}
	stored.RequireUnstarted(t, dir)
}

// writeEachKind makes each kind of write that a format has. A cluster of c84084d7 begins at format
// 1, and switches only as far as these writes need.
func writeEachKind(t *testing.T, old, address string, format int, prefix string) {
	kv := func(args ...string) {
		mustRun(t, old, append([]string{"kv", "--endpoint", address, "--timeout", "30s"}, args...)...)
	}
	// If a retry of the session's put were applied again, it would undo the second put.
	stored.PutInSession(t, address, prefix+"session")
	kv("put", prefix+"session", "overwritten")
	kv("put", prefix+"changed", "1")
	if format >= 2 {
		kv("txn", "then put "+prefix+"transacted 5")
		if prefix == "snapshot-" {
			kv("limits", "--history-time", "1h", "--request-keys-max", "555")
		} else {
			kv("limits", "--txn-operations-max", "77")
		}
	}
	kv("put", prefix+"changed", "2")
	kv("put", prefix+"deleted", "3")
	kv("del", prefix+"deleted")
	if format >= 3 {
		kv("put", prefix+"leased", "4", "--ttl", "1h") // its time runs only while the cluster does
		kv("limits", "--leases-max", "99")
	}
}
