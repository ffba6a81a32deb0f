package host

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/lockstepdb/lockstep/cluster/peering"
	"github.com/lockstepdb/lockstep/cluster/storage"
	"github.com/lockstepdb/lockstep/cluster/storage/vfs"
	"github.com/lockstepdb/lockstep/internal/testutil/short"
)

var fileFaults = []string{"missing", "cut", "zeroed", "tail zeroed", "extended", "older", "another node's"}

// fileFaultOutcomes has the outcome of each of fileFaults, after a graceful stop and after a crash.
// "ok" means that the cluster serves all acknowledged writes. Otherwise the node refuses to run:
// "foreign" means a *DirectoryError, and the other words a peering.Cause. Every fault of a
// file that is not listed must be "ok". docs/format/directory.md has the same table.
var fileFaultOutcomes = map[string]string{
	"IDENTITY":         "damaged damaged damaged damaged damaged damaged  foreign",
	"LOG-END":          "damaged damaged damaged ok      ok      ok       outdated",
	"newest segment":   "damaged damaged damaged damaged ok      damaged  outdated",
	"middle segment":   "damaged damaged damaged damaged ok      damaged  outdated",
	"oldest segment":   "ok      damaged damaged damaged ok      damaged  outdated",
	"log/":             "damaged -       -       -       -       damaged  outdated",
	"snapshots/":       "damaged -       -       -       -       damaged  ok",
	"entire directory": "-       -       -       -       -       outdated foreign",
}

const faultDir = "/data"

// image is a copy of the files of a data directory, by their relative paths.
type image map[string][]byte

// imageOf returns what a power loss would leave of a node's directory.
func imageOf(t testing.TB, m *member) image { return image{}.addNew(t, m) }

// addNew adds the files that imageOf would return, except those whose names are there already.
func (i image) addNew(t testing.TB, m *member) image {
	fsys := m.deps.FS.(*vfs.Mem).Crash(func(int) int { return 0 })
	var walk func(dir string)
	walk = func(dir string) {
		names, err := fsys.List(path.Join(faultDir, dir))
		require.NoError(t, err)
		for _, name := range names {
			name = path.Join(dir, name)
			if _, known := i[name]; known {
				continue
			}
			if b, err := fsys.ReadFile(path.Join(faultDir, name)); err == nil {
				i[name] = b
			} else {
				walk(name)
			}
		}
	}
	walk("")
	return i
}

func (i image) mem(t testing.TB) *vfs.Mem {
	fsys := vfs.NewMem()
	for _, dir := range []string{"log", "snapshots"} {
		require.NoError(t, fsys.MkdirAll(path.Join(faultDir, dir)))
	}
	for name, b := range i {
		require.NoError(t, fsys.WriteFile(path.Join(faultDir, name), b))
	}
	return fsys
}

// roles returns the paths of all files by their role, which for most is their name.
func (i image) roles() map[string]string {
	roles, byExtension := map[string]string{}, map[string][]string{}
	for _, name := range slices.Sorted(maps.Keys(i)) {
		switch extension := path.Ext(name); {
		case extension == ".seg" || extension == ".snap":
			byExtension[extension] = append(byExtension[extension], name)
		case strings.HasSuffix(name, ".seg.tmp"):
			roles["prepared segment"] = name
		default:
			roles[name] = name
		}
	}
	for extension, kind := range map[string]string{".seg": "segment", ".snap": "snapshot"} {
		if names := byExtension[extension]; len(names) > 0 {
			if len(names) > 2 {
				roles["middle "+kind] = names[len(names)-2]
			}
			roles["oldest "+kind], roles["newest "+kind] = names[0], names[len(names)-1]
		}
	}
	return roles
}

// faultHistory is the past of a cluster in which node 2 stopped early, and then nodes 3 and 1.
type faultHistory struct {
	first          image            // the first version of each file that node 1 ever had
	earlier        image            // of node 1, a few writes before node 2 stopped
	final          map[string]image // of node 1, after a "stop" and after a "crash"
	lagging, third image
	writes         int
}

func newFaultGroup(t *testing.T) *group {
	return newGroup(t, 3, func(c *Config) {
		c.DataDir = faultDir
		c.Storage.SegmentBytes, c.Raft.SnapshotEntries, c.Raft.TailEntries = 1<<20, 40, 1
		c.KV.Shards, c.KV.HistoryBytes = 1, 256<<10
	})
}

func faultKey(i int) string { return fmt.Sprintf("k%03d", i) }

