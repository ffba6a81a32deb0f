package config

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/lockstepdb/lockstep/cluster/host"
)

// A pod's number is the place of a node; a node that joined there has an id of its own, which the
// others know, too.
func TestNodesThatJoined(t *testing.T) {
	load := func(place, joined string) Effective {
		e, err := Load(nil, []string{
			"LOCKSTEP_NODE=" + place, "LOCKSTEP_PEERS=1=a:1,http=a:2; 2=b:1,http=b:2; 3=c:1",
			"LOCKSTEP_DATA_DIR=/data", "LOCKSTEP_JOINED=" + joined,
		})
		require.NoError(t, err)
		require.NoError(t, e.Validate())
		return e
	}
	for _, test := range []struct {
		place, joined string
		node          uint64
		join          bool
	}{
		{"1", "", 1, false},
		{"1", "2=102,4=4", 1, false},
		{"2", "2=102,4=4", 102, true},
		{"4", "2=102, 4=4", 4, true},
		{"4", "4=5,5=4", 5, true},
	} {
		c := load(test.place, test.joined).Config
		require.Equal(t, test.node, c.Node, test)
		require.Equal(t, test.join, c.Join, test)
		require.Equal(t, test.joined != "", c.OthersJoined, test)
	}
	require.Equal(t, host.Peer{Node: 102, Peer: "b:1", HTTP: "b:2"}, load("1", "2=102").Config.Peers[1])
	require.Equal(t, Origin{Environment, "LOCKSTEP_JOINED"}, load("2", "2=102").Origins["node"])

	for _, wrong := range []string{
		"2", "2=", "=2", "0=2", "2=0", "2=x", "2=102,2=103", "2=102,3=102", "2=102;4=4", "2=2e+06",
	} {
		_, err := Load(nil, []string{"LOCKSTEP_JOINED=" + wrong})
		require.ErrorContains(t, err, "LOCKSTEP_JOINED: ", wrong)
	}
}
