package watch

import (
	"errors"
	"fmt"

	"github.com/lockstepdb/lockstep/kv"
)

// Request says what to watch.
type Request struct {
	Key, End []byte // as in kv.Range
	// From is the first revision whose changes are wanted; 0: the next one. One that does not exist yet is waited for.
	From uint64
	// AtFloor lets From be the compacted revision itself, as etcd does, if this node has its changes: see kv.Machine.OldestChange.
	AtFloor bool
	// Previous has changes say what the key was before.
	Previous bool
	// NoPuts and NoDeletes leave changes out.
	NoPuts, NoDeletes bool
	// Progress sends a Batch without changes now and then, so that a client of a quiet range can go on from a recent revision.
	Progress bool
	// Resume is checked by the node before it subscribes the watcher.
	Resume Resume
}

// Enabling returns a command that must have been applied before watches work: it changes no key, but begins the history. nil: it has begun.
func Enabling(m *kv.Machine) *kv.Command {
	if m.Version() > 1 {
		return nil
	}
	return &kv.Command{Kind: kv.Transaction, Txn: &kv.Txn{}}
}

// Batch is what a watcher gets at a time. The first one comes at once and may be empty: its Revision says where the watch begins.
type Batch struct {
	// Revision: all wanted changes up to it were sent, with this batch. With More it is the revision before that of the last changes.
	Revision uint64
	Changes  []*kv.Change
	More     bool // the last change's revision continues in the next batch
	// Compacted ends the watch if it is not 0: the changes that would follow are gone. It is the oldest revision that can be read; a client
	// reads at it or later, and watches from the next one on.
	Compacted uint64
}

// StoppedError ends a watch because the node stops. Another node continues it.
type StoppedError struct {
	From uint64 // the first revision that was not sent completely: Request.From for the next node
}

func (e *StoppedError) Error() string {
	return fmt.Sprintf("the node is stopping: watch from revision %d on another node", e.From)
}

// ErrFull refuses a watch because the node has as many as it may.
var ErrFull = errors.New("use another node, or raise server.watchers-max")
