package host

import (
	"bufio"
	"encoding/json"
	"fmt"
	"io"
	"iter"
	"net/http"
	"os"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/client"
	"github.com/lockstepdb/lockstep/cluster/watch"
)

// requireHistoryFromTheFirstWrite writes as early as the node allows, then pages and watches.
func (m *member) requireHistoryFromTheFirstWrite(t *testing.T) {
	eventually(t, "the first write is done", func() bool { return m.put("p/a", "1").Outcome == cluster.Done })
	m.mustPut("p/b", "1")
	var page struct{ Next string }
	_, body := m.request(t, "GET", "/keys?prefix=p/&limit=1", "")
	require.NoError(t, json.Unmarshal([]byte(body), &page))
	m.mustPut("other", "1")
	status, body := m.request(t, "GET", page.Next, "")
	require.Equal(t, 200, status, body)
	w := m.watch(watch.Request{Key: []byte("p/"), End: []byte("p0"), From: 1})
	defer w.Close()
	texts, _ := nextChanges(t, w, 1)
	require.Equal(t, "p/a=1", texts[0])
}

func TestANewClusterHasAHistoryFromItsFirstWrite(t *testing.T) {
	t.Parallel()
	for _, nodes := range []int{1, 3} {
		t.Run(fmt.Sprint("nodes=", nodes), func(t *testing.T) {
			newGroup(t, nodes, nil).start().members[0].requireHistoryFromTheFirstWrite(t)
		})
	}
	t.Run("the first leader dies at once", func(t *testing.T) {
		g := newGroup(t, 3, nil).start()
		var first *member
		eventually(t, "all have formed, and one leads", func() bool {
			for _, m := range g.members {
				if m.host.Status().Role.State == cluster.Leader {
					first = m
				}
			}
			return first != nil && g.formed()
		})
		first.kill()
		g.members[first.id%3].requireHistoryFromTheFirstWrite(t)
	})
	t.Run("a founder stays down after all have crashed", func(t *testing.T) {
		g := newGroup(t, 3, nil)
		tick := g.members[0].config.Raft.Tick
		for _, m := range g.members {
			m.config.Raft.Tick = Duration(time.Second) // no election before the crash
		}
		eventually(t, "all have formed", g.start().formed)
		g.kill()
		for _, m := range g.members[:2] {
			m.config.Raft.Tick = tick
			m.start()
		}
		g.members[0].requireHistoryFromTheFirstWrite(t)
	})
}

func (g *group) formed() bool {
	for _, m := range g.members {
		if len(m.host.Status().Membership.Members) == 0 {
			return false
		}
	}
	return true
}

// openWatch returns the response to GET /watch and its first line.
func (m *member) openWatch(t *testing.T, query, lastEvent string) (*http.Response, string) {
	var header []string
	if lastEvent != "" {
		header = []string{"Last-Event-ID", lastEvent}
	}
	r := send(t, "GET", m.config.HTTPAddress+"/watch?"+query, "", header...)
	defer r.Body.Close()
	line, err := bufio.NewReader(r.Body).ReadString('\n')
	require.NoError(t, err)
	return r, line
}

func TestAWatchReportsAClusterThatWasSetUpAnew(t *testing.T) {
	g := newGroup(t, 1, nil).start()
	m := g.leader()
	m.mustPut("k", "1")
	m.mustPut("k", "2")
	ctx := testContext(t)
	early, late := m.nativeClient().Watch(ctx, nil), m.nativeClient().Watch(ctx, nil)
	r, _ := m.openWatch(t, "", "")
	instance := "instance=" + r.Header.Get("Lockstep-Instance")
	r, _ = m.openWatch(t, instance, "2")
	require.Equal(t, 200, r.StatusCode)

	m.kill()
	require.NoError(t, os.RemoveAll(m.config.DataDir))
	m.start()
	g.leader().mustPut("k", "fresh")
	require.ErrorIs(t, errorOf(firstOf(early)), client.ErrOtherCluster)
	r, line := m.openWatch(t, "", "2")
	require.Equal(t, 409, r.StatusCode)
	require.Contains(t, line, "had reached revision 2, and the store is at revision 1")

	m.fill("passed", 5, 1)
	require.ErrorIs(t, errorOf(firstOf(late)), client.ErrOtherCluster)
	r, _ = m.openWatch(t, "revision=3&"+instance, "")
	require.Equal(t, 409, r.StatusCode)
}

func TestAWatchResumesOnAFollowerThatLags(t *testing.T) {
	g := newGroup(t, 3, nil).start()
	lead, follower := g.leader(), g.follower()
	follower.kill()
	lead.fill("k", 50, 1)
	r, _ := lead.openWatch(t, "", "")
	follower.start()
	eventually(t, "the follower serves the watch", func() bool {
		r, line := follower.openWatch(t, "instance="+r.Header.Get("Lockstep-Instance"),
			r.Header.Get("Lockstep-Revision"))
		require.NotEqual(t, 409, r.StatusCode, line)
		return r.StatusCode == 200
	})
}

func TestARestoredClusterIsNotAnotherCluster(t *testing.T) {
	m := newGroup(t, 1, nil).start().leader()
	m.mustPut("k", "1")
	r, _ := m.openWatch(t, "", "")
	restored := newGroup(t, 1, nil)
	_, err := restored.members[0].restore(m.save())
	require.NoError(t, err)
	_, line := restored.start().leader().openWatch(t, "instance="+r.Header.Get("Lockstep-Instance"), "1")
	require.Contains(t, line, "COMPACTED")
}

func TestAWatchOfAFutureRevisionReportsTheStoresRevision(t *testing.T) {
	m := newGroup(t, 1, nil).start().leader()
	m.mustPut("k", "1")
	for _, lastEvent := range []string{"", "1"} {
		_, line := m.openWatch(t, "revision=4", lastEvent)
		require.Equal(t, `{"revision":1,"changes":[]}`+"\n", line)
	}
	ctx := testContext(t)
	changes := m.nativeClient().Watch(ctx, nil, client.Since(4))
	m.kill() // the client resumes while its revision is still in the future
	m.start()
	eventually(t, "revision 4 exists", func() bool { return m.put("k", "v").Result.Revision >= 4 })
	change, err := firstOf(changes)
	require.NoError(t, err)
	require.EqualValues(t, 4, change.ModRevision)
}

// firstOf returns the first element of a watch, or io.EOF if it ends without one.
func firstOf[T any](watch iter.Seq2[T, error]) (first T, err error) {
	for first, err := range watch {
		return first, err
	}
	return first, io.EOF
}
