package config

import (
	"cmp"
	"fmt"
	"os"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/storage"
	"github.com/lockstepdb/lockstep/cluster/storage/vfs"
	"github.com/lockstepdb/lockstep/internal/lib/exit"
	"github.com/lockstepdb/lockstep/internal/lib/textfile"
	"github.com/spf13/pflag"
	"go.yaml.in/yaml/v4"
)

// CheckOverriddenDataDir refuses to start on an empty directory if the file names another directory
// with this node's data. The systemd unit and the image both override the file's data-dir.
func (e Effective) CheckOverriddenDataDir() error {
	if e.fileDataDir == "" || isNodeDir(e.Config.DataDir) || !isNodeDir(e.fileDataDir) {
		return nil
	}
	found, err := storage.Inspect(vfs.OS(), e.fileDataDir)
	// `lockstep up` passes the cluster's name as a flag too, and so asks for another cluster.
	isOtherCluster := found.Cluster != e.Config.Cluster && e.Origins["cluster"].Layer == Flag
	has := "has"
	if err != nil {
		// The unit's user can't read a directory that another user has created.
		has = fmt.Sprintf("can't be read (%v), and may have", err)
	} else if cluster.NodeNumber(found.Node) != e.Config.Node || isOtherCluster {
		return nil
	}
	return exit.New(exit.Usage, "move that data there; to start without it, delete data-dir from the file",
		"the file's data-dir %s %s the data of node %d, but %s selects %s, which has none",
		e.fileDataDir, has, e.Config.Node, e.Origins["data-dir"].Place, e.Config.DataDir)
}

// CheckNotEtcdDir refuses etcd's data directory for a new node. A node would serve an empty store
// there, and to restore again the operator would move or delete etcd's data.
func CheckNotEtcdDir(dir string) error {
	if _, err := os.Stat(dir + "/member/snap"); err != nil || isNodeDir(dir) {
		return nil
	}
	return exit.New(exit.Usage, "set data-dir to a new directory", "%s is a data directory of etcd", dir)
}

// FindDataDir returns the data directory that the flags, the environment and the file select, even
// if another setting is wrong. It returns "" if it finds none.
func FindDataDir(flags *pflag.FlagSet) string {
	if e, err := Load(flags, os.Environ()); err == nil {
		return e.Config.DataDir
	}
	var file struct {
		DataDir string `yaml:"data-dir"`
	}
	path, _ := configFilePath(flags, os.Environ())
	text, _ := textfile.ReadLimited(path, os.Stdin, fileBytesMax)
	_ = yaml.Unmarshal(text, &file)
	return cmp.Or(flags.Lookup("data-dir").Value.String(), os.Getenv(environmentName("data-dir")), file.DataDir)
}
