package server

import (
	"io"
	"testing"
	"time"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/watch"
	"github.com/lockstepdb/lockstep/kv"
	"github.com/stretchr/testify/require"
)

const acceptEvents = "Accept: text/event-stream"

// refusedWatch returns the response to a watch that the node refuses with the error.
func (g *testServer) refusedWatch(refusal error, headers ...string) (status int, body string) {
	g.node.set(func(*cluster.Status) { g.node.watch = refusal })
	r, lines := g.get(background(g.t), "/watch?prefix=a", headers...)
	text, err := io.ReadAll(lines)
	require.NoError(g.t, err)
	return r.StatusCode, string(text)
}

func TestAnEventSourceRetriesAfterATemporaryFailure(t *testing.T) {
	g := start(t, nil)
	for reason, refusal := range map[string]error{
		"NO_LEADER":     &cluster.Rejection{Outcome: cluster.Refused, Reason: cluster.ReasonNoLeader},
		"OVERLOADED":    &cluster.Rejection{Outcome: cluster.Refused, Reason: cluster.ReasonOverloaded},
		"STOPPING":      &watch.StoppedError{},
		"WATCHERS_FULL": watch.ErrFull,
	} {
		status, body := g.refusedWatch(refusal, acceptEvents, "Last-Event-ID: 7")
		require.Equal(t, 200, status, reason)
		require.Regexp(t, `^id: 7\nevent: end\ndata: \{"error":.*"`+reason+`".*\}\nretry: 1000\n\n$`, body)
		status, _ = g.refusedWatch(refusal)
		require.Contains(t, []int{429, 503}, status, "other clients get a status")
	}
}

func TestAnEventSourceLearnsWhyItCannotResume(t *testing.T) {
	g := start(t, nil)
	for _, c := range []struct {
		refusal error
		id      string
		status  int
	}{{&kv.CompactedError{Oldest: 9}, "compacted", 410}, {watch.ErrOtherCluster, "other-cluster", 409}} {
		status, body := g.refusedWatch(c.refusal, acceptEvents, "Last-Event-ID: 7")
		require.Equal(t, 200, status)
		require.Regexp(t, `^event: end\ndata: .*#`+c.id+`.*\nid: `+c.id+`\n`, body)
		status, _ = g.refusedWatch(nil, acceptEvents, "Last-Event-ID: "+c.id)
		require.Equal(t, c.status, status, "the next request stops the browser")
		status, _ = g.refusedWatch(c.refusal)
		require.Equal(t, c.status, status)
	}
	status, _ := g.refusedWatch(nil, acceptEvents, "Last-Event-ID: x")
	require.Equal(t, 400, status)
}

func TestAQuietWatchRepeatsItsProgress(t *testing.T) {
	g := start(t, nil)
	g.Watches.SilenceMax = time.Millisecond
	_, silent := g.get(background(t), "/watch?prefix=a&progress=false")
	_, lines := g.get(background(t), "/watch?prefix=a")
	for range 5 {
		line, err := lines.ReadString('\n')
		require.NoError(t, err)
		require.Equal(t, `{"revision":0,"changes":[]}`+"\n", line)
	}
	g.put("a", "v")
	for _, want := range []string{`"changes":[]`, `"key":"a"`} {
		line, err := silent.ReadString('\n')
		require.NoError(t, err)
		require.Contains(t, line, want)
	}
}

// Without an id, a browser that reconnects before the first change would miss those in between.
func TestProgressSetsTheLastEventID(t *testing.T) {
	g := start(t, nil)
	g.put("b", "v")
	_, events := g.get(background(t), "/watch?prefix=a", acceptEvents)
	for _, want := range []string{"id: 1\n", "\n"} {
		line, err := events.ReadString('\n')
		require.NoError(t, err)
		require.Equal(t, want, line)
	}
}
