package host

import (
	"context"
	"log/slog"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/stretchr/testify/require"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/certificate/certificatetest"
	"github.com/lockstepdb/lockstep/cluster/peering"
	"github.com/lockstepdb/lockstep/cluster/storage"
	"github.com/lockstepdb/lockstep/cluster/storage/vfs"
	"github.com/lockstepdb/lockstep/cluster/transport"
	"github.com/lockstepdb/lockstep/internal/testutil/closed"
)

// served is a member that runs in Serve.
type served struct {
	*member
	current atomic.Pointer[Host]
	cancel  context.CancelFunc
	done    chan struct{}
	err     error // of Serve, once done is closed
}

// replacementGroup starts a cluster whose last nodes, joiners of them, wait to be added. It has the
// key "k".
func replacementGroup(t *testing.T, nodes, joiners int, change func(*Config)) *group {
	g := newGroup(t, nodes, change).withJoiners(joiners)
	for _, m := range g.members {
		m.config.Raft.ElectionTicks, m.config.Storage.SegmentBytes = min(m.config.Raft.ElectionTicks, 20), 1<<20
	}
	g.start().leader().mustPut("k", "v")
	for _, m := range g.members[nodes-joiners:] {
		g.change(cluster.AddLearner, m.asMember())
	}
	for _, m := range g.members {
		eventually(t, "all have the key", func() bool { return m.host.Machine().Stats().Keys == 1 })
	}
	return g
}

func (g *group) change(kind cluster.ChangeKind, member cluster.Member) {
	g.t.Helper()
	eventually(g.t, "the membership changes", func() bool {
		ctx, cancel := context.WithTimeout(context.Background(), 5*time.Second)
		defer cancel()
		return g.leader().host.ChangeMember(ctx, cluster.MemberChange{Kind: kind, Member: member}) == nil
	})
}

func (m *member) serve(autoReplace bool) *served {
	ctx, cancel := context.WithCancel(context.Background())
	s := &served{member: m, cancel: cancel, done: make(chan struct{})}
	c := m.config
	d := Dependencies{Logger: slog.New(slog.NewTextHandler(m.logs, nil)), Registry: prometheus.NewRegistry()}
	c.AutoReplace, d.FS = autoReplace, m.deps.FS
	go func() {
		defer close(s.done)
		s.err = Serve(ctx, c, d, s.current.Store)
	}()
	m.t.Cleanup(func() {
		if s.end(); m.t.Failed() {
			m.t.Logf("node %d: %v", m.id, s.err)
		}
		s.current.Store(nil) // see newSerialGroup
	})
	return s
}

func (s *served) end() error {
	s.cancel()
	<-s.done
	return s.err
}

func (s *served) awaitError() error {
	s.t.Helper()
	eventually(s.t, "Serve returns", func() bool { return isClosed(s.done) })
	return s.err
}

func (s *served) awaitWaiting(text string) {
	s.t.Helper()
	eventually(s.t, "it waits: "+text, func() bool {
		h := s.current.Load()
		return h != nil && strings.Contains(h.waitReason(), text)
	})
}

// awaitReplaced waits until a successor with another id than old is ready and has the key. It
// returns that id.
func (s *served) awaitReplaced(old uint64) uint64 {
	s.t.Helper()
	eventually(s.t, "the successor is ready", func() bool {
		h := s.current.Load()
		return h != nil && h.Identity().Node != old && h.Status().Ready || isClosed(s.done)
	})
	require.False(s.t, isClosed(s.done), "Serve has returned")
	successor := &member{t: s.t, host: s.current.Load()}
	value, _ := successor.get("k")
	require.Equal(s.t, "v", value)
	successor.mustPut("k", "v")
	require.Equal(s.t, s.id, cluster.NodeNumber(successor.host.Identity().Node))
	return successor.host.Identity().Node
}

func (m *member) wipe() {
	m.kill()
	require.NoError(m.t, os.RemoveAll(m.dir))
}

// flipBit damages a file of the data directory. It returns the file's name and new contents.
func (m *member) flipBit(pattern string, offset int) (string, []byte) {
	m.kill()
	names, err := filepath.Glob(filepath.Join(m.dir, pattern))
	require.NoError(m.t, err)
	b, err := os.ReadFile(names[0])
	require.NoError(m.t, err)
	b[offset] ^= 2
	require.NoError(m.t, os.WriteFile(names[0], b, 0o600))
	return strings.TrimPrefix(names[0], m.dir), b
}

