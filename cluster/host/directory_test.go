package host

import (
	"crypto/sha256"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/storage"
	"github.com/lockstepdb/lockstep/cluster/storage/vfs"
)

// arrivals are the ways in which the directory from appears at the path to.
var arrivals = map[string]func(t *testing.T, from, to string){
	"mount": bindMount,
	"rename": func(t *testing.T, from, to string) {
		require.NoError(t, os.Rename(to, to+".hidden"))
		require.NoError(t, os.Rename(from, to))
	},
}

// takeVolume stops the node, and moves its directory to the path that it returns.
func (m *member) takeVolume() string {
	m.kill()
	require.NoError(m.t, os.Rename(m.dir, m.dir+".volume"))
	return m.dir + ".volume"
}

func digests(t *testing.T, dir string) map[string][32]byte {
	files := map[string][32]byte{}
	require.NoError(t, fs.WalkDir(os.DirFS(dir), ".", func(name string, _ fs.DirEntry, err error) error {
		b, _ := os.ReadFile(filepath.Join(dir, name)) // nothing for a directory
		files[name] = sha256.Sum256(b)
		return err
	}))
	return files
}

// awaitInstance waits until the node is ready with that instance, and has the key.
func (s *served) awaitInstance(want cluster.Instance) {
	s.t.Helper()
	eventually(s.t, "the node is ready with its directory", func() bool {
		h := s.current.Load()
		return h != nil && h.Identity().Instance == want && h.Status().Ready
	})
	value, _ := (&member{t: s.t, host: s.current.Load()}).get("k")
	require.Equal(s.t, "v", value)
}

func TestALateMountIsNotDamaged(t *testing.T) {
	t.Parallel()
	for how, arrive := range arrivals {
		for _, sub := range []string{".", "log", "snapshots"} {
			t.Run(how+" "+sub, func(t *testing.T) {
				m := replacementGroup(t, 1, 0, func(c *Config) { c.Raft.SnapshotEntries = 5 }).members[0]
				volume := filepath.Join(m.takeVolume(), sub)
				want, at := digests(t, volume), filepath.Join(m.dir, sub)
				m.start()
				eventually(t, "an empty cluster serves", func() bool { return m.host.Status().Ready })
				arrive(t, volume, at)
				for range 15 { // a new segment and snapshots, unless the node stops first
					m.put("big", strings.Repeat("y", 100_000))
				}
				require.ErrorIs(t, m.awaitExit(), vfs.ErrMoved)
				require.Equal(t, want, digests(t, at))
			})
		}
	}
}

func TestServeContinuesWithTheDirectoryThatHasAppeared(t *testing.T) {
	m := newGroup(t, 1, nil).start().leader()
	m.mustPut("k", "v")
	instance, volume := m.host.Identity().Instance, m.takeVolume()
	require.NoError(t, os.Symlink(t.TempDir(), m.dir))
	s := m.serve(true)
	eventually(t, "an empty cluster serves", func() bool { h := s.current.Load(); return h != nil && h.Status().Ready })
	require.NoError(t, os.Symlink(volume, m.dir+".new"))
	require.NoError(t, os.Rename(m.dir+".new", m.dir))
	s.awaitInstance(instance)
	require.NoDirExists(t, filepath.Join(volume, "replaced"))
}

func TestServeRefusesAnEarlierCopyThatHasAppeared(t *testing.T) {
	m := replacementGroup(t, 1, 0, nil).members[0]
	copied, instance := filepath.Join(t.TempDir(), "copy"), m.host.Identity().Instance
	m.stop()
	require.NoError(t, os.CopyFS(copied, os.DirFS(m.dir)))
	s := m.serve(true)
	s.awaitInstance(instance)
	arrivals["rename"](t, copied, m.dir)
	m.awaitAlarm(s.current.Load, cluster.OutdatedDirectory, 0)
}

func TestANodeWaitsForTheDiskOfItsLog(t *testing.T) {
	g := replacementGroup(t, 3, 0, nil)
	m := g.members[2]
	instance, log, disk := m.host.Identity().Instance, filepath.Join(m.dir, "log"), filepath.Join(t.TempDir(), "disk")
	m.kill()
	require.NoError(t, os.Rename(log, disk+".unmounted"))
	require.NoError(t, os.Symlink(disk, log))
	s := m.serve(true)
	s.awaitWaiting("mount that disk")
	require.NoError(t, os.Rename(disk+".unmounted", disk))
	s.awaitInstance(instance)
}

func TestABindMountOfTheSameDirectoryIsNoMove(t *testing.T) {
	m := replacementGroup(t, 1, 0, nil).members[0]
	bindMount(t, m.dir, m.dir)
	require.NoError(t, m.host.fs.Check())
}

