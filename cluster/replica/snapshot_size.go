package replica

import "github.com/lockstepdb/lockstep/kv"

// FrozenBytes estimates the size of the file of s. The machine's estimate can't stand in for it: a
// snapshot waits until the log is durable, and the state may have shrunk meanwhile.
func FrozenBytes(s *kv.Snapshot) int64 { return s.Bytes() + snapshotExtraBytes }