func newFaultHistory(t *testing.T) *faultHistory {
	g, h := newFaultGroup(t).withEtcd(), &faultHistory{final: map[string]image{}}
	for _, m := range g.members {
		m.deps.FS = vfs.NewMem()
	}
	one, two, three := g.members[0], g.members[1], g.members[2]
	three.config.Raft.SnapshotEntries = 33 // otherwise its snapshots may equal those of node 1
	one.start()
	h.first = imageOf(t, one)
	two.start()
	three.start()
	// A large value fills the segments. It is overwritten, so that the snapshots stay small.
	writeUpTo := func(n, largeBytes int) {
		for ; h.writes < n; h.writes++ {
			one.mustPut("large", strings.Repeat("x", largeBytes))
			one.mustPut(faultKey(h.writes), "v")
			h.first.addNew(t, one)
		}
		one.get("large")
	}
	writeUpTo(22, 100<<10)
	h.earlier = imageOf(t, one)
	afterEarlier := one.host.Machine().Applied() + 1
	writeUpTo(24, 100<<10)
	later := one.host.Machine().Applied()
	writeUpTo(26, 100<<10) // carries that commit index to the disks
	two.get("large")
	two.awaitRecorded(1, later)
	two.stop()
	h.lagging = imageOf(t, two)
	writeUpTo(71, 100<<10)
	// A late snapshot delays the compaction, and so does a backlog that is kept for node 2.
	eventually(t, "the log does not continue from the earlier snapshots", func() bool {
		writeUpTo(h.writes+1, 100<<10)
		_, err := one.host.store.ReadEntries(afterEarlier, afterEarlier, 1)
		return errors.Is(err, storage.ErrCompacted)
	})
	writeUpTo(h.writes+2, 1)
	ends := regexp.MustCompile(`end (\S+) unsynced.*\nLOG-END: .* (\S+)\n`)
	require.Eventually(t, func() bool {
		var text strings.Builder
		_ = storage.Dump(one.deps.FS, faultDir, &text, storage.DumpOptions{})
		found := ends.FindStringSubmatch(text.String())
		return found != nil && found[1] == found[2]
	}, testTimeout, 50*time.Millisecond, "the running node records the end of its log")
	// The name of a prepared segment is not synced, so a power loss may keep it or not. Keep it.
	eventually(t, "a segment is prepared", one.host.store.Prepared)
	require.NoError(t, one.deps.FS.SyncDir(path.Join(faultDir, "log")))
	writeUpTo(h.writes+1, 1) // neither sealed nor recorded before the crash
	h.final["crash"] = imageOf(t, one)
	three.kill()
	one.stop()
	h.final["stop"], h.third = imageOf(t, one), imageOf(t, three)
	return h
}

// withFault returns a copy of files in which the file or directory with the role has the fault.
func (h *faultHistory) withFault(files image, role, fault string) image {
	files = maps.Clone(files)
	name, isFile := files.roles()[role]
	if !isFile {
		prefix := strings.TrimPrefix(role, "entire directory")
		maps.DeleteFunc(files, func(name string, _ []byte) bool { return strings.HasPrefix(name, prefix) })
		for name, b := range map[string]image{"older": h.earlier, "another node's": h.third}[fault] {
			if strings.HasPrefix(name, prefix) {
				files[name] = b
			}
		}
		return files
	}
	b := files[name]
	head := slices.Clip(b[:min(len(b)/2, 256)])
	switch fault {
	case "missing":
		delete(files, name)
	case "cut":
		files[name] = head
	case "zeroed":
		files[name] = make([]byte, len(b))
	case "tail zeroed":
		files[name] = append(head, make([]byte, len(b)-len(head))...)
	case "extended":
		files[name] = append(slices.Clip(b), bytes.Repeat([]byte("more"), 1000)...)
	case "older":
		if older, ok := h.first[name]; ok {
			files[name] = older
		}
	case "another node's":
		if other, ok := h.third.roles()[role]; ok {
			files[name] = h.third[other]
		}
	}
	return files
}

