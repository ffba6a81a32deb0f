package host

import (
	"errors"
	"fmt"

	"github.com/lockstepdb/lockstep/cluster/storage/vfs"
	"github.com/lockstepdb/lockstep/kv"
)

// ImportSource is the data of another store, from which Import founds a cluster.
type ImportSource interface {
	// Size returns the number of leases, and the size of the data as kv.Machine.DataBytes counts
	// it.
	Size() (leases int, dataBytes int64)
	// Load returns an importer that holds all leases and keys. It refuses a key or value that does
	// not fit the limits.
	Load(kv.Options, kv.Limits) (*kv.Importer, error)
}

// importedMeta is the log position of an imported state. The other store's log means nothing here.
var importedMeta = kv.Meta{Index: 1, Term: 1}

// Import is like Restore, for the data of another store. The cluster gets the newest state version
// and the configured limits, like a new one. Data that does not fit them is refused with a
// *ConfigError, before anything is written.
func Import(c Config, fsys vfs.FS, source ImportSource, again uint64, progress Progress) (Content, error) {
	return restore(c, fsys, func() (*kv.Machine, kv.Meta, error) {
		m, err := loadImport(c, source)
		return m, importedMeta, err
	}, again, progress)
}

// CheckImport refuses the data that Import would refuse, and changes nothing.
func CheckImport(c Config, source ImportSource) (Content, error) {
	m, err := loadImport(c, source)
	if err != nil {
		return Content{}, err
	}
	return contentOf(m), nil
}

func loadImport(configured Config, source ImportSource) (*kv.Machine, error) {
	c, derived, err := configured.WithinMemory()
	if err != nil {
		return nil, err
	}
	leases, dataBytes := source.Size()
	needed := Size(dataBytes>>20+1) << 20
	switch memoryDecides := derived["kv.data-bytes-max"] != ""; {
	case leases > c.KV.LeasesMax:
		return nil, &ConfigError{Field: "kv.leases-max", Value: c.KV.LeasesMax, Text: fmt.Sprintf(
			"the file has %d leases: set it higher than that, the same on every node", leases)}
	case memoryDecides && dataBytes >= int64(c.KV.DataBytesMax), c.MemoryLimit > 0 && dataBytes >= int64(c.MemoryLimit):
		return nil, &ConfigError{Field: "memory-limit", Value: c.MemoryLimit, Text: fmt.Sprintf(
			"the file has %d bytes of data, which may take half of the memory: give each node more than %v",
			dataBytes, 2*needed)}
	case dataBytes >= int64(c.KV.DataBytesMax):
		return nil, &ConfigError{Field: "kv.data-bytes-max", Value: c.KV.DataBytesMax, Text: fmt.Sprintf(
			"the file has %d bytes of data: set it to more than %v", dataBytes, needed)}
	}
	// The limits are part of the state, which must be equal on all nodes. So they must not depend
	// on this machine's memory.
	limits := clusterLimits(&c)
	limits.HistoryBytes = uint64(configured.KV.HistoryBytes)
	options := machineOptions(&c)
	if err := errors.Join(options.Validate(), limits.Validate()); err != nil {
		return nil, err
	}
	importer, err := source.Load(options, limits)
	if err != nil {
		return nil, err
	}
	return importer.Finish(importedMeta.Index), nil
}
