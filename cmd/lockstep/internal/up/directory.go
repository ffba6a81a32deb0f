package up

import (
	"crypto/rand"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/exit"
	"github.com/lockstepdb/lockstep/internal/lib/human"
	"github.com/lockstepdb/lockstep/internal/lib/textfile"
	"golang.org/x/sys/unix"
)

const (
	manifestFile = "cluster.json"
	lockFile     = "up.lock"
	// formatVersion of cluster.json; a file with a higher one is refused.
	formatVersion = 1
	// The files are for their owner: a log may hold what clients wrote.
	dirMode, fileMode = 0o700, 0o600
)

// manifest is cluster.json: what the directory's nodes were founded with.
type manifest struct {
	Format  int    `json:"format"`
	Cluster string `json:"cluster"`
	Nodes   int    `json:"nodes"`
	Ports   ports  `json:"ports"`
	// TLS says that the nodes speak TLS by the certificates in tlsDir.
	TLS bool `json:"tls,omitempty"`
	// Formed says that the nodes have served together: from then on a majority of them is enough.
	Formed bool `json:"formed,omitempty"`
}

// readManifest reads cluster.json; fs.ErrNotExist when there is none.
func readManifest(dir string) (manifest, error) {
	name := filepath.Join(dir, manifestFile)
	text, err := textfile.ReadFile(name)
	if err != nil {
		return manifest{}, err
	}
	var m manifest
	if err := json.Unmarshal(text, &m); err != nil {
		return manifest{}, exit.New(exit.BadData, "restore it or use another --dir", "%s is damaged: %v", name, err)
	}
	if m.Format != formatVersion {
		return manifest{}, exit.New(exit.BadData, "use the lockstep that wrote it, or another --dir",
			"%s has format %d, and this lockstep knows %d", name, m.Format, formatVersion)
	}
	return m, nil
}

// writeManifest writes cluster.json, all of it or nothing, and durably: without it the nodes' data is a foreign directory's.
func writeManifest(dir string, m manifest) error {
	text, err := json.MarshalIndent(m, "", "  ")
	if err != nil {
		return err
	}
	aside := filepath.Join(dir, manifestFile+".new")
	if err := writeSynced(aside, append(text, '\n')); err != nil {
		return err
	}
	if err := os.Rename(aside, filepath.Join(dir, manifestFile)); err != nil {
		return err
	}
	return syncDirectory(dir)
}

func writeSynced(name string, text []byte) error {
	f, err := os.OpenFile(name, os.O_CREATE|os.O_TRUNC|os.O_WRONLY, fileMode)
	if err != nil {
		return err
	}
	_, err = f.Write(text)
	if err == nil {
		err = f.Sync()
	}
	return errors.Join(err, f.Close())
}

// syncDirectory makes the names in dir durable.
func syncDirectory(dir string) error {
	d, err := os.Open(dir)
	if err != nil {
		return err
	}
	return errors.Join(d.Sync(), d.Close())
}

// overrides is what the user asked for; a zero means no wish.
type overrides struct {
	Nodes int
	Ports ports
	TLS   *bool
}

// newManifest returns the memory of a new cluster.
func newManifest(w overrides) manifest {
	name := make([]byte, 4)
	rand.Read(name) // never fails
	m := manifest{Format: formatVersion, Cluster: "up-" + hex.EncodeToString(name), Nodes: defaultNodes, Ports: defaultPorts}
	overrideIfSet(&m.Nodes, w.Nodes)
	m, _ = m.withOverrides(w, "")
	return m
}

func overrideIfSet(dst *int, wish int) {
	if wish != 0 {
		*dst = wish
	}
}

// withOverrides applies a wish to the cluster that the directory holds. Ports may change, the number of nodes may not: it would
// found another cluster.
func (m manifest) withOverrides(w overrides, dir string) (manifest, error) {
	if w.Nodes != 0 && w.Nodes != m.Nodes {
		return m, exit.New(exit.BadData, "leave --nodes out, or choose another --dir",
			"%s holds cluster %s of %s, not %d", dir, m.Cluster, human.Count(m.Nodes, "node"), w.Nodes)
	}
	overrideIfSet(&m.Ports.HTTP, w.Ports.HTTP)
	overrideIfSet(&m.Ports.GRPC, w.Ports.GRPC)
	overrideIfSet(&m.Ports.Peer, w.Ports.Peer)
	overrideIfSet(&m.Ports.Admin, w.Ports.Admin)
	overrideIfSet(&m.Ports.Etcd, w.Ports.Etcd)
	if w.TLS != nil {
		m.TLS = *w.TLS
	}
	return m, nil
}