// copyDirectory stops the node, and returns a function that puts its present files back.
func (m *member) copyDirectory() (putBack func()) {
	m.kill()
	saved := m.t.TempDir()
	require.NoError(m.t, os.CopyFS(saved, os.DirFS(m.dir)))
	return func() {
		m.wipe()
		require.NoError(m.t, os.CopyFS(m.dir, os.DirFS(saved)))
	}
}

func TestANodeReplacesItselfTwiceWithTLS(t *testing.T) {
	g := replacementGroup(t, 3, 0, withTLS(certificatetest.New(t)))
	m := g.members[2]
	name, damaged := m.flipBit("log/*.seg", 8)
	s := m.serve(true)
	first := s.awaitReplaced(m.id)
	kept, err := os.ReadFile(filepath.Join(m.dir, "replaced/1", name))
	require.NoError(t, err)
	require.Equal(t, damaged, kept)

	require.NoError(t, os.Rename(m.dir, m.dir+".gone")) // under the running node
	s.awaitReplaced(first)
	g.members[0].kill()
	g.members[1].mustPut("needs", "the successor's vote")
	require.Contains(t, m.logs.String(), "asks to be replaced")
	require.NotRegexp(t, "asks to be replaced.*member replace", m.logs.String(), "no command is needed")
	require.NotContains(t, g.members[1].logs.String(), "peer=54", "the log has numbers, not ids")
}

func TestWithoutTheSettingANodeNeedsARequest(t *testing.T) {
	g := replacementGroup(t, 3, 0, func(c *Config) { c.PeerTransport = string(transport.Direct) })
	m := g.members[2]
	putBack := m.copyDirectory()
	m.flipBit("IDENTITY", 30)
	err := m.serve(false).awaitError()
	require.True(t, storage.IsDamage(err), "%v", err)
	require.ErrorContains(t, err, "`lockstep member replace 3`")
	require.NoDirExists(t, filepath.Join(m.dir, "replaced"))
	m.wipe()
	for range 2 {
		require.ErrorContains(t, m.serve(false).awaitError(), "`lockstep member replace 3`")
	}

	g.change(cluster.Replace, cluster.Member{ID: 3})
	s := m.serve(false)
	s.awaitReplaced(m.id)
	require.NoError(t, s.end())

	putBack()
	var refusal *peering.Refusal
	require.ErrorAs(t, m.serve(false).awaitError(), &refusal, "the old directory is expelled")
	require.NoDirExists(t, filepath.Join(m.dir, "replaced"))
}

func TestAnOutdatedDirectoryWaitsForARequest(t *testing.T) {
	g := replacementGroup(t, 3, 0, nil)
	m := g.follower()
	putBack := m.copyDirectory()
	// Only a leader that has seen the node acknowledge more can detect that the copy is outdated.
	var s *served
	eventually(t, "a leader notices the copy", func() bool {
		m.start()
		m.mustPut("later", "write")
		m.get("later")
		written, term := m.host.Machine().Applied(), uint64(0)
		eventually(t, "the leader has the acknowledgement", func() bool {
			status := g.leader().host.Status()
			term = status.Role.Term
			return !slices.ContainsFunc(status.Peers, func(p cluster.PeerStatus) bool { return p.Match < written })
		})
		putBack()
		s = m.serve(true)
		noticed := false
		eventually(t, "it waits, or another leader has repaired it", func() bool {
			h := s.current.Load()
			noticed = h != nil && h.waitReason() != ""
			return noticed || g.leader().host.Status().Role.Term != term && h != nil && h.Status().Ready
		})
		if !noticed {
			require.NoError(t, s.end())
		}
		return noticed
	})
	s.awaitWaiting("may hold the only copy")
	api, admin := m.config.HTTPAddress, m.config.AdminAddress
	for url, want := range map[string]int{
		api + "/livez": 200, api + "/readyz": 503, api + "/v1/kv/k": 503, admin + "/metrics": 200, admin + "/": 200,
	} {
		code, text := fetch(t, "GET", url, "")
		require.Equal(t, want, code, "%s: %s", url, text)
		require.True(t, url != api+"/readyz" || strings.Contains(text, "#a-contradiction"), text)
	}
	require.Equal(t, cluster.Refused, (&member{t: t, host: s.current.Load()}).put("a", "b").Outcome)
	var locked *vfs.LockedError
	_, err := storage.Open(vfs.OS(), m.dir, storage.Options{})
	require.ErrorAs(t, err, &locked)
	require.NoError(t, s.end(), "a stop while it waits is no error")

	s = m.serve(true)
	s.awaitWaiting("may hold the only copy")
	g.change(cluster.Replace, cluster.Member{ID: m.id})
	s.awaitReplaced(m.id)
	require.FileExists(t, filepath.Join(m.dir, "replaced/1/KEEP"))
}

