package server

import (
	"crypto/tls"
	"io"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/lockstepdb/lockstep/cluster/certificate"
	"github.com/lockstepdb/lockstep/cluster/certificate/certificatetest"
	"github.com/lockstepdb/lockstep/kv/kvpb"
	"github.com/stretchr/testify/require"
	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials"
)

// startWithTLS serves TLS with the certificate of node 1.
func startWithTLS(t *testing.T, f *certificatetest.Folder, change func(*Options)) *testServer {
	k := f.Keyring("demo", 1)
	return start(t, func(o *Options) {
		o.TLS = k.ForClients()
		if change != nil {
			change(o)
		}
	})
}

// browser is an HTTP client that follows no redirect.
func browser(t *testing.T, c *tls.Config) *http.Client {
	transport := &http.Transport{TLSClientConfig: c}
	t.Cleanup(transport.CloseIdleConnections)
	return &http.Client{Transport: transport, Timeout: waitTimeout,
		CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }}
}

func TestClientsSpeakTLS(t *testing.T) {
	f := certificatetest.New(t)
	g := startWithTLS(t, f, nil)
	q, err := http.NewRequest(http.MethodPut, "https://"+g.http+"/v1/k", strings.NewReader("v"))
	require.NoError(t, err)
	r, err := browser(t, f.ToServers()).Do(q)
	require.NoError(t, err)
	r.Body.Close()
	require.Equal(t, http.StatusCreated, r.StatusCode)

	conn := g.dial(grpc.WithTransportCredentials(credentials.NewTLS(f.ToServers())))
	got, err := kvpb.NewKVClient(conn).Get(t.Context(), &kvpb.GetRequest{Key: []byte("k")})
	require.NoError(t, err)
	require.Equal(t, "v", string(got.Value))
}

func TestPlainTextIsToldSo(t *testing.T) {
	g := startWithTLS(t, certificatetest.New(t), nil)
	r, err := browser(t, nil).Get("http://" + g.http + "/v1/k")
	require.NoError(t, err)
	defer r.Body.Close()
	text, err := io.ReadAll(r.Body)
	require.NoError(t, err)
	require.Equal(t, http.StatusBadRequest, r.StatusCode)
	require.Contains(t, string(text), "Client sent an HTTP request to an HTTPS server")
}

func TestRedirectsKeepTLS(t *testing.T) {
	f := certificatetest.New(t)
	g := startWithTLS(t, f, redirecting)
	g.node.follow("127.0.0.1:5")
	q, err := http.NewRequest(http.MethodDelete, "https://"+g.http+"/v1/k", nil)
	require.NoError(t, err)
	r, err := browser(t, f.ToServers()).Do(q)
	require.NoError(t, err)
	r.Body.Close()
	require.Equal(t, "https://127.0.0.1:5/v1/k", r.Header.Get("Location"))
}

func TestClientCertificates(t *testing.T) {
	f, other := certificatetest.New(t), certificatetest.New(t)
	f.Keyring("demo", 1)
	alice := f.Pair(f.Client("alice", time.Hour))
	for _, test := range []struct {
		name   string
		wanted tls.ClientAuthType
		shown  []tls.Certificate
		served bool
	}{
		{"none is needed", tls.VerifyClientCertIfGiven, nil, true},
		{"a good one", tls.VerifyClientCertIfGiven, []tls.Certificate{alice}, true},
		{"one is required", tls.RequireAndVerifyClientCert, nil, false},
		{"a good one where one is required", tls.RequireAndVerifyClientCert, []tls.Certificate{alice}, true},
		{"expired", tls.RequireAndVerifyClientCert, []tls.Certificate{f.Pair(f.Client("alice", -time.Minute))}, false},
	} {
		t.Run(test.name, func(t *testing.T) {
			s := f.Settings("node", "demo", 1)
			s.Clients = test.wanted
			k, err := certificate.Open(s)
			require.NoError(t, err)
			g := start(t, func(o *Options) { o.TLS = k.ForClients() })
			r, err := browser(t, f.ToServers(test.shown...)).Get("https://" + g.http + "/livez")
			require.Equal(t, test.served, err == nil, "%v", err)
			if err == nil {
				r.Body.Close()
			}
			_, err = browser(t, other.ToServers()).Get("https://" + g.http + "/livez")
			require.ErrorContains(t, err, "unknown authority")
		})
	}
}
