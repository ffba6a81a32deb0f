// Package certs generates TLS certificates. It implements `lockstep certs`, and `lockstep up --tls`
// calls Generate.
//
// The directory holds a certificate authority (CA) in ca.pem and ca-key.pem, and NAME.pem and
// NAME-key.pem for each node and client. An existing CA is reused, and no file is ever overwritten.
// If Options names a CA elsewhere, the directory gets no files of a CA.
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
	"github.com/lockstepdb/lockstep/internal/lib/exit"
	"github.com/lockstepdb/lockstep/internal/lib/outfile"
)

// caName is the base name of the CA's files.
const caName = "ca"

// Options specifies the certificates that Generate creates.
type Options struct {
	Dir      string
	Cluster  string
	Nodes    []uint64
	Clients  []string
	Hosts    []string // DNS host names and IP addresses that clients use for the nodes
	Validity time.Duration
	// CA and CAKey are the files of an existing CA. If they are empty, the CA is in Dir.
	CA, CAKey string
}

// NodeName returns the base name of a node's files.
func NodeName(id uint64) string { return fmt.Sprintf("node-%d", id) }

// CAFile returns the path of the CA's certificate.
func CAFile(dir string) string { return filepath.Join(dir, caName+".pem") }

// Files returns the paths of the certificate and the private key with the given base name.
func Files(dir, name string) (certificate, key string) {
	return filepath.Join(dir, name+".pem"), filepath.Join(dir, name+"-key.pem")
}

// Generate creates the certificates and, if there is none, the CA. It returns their base names in
// the order of creation. It writes nothing if a node's or client's file exists already.
func Generate(o Options) ([]string, error) {
	if err := o.validate(); err != nil {
		return nil, err
	}
	signer, made, err := o.openOrCreateCA()
	if err != nil {
		return made, err
	}
	if err := os.MkdirAll(o.Dir, 0o700); err != nil {
		return made, exit.Wrap(exit.Failure, "choose another --dir", err)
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
			return exit.New(exit.Failure, "name others, choose another --dir, or remove both files to make new ones",
				"%s or its key exists already", filepath.Join(o.Dir, name+".pem"))
		}
	}
	return nil
}

// keyPairExists reports whether the certificate file or the private key file with the given base
// name exists. If Lstat fails for another reason than absence, the file counts as existing.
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

// openOrCreateCA opens the certificate authority (CA), or creates one in o.Dir. The result `made`
// holds the base name of the CA's files if they were created, and is nil otherwise.
func (o *Options) openOrCreateCA() (a *certificate.Authority, made []string, err error) {
	if o.CA != "" {
		a, err = certificate.OpenAuthority(o.CA, o.CAKey)
		return a, nil, exit.Wrap(exit.Usage,
			"pass the authority's certificate as --ca and its unencrypted key as --ca-key, both in PEM form", err)
	}
	if err := os.MkdirAll(o.Dir, 0o700); err != nil {
		return nil, nil, exit.Wrap(exit.Failure, "choose another --dir", err)
	}
	defer outfile.LockDir(o.Dir)() // another command may have written half of the CA
	if o.keyPairExists(caName) {
		a, err = certificate.OpenAuthority(Files(o.Dir, caName))
		return a, nil, exit.Wrap(exit.BadData, "restore it, or choose another --dir", err)
	}
	a, issued, err := certificate.NewAuthority("Lockstep development, cluster "+o.Cluster, o.Validity)
	return a, []string{caName}, errors.Join(err, o.writeKeyPair(caName, issued))
}

// writeKeyPair writes a key and its certificate, readable only by their owner. The key is written
// first, because a certificate without its key is useless.
func (o *Options) writeKeyPair(name string, i certificate.Issued) error {
	certificate, key := Files(o.Dir, name)
	err := createFile(key, i.Key)
	if err == nil {
		err = createFile(certificate, i.Certificate)
	}
	return exit.Wrap(exit.Failure, "choose another --dir", err)
}

func createFile(name string, text []byte) error {
	return outfile.Create(name, func(f *os.File) error {
		_, err := f.Write(text)
		return err
	})
}