// The steps of a start and of a replacement all use the directory that was opened first.
func TestAMountBetweenTwoStepsIsNotTouched(t *testing.T) {
	t.Parallel()
	for how, arrive := range arrivals {
		t.Run(how, func(t *testing.T) {
			m := replacementGroup(t, 1, 0, nil).members[0]
			volume := m.takeVolume()
			want, dir := digests(t, volume), &directory{path: m.dir}
			require.NoError(t, dir.open())
			defer dir.close()
			arrive(t, volume, m.dir)
			s, created, err := openStore(dir.fs, &m.config)
			require.NoError(t, err)
			require.True(t, created)
			require.NoError(t, s.Close())
			_, err = storage.SetAside(dir.fs, m.dir)
			require.NoError(t, err)
			require.Equal(t, want, digests(t, m.dir))
		})
	}
}

func TestWaitingNodesUseTheirLateVolumes(t *testing.T) {
	t.Parallel()
	for how, arrive := range arrivals {
		t.Run(how, func(t *testing.T) {
			late := replacementGroup(t, 3, 0, nil).members[1:]
			var instances []cluster.Instance
			var volumes []string
			for _, m := range late {
				instances, volumes = append(instances, m.host.Identity().Instance), append(volumes, m.takeVolume())
			}
			require.NoError(t, storage.MarkLost(vfs.OS(), volumes[1]), "a mark does not void an intact directory")
			waiting := []*served{late[0].serve(true), late[1].serve(true)}
			for _, s := range waiting {
				s.awaitWaiting("is lost, too")
			}
			for i, m := range late {
				arrive(t, volumes[i], m.dir)
			}
			for i, s := range waiting {
				s.awaitInstance(instances[i])
			}
			require.NoDirExists(t, filepath.Join(late[0].dir, "replaced"))
		})
	}
}

func TestAWaitingNodeNoticesARepairedFileButNoEmptyDirectory(t *testing.T) {
	m := replacementGroup(t, 1, 0, nil).members[0]
	instance := m.host.Identity().Instance
	name, content := m.flipBit("log/*.seg", 20)
	s := m.serve(true)
	s.awaitWaiting("its state is damaged")
	content[20] ^= 2
	require.NoError(t, os.WriteFile(m.dir+name, content, 0o600))
	s.awaitInstance(instance)
	require.NoError(t, s.end())

	m.flipBit("log/*.seg", 20)
	s = m.serve(true)
	s.awaitWaiting("its state is damaged")
	m.takeVolume()
	s.awaitWaiting("its state is absent")
}

// requireNoApplication verifies that a node without room offers the leader no successor.
func (s *served) requireNoApplication(g *group, reason string) {
	s.t.Helper()
	s.awaitWaiting(reason)
	hello := applicantHandler{transportHandler{s.current.Load()}}.Hello(0)
	_, applies := hello.Applicant()
	require.False(s.t, applies)
	require.Len(s.t, g.leader().host.Status().Membership.Members, len(g.members))
}

func TestANodeWaitsForRoomAndLogsWhatItDeletes(t *testing.T) {
	g := replacementGroup(t, 3, 0, nil)
	m, disk := g.members[2], &meteredFS{FS: vfs.OS()}
	m.flipBit("log/*.seg", 20)
	disk.free.Store(1 << 20) // with the old log, two segments: no room for a snapshot
	m.deps.FS, m.config.Storage.DiskReserve = disk, 3<<20
	s := m.serve(true)
	s.requireNoApplication(g, "free some space")
	disk.free.Store(9 << 19) // above the reserve, but not with the successor's log
	s.awaitReplaced(m.id)
	require.Regexp(t, `old files were deleted.*replaced/1 bytes=\d+ reason="the successor needs`, m.logs.String())
}

func TestReplacementOnASmallVolume(t *testing.T) {
	g := replacementGroup(t, 3, 0, nil)
	m := g.members[2]
	m.flipBit("log/*.seg", 20)
	files := m.takeVolume()
	require.NoError(t, os.Mkdir(m.dir, 0o700))
	mountTmpfs(t, m.dir, "size=6m,nr_inodes=100")
	require.NoError(t, os.CopyFS(m.dir, os.DirFS(files)))
	filler := filepath.Join(m.dir, "filler")
	for dir := filler; os.Mkdir(dir, 0o700) == nil; dir += "/d" { // use up the inodes
	}
	s := m.serve(true)
	s.requireNoApplication(g, "no free inodes")
	require.NoError(t, os.RemoveAll(filler))
	s.awaitReplaced(m.id)
	require.FileExists(t, filepath.Join(m.dir, "replaced/1/IDENTITY"))
}
