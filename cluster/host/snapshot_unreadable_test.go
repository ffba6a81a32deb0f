package host

import (
	"io"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/storage/vfs"
)

// unreadableFS fails on demand to open snapshots for reading.
type unreadableFS struct {
	vfs.FS
	fails *atomic.Bool
}

func (u unreadableFS) Open(name string) (vfs.File, error) {
	if u.fails.Load() && strings.HasSuffix(name, ".snap") {
		return nil, errDisk
	}
	return u.FS.Open(name)
}

// snapshot has the node write a snapshot of all that it has applied.
func (m *member) snapshot() {
	index := m.host.Machine().Applied()
	eventually(m.t, "a snapshot is written", func() bool {
		m.host.queue.pushEvent(cluster.Event{Kind: cluster.EventSnapshotWanted, Index: index})
		return m.host.store.Stats().SnapshotIndex >= index
	})
}

// A snapshot that can't be read where it is sent from is replaced. The follower that needs it gets
// the new one, though nothing is written meanwhile.
func TestASnapshotThatCannotBeSentIsReplaced(t *testing.T) {
	t.Parallel()
	for name, damage := range map[string]func(t *testing.T, file string, fails *atomic.Bool){
		"one bit": func(t *testing.T, file string, _ *atomic.Bool) {
			b, err := os.ReadFile(file)
			require.NoError(t, err)
			b[len(b)/2] ^= 1
			require.NoError(t, os.WriteFile(file, b, 0o600))
		},
		"cut short": func(t *testing.T, file string, _ *atomic.Bool) { require.NoError(t, os.Truncate(file, 1000)) },
		"gone":      func(t *testing.T, file string, _ *atomic.Bool) { require.NoError(t, os.Remove(file)) },
		"a disk that fails for a while": func(_ *testing.T, _ string, fails *atomic.Bool) {
			fails.Store(true)
		},
	} {
		t.Run(name, func(t *testing.T) {
			g := newGroup(t, 3, func(c *Config) { c.Raft.TailBytes, c.Raft.TailEntries = 64<<10, 10 })
			var fails atomic.Bool
			for _, m := range g.members {
				m.deps.FS = unreadableFS{vfs.OS(), &fails}
			}
			g.start()
			late := g.follower()
			late.kill()
			g.leader().fill("k", 1000, 1000)
			var files []string
			for _, m := range g.members { // any of them may be the leader later
				if m == late {
					continue
				}
				m.get("k000000")
				m.snapshot()
				found, err := filepath.Glob(filepath.Join(m.dir, "snapshots", "*.snap"))
				require.NoError(t, err)
				files = append(files, found...)
			}
			require.GreaterOrEqual(t, len(files), 2)
			for _, file := range files {
				damage(t, file, &fails)
			}
			late.start()
			eventually(t, "the damage is noticed", func() bool {
				for _, m := range g.members {
					if logContains(m, "snapshot can't be read") {
						return true
					}
				}
				return false
			})
			fails.Store(false)
			eventually(t, "it has everything", func() bool { return late.host.Machine().Stats().Keys == 1000 })
		})
	}
}

// On a full disk a backup is the newest snapshot. If that is damaged it fails, and is replaced.
func TestABackupOfADamagedSnapshotHasItReplaced(t *testing.T) {
	g, disk := newGroup(t, 1, nil), &fullSnapshotFS{FS: vfs.OS()}
	g.members[0].deps.FS = disk
	m := g.start().leader()
	m.mustPut("k", "v")
	m.snapshot()
	disk.full.Store(true)
	read := func() error {
		b, err := m.host.Backup(t.Context(), m.host.Machine().Applied())
		if err != nil {
			return err
		}
		defer b.Close()
		for err == nil {
			_, err = b.Next()
		}
		return err
	}
	require.Equal(t, io.EOF, read())
	files, err := filepath.Glob(filepath.Join(m.dir, "snapshots", "*.snap"))
	require.NoError(t, err)
	require.Len(t, files, 1)
	require.NoError(t, os.Truncate(files[0], 60))
	require.NotEqual(t, io.EOF, read())
	disk.full.Store(false)
	eventually(t, "the snapshot is replaced", func() bool {
		file, err := os.Stat(files[0])
		return err == nil && file.Size() > 60
	})
}

// A transfer may begin just after a newer snapshot has replaced the one that Raft has named.
func TestAReplacedSnapshotIsNoError(t *testing.T) {
	g := newGroup(t, 1, func(c *Config) { c.Storage.SnapshotsKept = 1 })
	g.start()
	m := g.leader()
	m.fill("a", 1, 10)
	m.snapshot()
	old, err := m.host.store.OpenSnapshot(cluster.SnapshotMark{})
	require.NoError(t, err)
	require.NoError(t, old.Close())
	m.fill("b", 1, 10)
	m.snapshot()
	eventually(t, "the old file is removed", func() bool {
		files, _ := filepath.Glob(filepath.Join(m.dir, "snapshots", "*.snap"))
		return len(files) == 1
	})
	_, err = m.host.store.OpenSnapshot(old.Mark())
	require.ErrorIs(t, err, os.ErrNotExist)
	m.host.replaceIfUnreadable(old.Mark().Index, err)
	require.False(t, logContains(m, "snapshot can't be read"))
}
