package host

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/server"
	"github.com/lockstepdb/lockstep/cluster/storage"
	"github.com/lockstepdb/lockstep/cluster/storage/vfs"
	"github.com/lockstepdb/lockstep/kv"
)

// awaitAlarm waits until the Host that current returns shows a contradiction, and has logged it.
func (m *member) awaitAlarm(current func() *Host, kind cluster.ContradictionKind, peer uint64) {
	m.t.Helper()
	eventually(m.t, fmt.Sprintf("node %d reports %v with node %d", m.id, kind, peer), func() bool {
		h := current()
		return h != nil && slices.ContainsFunc(h.Status().Contradictions,
			func(c cluster.Contradiction) bool { return c.Kind == kind && c.Peer == peer })
	})
	m.awaitLog(fmt.Sprintf(`level=ERROR msg="this node has found a contradiction" node=%d kind=%v`, m.id, kind))
}

func (m *member) awaitLog(text string) {
	m.t.Helper()
	eventually(m.t, "the log has "+text, func() bool { return strings.Contains(m.logs.String(), text) })
}

func (m *member) running() *Host { return m.host }

// awaitRecorded waits until the member knows that the peer has committed an index.
func (m *member) awaitRecorded(peer, commit uint64) {
	eventually(m.t, "a report arrives", func() bool {
		return m.host.record.Load().Greeting(peer).Yours.Commit >= commit
	})
}

func TestAnEarlierCopyStopsWhenALaggingPeerHasRecordedMore(t *testing.T) {
	g := replacementGroup(t, 3, 0, nil)
	intact, lagging, copied := g.members[0], g.members[1], g.members[2]
	copied.stop()
	putBack := copied.copyDirectory()
	copied.start()
	lagging.mustPut("seen", "v")
	copied.get("seen")
	seen := copied.host.Machine().Applied() // the status may be a tick old
	lagging.mustPut("seen", "v")            // carries the commit index to the disks
	lagging.awaitRecorded(copied.id, seen)
	lagging.stop()
	intact.mustPut("acknowledged", "v")
	intact.kill()
	copied.kill()
	putBack()

	lagging.start()
	s := copied.serve(true)
	copied.awaitAlarm(s.current.Load, cluster.OutdatedDirectory, 0)
	lagging.awaitAlarm(lagging.running, cluster.OutdatedPeer, copied.id)
	require.Zero(t, lagging.host.Status().Role.Leader)
	require.NoError(t, s.end())
	lagging.stop()
	require.True(t, storage.IsLostEntries(copied.serve(false).awaitError()), "a restart does not clear it")

	lagging.start()
	lagging.awaitAlarm(lagging.running, cluster.OutdatedPeer, copied.id)
	intact.start()
	_, found := lagging.get("acknowledged")
	require.True(t, found)
	s = copied.serve(true)
	g.change(cluster.Replace, cluster.Member{ID: copied.id})
	s.awaitReplaced(copied.id)
	eventually(t, "the alarm ends", func() bool { return len(lagging.host.Status().Contradictions) == 0 })
}

