package server

import (
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"
)

// A page can't reach the admin address by a name of its own that leads to loopback, and can't
// change anything there.
func TestPagesDoNotReachTheAdminAddress(t *testing.T) {
	g := start(t, func(o *Options) {
		o.AdminNames, o.CORSOrigins = []string{"node-1.example"}, []string{"https://console.example"}
	})
	ask := func(method, host, headers string) int {
		t.Helper()
		r, _ := rawTo(t, g.adminURL[len("http://"):],
			method+" /log-level HTTP/1.1\r\nHost: "+host+"\r\n"+headers+"Content-Length: 4\r\n\r\ninfo")
		return r.StatusCode
	}
	for host, status := range map[string]int{
		"127.0.0.1:16901": 200, "[::1]:1": 200, "[::1]": 200, "localhost": 200, "LOCALHOST:16901": 200,
		"localhost.:1": 200, "admin.localhost": 200, "node-1.example:16901": 200, "Node-1.Example": 200,
		"10.1.2.3": 200, "evil.example": 403, "evil.example:16901": 403, "localhost.evil.example": 403,
		"127.0.0.1.evil.example": 403, "node-2.example": 403,
	} {
		require.Equal(t, status, ask("PUT", host, ""), host)
		require.Equal(t, status, ask("GET", host, ""), host)
	}
	for headers, status := range map[string]int{
		"Origin: https://evil.example\r\n":                                  403,
		"Origin: null\r\n":                                                  403,
		"Sec-Fetch-Site: cross-site\r\n":                                    403,
		"Sec-Fetch-Site: same-site\r\nOrigin: http://localhost:3000\r\n":    403,
		"Sec-Fetch-Site: same-origin\r\nOrigin: http://localhost:1\r\n":     200,
		"Origin: https://console.example\r\nSec-Fetch-Site: cross-site\r\n": 200,
	} {
		require.Equal(t, status, ask("PUT", "localhost:1", headers), headers)
		require.Equal(t, 200, ask("GET", "localhost:1", headers), "the browser does not show a page what others answer")
	}
}

// Browsers send a POST without asking first.
func TestPagesOpenNoSessions(t *testing.T) {
	g := start(t, func(o *Options) { o.CORSOrigins = []string{"https://a.example"} })
	// the server's own
	for headers, status := range map[string]int{"": 201, "Origin: https://a.example": 201, "Origin: http://x": 201,
		"Origin: https://b.example": 403, "Sec-Fetch-Site: cross-site": 403} {
		r, body := g.send("POST /sessions", headers, "")
		require.Equal(t, status, r.StatusCode, "%s %s", headers, body)
		if status == http.StatusForbidden {
			require.Equal(t, problemTypePrefix+"permission-denied", problemOf(t, r, body).Type)
		}
	}
	any := start(t, func(o *Options) { o.CORSOrigins = []string{"*"} })
	r, _ := any.send("POST /sessions", "Origin: https://b.example", "")
	require.Equal(t, 201, r.StatusCode)
}
