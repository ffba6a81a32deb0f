// Package certs writes certificates for development into a folder, for `lockstep certs` and `lockstep up --tls`.
//
// Make is all of it. The folder holds an authority, ca.pem, and for each node and client NAME.pem and NAME-key.pem. An authority that is
// there is used; nothing that exists is ever written over.
package certs

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/lockstepdb/lockstep/cluster/certificate"
	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/exit"
)

// caName is the name of the authority's files.
const caName = "ca"

// Options of Make.
type Options struct {
	Dir      string
	Cluster  string
	Nodes    []uint64
	Clients  []string
	Hosts    []string // DNS host names and IP addresses that clients use for the nodes
	Validity time.Duration
}

// NodeName is the name of a node's files.
func NodeName(id uint64) string { return fmt.Sprintf("node-%d", id) }

// CAFile is the file of the authority's certificate.
func CAFile(dir string) string { return filepath.Join(dir, caName+".pem") }

// Files are those of a node or client.
func Files(dir, name string) (certificate, key string) {
	return filepath.Join(dir, name+".pem"), filepath.Join(dir, name+"-key.pem")
}

// Generate writes what the options name, and returns the names in the order of their making. It writes nothing if one of them exists.
func Generate(o Options) ([]string, error) {
	if err := o.validate(); err != nil {
		return nil, err
	}
	signer, made, err := o.openOrCreateCA()
	if err != nil {
		return made, err
	}
	for _, id := range o.Nodes {
		issued, err := signer.Node(o.Cluster, id, o.Hosts, o.Validity)
		if err = errors.Join(err, o.writeKeyPair(NodeName(id), issued)); err != nil {
			return made, err
		}
		made = append(made, NodeName(id))
	}
	for _, name := range o.Clients {
		issued, err := signer.Client(name, o.Validity)
		if err = errors.Join(err, o.writeKeyPair(name, issued)); err != nil {
			return made, err
		}
		made = append(made, name)
	}
	return made, nil
}

func (o *Options) validate() error {
	if !utf8.ValidString(o.Cluster) {
		return exit.New(exit.Usage, "use letters and digits", "the cluster's name %q is not UTF-8", o.Cluster)
	}
	names := []string{caName}
	for _, id := range o.Nodes {
		names = append(names, NodeName(id))
	}
	names = append(names, o.Clients...)
	for i, name := range names {
		switch {
		case name == "" || strings.ContainsAny(name, `/\`) || strings.HasPrefix(name, "."):
			return exit.New(exit.Usage, "use letters and digits", "%q can't be the name of a file", name)
		case !utf8.ValidString(name):
			return exit.New(exit.Usage, "use letters and digits", "the name %q is not UTF-8", name)
		case slices.Contains(names[:i], name):
			return exit.New(exit.Usage, "give each its own name", "%s is named twice", name)
		case i > 0 && o.keyPairExists(name):
			return exit.New(exit.Failure, "name others, choose another --dir, or remove both files to make new ones", "%s or its key exists already",
				filepath.Join(o.Dir, name+".pem"))
		}
	}
	return nil
}

// keyPairExists says that one of two files is there, or can't be told not to be.
func (o *Options) keyPairExists(name string) bool {
	for _, file := range o.keyPairFiles(name) {
		if _, err := os.Lstat(file); !errors.Is(err, fs.ErrNotExist) {
			return true
		}
	}
	return false
}

func (o *Options) keyPairFiles(name string) []string {
	certificate, key := Files(o.Dir, name)
	return []string{certificate, key}
}

// openOrCreateCA opens the folder's authority, or makes one.
func (o *Options) openOrCreateCA() (a *certificate.Authority, made []string, err error) {
	if o.keyPairExists(caName) {
		a, err = certificate.OpenAuthority(Files(o.Dir, caName))
		return a, nil, exit.Wrap(exit.BadData, "restore it, or choose another --dir", err)
	}
	if err := os.MkdirAll(o.Dir, 0o700); err != nil {
		return nil, nil, exit.Wrap(exit.Failure, "choose another --dir", err)
	}
	a, issued, err := certificate.NewAuthority("Lockstep development, cluster "+o.Cluster, o.Validity)
	return a, []string{caName}, errors.Join(err, o.writeKeyPair(caName, issued))
}

// writeKeyPair makes both files, readable for their owner alone. The key comes first: a certificate without one is of no use.
func (o *Options) writeKeyPair(name string, i certificate.Issued) error {
	certificate, key := Files(o.Dir, name)
	return exit.Wrap(exit.Failure, "choose another --dir", errors.Join(createExclusive(key, i.Key), createExclusive(certificate, i.Certificate)))
}

// createExclusive never writes over a file.
func createExclusive(file string, text []byte) error {
	f, err := os.OpenFile(file, os.O_CREATE|os.O_EXCL|os.O_WRONLY, 0o600)
	if err != nil {
		return err
	}
	_, err = f.Write(text)
	return errors.Join(err, f.Close())
}
