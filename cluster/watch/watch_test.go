package watch

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/lockstepdb/lockstep/kv"
)

func TestWhichWatchesNeedARead(t *testing.T) {
	own, foreign := Source{Node: 1, Instance: [16]byte{1}}, Source{Node: 1, Instance: [16]byte{2}}
	fixture := newHubFixture(t, Options{})
	fixture.apply(&kv.Command{Kind: kv.Put, Key: []byte("k")})
	m := fixture.m
	next := m.Revision() + 1
	needsRead := func(r Request, keepsUp bool) bool { return r.NeedsRead(m, keepsUp, []Source{own}, nil) }

	require.False(t, needsRead(Request{From: 1}, true))
	require.False(t, needsRead(Request{From: next, Resume: Resume{Source: own, Seen: next - 1}}, true))
	require.False(t, needsRead(Request{Local: true}, false))

	require.True(t, needsRead(Request{}, true), "from now")
	require.True(t, needsRead(Request{From: next + 1}, true), "the node may lag")
	require.True(t, needsRead(Request{From: 1}, false), "the node does not keep up")
	require.True(t, needsRead(Request{From: 1, Resume: Resume{Source: foreign}}, true), "another cluster's member")
	require.True(t, needsRead(Request{From: 1, Resume: Resume{Seen: next}}, true), "another cluster's revision")
	m.Release()
	require.True(t, needsRead(Request{From: 1}, true), "a snapshot is being installed")
	m, err := kv.New(kv.Options{})
	require.NoError(t, err)
	require.True(t, needsRead(Request{From: 1, Local: true}, true), "there is no history yet")
}
