package storage

import (
	"fmt"
	"path"
	"strconv"
	"strings"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/storage/vfs"
)

// Origin is what a directory records of the beginning of its cluster. Each field is
// an empty file ORIGIN-<instance>-<field>-<value>, which can't be torn and needs no lock. The name
// has the instance, because earlier releases leave such files behind for a successor.
type Origin struct {
	// FoundedAt is when the node founded or joined the cluster, in milliseconds since 1970. It is 0
	// if an earlier release did that.
	FoundedAt uint64
	// EarlierMember is the number of a node that knows this one from an earlier cluster, or 0.
	// Stopped is set if the node must not serve for that reason.
	EarlierMember uint64
	Stopped       bool
	// Kept is set if an operator has chosen this cluster. The two fields above are then zero.
	Kept bool
}

const originPrefix = "ORIGIN-"

func originPrefixOf(instance cluster.Instance) string {
	return fmt.Sprintf("%s%x-", originPrefix, instance[:])
}

// ReadOrigin returns what AddOrigin has recorded for the directory with that instance.
func ReadOrigin(fsys vfs.FS, dir string, instance cluster.Instance) (o Origin, err error) {
	names, err := listNames(fsys, dir)
	prefix := originPrefixOf(instance)
	for _, name := range names {
		fact, own := strings.CutPrefix(name, prefix)
		field, number, _ := strings.Cut(fact, "-")
		value, _ := strconv.ParseUint(number, 10, 64)
		switch {
		case !own:
		case field == "founded":
			o.FoundedAt = max(o.FoundedAt, value)
		case field == "earlier", field == "stopped":
			o.EarlierMember, o.Stopped = value, o.Stopped || field == "stopped"
		case field == "kept":
			o.Kept = true
		}
	}
	if o.Kept {
		o.EarlierMember, o.Stopped = 0, false
	}
	return o, err
}

// AddOrigin durably records one fact, which is the last field of o that is set, for the directory
// with that instance. A node may be running in it.
func AddOrigin(fsys vfs.FS, dir string, instance cluster.Instance, o Origin) error {
	fact := fmt.Sprint("founded-", o.FoundedAt)
	switch {
	case o.Kept:
		fact = "kept"
	case o.Stopped:
		fact = fmt.Sprint("stopped-", o.EarlierMember)
	case o.EarlierMember != 0:
		fact = fmt.Sprint("earlier-", o.EarlierMember)
	}
	return createMarker(fsys, path.Join(dir, originPrefixOf(instance)+fact))
}

// Origin is ReadOrigin for the store's directory.
func (s *Store) Origin() (Origin, error) { return ReadOrigin(s.fs, s.dir, s.Identity().Instance) }

// AddOrigin is the function AddOrigin for the store's directory.
func (s *Store) AddOrigin(o Origin) error { return AddOrigin(s.fs, s.dir, s.Identity().Instance, o) }
