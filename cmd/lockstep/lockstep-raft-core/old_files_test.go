package main

import (
	"archive/zip"
	"encoding/json"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"syscall"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// The data directories and backups that each release has written with this engine still open.
// internal/e2e/old_files_test.go describes the archives.
func TestFilesOfEarlierReleasesOpen(t *testing.T) {
	t.Parallel()
	tested := 0
	for _, name := range must(filepath.Glob("../../../internal/e2e/testdata/releases/*.zip")) {
		archive := must(zip.OpenReader(name))
		t.Cleanup(func() { archive.Close() })
		if _, err := fs.Stat(archive, "raft-core"); err != nil {
			continue // the release is older than this engine
		}
		tested++
		files := must(fs.Sub(archive, "raft-core"))
		t.Run(filepath.Base(name), func(t *testing.T) {
			c := newCluster(t)
			require.NoError(t, os.CopyFS(c.dir, files))
			var keys map[string]string
			require.NoError(t, json.Unmarshal(must(fs.ReadFile(files, "keys.json")), &keys))
			c.start(raftCore, "", 1, 2, 3)
			c.run(0, raftCore, "kv put new 1 --timeout 30s"+c.endpoint(1))
			c.awaitKeys(keys)
			c.stop(syscall.SIGTERM, 1, 2, 3)
			for n := 1; n <= 3; n++ {
				assert.Regexp(t, `recovered.* snapshot=[1-9]`, c.log(n))
				assert.NotContains(t, c.log(n), "snapshot passed over")
				require.NoError(t, os.RemoveAll(fmt.Sprint(c.dir, "/", n)))
				c.run(0, raftCore, "restore backup"+c.flags(n))
			}
			c.start(raftCore, "", 1, 2, 3)
			c.awaitKeys(keys)
		})
	}
	require.NotZero(t, tested)
}

// awaitKeys waits until each node returns these values.
func (c *testCluster) awaitKeys(keys map[string]string) {
	for n := 1; n <= 3; n++ {
		for key, value := range keys {
			url := fmt.Sprint(c.address(n, httpPort), "/v1/", key)
			c.await("^200 "+value+"$", func(int) string { return call("GET", url, "") }, n)
		}
	}
}
