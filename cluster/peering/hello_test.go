package peering

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/internal/crosscheck"
)

func TestAnotherVersionIsRefused(t *testing.T) {
	own := Hello{Version: ProtocolVersion, Cluster: "c", Node: 2}
	theirs, err := decodeHello(appendHello(nil, &Hello{Version: 9, Cluster: "c", Node: 1, Target: 2}))
	require.NoError(t, err)
	r := checkHello(&own, &theirs)
	require.Equal(t, RefusedVersion, r.Code)
	require.Contains(t, r.Text, "version 9")
}

func TestReleasesWithoutACommonVersionRefuseEachOther(t *testing.T) {
	own := Hello{
		Version: ProtocolVersion, Frames: Versions{2, 3}, Commands: Versions{2, 3}, Cluster: "c", Node: 2, Target: 1,
	}
	for _, c := range []struct {
		name             string
		frames, commands Versions
		text             string // of the refusal; empty: none
	}{
		{"the same", own.Frames, own.Commands, ""},
		{"one release apart", Versions{3, 4}, Versions{3, 4}, ""},
		{"an older one", Versions{2, 2}, Versions{1, 2}, ""},
		{"frames", Versions{4, 5}, own.Commands,
			"uses versions 4 to 5 of the peers' messages and node 2 uses versions 2 to 3"},
		{"newer commands", own.Frames, Versions{4, 4},
			"applies version 4 of the log's commands and node 2 applies versions 2 to 3"},
		{"older commands", own.Frames, Versions{1, 1}, "applies version 1 of the log's commands"},
	} {
		theirs := Hello{
			Version: ProtocolVersion, Frames: c.frames, Commands: c.commands, Cluster: "c", Node: 1, Target: 2,
		}
		r := checkHello(&own, &theirs)
		if c.text == "" {
			require.Nil(t, r, c.name)
			continue
		}
		require.Equal(t, RefusedVersion, r.Code, c.name)
		require.Contains(t, r.Text, c.text)
		require.NotNil(t, checkHello(&theirs, &own), "%s: both sides see it", c.name)
	}
}

func TestANodeWithThisNodesIDIsRefused(t *testing.T) {
	h := Hello{Version: ProtocolVersion, Frames: frameVersions, Cluster: "c", Node: 2, Target: 2}
	require.Equal(t, RefusedTarget, checkHello(&h, &h).Code)
}

func FuzzHello(f *testing.F) {
	f.Add(appendHello(nil, &Hello{
		Version: ProtocolVersion, Frames: frameVersions, Cluster: "c", Node: 1, Instance: cluster.Instance{1},
		Address: "h:1", Target: 2, Formed: true, Founding: 8, Met: []Met{{1, cluster.Instance{1}}},
	}))
	f.Add([]byte{})
	f.Fuzz(func(t *testing.T, b []byte) {
		h, err := decodeHello(b)
		if err != nil || h.Version != ProtocolVersion {
			return
		}
		again, err := decodeHello(appendHello(nil, &h))
		require.NoError(t, err)
		require.Equal(t, h, again)
	})
}

// A node has no record before it runs, such as during the founding.
func TestAHelloNeedsNoRecord(t *testing.T) {
	var h Hello
	h.Attach(nil, 2)
	require.Zero(t, h.Report)
}

func TestATruncatedHelloIsAProtocolError(t *testing.T) {
	encoded := appendHello(nil, &Hello{Version: ProtocolVersion, Frames: frameVersions, Cluster: "c", Node: 1})
	for size := range len(encoded) {
		_, err := decodeHello(encoded[:size])
		require.ErrorAs(t, err, new(*ProtocolError), "%d bytes", size)
	}
}

func TestAReportSaysWhetherItsSenderKnowsTheDirectory(t *testing.T) {
	for instance, known := range map[cluster.Instance]bool{{}: false, {1}: true} {
		h := Hello{Node: 1, Target: 2, TargetInstance: instance, Report: &crosscheck.Report{}}
		events := h.MemberEvents()
		require.Equal(t, known, events[len(events)-1].Report.KnowsRecipient)
	}
}
