package client_test

import (
	"crypto/tls"
	"crypto/x509"
	"io"
	"log"
	"net/http"
	"net/http/httptest"
	"testing"

	"github.com/lockstepdb/lockstep/cluster/client"
	"github.com/lockstepdb/lockstep/kv/kvpb"
	"github.com/stretchr/testify/require"
	"google.golang.org/grpc"
)

// The remedies depend on the wording of gRPC and crypto/tls, so real connections fail here.
func TestAFailedConnectionNamesTheRemedy(t *testing.T) {
	plain, secured := httptest.NewServer(http.NotFoundHandler()), httptest.NewUnstartedServer(http.NotFoundHandler())
	defer plain.Close()
	secured.Config.ErrorLog = log.New(io.Discard, "", 0)
	secured.TLS = &tls.Config{NextProtos: []string{}} // no ALPN, as on a node's HTTP port
	secured.StartTLS()
	defer secured.Close()
	trusted := x509.NewCertPool()
	trusted.AddCert(secured.Certificate())
	for _, c := range []struct {
		server *httptest.Server
		tls    *tls.Config
		want   string
	}{
		{plain, nil, "gRPC port"}, // also if the server closes the connection first
		{secured, &tls.Config{RootCAs: trusted}, "serves HTTP, not gRPC"},
		{plain, &tls.Config{RootCAs: trusted}, "connect without TLS"},
		{secured, &tls.Config{RootCAs: x509.NewCertPool()}, "use the CA file of this cluster"},
		{secured, &tls.Config{RootCAs: trusted, ServerName: "db"}, "not db: connect by a name"},
	} {
		conn, err := grpc.NewClient(c.server.Listener.Addr().String(), client.SecurityOptions(c.tls, "")...)
		require.NoError(t, err)
		_, err = kvpb.NewClusterClient(conn).Status(t.Context(), &kvpb.StatusRequest{})
		require.Contains(t, client.ErrorMessage(err), c.want)
		require.NoError(t, conn.Close())
	}
}
