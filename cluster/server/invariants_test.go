package server

import (
	"net/http"
	"os"
	"os/exec"
	"sync/atomic"
	"testing"
	"time"

	"github.com/lockstepdb/lockstep/cluster/certificate/certificatetest"
	"github.com/lockstepdb/lockstep/internal/lib/invariant"
	"github.com/lockstepdb/lockstep/kv"
	"github.com/lockstepdb/lockstep/kv/kvpb"
	"github.com/stretchr/testify/require"
)

// brokenBackend fails an assertion in every read once isBroken is set.
type brokenBackend struct {
	Backend
	isBroken atomic.Bool
}

func (b *brokenBackend) Machine() *kv.Machine {
	invariant.Assert(!b.isBroken.Load(), "the backend is intact")
	return b.Backend.Machine()
}

// The servers recover from panics, but not from failed assertions. Each case is a child process.
func TestAFailedAssertionEndsTheProcess(t *testing.T) {
	if api := os.Getenv("BROKEN_API"); api != "" {
		callBrokenServer(t, api)
		return
	}
	for _, api := range []string{"grpc", "http", "etcd-http1", "etcd-http2"} {
		child := exec.CommandContext(background(t), os.Args[0], "-test.run=^"+t.Name()+"$")
		child.Env = append(os.Environ(), "BROKEN_API="+api, invariant.Variable+"=true", "TMPDIR="+t.TempDir())
		out, err := child.CombinedOutput()
		require.EqualError(t, err, "exit status 2", "%s: %s", api, out)
		require.Regexp(t, `(?s)^panic: assertion failed: the backend is intact\n.*brokenBackend`, string(out), api)
	}
}

func callBrokenServer(t *testing.T, api string) {
	backend := &brokenBackend{}
	l := Listeners{HTTP: listen(t), GRPC: listen(t), Etcd: listen(t)}
	certificates := certificatetest.New(t)
	g := startOn(t, func(o *Options) {
		backend.Backend, o.Backend = o.Backend, backend
		if api == "etcd-http2" {
			o.TLS = certificates.Keyring("demo", 1).ForClients()
		}
	}, l)
	backend.isBroken.Store(true)
	switch api {
	case "grpc":
		g.kv().Get(background(t), &kvpb.GetRequest{Key: []byte("k")})
	case "http":
		g.send("GET /v1/k", "", "-")
	case "etcd-http1": // only net/http recovers in this handler
		http.Get("http://" + l.Etcd.Addr().String() + "/health")
	case "etcd-http2":
		config := certificates.ToServers(certificates.Pair(certificates.Client("bob", time.Hour)))
		client := http.Client{Transport: &http.Transport{TLSClientConfig: config, ForceAttemptHTTP2: true}}
		client.Get("https://" + l.Etcd.Addr().String() + "/health")
	}
	<-background(t).Done() // HTTP/2 resets the stream before it reports the panic
}
