package server

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/lockstepdb/lockstep/cluster/certificate/certificatetest"
	"github.com/lockstepdb/lockstep/cluster/server/access"
	"github.com/lockstepdb/lockstep/cluster/server/internal/httpapi"
	"github.com/lockstepdb/lockstep/cluster/server/internal/service"
	"github.com/lockstepdb/lockstep/kv/form"
	"github.com/lockstepdb/lockstep/kv/kvpb"
	"github.com/prometheus/client_golang/prometheus/testutil"
	"github.com/stretchr/testify/require"
	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/credentials"
	"google.golang.org/grpc/metadata"
	"google.golang.org/grpc/status"
)

// Tokens of the tests' callers: a reader of everything, a writer below a/, an administrator, and
// one below a/.
const readerToken, writerToken, adminToken, partToken = "reader-secret", "writer-secret", "admin-secret", "part-secret"

func newAccessList(t *testing.T) *access.List {
	list, _ := newAccessListFile(t)
	return list
}

func newAccessListFile(t *testing.T) (list *access.List, file string) {
	file = filepath.Join(t.TempDir(), "access.yaml")
	require.NoError(t, os.WriteFile(file, []byte(`
- {name: reader, token: "`+access.Hash(readerToken)+`", role: read}
- {name: writer, token: "`+access.Hash(writerToken)+`", role: write, prefix: a/}
- {name: admin, token: "`+access.Hash(adminToken)+`", role: admin}
- {name: part, token: "`+access.Hash(partToken)+`", role: admin, prefix: a/}
- {name: alice, certificate: alice, role: write}
`), 0o600))
	list, err := access.Open(file)
	require.NoError(t, err)
	return list, file
}

func TestTheTokenInItsOwnHeader(t *testing.T) {
	const basic = "Authorization: Basic dTpwdw==\r\n"
	g := start(t, func(o *Options) { o.Access = newAccessList(t) })
	for _, test := range []struct {
		headers string
		status  int
		problem string
	}{
		{basic + "Lockstep-Token: " + writerToken, 201, ""},
		{basic + "Lockstep-Token: nobody", 403, "#unauthenticated"},
		{basic + "Lockstep-Token:", 403, "#unauthenticated"},
		{"Authorization: Bearer " + writerToken + "\r\nLockstep-Token:", 200, ""},
		{"Authorization: Bearer " + writerToken + "\r\nLockstep-Token: " + readerToken, 403, "#permission-denied"},
		{"Authorization: Bearer " + writerToken + "\r\nLockstep-Token: nobody", 403, "#unauthenticated"},
	} {
		r, text := g.send("PUT /v1/a/k", test.headers, "v")
		require.Equal(t, test.status, r.StatusCode, "%+v %s", test, text)
		require.Contains(t, text, test.problem)
		require.Empty(t, r.Header.Get("WWW-Authenticate"))
	}
	r, text := g.send("POST /leases?ttl=1h", "Sec-Fetch-Site: cross-site\r\nLockstep-Token: "+adminToken, "")
	require.Equal(t, 403, r.StatusCode)
	require.Contains(t, text, "cors-origins")

	r, _ = start(t, nil).send("PUT /v1/k", basic+"Lockstep-Token: nobody", "v")
	require.Equal(t, 201, r.StatusCode, "a node without an access list ignores both headers")
}

