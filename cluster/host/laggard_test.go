package host

import (
	"errors"
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/lockstepdb/lockstep/cluster/storage"
	"github.com/lockstepdb/lockstep/cluster/storage/vfs"
)

// During the transfer, clients write much more than the leader keeps in memory, and the leader
// takes several snapshots of its own.
func TestAFollowerCatchesUpAfterItsSnapshot(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		valueBytes int
		damage     bool
		warning    string
	}{
		"from the disk":     {valueBytes: 2000},
		"too many writes":   {valueBytes: 10_000, warning: "it can't keep up with the writes"},
		"a damaged segment": {valueBytes: 2000, damage: true, warning: "could not read the entries"},
	} {
		t.Run(name, func(t *testing.T) {
			g := newGroup(t, 3, func(c *Config) {
				c.Raft.TailBytes, c.Raft.SnapshotBytes, c.Storage.SegmentBytes = 16<<10, 1<<20, 1<<20
				c.Storage.SnapshotsKept, c.KV.HistoryBytes = 1, 64<<10
			}).startStable()
			leader, late := g.leader(), g.follower()
			late.kill()
			leader.fill("k", 1000, 6000)
			// On a slow disk the newest snapshot may be older than these keys, which would then
			// count as backlog. Another SnapshotBytes of writes start a newer one.
			filled := leader.host.Machine().Applied()
			leader.fill("k", 200, 6000)
			eventually(t, "a snapshot has the keys", func() bool { return leader.host.Status().Snapshot >= filled })
			release := make(chan struct{})
			finishTransfer := sync.OnceFunc(func() { close(release) })
			defer finishTransfer()
			fs := &heldSnapshotFS{FS: vfs.OS(), release: release}
			late.deps.FS = fs
			late.start()
			// An earlier transfer may fail, if a newer snapshot replaces its file.
			eventually(t, "the transfer is held", fs.isHeld.Load)
			for range 10 {
				leader.fill("o", 400, c.valueBytes)
			}
			if c.damage {
				damageOldSegments(t, leader.dir)
			}
			finishTransfer()
			applied := leader.host.Machine().Applied()
			eventually(t, "it has caught up", func() bool { return late.host.Status().Applied >= applied })
			leader.mustPut("last", "v")
			if c.warning == "" {
				require.Equal(t, 1, strings.Count(late.logs.String(), "snapshot received"))
				require.NotContains(t, leader.logs.String(), "needs another snapshot")
			} else {
				require.Contains(t, leader.logs.String(), c.warning)
			}
		})
	}
}

func TestEachKindOfFailedLogReadIsLoggedOnce(t *testing.T) {
	t.Parallel()
	var logs strings.Builder
	h := &Host{log: slog.New(slog.NewTextHandler(&logs, nil))}
	h.readErrors.Every = time.Hour
	for _, err := range []error{nil, storage.ErrCompacted, syscall.EMFILE, syscall.EMFILE, syscall.EIO} {
		h.logReadError(7, err)
	}
	lines := strings.Split(strings.TrimSpace(logs.String()), "\n")
	require.Len(t, lines, 2)
	require.Contains(t, lines[0], "too many open files")
	require.NotContains(t, lines[0], "check this node's disk")
	require.Contains(t, lines[1], "check this node's disk")
}

// damageOldSegments overwrites a part of each segment but the newest.
func damageOldSegments(t *testing.T, dir string) {
	files, err := filepath.Glob(filepath.Join(dir, "log", "*.seg"))
	require.NoError(t, err)
	for _, name := range files[:len(files)-1] {
		f, err := os.OpenFile(name, os.O_WRONLY, 0)
		if errors.Is(err, os.ErrNotExist) {
			continue // compacted meanwhile
		}
		require.NoError(t, err)
		_, err = f.WriteAt([]byte("damage"), 1000)
		require.NoError(t, err)
		require.NoError(t, f.Close())
	}
}
