package main

import (
	"cmp"
	"context"
	"crypto/rand"
	"crypto/rsa"
	"crypto/tls"
	"crypto/x509"
	"encoding/pem"
	"errors"
	"net/http"
	"os"
	"path/filepath"
	"strconv"
	"strings"

	"github.com/lockstepdb/lockstep/internal/harness/launch"
	"github.com/lockstepdb/lockstep/internal/lib/process"
)

// apiServer is a kube-apiserver process without kubelets or controllers, together with a client
// that has admin rights.
type apiServer struct {
	launch.Server
	client
	certificate string // the file that clients must trust
}

// startAPIServer starts a kube-apiserver on the store at the URLs, and waits until it is ready.
func startAPIServer(ctx context.Context, o options, endpoints []string, flags ...string) (*apiServer, error) {
	port, err := process.FreePorts(1)
	if err != nil {
		return nil, err
	}
	key, err := rsa.GenerateKey(rand.Reader, 2048)
	if err != nil {
		return nil, err
	}
	dir := filepath.Join(o.dir, "apiserver-on-"+o.store)
	s := &apiServer{client: client{url: "https://" + process.Loopback(port), token: rand.Text()},
		certificate: filepath.Join(dir, "apiserver.crt")}
	keyFile, tokenFile := filepath.Join(dir, "service-accounts.key"), filepath.Join(dir, "tokens.csv")
	if err := errors.Join(
		os.Mkdir(dir, 0o700),
		os.WriteFile(keyFile,
			pem.EncodeToMemory(&pem.Block{Type: "RSA PRIVATE KEY", Bytes: x509.MarshalPKCS1PrivateKey(key)}), 0o600),
		os.WriteFile(tokenFile, []byte(s.token+",admin,admin,system:masters\n"), 0o600),
	); err != nil {
		return nil, err
	}
	programs := cmp.Or(o.kubernetes, filepath.Join(o.bin, "kube"))
	s.Server = launch.Server{Path: filepath.Join(programs, "kube-apiserver"), Log: dir + ".log",
		Args: append([]string{
			"--etcd-servers", strings.Join(endpoints, ","),
			"--bind-address", "127.0.0.1", "--secure-port", strconv.Itoa(port), "--cert-dir", dir,
			// The endpoint reconciler is disabled, because it rejects loopback addresses.
			"--advertise-address", "127.0.0.1", "--endpoint-reconciler-type", "none",
			"--token-auth-file", tokenFile, "--authorization-mode", "RBAC", "--service-cluster-ip-range", "10.0.0.0/24",
			"--service-account-issuer", s.url, "--service-account-key-file", keyFile,
			"--service-account-signing-key-file", keyFile,
		}, flags...)}
	logProgress("starting kube-apiserver on %d nodes of %s", len(endpoints), o.store)
	if err := s.Start(); err != nil {
		return nil, err
	}
	err = s.AwaitReady(ctx, func(ctx context.Context) error {
		// The certificate is read on each poll, because the server generates it at startup.
		certificate, err := os.ReadFile(s.certificate)
		if err != nil {
			return err
		}
		roots := x509.NewCertPool()
		roots.AppendCertsFromPEM(certificate)
		s.http.CloseIdleConnections()
		s.http.Transport = &http.Transport{
			TLSClientConfig: &tls.Config{RootCAs: roots}, MaxIdleConnsPerHost: 2 * o.workers, DisableCompression: true,
		}
		return s.checkReady(ctx)
	})
	if err != nil {
		return nil, errors.Join(err, s.Kill())
	}
	return s, nil
}

func (s *apiServer) checkReady(ctx context.Context) error {
	if err := s.call(ctx, http.MethodGet, "/readyz", nil, nil); err != nil {
		return err
	}
	return s.call(ctx, http.MethodGet, namespacePath, nil, nil)
}

// restart kills and restarts the server, which empties its watch caches.
func (s *apiServer) restart(ctx context.Context) error {
	if err := errors.Join(s.Kill(), s.Start()); err != nil {
		return err
	}
	return s.AwaitReady(ctx, s.checkReady)
}
