package watch

import (
	"encoding/hex"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/lockstepdb/lockstep/kv"
)

// ErrOtherCluster is the error for resuming a watch that began on another cluster, usually one that
// had the same addresses and was deleted. That cluster's revisions mean nothing here.
var ErrOtherCluster = errors.New("this one was set up anew")

// Source identifies the node that served a watch, and so its cluster. A cluster has no random id of
// its own, but each node's data directory has one, its instance, and the cluster remembers which
// nodes have had an earlier instance.
type Source struct {
	Node     uint64   // 0: unknown
	Instance [16]byte // the random id of the node's data directory; a cluster.Instance
}

// String is the form that clients see, NODE-INSTANCE. It is empty if the source is unknown.
func (s Source) String() string {
	if s.Node == 0 {
		return ""
	}
	return fmt.Sprintf("%d-%x", s.Node, s.Instance[:])
}

// ParseSource reads what Source.String returns for a known source.
func ParseSource(text string) (s Source, ok bool) {
	node, instance, _ := strings.Cut(text, "-")
	// Ignore parse errors: the comparison of s.String() with text below finds them all.
	s.Node, _ = strconv.ParseUint(node, 10, 64)
	bytes, _ := hex.DecodeString(instance)
	copy(s.Instance[:], bytes)
	return s, s.Node != 0 && s.String() == text
}

// Resume is what a client remembers of its previous watch stream, so that a node can check that the
// watch resumes on the same cluster. The zero value passes that check on every cluster.
type Resume struct {
	Source Source
	// Seen is a revision that the cluster is known to have reached. Request.From proves no such
	// thing, because a client may ask for a future revision.
	Seen uint64
}

// Check returns ErrOtherCluster if the watch cannot have begun on this cluster, given the cluster's
// members, the nodes of which an instance was removed or replaced, and its newest revision. A
// lagging node can look like a new cluster, so refuse a watch only after a linearizable read.
func (r Resume) Check(members []Source, removed []uint64, newest uint64) error {
	if r.Seen > newest {
		return fmt.Errorf("%w: the watch had reached revision %d, and the store is at revision %d",
			ErrOtherCluster, r.Seen, newest)
	}
	// A cluster restored from a backup has new members, but continues the old one's revisions after
	// a large gap. Accept such a watch here: it ends later if the changes that it needs are not in
	// the MVCC history.
	restored := newest-r.Seen > kv.RestoreGap/2
	known := slices.Contains(members, r.Source) || slices.Contains(removed, r.Source.Node)
	if r.Source.Node == 0 || known || restored {
		return nil
	}
	return fmt.Errorf("%w: the watch got its revisions from instance %v, which is no member",
		ErrOtherCluster, r.Source)
}
