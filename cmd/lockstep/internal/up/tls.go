package up

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"time"

	"github.com/lockstepdb/lockstep/cluster/client"
	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/certs"
	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/cli"
	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/input"
	"google.golang.org/grpc"
)

// certificateValidity is how long the certificates of `up --tls` are valid. It is long, because
// users do not renew certificates that were generated for them.
const certificateValidity = 10 * 365 * 24 * time.Hour

func tlsDir(dir string) string { return filepath.Join(dir, "tls") }

func (p clusterPlan) tlsDir() string { return tlsDir(p.Dir) }

func (p clusterPlan) scheme() string {
	if p.TLS {
		return "https"
	}
	return "http"
}

// ensureCertificates generates a certificate authority and the certificates of all nodes and a
// client, if TLS is on and the authority's certificate does not exist yet.
func (d directory) ensureCertificates() error {
	dir := tlsDir(d.dir)
	if !d.manifest.TLS {
		return nil
	}
	if _, err := os.Stat(certs.CAFile(dir)); !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	o := certs.Options{
		Dir: dir, Cluster: d.manifest.Cluster, Clients: []string{"client"}, Hosts: []string{"localhost", "127.0.0.1"},
		Validity: certificateValidity,
	}
	for i := range d.manifest.Nodes {
		o.Nodes = append(o.Nodes, uint64(i+1))
	}
	_, err := certs.Generate(o)
	return err
}

// tlsArgs returns the TLS flags of a node, or nil without TLS.
func (p clusterPlan) tlsArgs(n plannedNode) []string {
	if !p.TLS {
		return nil
	}
	certificate, key := certs.Files(p.tlsDir(), certs.NodeName(n.ID))
	return []string{"--tls-certificate", certificate, "--tls-key", key, "--tls-ca", certs.CAFile(p.tlsDir())}
}

// dialOptions returns the gRPC credentials with which `up` polls the status of its nodes.
func (p clusterPlan) dialOptions() ([]grpc.DialOption, error) {
	// The status requests may need a token, because the nodes can inherit an access list from the
	// environment.
	token, err := input.Token(os.Getenv(cli.TokenVariable))
	if err != nil {
		return nil, fmt.Errorf("%s: %w", cli.TokenVariable, err)
	}
	if !p.TLS {
		return client.SecurityOptions(nil, token), nil
	}
	certificate, key := certs.Files(p.tlsDir(), "client")
	secured, err := client.TLSFiles{CA: certs.CAFile(p.tlsDir()), Certificate: certificate, Key: key}.Config()
	if err != nil {
		return nil, err
	}
	return client.SecurityOptions(secured, token), nil
}