// directory is where a cluster lives, and what was found there before anything was written.
type directory struct {
	dir      string
	manifest manifest
	// changed says that cluster.json has to be written.
	changed bool
}

// inspectDirectory reads without writing and says whether the directory may be used as wished.
func inspectDirectory(dir string, w overrides) (directory, error) {
	if err := checkWritable(dir); err != nil {
		return directory{}, err
	}
	if pid, err := lockHolder(dir); err != nil {
		return directory{}, err
	} else if pid != 0 {
		return directory{}, inUseError(dir, pid)
	}
	m, err := readManifest(dir)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return directory{dir: dir, manifest: newManifest(w), changed: true}, checkEmpty(dir)
	case err != nil:
		return directory{}, err
	}
	wished, err := m.withOverrides(w, dir)
	return directory{dir: dir, manifest: wished, changed: wished != m}, err
}

func inUseError(dir string, pid int) error {
	return exit.New(exit.Unavailable, "stop it with `lockstep down --dir "+dir+"`", "another `lockstep up` (pid %d) uses %s", pid, dir)
}

// checkWritable says whether dir, or the nearest parent that exists, is a directory that may be written to.
func checkWritable(dir string) error {
	for at := dir; ; at = filepath.Dir(at) {
		s, err := os.Stat(at)
		if errors.Is(err, fs.ErrNotExist) && at != filepath.Dir(at) {
			continue
		}
		if err == nil && !s.IsDir() {
			err = errors.New("it is not a directory")
		}
		if err == nil {
			err = unix.Access(at, unix.W_OK|unix.X_OK)
		}
		if err != nil {
			return exit.New(exit.Failure, "choose another --dir", "cannot write to %s: %v", at, unwrapPathError(err))
		}
		return nil
	}
}

func unwrapPathError(err error) error {
	if e := (*fs.PathError)(nil); errors.As(err, &e) {
		return e.Err
	}
	return err
}

// checkEmpty refuses to found a cluster among foreign files. Hidden files (.gitkeep) and the lock do not count.
func checkEmpty(dir string) error {
	entries, err := os.ReadDir(dir)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err != nil {
		return exit.New(exit.Failure, "choose another --dir", "cannot read %s: %v", dir, unwrapPathError(err))
	}
	for _, e := range entries {
		if strings.HasPrefix(e.Name(), ".") || e.Name() == lockFile {
			continue
		}
		return exit.New(exit.BadData, "choose another --dir, or an empty one",
			"%s holds %s but no %s, so it is not a directory of `lockstep up`", dir, e.Name(), manifestFile)
	}
	return nil
}

// claim makes the directory ours: from now on things are written.
func (d directory) claim() (unlock func(), err error) {
	if err := os.MkdirAll(d.dir, dirMode); err != nil {
		return nil, exit.Wrap(exit.Failure, "choose another --dir", err)
	}
	unlock, err = lockDirectory(d.dir)
	if err != nil {
		return nil, err
	}
	if err := d.ensureCertificates(); err != nil {
		unlock()
		return nil, err
	}
	if !d.changed {
		return unlock, nil
	}
	if err := writeManifest(d.dir, d.manifest); err != nil {
		unlock()
		return nil, exit.Wrap(exit.Failure, "choose another --dir", fmt.Errorf("remember the cluster: %w", err))
	}
	return unlock, nil
}

// markFormed notes that the cluster has served.
func (d *directory) markFormed() error {
	if d.manifest.Formed {
		return nil
	}
	d.manifest.Formed = true
	if err := writeManifest(d.dir, d.manifest); err != nil {
		return exit.Wrap(exit.Failure, "make "+d.dir+" writable", fmt.Errorf("remember the cluster: %w", err))
	}
	return nil
}