// This is the exception: the copy votes while no peer that has seen more is reachable.
func TestADivergedNodeRaisesTheAlarmAndCountsForNoQuorum(t *testing.T) {
	g := replacementGroup(t, 3, 0, func(c *Config) { c.Raft.SnapshotEntries, c.Raft.TailEntries = 20, 5 })
	intact, lagging, copied := g.members[0], g.members[1], g.members[2]
	lagging.stop()
	copied.stop()
	putBack := copied.copyDirectory()
	copied.start()
	for i := range 10 {
		intact.mustPut(fmt.Sprint("lost", i), "v")
	}
	copied.stop()
	stopped := intact.host
	intact.stop()
	putBack()
	lagging.start()
	copied.start()
	for i := range 100 {
		lagging.mustPut(fmt.Sprint("other", i), "v")
	}
	eventually(t, "the copy has more than the intact node has recorded, in every respect", func() bool {
		_ = g.leader().host.Transfer(t.Context(), 0)
		return copied.host.Status().Role.Term > stopped.Status().Role.Term
	})
	lagging.mustPut("k", "v")

	s := intact.serve(true)
	for _, m := range []*member{lagging, copied} {
		intact.awaitAlarm(s.current.Load, cluster.DivergedLogs, m.id)
		m.awaitAlarm(m.running, cluster.DivergedLogs, intact.id)
	}
	lagging.stop()
	put := &server.Request{Kind: server.Write, Command: kv.Command{Kind: kv.Put, Key: []byte("alone")}}
	require.NotEqual(t, cluster.Done, copied.submitWithin(put, time.Second).Outcome)
	require.NoError(t, s.end())
	copied.stop()

	s = intact.serve(true)
	intact.awaitAlarm(s.current.Load, cluster.DivergedLogs, copied.id)
	eventually(t, "it still has its writes", func() bool {
		_, _, found := s.current.Load().Machine().Get([]byte("lost8"))
		return found
	})

	// Damage does not make its files expendable.
	require.NoError(t, s.end())
	require.NoError(t, os.Remove(filepath.Join(intact.dir, "LOG-END")))
	lagging.start()
	copied.start()
	s = intact.serve(true)
	s.awaitWaiting("#a-contradiction")
	g.change(cluster.Replace, cluster.Member{ID: intact.id})
	s.awaitReplaced(intact.id)
	require.FileExists(t, filepath.Join(intact.dir, "replaced", "1", "KEEP"))
	eventually(t, "the alarm ends", func() bool { return len(copied.host.Status().Contradictions) == 0 })
}

// secondCluster wipes the founders of a cluster that has one later member, which is down, and lets
// them serve an empty cluster.
func secondCluster(t *testing.T, founders int) (all []*served, later *member) {
	g := replacementGroup(t, founders+1, 1, nil)
	later = g.members[founders]
	later.kill()
	for _, m := range g.members[:founders] {
		m.wipe()
	}
	for _, m := range g.members[:founders] {
		all = append(all, m.serve(true))
	}
	awaitServing(all)
	return all, later
}

func awaitServing(all []*served) {
	for _, s := range all {
		eventually(s.t, "it serves", func() bool {
			h := s.current.Load()
			return h != nil && h.Status().Ready && len(h.Status().Contradictions) == 0
		})
	}
}

func (m *member) addOrigin(o storage.Origin) {
	id, err := storage.Inspect(vfs.OS(), m.dir)
	require.NoError(m.t, err)
	require.NoError(m.t, storage.AddOrigin(vfs.OS(), m.dir, id.Instance, o))
}

func TestWipedFoundersStopUntilAnOperatorKeepsTheirCluster(t *testing.T) {
	t.Parallel()
	for _, founders := range []int{1, 3} {
		t.Run(fmt.Sprint(founders), func(t *testing.T) {
			all, later := secondCluster(t, founders)
			later.start()
			for _, s := range all {
				s.awaitWaiting("#a-contradiction")
			}
			later.kill()
			for i, s := range all {
				require.NoError(t, s.end())
				all[i] = s.serve(true)
				all[i].awaitWaiting("#a-contradiction")
				s.awaitAlarm(all[i].current.Load, cluster.EarlierCluster, later.id)
			}

			for _, s := range all {
				s.addOrigin(storage.Origin{Kept: true})
			}
			refusals := strings.Count(later.logs.String(), "peer refused")
			later.start()
			eventually(t, "the founders refuse the member again", func() bool {
				return strings.Count(later.logs.String(), "peer refused") >= refusals+founders
			})
			awaitServing(all)
		})
	}
}

