package server

import (
	"encoding/json"
	"fmt"
	"net/http"
	"strings"
	"testing"

	"github.com/lockstepdb/lockstep/kv"
	"github.com/lockstepdb/lockstep/kv/kvpb"
	"github.com/stretchr/testify/require"
)

// grantWithKeys grants a lease and attaches keys to it, which are padded to keyBytes.
func (n *fakeNode) grantWithKeys(id uint64, keys, keyBytes int) {
	n.answer(&Request{Kind: Write, Command: kv.Command{Kind: kv.GrantLease, Lease: id, TTLMillis: 10_000}})
	for i := range keys {
		key := fmt.Appendf(nil, "%-*s", keyBytes, fmt.Sprintf("%d/%02d", id, i))
		n.answer(&Request{Kind: Write, Command: kv.Command{Kind: kv.Put, Key: key, Lease: id}})
	}
}

func TestListLeasesWithDetails(t *testing.T) {
	g := start(t, nil)
	_, body := g.send("GET /leases?details=true", "", "-")
	require.JSONEq(t, `{"revision":0,"count":0,"leases":[],"details":[],"more":false}`, body)
	g.node.grantWithKeys(1, 1, 0)
	g.node.grantWithKeys(2, 0, 0)
	g.node.grantWithKeys(3, 25, 0)

	_, body = g.send("GET /leases?details=true&limit=2", "", "-")
	require.JSONEq(t, `{"revision":26,"count":3,"leases":["1","2"],"details":[
		{"revision":26,"lease":"1","ttl_millis":10000,"remaining_millis":10000,"key_count":1,"keys":[{"key":"1/00"}]},
		{"revision":26,"lease":"2","ttl_millis":10000,"remaining_millis":10000,"key_count":0,"keys":[]}],
		"more":true,"next":"/leases?after=2&details=true&limit=2"}`, body)
	_, body = g.send("GET /leases", "", "-")
	require.JSONEq(t, `{"revision":26,"count":3,"leases":["1","2","3"],"more":false}`, body)
	for _, query := range []string{"details=", "details=yes", "limit=0", "limit=-1", "after=x"} {
		r, body := g.send("GET /leases?"+query, "", "-")
		require.Equal(t, http.StatusBadRequest, r.StatusCode, "%s: %s", query, body)
	}

	page, err := kvpb.NewLeaseClient(g.dial()).List(background(t), &kvpb.ListLeasesRequest{After: 2, Details: true})
	require.NoError(t, err)
	require.False(t, page.More)
	require.Equal(t, []uint64{3}, page.Leases)
	require.EqualValues(t, 25, page.Details[0].KeyCount)
	require.Len(t, page.Details[0].Keys, 10)
}

func TestLongKeysShortenAPageOfLeases(t *testing.T) {
	g := start(t, nil)
	var want, got []string
	for id := range uint64(60) {
		g.node.grantWithKeys(id+1, 10, 1024)
		want = append(want, fmt.Sprint(id+1))
	}
	for next := "/leases?details=true"; next != ""; {
		_, body := g.send("GET "+next, "", "-")
		require.Less(t, len(body), 300<<10)
		var page struct {
			Details []struct{ Lease string }
			Next    string
		}
		require.NoError(t, json.NewDecoder(strings.NewReader(body)).Decode(&page))
		for _, one := range page.Details {
			got = append(got, one.Lease)
		}
		next = page.Next
	}
	require.Equal(t, want, got)
}

func TestDetailsOfLeasesNeedAccessToAllKeys(t *testing.T) {
	g := start(t, func(o *Options) { o.Access = newAccessList(t) })
	g.node.grantWithKeys(1, 1, 0)
	r, body := g.send("GET /leases?details=true", "Authorization: Bearer "+writerToken, "-")
	require.Equal(t, http.StatusForbidden, r.StatusCode, body)
	require.Regexp(t, `"caller":\{"name":"\w+","role":"write","prefixes":\["a/"`, body)
	_, body = g.send("GET /leases?details=true", "", "-")
	require.Contains(t, body, "Authorization: Bearer TOKEN")
	require.NotContains(t, body, `"caller":`)
	_, body = g.send("GET /leases?details=true", "Authorization: Bearer "+adminToken, "-")
	require.Contains(t, body, "1/00")
}
