package host

import (
	"errors"
	"fmt"
	"path"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/server"
	"github.com/lockstepdb/lockstep/cluster/storage/vfs"
	"github.com/lockstepdb/lockstep/kv"
)

// faultyFS fails on demand the syncs of files or of the snapshot directory, and can report a full
// disk.
type faultyFS struct {
	vfs.FS
	broken, snapshots, full atomic.Bool
}

func (b *faultyFS) SyncDir(dir string) error {
	if b.snapshots.Load() && path.Base(dir) == "snapshots" {
		return errDisk
	}
	return b.FS.SyncDir(dir)
}

var errDisk = errors.New("input/output error")

func (b *faultyFS) FreeBytes(dir string) (int64, error) {
	if b.full.Load() {
		return 1000, nil
	}
	return 1 << 40, nil
}

func newFaultyFS() *faultyFS {
	b := &faultyFS{}
	b.FS = syncHookFS{vfs.OS(), func() error {
		if b.broken.Load() {
			return errDisk
		}
		return nil
	}}
	return b
}

// A sync that fails is the end of the process: what waits is unknown, nothing is tried again, and
// Run tells the reason.
func TestASyncErrorEndsTheNode(t *testing.T) {
	g := newGroup(t, 1, nil)
	disk := newFaultyFS()
	m := g.members[0]
	m.deps.FS = disk
	g.start()
	g.leader().mustPut("k", "v")
	disk.broken.Store(true)
	const n = 100
	replies := make(chan cluster.Reply, n)
	for i := range n {
		m.host.Submit(&server.Request{Kind: server.Write,
			Command: kv.Command{Kind: kv.Put, Key: fmt.Appendf(nil, "k%d", i)},
			Done:    func(r *server.Request) { replies <- r.Reply }})
	}
	for range n {
		r := <-replies
		require.NotEqual(t, cluster.Done, r.Outcome, "acknowledged and not durable")
	}
	err := m.awaitExit()
	require.ErrorIs(t, err, errDisk)
	require.Contains(t, m.logs.String(), "node failed")
	disk.broken.Store(false)
	m.start()
	value, found := m.get("k")
	require.True(t, found)
	require.Equal(t, "v", value)
}

// Found by the simulator: a node whose disk failed while it wrote a snapshot lived on for as long
// as it had nothing to append. One that was behind had nothing to append for good, since it could
// not take the snapshot that it needed.
func TestADiskErrorInASnapshotEndsTheNode(t *testing.T) {
	g := newGroup(t, 1, func(c *Config) { c.Raft.SnapshotEntries = 100 })
	disk := newFaultyFS()
	m := g.members[0]
	m.deps.FS = disk
	g.start()
	disk.snapshots.Store(true)
	leader := g.leader()
	for i := range 150 {
		if r := leader.put("k", fmt.Sprint(i)); r.Outcome != cluster.Done {
			break
		}
	}
	require.ErrorIs(t, m.awaitExit(), errDisk)
}

// Below the reserve writes are refused before anything is lost; reads go on, and writes as well
// once there is room.
func TestAFullDiskRefusesWrites(t *testing.T) {
	g := newGroup(t, 1, nil)
	disk := newFaultyFS()
	g.members[0].deps.FS = disk
	m := g.start().leader()
	m.mustPut("k", "v")
	disk.full.Store(true)
	eventually(t, "writes are refused", func() bool {
		r := m.put("k", "w")
		return r.Outcome == cluster.Refused && r.Reason == cluster.ReasonDiskFull
	})
	_, found := m.get("k")
	require.True(t, found)
	disk.full.Store(false)
	m.mustPut("k", "x")
	m.kill()
	disk.full.Store(true) // a full node can restart
	m.start()
	value, _ := m.get("k")
	require.Equal(t, "x", value)
}

type eventRecorder struct {
	steps, events, ticksMissing int
}

func (r *eventRecorder) Record(events []cluster.Event) {
	r.steps++
	r.events += len(events)
	if events[0].Kind != cluster.EventTick {
		r.ticksMissing++
	}
}

// Each Step begins with the time, which was read after the last of its requests had arrived.
func TestEveryStepBeginsWithTheTime(t *testing.T) {
	g := newGroup(t, 1, nil)
	r := &eventRecorder{}
	g.members[0].deps.Recorder = r
	m := g.start().leader()
	m.fill("k", 20_000, 10)
	m.stop()
	require.Positive(t, r.steps)
	require.Zero(t, r.ticksMissing)
	require.Greater(t, r.events, 20_000)
}
