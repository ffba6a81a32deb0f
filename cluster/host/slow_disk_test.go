package host

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/lockstepdb/lockstep/cluster/storage/vfs"
)

// slowFS takes syncDelay longer for each sync.
type slowFS struct{ vfs.FS }

const syncDelay = 10 * time.Millisecond

func (s slowFS) Create(name string) (vfs.File, error) { return slowFile{}.of(s.FS.Create(name)) }
func (s slowFS) OpenReadWrite(name string) (vfs.File, error) {
	return slowFile{}.of(s.FS.OpenReadWrite(name))
}
func (s slowFS) SyncDir(dir string) error {
	time.Sleep(syncDelay)
	return s.FS.SyncDir(dir)
}

type slowFile struct{ vfs.File }

func (slowFile) of(f vfs.File, err error) (vfs.File, error) {
	if err != nil {
		return nil, err
	}
	return slowFile{f}, nil
}

func (f slowFile) SyncData() error {
	time.Sleep(syncDelay)
	return f.File.SyncData()
}

func (f slowFile) Sync() error {
	time.Sleep(syncDelay)
	return f.File.Sync()
}

// BenchmarkSlowDisk puts while segments begin and end all the time, and each sync takes 10 ms
// longer. No put should take much longer than the median, which is one sync.
func BenchmarkSlowDisk(b *testing.B) {
	g := newGroup(b, 1, func(c *Config) {
		c.Storage.SegmentBytes, c.Storage.SnapshotsKept = 1<<20, 1
		c.Raft.SnapshotBytes, c.Raft.TailEntries = 8<<20, 10
	})
	g.members[0].deps.FS = slowFS{vfs.NewMem()}
	m := g.start().leader()
	value := strings.Repeat("v", 50_000)
	var took []time.Duration
	for b.Loop() {
		began := time.Now()
		m.mustPut("k", value)
		took = append(took, time.Since(began))
	}
	slices.Sort(took)
	for name, part := range map[string]int{"p50": 50, "p95": 95, "p99": 99, "max": 100} {
		b.ReportMetric(float64(took[(len(took)-1)*part/100].Microseconds())/1000, name+"-ms")
	}
	b.ReportMetric(0, "ns/op")
}