// run starts node 1 on its disk, next to the lagging node 2 unless alone is set. It returns the
// outcome, and the error if the node refuses to run.
func (h *faultHistory) run(t *testing.T, disk *vfs.Mem, alone bool) (outcome string, err error) {
	g := newFaultGroup(t)
	defer g.kill()
	one, two := g.members[0], g.members[1]
	one.deps.FS = disk
	one.config.Raft.Tick = Duration(4 * time.Millisecond) // each case begins with its election
	if one.host, err = one.open(); err == nil {
		one.ran = make(chan error, 1)
		go func(h *Host) { one.ran <- h.Run(context.Background()) }(one.host)
		eventually(t, "it runs or stops", func() bool { return one.host.running.Load() || len(one.ran) > 0 })
		if len(one.ran) == 0 {
			require.False(t, alone, "it runs")
			two.deps.FS = h.lagging.mem(t)
			two.start()
		}
		eventually(t, "it serves or stops", func() bool { return one.host.Status().Ready || len(one.ran) > 0 })
		if len(one.ran) > 0 {
			err = one.awaitExit()
		}
	}
	if _, ok := errors.AsType[*DirectoryError](err); ok {
		return "foreign", err
	}
	if err != nil {
		return peering.Classify(err, nil).String(), err
	}
	for _, m := range []*member{one, two} {
		m.get("large")
		require.Equal(t, h.writes+1, m.host.Machine().Stats().Keys, "keys on node %d", m.id)
	}
	return "ok", nil
}

// checkBackup verifies that an offline backup has a prefix of the writes, and that it
// warns if that is not all of them. It returns whether it is.
func (h *faultHistory) checkBackup(t *testing.T, fsys *vfs.Mem) (complete bool) {
	ignore := func(string, int64, int64) {}
	calls := fsys.Calls()
	var file bytes.Buffer
	warnings, err := BackupDirectory(t.Context(), fsys, faultDir, &file, ignore)
	require.NoError(t, err)
	require.Equal(t, calls, fsys.Calls(), "the directory is unchanged")
	require.NoError(t, fsys.WriteFile("/backup", file.Bytes()))
	m, err := LoadBackup(fsys, "/backup", ignore)
	require.NoError(t, err)
	saved := m.Stats().Keys - 1
	require.Positive(t, saved)
	for i := range saved {
		_, _, found := m.Get([]byte(faultKey(i)))
		require.True(t, found, faultKey(i))
	}
	if saved < h.writes {
		require.Contains(t, strings.Join(warnings, "\n"), "are missing")
	}
	return saved == h.writes
}

// check verifies the outcome of a fault of the role, and the way out if the node refuses to run.
func (h *faultHistory) check(t *testing.T, files image, role, want string) {
	inParallel(t)
	disk := files.mem(t)
	outcome, err := h.run(t, disk, false)
	require.Equal(t, want, outcome, "%v", err)
	if err == nil {
		return
	}
	outcome, err = h.run(t, disk, true)
	require.Equal(t, want, outcome, "after a restart: %v", err)
	if outcome != "foreign" {
		require.ErrorContains(t, err, "lockstep backup FILE --data-dir")
	}
	if files.roles()["newest snapshot"] == "" && role == "snapshots/" {
		_, err := BackupDirectory(t.Context(), disk, faultDir, io.Discard, func(string, int64, int64) {})
		require.ErrorContains(t, err, "nothing can be saved")
		return
	}
	if complete := h.checkBackup(t, disk); role == "IDENTITY" || role == "LOG-END" || role == "oldest segment" {
		require.True(t, complete, "the backup needs no such file")
	}
}

// Node 1 has the only reachable copy of most writes: node 2 lags, and node 3 is down.
func TestFileFaults(t *testing.T) {
	h := newFaultHistory(t)
	for _, end := range short.Pick([]string{"crash"}, []string{"crash", "stop"}) {
		files, outcomes := h.final[end], maps.Clone(fileFaultOutcomes)
		for role := range files.roles() {
			outcomes[role] = cmp.Or(outcomes[role], strings.Repeat("ok ", len(fileFaults)))
		}
		for _, role := range []string{"middle segment", "prepared segment", "newest snapshot", "PEERS"} {
			require.Contains(t, files.roles(), role)
		}
		for role, row := range outcomes {
			for i, want := range strings.Fields(row) {
				if want == "-" {
					continue
				}
				faulty := h.withFault(files, role, fileFaults[i])
				if want == "ok" && maps.EqualFunc(faulty, files, bytes.Equal) {
					continue // there is no such fault: the file is empty, or has only one version
				}
				if want == "outdated" && h.third.roles()[role] != files.roles()[role] {
					want = "damaged" // the segment's number is checked before its owner
				}
				name := end + "/" + strings.TrimSuffix(role, "/") + "/" + fileFaults[i]
				t.Run(name, func(t *testing.T) { h.check(t, faulty, role, want) })
			}
		}
	}
}