func TestFoundersOfAnOldClusterOnlyRaiseTheAlarm(t *testing.T) {
	all, later := secondCluster(t, 2)
	backdate := func(m *member, age time.Duration) {
		founded, _ := filepath.Glob(filepath.Join(m.dir, "ORIGIN-*-founded-*"))
		require.Len(t, founded, 1)
		require.NoError(t, os.Remove(founded[0]))
		m.addOrigin(storage.Origin{FoundedAt: uint64(time.Now().Add(-age).UnixMilli())})
	}
	backdate(later, 2*time.Hour)
	for i, s := range all {
		require.NoError(t, s.end())
		backdate(s.member, 61*time.Minute)
		all[i] = s.serve(true)
	}
	later.start()
	for _, s := range all {
		s.awaitAlarm(s.current.Load, cluster.EarlierCluster, later.id)
	}
	(&member{t: t, host: all[0].current.Load()}).mustPut("k", "v")
	for _, s := range all {
		s.addOrigin(storage.Origin{Kept: true})
	}
	awaitServing(all)
}

func TestAFounderWithItsRealDirectoryStopsTheLaterCluster(t *testing.T) {
	g := replacementGroup(t, 3, 0, nil)
	genuine := g.members[0]
	genuine.stop()
	putBack := genuine.copyDirectory()
	for _, m := range g.members {
		m.wipe()
	}
	g.start().leader()
	genuine.stop()
	putBack()
	genuine.start()
	for _, m := range g.members[1:] {
		require.ErrorAs(t, m.awaitExit(), new(cluster.Contradiction))
	}
	eventually(t, "it runs", func() bool { return genuine.host.running.Load() })
	require.Empty(t, genuine.host.Status().Contradictions)
	origin, err := genuine.host.store.Origin()
	require.NoError(t, err)
	require.Zero(t, origin.EarlierMember)
}

func TestARestoredClusterIsNotTheEarlierOne(t *testing.T) {
	g := replacementGroup(t, 3, 0, nil)
	file, old := g.leader().save(), g.members[2]
	old.stop()
	putBack := old.copyDirectory()
	for _, m := range g.members {
		m.wipe()
		_, err := m.restore(file)
		require.NoError(t, err)
	}
	g.start().leader()
	old.stop()
	putBack()
	refusals := strings.Count(g.members[0].logs.String(), "node 3 came back")
	old.start()
	eventually(t, "a restored node has dialled it", func() bool {
		return strings.Count(g.members[0].logs.String(), "node 3 came back") > refusals
	})
	old.stop()
	old.start()
	require.Empty(t, *old.host.identity.contradictions.Load())
}

func TestRestoredNodesContinueOnceTheOldFounderHasGone(t *testing.T) {
	g := replacementGroup(t, 4, 1, nil)
	file := g.leader().save()
	restore := func(m *member) *served {
		m.wipe()
		_, err := m.restore(file)
		require.NoError(t, err)
		return m.serve(true)
	}
	all := []*served{restore(g.members[0]), restore(g.members[1])}
	for _, s := range all {
		s.awaitWaiting("still runs the old cluster")
	}
	// Node 4 keeps running, and keeps dialling them.
	awaitServing(append(all, restore(g.members[2])))
}

// Only a member that the old directory does not know dials it, and looks for its successor.
func TestAReplacedFoundersDirectoryProvesNoEarlierCluster(t *testing.T) {
	g := replacementGroup(t, 3, 0, nil)
	one, two, three := g.members[0], g.members[1], g.members[2]
	putBack := one.copyDirectory()
	replace := func(m *member) *served {
		m.wipe()
		s := m.serve(true)
		s.awaitReplaced(m.id)
		eventually(t, "the successor votes", func() bool {
			members := s.current.Load().Status().Membership
			at, _ := members.Find(m.id)
			return !at.Learner && at.Instance == s.current.Load().Identity().Instance
		})
		return s
	}
	first := replace(one)
	replace(three)
	two.kill()
	require.NoError(t, first.end())
	putBack()
	refusals := strings.Count(three.logs.String(), "came back with another instance")
	one.serve(true)
	eventually(t, "node 3 dials it", func() bool {
		return strings.Count(three.logs.String(), "came back with another instance") > refusals
	})
	two.start()
	eventually(t, "it stops", func() bool { return strings.Contains(one.logs.String(), "cause=outdated") })
	require.NotContains(t, one.logs.String(), "keep-cluster")
}