func TestALearnerThatJoinedLaterStaysOneAndRemovalIsFinal(t *testing.T) {
	g := replacementGroup(t, 2, 1, nil)
	m := g.members[1]
	m.wipe()
	s := m.serve(true)
	s.awaitReplaced(m.id)
	eventually(t, "the successor is a learner", func() bool {
		members := g.leader().host.Status().Membership.Members
		return len(members) == 2 && members[1].Learner && members[1].Instance == s.current.Load().Identity().Instance
	})
	g.change(cluster.Remove, cluster.Member{ID: m.id})
	require.ErrorContains(t, s.awaitError(), "removed from the cluster")
	m.wipe()
	require.ErrorContains(t, m.serve(true).awaitError(), "removed from the cluster")
}

func TestALostMajorityWaitsAndIsRescuedFromTheSurvivor(t *testing.T) {
	g := replacementGroup(t, 3, 0, nil)
	survivor := g.members[0]
	g.members[1].wipe()
	g.members[2].flipBit("log/*.seg", 20)
	lost := []*served{g.members[1].serve(true), g.members[2].serve(true)}
	eventually(t, "the survivor says so", func() bool { return strings.Contains(survivor.logs.String(), "#a-lost-majority") })
	for _, s := range lost {
		s.awaitWaiting("is lost, too")
		require.NoError(t, s.end())
		require.NoDirExists(t, filepath.Join(s.dir, "replaced/1"))
	}

	backup, err := survivor.host.Backup(t.Context(), 0)
	require.NoError(t, err)
	content := slices.Clone(backup.Raw())
	for err == nil {
		_, err = backup.Next()
		content = append(content, backup.Raw()...)
	}
	require.NoError(t, backup.Close())
	file := filepath.Join(t.TempDir(), "rescue")
	require.NoError(t, os.WriteFile(file, content, 0o600))
	g.kill()
	var all []*served
	for _, m := range g.members {
		if m != g.members[1] { // its directory is marked as lost, and holds nothing else
			_, err = storage.SetAside(vfs.OS(), m.dir)
			require.NoError(t, err)
		}
		_, err = Restore(m.config, vfs.OS(), file, 0, func(string, int64, int64) {})
		require.NoError(t, err)
		all = append(all, m.serve(true))
	}
	all[0].awaitReplaced(0)
}

func TestFoundersDoNotStartEmptyWhileALaterMemberLives(t *testing.T) {
	g := replacementGroup(t, 2, 1, nil)
	founder := g.members[0]
	founder.wipe()
	// The later member dials once a second. On a busy machine that may take longer than a founder
	// listens, so the test waits for the refusal in a formation that can't finish.
	alone := founder.config.Peers
	founder.config.Peers = append(slices.Clone(alone), Peer{Node: 9, Peer: g.members[1].config.AdminAddress,
		HTTP: closed.Address(t), GRPC: closed.Address(t)})
	s := founder.serve(true)
	s.awaitWaiting("#a-lost-majority")
	require.NoError(t, s.end())

	founder.config.Peers = alone
	g.members[1].kill()
	var lost *LostDirectoryError
	require.ErrorAs(t, founder.serve(false).awaitError(), &lost)
}

func TestANodeStopsWhenItsDirectoryIsDeleted(t *testing.T) {
	g := replacementGroup(t, 1, 0, nil)
	require.NoError(t, os.Remove(filepath.Join(g.members[0].dir, "IDENTITY")))
	require.ErrorIs(t, g.members[0].awaitExit(), errDirectoryGone)
}

func TestStoppingAHostThatWaitsToBeReplacedEndsServe(t *testing.T) {
	g := replacementGroup(t, 2, 0, nil)
	g.members[1].wipe()
	s := g.members[1].serve(true)
	s.awaitWaiting("#a-lost-majority")
	h := s.current.Load()
	require.NoError(t, h.Stop(testContext(t)))
	eventually(t, "Serve returns or continues", func() bool { return isClosed(s.done) || s.current.Load() != h })
	require.True(t, s.current.Load() == h, "Serve has started another Host")
	require.NoError(t, s.err)
}
