package peering

import (
	"encoding/hex"
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/internal/crosscheck"
)

// recordedHello returns the Hello of node 2 for node 1 that testdata/hellos.txt holds, as this
// build sends it.
func recordedHello() Hello {
	h := Hello{
		Cluster: "c", Instance: cluster.Instance{2}, Address: "b:1", TargetInstance: cluster.Instance{1},
		Formed: true, Met: []Met{{2, cluster.Instance{2}}}, HTTP: "b:2", GRPC: "b:3", Etcd: "b:4",
		MemoryBytes: 1 << 30, TargetState: TargetMember, FoundedAt: 77,
		Report: &crosscheck.Report{Yours: crosscheck.Progress{Term: 5}},
	}
	h.Complete(2, 1)
	return h
}

// recordedPacket returns recordedHello as the encoder of a build has written it.
func recordedPacket(t *testing.T, build string) []byte {
	text, err := os.ReadFile("testdata/hellos.txt")
	require.NoError(t, err)
	_, line, found := strings.Cut(string(text), build+" ")
	require.True(t, found)
	payload, err := hex.DecodeString(strings.Fields(line)[0])
	require.NoError(t, err)
	return AppendFrame(nil, FrameHello, payload)
}

func TestABuildWithFramesOfVersion1IsRefusedWithTheWayToUpgrade(t *testing.T) {
	t.Parallel()
	for _, build := range []string{
		"dab7e6b0", "c84084d7", "b95e3ba5", "1d7094a3", "8bd554e9", "90b4dec0", "1fae8d90", "1a3e400c",
	} {
		n := newMember(t, nil, third)
		theirs, err := ReadHello(recordedPacket(t, build))
		require.NoError(t, err, build)
		answer, r := Accept(n, &theirs)
		require.EqualError(t, r, "node 2 is refused by node 1: its build is too old to run with that of node 1: "+
			upgradeAdvice, build)
		require.Equal(t, RefusedVersion, r.Code)
		require.Equal(t, r.Packet(), answer, "the old node logs the text too")
	}
}

// The acceptor checks first, so a node that knows only frames of version 1 writes this refusal.
func TestARefusalByAnOldBuildNamesTheWayToUpgradeAndStopsNoNode(t *testing.T) {
	t.Parallel()
	sent := Refusal{Code: RefusedVersion, Node: 1, By: 2,
		Text: "it uses version 2 of the peers' messages and node 2 uses version 1: run adjacent releases"}
	founder := newNode(t, 1)
	for _, n := range []node{founder, newMember(t, nil, third)} {
		own, _ := Greet(n, 2)
		_, err := Conclude(n, &own, sent.Packet())
		require.EqualError(t, err, sent.Error()+". If the build of node 2 is older than ba2f9cc3, "+upgradeAdvice)
		require.NoError(t, n.id.OnRefusal(AsRefusal(err), 1e6, true))
		require.False(t, n.Record(2, nil, err), "a founding node tries again")
	}
	founder.requireFormed(t, false)
	require.Contains(t, founder.Missing(), upgradeAdvice)
}

// 1a3e400c also knows frames of version 2, so it accepts a greeting, and the dialler must refuse.
func TestTheAnswerOf1a3e400cIsRefusedAndStopsNoNode(t *testing.T) {
	t.Parallel()
	founder := newNode(t, 1)
	for _, n := range []node{founder, newMember(t, nil, third)} {
		own, _ := Greet(n, 2)
		_, err := Conclude(n, &own, recordedPacket(t, "1a3e400c"))
		require.EqualError(t, err, "node 2 is refused by node 1: its build is too old to run with that of node 1: "+
			upgradeAdvice)
		require.NoError(t, n.id.OnRefusal(AsRefusal(err), 1e6, true))
		require.False(t, n.Record(2, nil, err), "a founding node tries again")
	}
	founder.requireFormed(t, false)
	require.Contains(t, founder.Missing(), upgradeAdvice)
}

func TestTheHelloOfBa2f9cc3IsThatOfThisBuild(t *testing.T) {
	t.Parallel()
	want, packet := recordedHello(), recordedPacket(t, "ba2f9cc3")
	require.Equal(t, packet, want.Packet())
	theirs, err := ReadHello(packet)
	require.NoError(t, err)
	require.Equal(t, packet, theirs.Packet())
	_, r := Accept(newMember(t, nil, third), &theirs)
	require.Nil(t, r)
}
