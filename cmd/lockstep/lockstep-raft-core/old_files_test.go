package main

import (
	"archive/zip"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"syscall"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/lockstepdb/lockstep/test/stored"
)

// The data directories and backups that each release has written with this engine open with the
// same state. test/e2e/old_files_test.go describes the archives.
func TestFilesOfEarlierReleasesOpen(t *testing.T) {
	t.Parallel()
	tested := 0
	for _, name := range must(filepath.Glob("../../../test/e2e/testdata/releases/*.zip")) {
		archive := must(zip.OpenReader(name))
		t.Cleanup(func() { archive.Close() })
		if _, err := fs.Stat(archive, "raft-core"); err != nil {
			continue // the release is older than this engine
		}
		tested++
		t.Run(filepath.Base(name), func(t *testing.T) {
			c := newCluster(t)
			require.NoError(t, os.CopyFS(c.dir, must(fs.Sub(archive, "raft-core"))))
			c.start(raftCore, "", 1, 2, 3)
			assert.Equal(t, stored.Recorded(t, name, "raft-core"), c.ask())
			c.run(0, raftCore, "kv put new 1 --timeout 30s"+c.endpoint(1))
			c.stop(syscall.SIGTERM, 1, 2, 3)
			for n := 1; n <= 3; n++ {
				assert.Regexp(t, `recovered.* snapshot=[1-9]`, c.log(n))
				assert.NotContains(t, c.log(n), "snapshot passed over")
				require.NoError(t, os.RemoveAll(fmt.Sprint(c.dir, "/", n)))
				c.run(0, raftCore, "restore backup"+c.flags(n))
			}
			c.start(raftCore, "", 1, 2, 3)
			assert.Equal(t, stored.Recorded(t, name, "raft-core/backup").Restored(), c.ask().WithoutClock())
		})
	}
	require.NotZero(t, tested)
}

// A release has restored a backup, and this build makes the first start. The cluster begins at the
// revision for the time of that restore, however long ago that was.
func TestRestoredDirectoriesOfEarlierReleasesStart(t *testing.T) {
	t.Parallel()
	const part = "raft-core/restored"
	tested := 0
	for _, name := range must(filepath.Glob("../../../test/e2e/testdata/releases/*.zip")) {
		archive := must(zip.OpenReader(name))
		t.Cleanup(func() { archive.Close() })
		if _, err := fs.Stat(archive, part); err != nil {
			continue // the release is older than ba2f9cc3
		}
		tested++
		t.Run(filepath.Base(name), func(t *testing.T) {
			c := newCluster(t)
			require.NoError(t, os.CopyFS(c.dir, must(fs.Sub(archive, part))))
			stored.RequireUnstarted(t, c.dir)
			c.start(raftCore, "", 1, 2, 3)
			assert.Equal(t, stored.Recorded(t, name, part), c.ask())
			c.run(0, raftCore, "kv put new 1 --timeout 30s"+c.endpoint(1))
		})
	}
	require.NotZero(t, tested)
}

// This engine came after format 4, so only a restore gives its directories an older format.
func TestARestoredClusterSwitchesTheFormat(t *testing.T) {
	t.Parallel()
	for format := 1; format <= 3; format++ {
		t.Run(fmt.Sprint(format), func(t *testing.T) {
			c := newCluster(t)
			name := fmt.Sprintf("../../../test/e2e/testdata/releases/c84084d7-format%d.zip", format)
			archive := must(zip.OpenReader(name))
			defer archive.Close()
			require.NoError(t, os.WriteFile(c.dir+"/backup", must(fs.ReadFile(archive, "etcd-raft/backup")), 0o600))
			for n := 1; n <= 3; n++ {
				c.run(0, raftCore, "restore backup"+c.flags(n))
			}
			c.start(raftCore, "", 1, 2, 3)
			c.stop(syscall.SIGKILL, 1, 2, 3) // the next start replays the switch
			c.start(raftCore, "", 1, 2, 3)
			assert.Equal(t, stored.Recorded(t, name, "etcd-raft/backup").Restored().Switched(), c.ask().WithoutClock())
		})
	}
}

func (c *testCluster) ask() stored.Answers {
	return stored.Ask(c, c.address(1, grpcPort), c.address(2, grpcPort), c.address(3, grpcPort))
}
