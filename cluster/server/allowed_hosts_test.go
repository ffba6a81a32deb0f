package server

import (
	"fmt"
	"net/http"
	"strings"
	"testing"

	"github.com/lockstepdb/lockstep/cluster"
	_ "github.com/lockstepdb/lockstep/internal/testutil/assertions"
	"github.com/stretchr/testify/require"
)

// A page whose host name leads to a node sends that name as Host and as Origin.
func TestOnlyAllowedHostsAreAnswered(t *testing.T) {
	own, etcd := startWithEtcd(t, func(o *Options) {
		o.AllowedHosts, o.AdminNames = []string{"DB.example.", "proxy.example:443"}, []string{"own.example"}
	})
	public, admin := own.http, strings.TrimPrefix(own.adminURL, "http://")
	ask := func(address, line, host, body string) (int, string) {
		r, text := rawTo(t, address, fmt.Sprintf(
			"%s HTTP/1.1\r\nHost: %s\r\nOrigin: http://%[2]s\r\nContent-Length: %d\r\n\r\n%s",
			line, host, len(body), body))
		return r.StatusCode, text
	}
	own.node.set(func(s *cluster.Status) {
		s.Membership.Members = []cluster.Member{{ID: 1, HTTP: "advertised.example:8081"}}
	})
	for _, q := range []struct{ address, line, body string }{
		{public, "PUT /v1/k", "v"}, {public, "GET /v1/k", ""}, {public, "GET /ui/", ""}, {public, "GET /livez", ""},
		{etcd.grpcAddr, "POST /v3/kv/put", `{"key":"aw=="}`}, {etcd.grpcAddr, "GET /version", ""},
		{etcd.grpcAddr, "GET /metrics", ""}, {admin, "GET /raft", ""},
	} {
		for _, host := range []string{
			"127.0.0.1:1", "10.1.2.3", "[::1]", "[::1]:1", "LOCALHOST:1", "localhost.", "a.localhost",
			"db.example", "Db.Example.:2379", "proxy.example", "own.example", "advertised.example",
		} {
			status, text := ask(q.address, q.line, host, q.body)
			require.Less(t, status, 300, "%s at %s: %s", q.line, host, text)
		}
		for _, host := range []string{
			"site.example", "site.example.:1", "localhost.site.example", "127.0.0.1.site.example", "a.db.example", "*",
		} {
			status, text := ask(q.address, q.line, host, q.body)
			require.Equal(t, http.StatusForbidden, status, "%s at %s", q.line, host)
			require.Contains(t, text, "add the name to server.allowed-hosts")
		}
	}
	status, _ := ask(etcd.grpcAddr, "POST /v3/maintenance/snapshot", "site.example", "{}")
	require.Equal(t, http.StatusForbidden, status)
	r, _ := rawTo(t, public, "GET /livez HTTP/1.0\r\n\r\n")
	require.Equal(t, http.StatusOK, r.StatusCode, "the probes of load balancers may have no Host")
}

func TestByDefaultOnlyTheAdminAddressChecksHosts(t *testing.T) {
	for _, allowed := range [][]string{nil, {"db.example", "*"}} {
		own, etcd := startWithEtcd(t, func(o *Options) { o.AllowedHosts = allowed })
		for url, status := range map[string]int{own.http: 200, etcd.grpcAddr: 200, own.adminURL: 403} {
			r, _ := rawTo(t, strings.TrimPrefix(url, "http://"), "GET /livez HTTP/1.1\r\nHost: site.example\r\n\r\n")
			require.Equal(t, status, r.StatusCode, allowed)
		}
	}
}
