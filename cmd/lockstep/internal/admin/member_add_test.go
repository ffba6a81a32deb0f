package admin

import (
	"testing"
	"time"

	"github.com/lockstepdb/lockstep/kv/kvpb"
	"github.com/stretchr/testify/require"
)

func TestFindJoiner(t *testing.T) {
	heard := func(node uint64, instance byte, peer string, silentMillis uint64) memberView {
		return memberView{MembersResponse: &kvpb.MembersResponse{Joining: []*kvpb.JoiningNode{{
			Member:       &kvpb.Member{Node: node, Instance: instanceOf(instance), PeerAddress: peer},
			SilentMillis: silentMillis,
		}}}}
	}
	running := heard(4, 1, "a:1", 100)
	for name, c := range map[string]struct {
		views        []memberView
		found, twice bool
	}{
		"another node":                {views: []memberView{heard(5, 1, "a:1", 100)}},
		"not since the command began": {views: []memberView{heard(4, 1, "a:1", 1500)}},
		"heard by two members":        {views: []memberView{heard(4, 1, "a:1", 1500), running}, found: true},
		"another may have stopped":    {views: []memberView{heard(4, 2, "a:1", 1500), running}},
		"another has stopped":         {views: []memberView{heard(4, 2, "a:1", 5000), running}, found: true},
		"two directories":             {views: []memberView{heard(4, 2, "b:1", 900), running}, twice: true},
		"a copied directory":          {views: []memberView{heard(4, 1, "b:1", 900), running}, twice: true},
	} {
		m, err := findJoiner(c.views, 4, time.Second)
		if c.twice {
			require.ErrorContains(t, err, "two processes claim to be node 4", name)
			continue
		}
		require.NoError(t, err, name)
		require.Equal(t, c.found, m != nil, name)
		require.True(t, m == nil || m == running.Joining[0].Member, name)
	}
}

func TestCompleteJoiner(t *testing.T) {
	at := func(node uint64, a [3]string) *kvpb.Member {
		return &kvpb.Member{Node: node, PeerAddress: a[0], HttpAddress: a[1], GrpcAddress: a[2]}
	}
	members := []*kvpb.Member{at(1, [3]string{"a:1", "a:2", "a:3"}), at(2, [3]string{"b:1", "b:2", "b:4"})}
	for _, c := range []struct {
		presented, given, want [3]string
		err                    string
	}{
		{presented: [3]string{"d:1", "d:2", "d:3"}, want: [3]string{"d:1", "d:2", "d:3"}},
		{presented: [3]string{"d:1", "d:2", "d:3"}, given: [3]string{2: "e:9"}, want: [3]string{"d:1", "d:2", "e:9"}},
		{presented: [3]string{2: "0.0.0.0:7"}, given: [3]string{"d:1"}, want: [3]string{"d:1", "d:2", "d:7"}},
		{given: [3]string{"d:1"}, err: "no grpc address"},
		{err: "no peer address"},
		{presented: [3]string{"0.0.0.0:1", "d:2", "d:3"}, err: `the peer address "0.0.0.0:1"`},
		{presented: [3]string{"d:1", "[::]:2", "d:3"}, err: `the http address "[::]:2"`},
		{presented: [3]string{"d:1", "d:2", "127.0.0.1:3"}, err: `the grpc address "127.0.0.1:3"`},
		{presented: [3]string{"b:1", "b:2", "b:4"}, err: "lockstep member replace 2"},
	} {
		m, err := completeJoiner(at(4, c.presented), at(0, c.given), members)
		if c.err != "" {
			require.ErrorContains(t, err, c.err)
			continue
		}
		require.NoError(t, err)
		require.Equal(t, c.want, [3]string{m.PeerAddress, m.HttpAddress, m.GrpcAddress})
	}
}
