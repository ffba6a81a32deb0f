package host

import (
	"io"
	"net/http"
	"runtime"
	"slices"
	"strings"
	"sync"
	"testing"
	"weak"

	"github.com/stretchr/testify/require"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/storage/vfs"
)

// watchedFS calls a function before snapshot files are created and opened.
type watchedFS struct {
	vfs.FS
	created, opened func()
}

func (w watchedFS) Create(name string) (vfs.File, error) {
	if strings.Contains(name, ".snap") {
		w.created()
	}
	return w.FS.Create(name)
}

func (w watchedFS) Open(name string) (vfs.File, error) {
	if strings.HasSuffix(name, ".snap") {
		w.opened()
	}
	return w.FS.Open(name)
}

// A node near the data limit has no memory for two states. When it begins to build the one of a
// received snapshot, the old one is garbage, and a read is refused instead of being answered from
// what is there so far.
func TestTheOldStateIsReleasedBeforeTheNewOneIsBuilt(t *testing.T) {
	g := newGroup(t, 3, func(c *Config) { c.Raft.TailBytes, c.Raft.TailEntries = 64<<10, 10 }).start()
	late := g.follower()
	g.leader().mustPut("old", strings.Repeat("v", 1000))
	late.get("old")
	// with its append the follower's log says that the one before is committed
	g.leader().mustPut("k000000", "first")
	late.get("k000000")
	// A follower may apply a committed entry before its own append is durable.
	written := late.host.Machine().Applied()
	eventually(t, "the followers have acknowledged the append", func() bool {
		peers := g.leader().host.Status().Peers
		lags := func(p cluster.PeerStatus) bool { return p.Match < written }
		return len(peers) > 0 && !slices.ContainsFunc(peers, lags)
	})
	late.kill()
	g.leader().fill("k", 1000, 1000)

	var old weak.Pointer[byte]
	var received, installed sync.Once
	var released, collected bool
	var status int
	var problem []byte
	url := late.config.HTTPAddress + "/v1/old?consistency=stale"
	late.deps.FS = watchedFS{
		FS: vfs.OS(),
		created: func() {
			received.Do(func() {
				item, _, found := late.host.Machine().Get([]byte("old"))
				if found {
					old = weak.Make(&item.Value[0])
				}
			})
		},
		opened: func() {
			if old == (weak.Pointer[byte]{}) {
				return // it recovers
			}
			installed.Do(func() {
				released = late.host.Machine().Released()
				runtime.GC()
				collected = old.Value() == nil
				if r, err := httpClient.Get("http://" + url); err == nil {
					status = r.StatusCode
					problem, _ = io.ReadAll(r.Body)
					r.Body.Close()
				}
			})
		},
	}
	late.start()
	eventually(t, "it has everything", func() bool { return late.host.Machine().Stats().Keys == 1001 })
	require.NotEqual(t, weak.Pointer[byte]{}, old, "no snapshot arrived while the old state was served")
	require.True(t, released, "the old state still serves")
	require.True(t, collected, "the old state is still in memory")
	require.Equal(t, http.StatusServiceUnavailable, status, "%s", problem)
	require.Contains(t, string(problem), "installing a snapshot")
	late.awaitReady()
	require.Equal(t, http.StatusOK, statusOf(t, "GET", url, ""))
}
