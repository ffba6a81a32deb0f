package e2e

import (
	"archive/zip"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/lockstepdb/lockstep/chaos/faults"
	"github.com/lockstepdb/lockstep/internal/testutil/short"
	"github.com/lockstepdb/lockstep/test/stored"
	"github.com/lockstepdb/lockstep/test/testcluster"
)

// archiveOf returns the path of the archive with the files that a release has written:
//
//	history.jsonl, plan.yaml  of a run of the simulator
//	chaos-plan.yaml           with every kind of fault
//	etcd-raft/1 to 3          the data directories of a cluster, each with a snapshot and a log
//	etcd-raft/backup          of that cluster
//	etcd-raft/restored/1 to 3 restored from that backup and never started, from ba2f9cc3 on
//	raft-core/                the same for that engine, if the release has it
//	up/                       a directory of `lockstep up`, from 1a3e400c on
//
// The clusters have open sessions and changed limits from 1a3e400c on. Next to each archive is a
// file with the answers that the release gave for its clusters and backups; see package stored.
// 1a3e400c gave the answers for all earlier releases. The module of raft-core has the test for that
// engine's files.
func archiveOf(commit string) string { return filepath.Join("testdata", "releases", commit[:8]+".zip") }

// oldFormats are the formats that a cluster can only have from an earlier build.
var oldFormats = []int{1, 2, 3}

// archiveOfFormat returns the path of an archive that has only etcd-raft/. Commit c84084d7 wrote
// it, with open sessions and with all features of one of the oldFormats.
func archiveOfFormat(format int) string {
	return filepath.Join("testdata", "releases", fmt.Sprintf("c84084d7-format%d.zip", format))
}

// unpack returns a new directory with the files of an archive.
func unpack(t *testing.T, archive string) string {
	r, err := zip.OpenReader(archive)
	require.NoError(t, err, "run TestWriteArchives with -args -update to write the archive of a new release")
	defer r.Close()
	dir := t.TempDir()
	require.NoError(t, os.CopyFS(dir, r))
	return dir
}

// newStored returns the stopped cluster in a part of an archive, such as "etcd-raft".
func newStored(t *testing.T, archive, part string) *mixed {
	dir := filepath.Join(unpack(t, archive), part)
	m := newMixed(t)
	m.dir = dir
	return m
}

// The clusters and backups that each release has written open with the same state. They are
// stored, so no release is built.
func TestClustersOfEarlierReleasesOpen(t *testing.T) {
	t.Parallel()
	var archives []string
	for _, commit := range short.Pick(lastTwo(releases), releases) {
		archives = append(archives, archiveOf(commit))
	}
	for _, format := range short.Pick([]int{2}, oldFormats) {
		archives = append(archives, archiveOfFormat(format))
	}
	for _, archive := range archives {
		t.Run(strings.TrimSuffix(filepath.Base(archive), ".zip"), func(t *testing.T) {
			t.Parallel()
			m := newStored(t, archive, "etcd-raft")
			m.runAll(binary)
			m.requireState(stored.Recorded(t, archive, "etcd-raft"))
			for id := 1; id <= 3; id++ {
				require.Regexp(t, `recovered.* snapshot=[1-9]`, m.log(id), "node %d", id)
			}

			m.restoreAll(binary)
			m.runAll(binary)
			m.requireState(stored.Recorded(t, archive, "etcd-raft/backup").Restored())
		})
	}
}

// A release has restored a backup, and this build makes the first start. The cluster begins at the
// revision for the time of that restore, however long ago that was.
func TestRestoredDirectoriesOfEarlierReleasesStart(t *testing.T) {
	t.Parallel()
	all := releasesFrom("ba2f9cc3")
	for _, commit := range short.Pick(lastTwo(all), all) {
		t.Run(commit[:8], func(t *testing.T) {
			t.Parallel()
			archive := archiveOf(commit)
			m := newStored(t, archive, "etcd-raft/restored")
			stored.RequireUnstarted(t, m.dir)
			m.runAll(binary)
			require.Equal(t, stored.Recorded(t, archive, "etcd-raft/restored"), m.ask())
			m.requireWorks()
		})
	}
}

// requireState requires that the nodes switch to format 4 without a request, give the recorded
// answers, and accept a write.
func (m *mixed) requireState(recorded stored.Answers) {
	m.t.Helper()
	for id := 1; id <= 3; id++ {
		m.awaitReady(id)
		require.Equal(m.t, 4, m.health(id).Format, "node %d is ready", id)
	}
	require.Equal(m.t, recorded.Switched(), m.ask().WithoutClock())
	m.requireWorks()
}

// requireWorks requires that the nodes accept a write, and have logged no error.
func (m *mixed) requireWorks() {
	m.t.Helper()
	m.put(1, "written", "1")
	m.has("written", "1", 1, 2, 3)
	for id := 1; id <= 3; id++ {
		require.NotRegexp(m.t, `ERROR|snapshot passed over`, m.log(id), "node %d", id)
	}
}

// ask waits until all nodes are ready, and returns their answers.
func (m *mixed) ask() stored.Answers {
	m.t.Helper()
	for id := 1; id <= 3; id++ {
		m.awaitReady(id)
	}
	return stored.Ask(m.t, m.grpc(1), m.grpc(2), m.grpc(3))
}

// restoreAll stops the nodes, and replaces their directories by restoring the file "backup".
func (m *mixed) restoreAll(binary string) {
	m.t.Helper()
	for id := 1; id <= 3; id++ {
		m.stop(id)
		require.NoError(m.t, os.RemoveAll(filepath.Join(m.dir, fmt.Sprint(id))))
		mustRun(m.t, binary, append([]string{"restore", filepath.Join(m.dir, "backup")}, m.settings(id)...)...)
	}
}

func TestUpOpensTheDirectoriesOfEarlierReleases(t *testing.T) {
	t.Parallel()
	all := releasesFrom("1a3e400c")
	for _, commit := range short.Pick(lastTwo(all), all) {
		t.Run(commit[:8], func(t *testing.T) {
			t.Parallel()
			archive := archiveOf(commit)
			c := start(t, testcluster.Options{Nodes: 3, Dir: filepath.Join(unpack(t, archive), "up")})
			require.Equal(t, stored.Recorded(t, archive, "up"), stored.Ask(t, strings.Split(endpoints(c), ",")...))
		})
	}
}

func TestHistoriesAndPlansOfEarlierReleasesOpen(t *testing.T) {
	t.Parallel()
	for _, commit := range short.Pick(lastTwo(releases), releases) {
		t.Run(commit[:8], func(t *testing.T) {
			t.Parallel()
			dir := unpack(t, archiveOf(commit))
			mustRun(t, binary, "check", filepath.Join(dir, "history.jsonl"))
			mustRun(t, binary, "sim", "--plan", filepath.Join(dir, "plan.yaml"), "--out", t.TempDir())
			plan, err := os.ReadFile(filepath.Join(dir, "chaos-plan.yaml"))
			require.NoError(t, err)
			_, err = faults.Decode(plan)
			require.NoError(t, err)
		})
	}
	// 1a3e400c drew this plan. It has `releases`, `founding_version`, `upgrade` and `downgrade`.
	mustRun(t, binary, "sim", "--plan", "testdata/releases/1a3e400c-releases.yaml", "--out", t.TempDir())
}