func TestWhoMayDoWhatOnHTTP(t *testing.T) {
	g := start(t, func(o *Options) { o.Access = newAccessList(t) })
	for _, test := range []struct {
		line, authorization string
		status              int
	}{
		{"PUT /v1/a/k", "Bearer " + writerToken, 201},
		{"PUT /v1/a/k", "bearer " + adminToken, 200},
		{"GET /v1/a/k", "Bearer " + readerToken, 200},
		{"GET /v1/a/k?consistency=stale", "Bearer " + readerToken, 200},
		{"GET /v1/a%2Fk", "Bearer " + writerToken, 200},
		{"PUT /v1/a/k", "Bearer " + readerToken, 403},
		{"DELETE /v1/a/k", "Bearer " + readerToken, 403},
		{"GET /v1/b/k", "Bearer " + writerToken, 403},
		{"GET /keys?prefix=a/", "Bearer " + writerToken, 200},
		{"GET /keys?prefix=b/", "Bearer " + writerToken, 403},
		{"HEAD /v1/b/k", "Bearer " + writerToken, 403},
		{"PUT /v1/b/../a/k", "Bearer " + writerToken, 403},
		{"PUT /v1/%61%2F", "Bearer " + writerToken, 201},
		{"POST /sessions", "Bearer " + readerToken, 403},
		{"POST /sessions", "Bearer " + writerToken, 201},
		{"DELETE /sessions/9", "", 401},
		{"GET /v1/a/k", "", 401},
		{"GET /v1/a/k", "Bearer nobody", 401},
		{"GET /v1/a/k", "Basic " + readerToken, 401},
		{"GET /livez", "", 200},
		{"GET /readyz", "", 200},
		{"GET /docs/", "", 200},
	} {
		headers := ""
		if test.authorization != "" {
			headers = "Authorization: " + test.authorization
		}
		body := "-"
		if strings.HasPrefix(test.line, "PUT") {
			body = "the value"
		}
		r, text := g.send(test.line, headers, body)
		require.Equal(t, test.status, r.StatusCode, "%+v %s", test, text)
		challenge := ""
		if test.status == 401 {
			challenge = `Bearer realm="lockstep"`
			if test.authorization != "" {
				challenge += `, error="invalid_token"`
			}
		}
		require.Equal(t, challenge, r.Header.Get("WWW-Authenticate"))
	}
	require.Equal(t, 4.0, testutil.ToFloat64(g.Metrics.Failures[kvpb.Reason_REASON_UNAUTHENTICATED]))
	require.Equal(t, 7.0, testutil.ToFloat64(g.Metrics.Failures[kvpb.Reason_REASON_PERMISSION_DENIED]))
	log := g.logged.String()
	require.Regexp(t, `msg="request denied".* request=\S`, log)
	require.Contains(t, log, "caller=reader")
	for _, secret := range []string{"/k", "the value", readerToken, writerToken, "nobody"} {
		require.NotContains(t, log, secret)
	}
}

// contextWithToken is a context of a caller with a token.
func contextWithToken(t *testing.T, token string) context.Context {
	ctx, cancel := context.WithTimeout(t.Context(), waitTimeout)
	t.Cleanup(cancel)
	if token == "" {
		return ctx
	}
	return metadata.AppendToOutgoingContext(ctx, "authorization", "Bearer "+token)
}

