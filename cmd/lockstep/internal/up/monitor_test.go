package up

import (
	"bytes"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// monitorFixture drives a monitor of three nodes with a fake clock.
type monitorFixture struct {
	t   *testing.T
	w   *monitor
	now time.Time
	got []string
}

func newMonitorFixture(t *testing.T) *monitorFixture {
	p, err := newPlan(newManifest(overrides{}), "/data")
	require.NoError(t, err)
	now := time.Date(2026, 1, 1, 12, 0, 0, 0, time.UTC)
	return &monitorFixture{t: t, w: newMonitor(p, now), now: now}
}

func (s *monitorFixture) recordEvents(events ...event) {
	for _, e := range events {
		s.got = append(s.got, e.describe())
	}
}

func (s *monitorFixture) reportStatus(id uint64, ready bool, leader, term uint64) {
	s.recordEvents(s.w.recordObservation(id, observation{ready: ready, leader: leader, term: term}, s.now)...)
}

func (s *monitorFixture) reportNoResponse(id uint64) {
	s.recordEvents(s.w.recordObservation(id, observation{err: errors.New("refused")}, s.now)...)
}

func (s *monitorFixture) expect(sentences ...string) {
	s.t.Helper()
	require.Equal(s.t, sentences, s.got)
	s.got = nil
}

func (s *monitorFixture) up() {
	for id := uint64(1); id <= 3; id++ {
		s.reportStatus(id, true, 2, 3)
	}
	s.expect("node 2 leads (term 3)")
}

func TestServingIsTheLeadersOwnWord(t *testing.T) {
	s := newMonitorFixture(t)
	require.Zero(t, s.w.readyLeader())
	require.Len(t, s.w.unreadyNodes(), 3)
	s.reportStatus(1, true, 2, 3)
	require.Zero(t, s.w.readyLeader(), "only node 1 says so")
	s.reportStatus(2, false, 2, 3)
	require.Zero(t, s.w.readyLeader(), "the leader is not ready")
	s.reportStatus(2, true, 2, 3)
	require.EqualValues(t, 2, s.w.readyLeader())
	require.Equal(t, []string{"node 3 (it does not answer)"}, s.w.unreadyNodes())
}

func TestALeaderIsKilledAndComesBack(t *testing.T) {
	s := newMonitorFixture(t)
	s.up()
	s.recordEvents(s.w.recordExit(2, 11, "killed by signal 9 (killed)", s.now))
	s.reportStatus(2, true, 2, 3) // an answer that was on its way
	require.Zero(t, s.w.readyLeader())
	s.now = s.now.Add(time.Second)
	s.reportStatus(1, true, 3, 4)
	s.reportStatus(3, true, 3, 4)
	s.expect("node 2 down (pid 11): killed by signal 9 (killed)", "node 3 leads (term 4)")
	s.now = s.now.Add(time.Second)
	s.recordEvents(s.w.recordStart(2, 12, s.now))
	s.reportNoResponse(2)
	s.now = s.now.Add(time.Second)
	s.reportStatus(2, true, 3, 4)
	s.expect("node 2 started again (pid 12)", "node 2 back after 3s")
}

func TestAnOldTermIsNoNews(t *testing.T) {
	s := newMonitorFixture(t)
	s.up()
	s.reportStatus(1, true, 1, 2)
	s.reportStatus(3, false, 0, 9)
	s.expect()
}

func TestAShortHiccupIsNoEvent(t *testing.T) {
	s := newMonitorFixture(t)
	s.up()
	s.reportNoResponse(3)
	s.now = s.now.Add(unreadyThreshold / 2)
	s.reportStatus(3, true, 2, 3)
	s.expect()
}

func TestANodeThatStaysUnready(t *testing.T) {
	s := newMonitorFixture(t)
	s.up()
	s.reportNoResponse(3)
	s.now = s.now.Add(unreadyThreshold)
	s.reportStatus(1, true, 2, 3)
	s.reportNoResponse(3)
	s.reportNoResponse(3)
	s.now = s.now.Add(time.Second)
	s.reportStatus(3, true, 2, 3)
	s.expect("node 3 not ready: it does not answer", "node 3 ready again after 4s")
}

func TestNoLeaderIsToldOnce(t *testing.T) {
	s := newMonitorFixture(t)
	s.up()
	s.recordEvents(s.w.recordExit(1, 10, "x", s.now), s.w.recordExit(2, 11, "x", s.now))
	s.got = nil
	for range 3 {
		s.now = s.now.Add(leaderlessThreshold)
		s.reportStatus(3, true, 0, 3)
	}
	s.expect("no leader: 1 of 3 nodes run, 2 are needed")
	s.reportStatus(3, true, 3, 5)
	s.expect("node 3 leads (term 5)")
}

func TestReportForPeople(t *testing.T) {
	p, err := newPlan(newManifest(overrides{}), "/data")
	require.NoError(t, err)
	p.Nodes[0].PID, p.Nodes[0].Role = 4710, "follower"
	p.Nodes[1].PID, p.Nodes[1].Role = 4711, "leader"
	p.Nodes[2].Role = "down"
	var out bytes.Buffer
	r := &textReporter{out: &out, restart: true, command: "bin/lockstep"}
	r.printWaiting([]string{"node 1 (x)"})
	r.printWaiting([]string{"node 1 (x)"})
	r.printReady(p, 2)
	r.printEvent(event{Time: time.Date(2026, 1, 1, 12, 0, 0, 0, time.UTC), Kind: eventStopped})
	text := out.String()
	require.Contains(t, text, "waiting for node 1 (x) ..\n")
	require.Regexp(t, `(?m)^2 +leader +4711 +http://127.0.0.1:8082 `, text)
	require.Regexp(t, `(?m)^3 +down +- `, text)
	require.Contains(t, text, "kill -9 4711\n")
	require.Equal(t, 1, strings.Count(text, "kill -9 "))
	require.Contains(t, text, "Key browser   http://127.0.0.1:8081/ui/\nStatus page   http://127.0.0.1:16901/\n")
	require.Regexp(t, `(?m)^NODE +ROLE +PID +HTTP +GRPC +PEER +ADMIN +LOG +ETCD$`, text)
	require.NotContains(t, text, "http://127.0.0.1:8083/v1/", "nothing answers there")
	require.Contains(t, text, "  bin/lockstep kv get greeting\n")
	require.True(t, strings.HasSuffix(text, "12:00:00  stopped; the data stays\n"))

	out.Reset()
	r.terminal = true
	r.printReady(p.withEtcd(defaultEtcdPort), 2)
	for line := range strings.Lines(out.String()) {
		require.LessOrEqual(t, len(line), 80, line)
	}
}

func TestTheSuggestedReadAvoidsTheLeader(t *testing.T) {
	p, err := newPlan(newManifest(overrides{}), "/data")
	require.NoError(t, err)
	for i := range p.Nodes {
		p.Nodes[i].PID = 100 + i
	}
	for leader, port := range map[uint64]string{1: "8082", 2: "8081", 3: "8081"} {
		require.Contains(t, (&textReporter{}).formatExamples(p, leader), "curl -i http://127.0.0.1:"+port+"/")
	}
}

func TestOnlyATerminalGetsRelativePaths(t *testing.T) {
	wd, err := os.Getwd()
	require.NoError(t, err)
	p, err := newPlan(newManifest(overrides{Nodes: 1}), filepath.Join(wd, "data"))
	require.NoError(t, err)
	p.Nodes[0].PID, p.Nodes[0].Role = 5, "leader"
	for terminal, dir := range map[bool]string{true: "./data", false: p.Dir} {
		var out bytes.Buffer
		(&textReporter{out: &out, terminal: terminal}).printReady(p, 1)
		require.Contains(t, out.String(), "1 node, data in "+dir+"\n")
		require.Contains(t, out.String(), dir+"/prometheus/run")
	}
}

func TestReportForPrograms(t *testing.T) {
	p, err := newPlan(newManifest(overrides{Nodes: 1}), "/data")
	require.NoError(t, err)
	p.Nodes[0].PID, p.Nodes[0].Role = 5, "leader"
	var out bytes.Buffer
	r := &jsonReporter{out: &out}
	r.printEvent(event{Kind: eventLeader, Node: 1, Term: 2})
	r.printReady(p, 1)
	lines := strings.Split(out.String(), "\n")
	require.Equal(t,
		`{"nodes":[{"id":1,"pid":5,"role":"leader","http":"127.0.0.1:8081","grpc":"127.0.0.1:9081","peer":"127.0.0.1:16801","admin":"127.0.0.1:16901","dir":"/data/node-1"}],"engine":"etcd-raft","leader":1}`, lines[0])
	require.Contains(t, lines[1], `"event":"leader"`)
}
