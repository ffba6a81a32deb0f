package replica

import (
	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/storage"
	"github.com/lockstepdb/lockstep/kv"
)

// Entrance is the former name of Admission.
//
// Deprecated: Use Admission.
type Entrance = Admission

// NewEntrance is the former name of NewAdmission.
//
// Deprecated: Use NewAdmission.
func NewEntrance(o kv.Options, bytesMax int64, followerReads bool) *Admission {
	return NewAdmission(o, bytesMax, followerReads)
}

// Room is the former name of DiskPolicy.
//
// Deprecated: Use DiskPolicy.
type Room = DiskPolicy

// Look is the former name of DiskPolicy.Observe.
//
// Deprecated: Use DiskPolicy.Observe.
func (p *DiskPolicy) Look(s storage.Space, applied uint64, size int64) (events []cluster.Event, compact uint64) {
	return p.Observe(s, applied, size)
}

// Incoming is the former name of SnapshotReceiver.
//
// Deprecated: Use SnapshotReceiver.
type Incoming = SnapshotReceiver
