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
)

var update = flag.Bool("update", false, "write the archives that testdata/releases lacks")

// writeArchive builds a release, and stores the files that it writes; see archiveOf.
func writeArchive(t *testing.T, commit string) {
	old, dir, reports := buildRelease(t, commit), t.TempDir(), t.TempDir()

	// The history records the command, which must not contain a path of this machine.
	sim := exec.CommandContext(within(t), old, "sim", "--seed", "1", "--out", ".")
	sim.Args[0], sim.Dir = "lockstep", reports
	output(t, sim)
	for _, name := range []string{"history.jsonl", "plan.yaml"} {
		require.NoError(t, os.Rename(filepath.Join(reports, "1", name), filepath.Join(dir, name)))
	}
	writeFile(t, dir, "chaos-plan.yaml", mustRun(t, old, "chaos", "plan", "--seed", "1", "--for", "10m"))

	writeCluster(t, commit, old, filepath.Join(dir, "etcd-raft"))
	source := t.TempDir()
	checkOut(t, commit, source)
	module := filepath.Join(source, "cmd", "lockstep", "lockstep-raft-core")
	if _, err := os.Stat(module); err == nil {
		build := exec.CommandContext(t.Context(), "go", "build", "-C", module)
		build.Env = append(os.Environ(), "GOWORK="+filepath.Join(module, "shared-cache.work"))
		output(t, build)
		writeCluster(t, commit, filepath.Join(module, "lockstep-raft-core"), filepath.Join(dir, "raft-core"))
	}

	var archive bytes.Buffer
	w := zip.NewWriter(&archive)
	require.NoError(t, w.AddFS(os.DirFS(dir)))
	require.NoError(t, w.Close())
	require.NoError(t, os.WriteFile(archiveOf(commit), archive.Bytes(), 0o644))
}

// writeCluster runs a cluster of a release's binary, and leaves its data directories, a backup and
// the list of its keys in dir. Each kind of write occurs before the snapshot and again after it.
func writeCluster(t *testing.T, commit, old, dir string) {
	m := newMixed(t)
	m.dir = dir
	m.env = []string{"LOCKSTEP_RAFT_SNAPSHOT_ENTRIES=50", "LOCKSTEP_RAFT_TAIL_ENTRIES=2",
		"LOCKSTEP_STORAGE_SEGMENT_BYTES=1MiB"}
	require.NoError(t, os.Mkdir(dir, 0o700))
	m.runAll(old)

	keys := map[string]string{}
	kv := func(args ...string) {
		mustRun(t, old, append([]string{"kv", "--endpoint", m.grpc(1), "--timeout", "30s"}, args...)...)
	}
	put := func(key, value string, flags ...string) {
		kv(append([]string{"put", key, value}, flags...)...)
		keys[key] = value
	}
	writeEachKind := func(prefix string) {
		put(prefix+"changed", "1")
		put(prefix+"changed", "2")
		kv("put", prefix+"deleted", "3")
		kv("del", prefix+"deleted")
		if commit != firstRelease {
			put(prefix+"leased", "4", "--ttl", "1h") // its time runs only while the cluster does
			kv("txn", "then put "+prefix+"transacted 5")
			keys[prefix+"transacted"] = "5"
		}
	}
	writeEachKind("snapshot-")
	for id := 1; id <= 3; id++ {
		for n := 0; !strings.Contains(m.log(id), "snapshot written"); n++ {
			require.Less(t, n, 1000, "node %d writes no snapshot", id)
			put("filler", fmt.Sprint(n))
		}
	}
	writeEachKind("log-")
	m.has("log-changed", "2", 1, 2, 3)
	mustRun(t, old, "backup", filepath.Join(dir, "backup"), "--endpoint", m.grpc(1))

	// Node 2 is killed, and the others stop cleanly.
	require.NoError(t, m.nodes[1].Process.Kill())
	for id := 1; id <= 3; id++ {
		m.stop(id)
		require.NoError(t, os.Remove(m.logFile(id)))
	}
	text, err := json.Marshal(keys)
	require.NoError(t, err)
	writeFile(t, dir, "keys.json", string(text))
}
