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

// certificatesLast is long, since users do not renew certificates that they did not make.
const certificatesLast = 10 * 365 * 24 * time.Hour

func tlsDir(dir string) string { return filepath.Join(dir, "tls") }

func (p Plan) tlsDir() string { return tlsDir(p.Dir) }

func (p Plan) scheme() string {
	if p.TLS {
		return "https"
	}
	return "http"
}

// certify makes the certificates of all nodes, once.
func (d directory) certify() error {
	dir := tlsDir(d.dir)
	if !d.memory.TLS {
		return nil
	}
	if _, err := os.Stat(certs.CA(dir)); !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	o := certs.Options{Dir: dir, Cluster: d.memory.Cluster, Clients: []string{"client"}, Hosts: []string{"localhost", "127.0.0.1"}, Lasts: certificatesLast}
	for i := range d.memory.Nodes {
		o.Nodes = append(o.Nodes, uint64(i+1))
	}
	_, err := certs.Make(o)
	return err
}

// tlsArgs are a node's flags; none for plain text.
func (p Plan) tlsArgs(n Node) []string {
	if !p.TLS {
		return nil
	}
	certificate, key := certs.Files(p.tlsDir(), certs.NodeName(n.ID))
	return []string{"--tls-certificate", certificate, "--tls-key", key, "--tls-ca", certs.CA(p.tlsDir())}
}

// security is what probes speak.
func (p Plan) security() ([]grpc.DialOption, error) {
	token, err := input.Token(os.Getenv(cli.TokenVariable)) // the nodes inherit their settings, and one may be an access file
	if err != nil {
		return nil, fmt.Errorf("%s: %w", cli.TokenVariable, err)
	}
	if !p.TLS {
		return client.SecurityOptions(nil, token), nil
	}
	certificate, key := certs.Files(p.tlsDir(), "client")
	secured, err := client.TLSFiles{CA: certs.CA(p.tlsDir()), Certificate: certificate, Key: key}.Config()
	if err != nil {
		return nil, err
	}
	return client.SecurityOptions(secured, token), nil
}
