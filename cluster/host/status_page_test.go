package host

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestTheStatusPageTellsOfElections(t *testing.T) {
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
