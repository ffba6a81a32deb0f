package e2e

import (
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/lockstepdb/lockstep/test/stored"
)

// The tests of old_files_test.go cover the switch to format 4 after a full stop and a restore.

// health is a part of a node's response to /healthz.
type health struct {
	Leader int `json:"leader"`
	Format int `json:"data_version"`
}

// fetch returns the body of a node's response, or "" if there is none.
func (m *mixed) fetch(id int, path string) string {
	r, err := http.Get(m.url(id, path))
	if err != nil {
		return ""
	}
	defer r.Body.Close()
	body, _ := io.ReadAll(r.Body)
	return string(body)
}

// health returns the zero value if the node does not respond.
func (m *mixed) health(id int) (h health) {
	_ = json.Unmarshal([]byte(m.fetch(id, "/healthz")), &h)
	return h
}

// awaitLeader waits until a node says that it leads.
func (m *mixed) awaitLeader() (leader int) {
	m.t.Helper()
	eventually(m.t, "a node leads", func() bool {
		for leader = 1; leader <= 3; leader++ {
			if m.health(leader).Leader == leader {
				return true
			}
		}
		return false
	})
	return leader
}

// requireStoredState compares the answers that a test's own writes don't change.
func (m *mixed) requireStoredState(archive string) {
	m.t.Helper()
	want, got := stored.Recorded(m.t, archive, "etcd-raft").Switched(), m.ask()
	maps.DeleteFunc(want, func(question, _ string) bool {
		return question == "revision" || question == "sessions" || question == "next session"
	})
	maps.DeleteFunc(got, func(question, _ string) bool { return want[question] == "" })
	require.Equal(m.t, want, got)
	for id := 1; id <= 3; id++ {
		require.NotContains(m.t, m.log(id), "ERROR", "node %d", id)
	}
}

// The newest release switches a cluster of an old format. The cluster is then upgraded and taken
// back under load, and keeps its state.
func TestARollingUpgradeAfterTheSwitch(t *testing.T) {
	t.Parallel()
	old := buildRelease(t, newestRelease)
	for _, format := range oldFormats {
		t.Run(fmt.Sprint(format), func(t *testing.T) {
			t.Parallel()
			m := newStored(t, archiveOfFormat(format), "etcd-raft")
			m.runAll(old)
			l := startLoad(t, m.grpc(1), m.grpc(2), m.grpc(3))
			l.goesOn(t)
			leader := m.awaitLeader()
			require.Equal(t, 4, m.health(leader).Format)

			for _, build := range []string{binary, old} {
				for _, id := range []int{leader%3 + 1, (leader+1)%3 + 1, leader} {
					m.replace(id, build)
					require.Equal(t, 4, m.health(id).Format, "node %d is ready", id)
					l.goesOn(t)
				}
			}
			l.check(t)
			m.requireStoredState(archiveOfFormat(format))
		})
	}
}

// Two nodes of one build switch the format while the third node is down. That node then starts with
// the other build, on its directory of the old format, and must reach the same state.
func TestANodeFollowsTheSwitchOfTheOtherBuild(t *testing.T) {
	t.Parallel()
	old := buildRelease(t, newestRelease)
	for name, b := range map[string]struct{ majority, late string }{
		"old leader": {old, binary}, "new leader": {binary, old},
	} {
		for _, format := range oldFormats {
			t.Run(fmt.Sprintf("%s, format %d", name, format), func(t *testing.T) {
				t.Parallel()
				archive := archiveOfFormat(format)
				m := newStored(t, archive, "etcd-raft")
				m.run(1, b.majority)
				m.run(2, b.majority)
				m.awaitReady(1)
				require.Equal(t, 4, m.health(1).Format)
				m.put(1, "key-meanwhile", "1")

				m.run(3, b.late)
				m.requireStoredState(archive)
				m.has("key-meanwhile", "1", 1, 2, 3)
			})
		}
	}
}