func TestWhoMayDoWhatOnGRPC(t *testing.T) {
	g := start(t, func(o *Options) { o.Access = newAccessList(t) })
	g.node.transfer = func(context.Context, uint64) error { return nil }
	conn := g.dial()
	kvs, clusters := kvpb.NewKVClient(conn), kvpb.NewClusterClient(conn)
	calls := map[string]func(context.Context) error{
		"get a": func(ctx context.Context) error {
			_, err := kvs.Get(ctx, &kvpb.GetRequest{Key: []byte("a/k")})
			return err
		},
		"get b": func(ctx context.Context) error {
			_, err := kvs.Get(ctx, &kvpb.GetRequest{Key: []byte("b/k")})
			return err
		},
		"put a": func(ctx context.Context) error {
			_, err := kvs.Put(ctx, &kvpb.PutRequest{Key: []byte("a/k")})
			return err
		},
		"delete b": func(ctx context.Context) error {
			_, err := kvs.Delete(ctx, &kvpb.DeleteRequest{Key: []byte("b/k")})
			return err
		},
		"session": func(ctx context.Context) error {
			_, err := kvs.OpenSession(ctx, &kvpb.OpenSessionRequest{Nonce: make([]byte, 16)})
			return err
		},
		"members": func(ctx context.Context) error {
			_, err := clusters.Members(ctx, &kvpb.MembersRequest{})
			return err
		},
		"transfer": func(ctx context.Context) error {
			_, err := clusters.TransferLeader(ctx, &kvpb.TransferLeaderRequest{})
			return err
		},
	}
	g.node.backup = func(context.Context, uint64) (Backup, error) { return &fakeBackup{all: []string{"header"}}, nil }
	calls["backup"] = func(ctx context.Context) error {
		stream, err := clusters.Backup(ctx, &kvpb.BackupRequest{})
		for err == nil {
			_, err = stream.Recv()
		}
		if errors.Is(err, io.EOF) {
			return nil
		}
		return err
	}
	may := map[string]string{readerToken: "get a, get b, members", writerToken: "get a, put a, session, members",
		adminToken: "get a, get b, put a, delete b, session, members, transfer, backup",
		partToken:  "get a, put a, session, members, transfer"} // a backup holds all keys
	for token, all := range may {
		for name, call := range calls {
			want := codes.PermissionDenied
			if strings.Contains(all, name) {
				want = codes.OK
			}
			require.Equal(t, want, status.Code(call(contextWithToken(t, token))), "%s: %s", token, name)
		}
	}
	for name, call := range calls {
		require.Equal(t, codes.Unauthenticated, status.Code(call(contextWithToken(t, ""))), name)
	}
}

// An operation of a stream is authorized separately, against the list as it is when the operation
// comes.
func TestWhoMayDoWhatOnAPipeline(t *testing.T) {
	list, file := newAccessListFile(t)
	g := start(t, func(o *Options) { o.Access = list })
	kvs := kvpb.NewKVClient(g.dial())
	stranger, err := kvs.Pipeline(contextWithToken(t, ""))
	require.NoError(t, err)
	_, err = stranger.Recv()
	require.Equal(t, codes.Unauthenticated, status.Code(err))

	stream, err := kvs.Pipeline(contextWithToken(t, writerToken))
	require.NoError(t, err)
	ask := func(kind kvpb.OperationKind, key string) kvpb.Reason {
		require.NoError(t,
			stream.Send(&kvpb.PipelineRequest{Operations: []*kvpb.Operation{{Id: 1, Kind: kind, Key: []byte(key)}}}))
		r, err := stream.Recv()
		require.NoError(t, err)
		return r.Results[0].Reason
	}
	const get, put = kvpb.OperationKind_OPERATION_KIND_GET, kvpb.OperationKind_OPERATION_KIND_PUT
	require.Zero(t, ask(put, "a/k"))
	require.Zero(t, ask(get, "a/k"))
	require.Equal(t, kvpb.Reason_REASON_PERMISSION_DENIED, ask(get, "b/k"))
	require.Equal(t, kvpb.Reason_REASON_PERMISSION_DENIED, ask(put, "b/k"))
	require.NoError(t, os.WriteFile(file, nil, 0o600))
	require.NoError(t, list.Load())
	require.Equal(t, kvpb.Reason_REASON_UNAUTHENTICATED, ask(put, "a/k"))
}

func TestACertificateIsAName(t *testing.T) {
	f := certificatetest.New(t)
	g := startWithTLS(t, f, func(o *Options) { o.Access = newAccessList(t) })
	for name, want := range map[string]int{"alice": http.StatusNotFound, "bob": http.StatusUnauthorized} {
		shown := f.Pair(f.Client(name, time.Hour))
		r, err := browser(t, f.ToServers(shown)).Get("https://" + g.http + "/v1/k")
		require.NoError(t, err)
		r.Body.Close()
		require.Equal(t, want, r.StatusCode)
		conn := g.dial(grpc.WithTransportCredentials(credentials.NewTLS(f.ToServers(shown))))
		_, err = kvpb.NewKVClient(conn).Get(contextWithToken(t, ""), &kvpb.GetRequest{Key: []byte("k")})
		require.Equal(t, want == http.StatusNotFound, err == nil, "%v", err)
	}
}

