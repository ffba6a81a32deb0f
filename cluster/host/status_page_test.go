package host

import (
	"io"
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"
)

// statusPage is what a browser gets from the admin address.
func (m *member) statusPage() string {
	q, err := http.NewRequest("GET", "http://"+m.config.AdminAddress+"/", nil)
	require.NoError(m.t, err)
	q.Header.Set("Accept", "text/html")
	q.Close = true
	r, err := http.DefaultClient.Do(q)
	require.NoError(m.t, err)
	defer r.Body.Close()
	text, err := io.ReadAll(r.Body)
	require.NoError(m.t, err)
	return string(text)
}

func TestTheStatusPageTellsOfElections(t *testing.T) {
	noLeaks(t)
	g := newGroup(t, 3, func(c *Config) {
		for i := range c.Peers {
			c.Peers[i].Admin = "kept-in-view.example:1"
		}
	}).start()
	first := g.leader()
	require.Contains(t, first.statusPage(), `<a href="http://kept-in-view.example:1/">`)
	first.kill()
	page := g.leader().statusPage()
	require.Regexp(t, `election took" class="num">[0-9.]+m?s<`, page, "the survivors voted")
	require.NotContains(t, page, "no leader since it started")
}
