package host

import (
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/stretchr/testify/require"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/server"
	"github.com/lockstepdb/lockstep/cluster/storage"
	"github.com/lockstepdb/lockstep/cluster/storage/vfs"
	"github.com/lockstepdb/lockstep/kv"
)

// syncHookFS calls beforeSync before each sync of a file's data. Its error fails the sync.
type syncHookFS struct {
	vfs.FS
	beforeSync func() error
}

func (h syncHookFS) Create(name string) (vfs.File, error) { return h.wrap(h.FS.Create(name)) }
func (h syncHookFS) OpenReadWrite(name string) (vfs.File, error) {
	return h.wrap(h.FS.OpenReadWrite(name))
}

func (h syncHookFS) wrap(f vfs.File, err error) (vfs.File, error) {
	if err != nil {
		return nil, err
	}
	return syncHookFile{f, h.beforeSync}, nil
}

type syncHookFile struct {
	vfs.File
	beforeSync func() error
}

func (h syncHookFile) SyncData() error {
	if err := h.beforeSync(); err != nil {
		return err
	}
	return h.File.SyncData()
}

// hangingGroup starts a cluster in which each node's disk can hang.
func hangingGroup(t *testing.T, nodes int) (*group, map[uint64]*sync.RWMutex) {
	g := newGroup(t, nodes, nil)
	gates := g.withHangingDisks()
	return g.start(), gates
}

// withHangingDisks returns a lock for each node. Its disk hangs while that is held.
func (g *group) withHangingDisks() map[uint64]*sync.RWMutex {
	gates := map[uint64]*sync.RWMutex{}
	for _, m := range g.members {
		gate := &sync.RWMutex{}
		gates[m.id], m.deps.FS = gate, syncHookFS{vfs.OS(), func() error {
			gate.RLock()
			defer gate.RUnlock()
			return nil
		}}
	}
	// A node ends without waiting for a hung operation, which must finish before the directory is
	// removed. The node's lock on the directory is released after it.
	g.t.Cleanup(func() {
		g.kill()
		for _, m := range g.members {
			eventually(g.t, "the directory is released", func() bool {
				lock, err := storage.Lock(vfs.OS(), m.dir)
				return err == nil && lock.Close() == nil
			})
		}
	})
	return gates
}

// submitAsync submits a put without waiting for it.
func (m *member) submitAsync() <-chan cluster.Reply {
	reply := make(chan cluster.Reply, 1)
	m.host.Submit(&server.Request{Kind: server.Write,
		Command: kv.Command{Kind: kv.Put, Key: []byte("k"), Value: []byte("late")},
		Done:    func(r *server.Request) { reply <- r.Reply }})
	return reply
}

func gaugeValue(t *testing.T, r *prometheus.Registry, name string) float64 {
	gathered, err := r.Gather()
	require.NoError(t, err)
	for _, f := range gathered {
		if f.GetName() == name {
			return f.GetMetric()[0].GetGauge().GetValue()
		}
	}
	t.Fatalf("no metric %s", name)
	return 0
}

func TestAnotherNodeLeadsWhenTheDiskHangs(t *testing.T) {
	g, gates := hangingGroup(t, 3)
	old := g.leader()
	old.mustPut("k", "before")
	gates[old.id].Lock()
	old.submitAsync()
	var lead *member
	eventually(t, "another node leads", func() bool {
		for _, m := range g.members {
			if s := m.host.Status(); m != old && s.Role.State == cluster.Leader && s.Ready {
				lead = m
			}
		}
		return lead != nil
	})
	lead.mustPut("k", "after")
	require.Positive(t, gaugeValue(t, old.registry, "lockstep_log_append_age_seconds"))
	require.Contains(t, old.logs.String(), "the disk hangs")

	gates[old.id].Unlock()
	eventually(t, "it catches up", func() bool { return old.host.Status().Applied >= lead.host.Status().Commit })
	eventually(t, "nothing is in progress", func() bool {
		return gaugeValue(t, old.registry, "lockstep_log_append_age_seconds") == 0
	})
	require.Contains(t, old.logs.String(), "the disk answers again")
	value, _ := old.get("k")
	require.Equal(t, "after", value)
}

// With two voters a leader can't resign. If it sent clients elsewhere, the follower would forward
// their writes to it again until the deadline.
func TestRefusalOfAFullQueueWhileTheDiskHangs(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		node func(*group) *member
		want cluster.Reason
	}{
		"leader":   {(*group).leader, cluster.ReasonOverloaded},
		"follower": {(*group).follower, cluster.ReasonNoLeader},
	} {
		t.Run(name, func(t *testing.T) {
			const pendingMax = 4
			g := newGroup(t, 2, func(c *Config) { c.Server.PendingMax = pendingMax })
			gates := g.withHangingDisks()
			g.start().leader().mustPut("k", "before")
			hung := c.node(g)
			gates[hung.id].Lock()
			defer gates[hung.id].Unlock()
			hung.submitAsync()
			eventually(t, "the node notices", func() bool { return hung.host.Status().DiskHangs })
			// The inbox learns of the hang within two turns.
			age := hung.host.Status().AppendNanos
			for range 2 {
				eventually(t, "another tick", func() bool { return hung.host.Status().AppendNanos > age })
				age = hung.host.Status().AppendNanos
			}
			for range pendingMax {
				hung.submitAsync()
			}
			reply := <-hung.submitAsync()
			require.Equal(t, cluster.Refused, reply.Outcome)
			require.Equal(t, c.want, reply.Reason)
		})
	}
}

// A supervisor can only start a node again whose process has ended.
func TestAFailureEndsTheNodeThoughTheDiskHangs(t *testing.T) {
	g, gates := hangingGroup(t, 1)
	m := g.leader()
	// Status is up to a tick old. After a slow put it still shows that put's append, which must not
	// be taken for the next one: a write that is not in the log yet is refused, not unknown.
	gates[m.id].Lock()
	time.AfterFunc(250*time.Millisecond, gates[m.id].Unlock)
	m.mustPut("k", "v")
	applied := m.host.Machine().Applied()
	gates[m.id].Lock()
	defer gates[m.id].Unlock()
	reply := m.submitAsync()
	eventually(t, "the write is being appended", func() bool {
		s := m.host.Status()
		return s.Applied >= applied && s.Pending > 0 && s.AppendNanos > 0
	})
	m.host.fail(errDisk) // as a snapshot does that can't be written
	require.Equal(t, cluster.Unknown, (<-reply).Outcome)
	err := m.awaitExit()
	require.ErrorIs(t, err, errDisk)
	require.ErrorContains(t, err, "has not answered for "+(10*time.Second).String())
}

// An operator, or a supervisor, can stop a node that hangs before it serves.
func TestAStopDoesNotWaitForARecoveryThatHangs(t *testing.T) {
	g, gates := hangingGroup(t, 1)
	m := g.leader()
	m.mustPut("k", "v")
	m.stop()
	gates[m.id].Lock()
	defer gates[m.id].Unlock()
	m.start()
	eventually(t, "it listens", func() bool { return strings.Contains(m.logs.String(), "listening") })
	m.host.beginStop()
	require.ErrorContains(t, m.awaitExit(), "has not answered for")
}