// Authorizing a request allocates nothing on HTTP.
func TestTheCheckAllocatesNothing(t *testing.T) {
	list := newAccessList(t)
	r := &http.Request{Header: http.Header{"Authorization": {"Bearer " + writerToken}}, TLS: &tls.ConnectionState{}}
	key := []byte("a/k")
	require.Zero(t, testing.AllocsPerRun(10_000, func() {
		if service.Authorize(list.Of(httpapi.CredentialsOf(r)), service.MethodPut, key) != nil {
			panic("denied")
		}
	}))
}

// A reader's transactions work with a session or a request key, and use neither.
func TestAReaderCannotMakeWritesFail(t *testing.T) {
	g := start(t, func(o *Options) { o.Access = newAccessList(t) })
	kv, reader, writer := g.kv(), contextWithToken(t, readerToken), contextWithToken(t, writerToken)
	opened, err := kv.OpenSession(writer, &kvpb.OpenSessionRequest{Nonce: []byte("sixteen bytes...")})
	require.NoError(t, err)

	const far = 1_000_000_000
	read, err := form.ParseTxn([]byte("then get a/k"))
	require.NoError(t, err)
	_, err = kv.Txn(reader, &kvpb.TxnRequest{
		Transaction: read, Session: opened.Session, Sequence: far, Acknowledged: far,
	})
	require.NoError(t, err)
	_, err = kv.Txn(metadata.AppendToOutgoingContext(reader, service.HeaderRequestKey, "first"),
		&kvpb.TxnRequest{Transaction: read})
	require.NoError(t, err)
	for _, headers := range []string{
		fmt.Sprintf("Lockstep-Session: %d\nLockstep-Sequence: %d\nLockstep-Acknowledged: %[2]d", opened.Session, far),
		"Lockstep-Request-Key: second",
	} {
		r, text := g.send("POST /txn", headers+"\nAuthorization: Bearer "+readerToken, "then get a/k")
		require.Equal(t, 200, r.StatusCode, text)
	}

	put := &kvpb.PutRequest{Key: []byte("a/k"), Session: opened.Session, Sequence: 1}
	_, err = kv.Put(writer, put)
	require.NoError(t, err)
	for _, key := range []string{"first", "second"} {
		_, err = kv.Put(metadata.AppendToOutgoingContext(writer, service.HeaderRequestKey, key),
			&kvpb.PutRequest{Key: put.Key})
		require.NoError(t, err, "the reader has taken the request key")
	}

	// Nothing else that adds to the store's tables is open to a reader.
	for _, line := range []string{"POST /sessions", "DELETE /sessions/1", "POST /leases?ttl=1h", "DELETE /leases/1",
		"POST /leases/1/keep-alive", "DELETE /keys?prefix=a", "POST /compact", "PUT /limits"} {
		r, _ := g.send(line, "Authorization: Bearer "+readerToken, "")
		require.Equal(t, 403, r.StatusCode, line)
	}
	p, err := kv.Pipeline(reader)
	require.NoError(t, err)
	for kind := range kvpb.OperationKind_name {
		op := &kvpb.Operation{
			Kind: kvpb.OperationKind(kind), Key: put.Key, Session: opened.Session, Sequence: far, Acknowledged: far,
		}
		require.NoError(t, p.Send(&kvpb.PipelineRequest{Operations: []*kvpb.Operation{op}}))
		r, err := p.Recv()
		require.NoError(t, err)
		require.Equal(t, op.Kind != opGet, r.Results[0].Reason == kvpb.Reason_REASON_PERMISSION_DENIED, op.Kind)
	}
	put.Sequence++
	_, err = kv.Put(writer, put)
	require.NoError(t, err)
}
