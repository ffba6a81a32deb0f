package watch

import (
	"errors"
	"fmt"

	"github.com/lockstepdb/lockstep/kv"
)

// Request says what to watch.
type Request struct {
	Key, End []byte // as in kv.Range
	// From is the first revision whose changes are wanted. It may be a future revision. With 0 the
	// watch starts now: after a revision that is current between Subscribe and the first batch.
	From uint64
	// AtFloor allows From to be the compaction floor (the oldest readable revision) itself, as etcd
	// does, if this node still has the changes made at it; see kv.Machine.OldestChange. A watch
	// that has started may always continue there.
	AtFloor bool
	// Previous includes the key's previous state in each change.
	Previous bool
	// NoPuts and NoDeletes filter out changes of that kind.
	NoPuts, NoDeletes bool
	// Progress requests periodic batches without changes, so that the client of an idle range can
	// resume from a recent revision.
	Progress bool
	// Resume describes the client's previous stream. The node uses it to refuse a watch that began
	// on another cluster.
	Resume Resume
	// Local makes the watch follow this node's state, however far that lags. It starts without a
	// linearizable read, and UnreadyTimeout does not end it.
	Local bool
}

// NeedsRead reports whether a node must do a linearizable read, and then Resume.Check, before it
// starts the watch. keepsUp is that of cluster.Status; members and removed are as for Resume.Check.
//
// A watch from a given revision gets the same changes however far its node lags, so resuming one
// usually needs no round trip between nodes. A watch from now always reads, since a program may
// rely on not seeing its earlier writes.
func (r *Request) NeedsRead(m *kv.Machine, keepsUp bool, members []Source, removed []uint64) bool {
	switch {
	case Enabling(m) != nil: // the read waits until this node has applied that command
		return true
	case r.Local:
		return false
	case !keepsUp, m.Released(): // the read waits out an election, or sends the client elsewhere
		return true
	case r.From == 0, r.From > m.Revision()+1:
		return true
	}
	// A lagging node may wrongly refuse a watch of its own cluster, but accepts none of another.
	return r.Resume.Check(members, removed, m.Revision()) != nil
}

// Enabling returns the command that must be applied before watches work, or nil if they work
// already. The command changes no key, but upgrades the state to version 2, which has a history.
func Enabling(m *kv.Machine) *kv.Command {
	if m.Version() > 1 {
		return nil
	}
	return &kv.Command{Kind: kv.Transaction, Txn: &kv.Txn{}}
}

// Batch is one delivery to a watcher. The first batch comes at once and has no changes; its
// Revision is the one after which the watch starts.
type Batch struct {
	// Revision is the revision up to which all wanted changes have been sent, including this batch.
	// If the field More is set, the last change's revision is incomplete, and Revision is the one
	// before it.
	Revision uint64
	Changes  []*kv.Change
	More     bool // the last change's revision continues in the next batch
	// Compacted, if not 0, ends the watch because its next changes have been compacted. It is the
	// oldest readable revision. The client should read at that revision or a later one, and watch
	// from the following one.
	Compacted uint64
}

// StoppedError ends a watch because the node is stopping. The client can resume the watch on
// another node.
type StoppedError struct {
	From uint64 // the first revision not sent completely; use it as Request.From
}

// Error implements the error interface.
func (e *StoppedError) Error() string {
	return fmt.Sprintf("the node is stopping: watch from revision %d on another node", e.From)
}

// ErrFull refuses a watch because the node has reached Options.WatchersMax.
var ErrFull = errors.New("use another node, or raise server.watchers-max")
