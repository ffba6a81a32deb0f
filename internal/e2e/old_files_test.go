package e2e

import (
	"archive/zip"
	"encoding/json"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/lockstepdb/lockstep/chaos/faults"
	"github.com/lockstepdb/lockstep/internal/testutil/short"
)

// archiveOf returns the path of the archive with the files that a release has written:
//
//	history.jsonl, plan.yaml  of a run of the simulator
//	chaos-plan.yaml           with every kind of fault
//	etcd-raft/1 to 3          the data directories of a cluster, each with a snapshot and a log
//	etcd-raft/backup          of that cluster
//	etcd-raft/keys.json       its keys and values
//	raft-core/                the same for that engine, if the release has it
//
// The module of raft-core has the test for that engine's files.
func archiveOf(commit string) string { return filepath.Join("testdata", "releases", commit[:8]+".zip") }

// The files that each release has written still open. They are stored, so no release is built.
func TestFilesOfEarlierReleasesOpen(t *testing.T) {
	t.Parallel()
	for _, commit := range short.Pick([]string{newestRelease}, releases) {
		t.Run(commit[:7], func(t *testing.T) {
			t.Parallel()
			archive, err := zip.OpenReader(archiveOf(commit))
			if os.IsNotExist(err) && *update {
				writeArchive(t, commit)
				archive, err = zip.OpenReader(archiveOf(commit))
			}
			require.NoError(t, err, "pass -args -update to write the archive of a new release")
			defer archive.Close()
			m := newMixed(t)
			require.NoError(t, os.CopyFS(m.dir, archive))
			file := func(name string) string { return filepath.Join(m.dir, name) }

			mustRun(t, binary, "check", file("history.jsonl"))
			mustRun(t, binary, "sim", "--plan", file("plan.yaml"), "--out", file("replayed"))
			plan, err := fs.ReadFile(archive, "chaos-plan.yaml")
			require.NoError(t, err)
			_, err = faults.Decode(plan)
			require.NoError(t, err)

			text, err := fs.ReadFile(archive, "etcd-raft/keys.json")
			require.NoError(t, err)
			var keys map[string]string
			require.NoError(t, json.Unmarshal(text, &keys))
			m.dir = filepath.Join(m.dir, "etcd-raft")
			m.runAll(binary)
			m.hasOnly(keys)
			for id := 1; id <= 3; id++ {
				require.Regexp(t, `recovered.* snapshot=[1-9]`, m.log(id), "node %d", id)
				require.NotRegexp(t, `ERROR|snapshot passed over`, m.log(id), "node %d", id)
			}
			m.put(1, "new", "1")
			m.has("new", "1", 1, 2, 3)

			for id := 1; id <= 3; id++ {
				m.stop(id)
				require.NoError(t, os.RemoveAll(file(fmt.Sprint(id))))
				mustRun(t, binary, append([]string{"restore", file("backup")}, m.settings(id)...)...)
			}
			m.runAll(binary)
			m.hasOnly(keys)
		})
	}
}

// hasOnly requires that each node has these keys and values, and no others.
func (m *mixed) hasOnly(want map[string]string) {
	m.t.Helper()
	for id := 1; id <= 3; id++ {
		m.awaitReady(id)
		got := map[string]string{}
		out := mustRun(m.t, binary, "kv", "list", "--json", "--endpoint", m.grpc(id), "--timeout", "30s")
		for line := range strings.Lines(out) {
			var item struct{ Key, Value []byte }
			require.NoError(m.t, json.Unmarshal([]byte(line), &item))
			got[string(item.Key)] = string(item.Value)
		}
		require.Equal(m.t, want, got, "node %d", id)
	}
}
