// Package knobs lets the simulator lower internal limits and batch sizes, so that a run with a few
// dozen keys reaches the code that production runs only with millions. FoundationDB does the same
// with its knobs. They are not part of a node's configuration.
//
// Each limit remains a constant next to the code that uses it, and that code reads it through its
// knob:
//
//	if leaf.n == s.knobs.LeafKeys.Or(leafKeys) { ... split ... }
//
// A Set reaches the state machine in kv.Options, and from there the node, the replica and the watch
// hub. The data directory gets it in storage.Options.
//
// To add a knob, add a field to Set and use it. Plans then name, validate, draw and shrink it.
//
// These constants have no knob:
//
//   - sizes and bounds of a format on disk or on the wire, which other releases must agree with
//   - lengths of arrays that are indexed by shifts (cells, history blocks, request keys): a
//     variable would cost a division on each access. Plans with thousands of keys cross them.
//   - sizes of scratch buffers and prefetch windows, which decide nothing
//   - ratios and multiples of a configured value, which scale with that value
package knobs

import (
	"fmt"
	"reflect"
	"slices"
	"strings"
	"sync"
)

// Knob is the lowered value of one limit. 0 leaves the limit as it is.
type Knob int32

// Or returns the knob's value if it is set and below production, and otherwise production.
func (k Knob) Or(production int) int {
	if k > 0 && int(k) < production {
		return int(k)
	}
	return production
}

// Set holds all knobs. Its zero value is production's.
//
// The tag range gives the least valid value, and the largest that plans draw. A knob with the tag
// shared affects results or snapshots, so it must be equal on all nodes. The others may differ by
// node and by start.
type Set struct {
	// The state machine.
	LeaseEndKeys       Knob `yaml:"lease_end_keys,omitempty" range:"1-8" shared:"true"`
	RequestKeysExpired Knob `yaml:"request_keys_expired,omitempty" range:"1-4" shared:"true"`
	HistorySegments    Knob `yaml:"history_segments,omitempty" range:"1-8" shared:"true"`
	SnapshotChunkBytes Knob `yaml:"snapshot_chunk_bytes,omitempty" range:"256-4096" shared:"true"`
	TxnCompareKeys     Knob `yaml:"txn_compare_keys,omitempty" range:"4-32" shared:"true"`
	TxnReadBytes       Knob `yaml:"txn_read_bytes,omitempty" range:"256-4096" shared:"true"`
	LeafKeys           Knob `yaml:"leaf_keys,omitempty" range:"3-8"`
	BranchChildren     Knob `yaml:"branch_children,omitempty" range:"6-8"`
	FreeBlockCells     Knob `yaml:"free_block_cells,omitempty" range:"1-8"`
	SharedBytes        Knob `yaml:"shared_bytes,omitempty" range:"1-16"`
	CommitTrimWrites   Knob `yaml:"commit_trim_writes,omitempty" range:"1-4"`
	CatchUpKeys        Knob `yaml:"catch_up_keys,omitempty" range:"1-4"`
	FloorBytes         Knob `yaml:"floor_bytes,omitempty" range:"1-1024"`
	KeyVersions        Knob `yaml:"key_versions,omitempty" range:"1-8"`
	DefragGainBytes    Knob `yaml:"defrag_gain_bytes,omitempty" range:"1-256"`
	DefragShrinkFactor Knob `yaml:"defrag_shrink_factor,omitempty" range:"1-1"`
	DefragStableCalls  Knob `yaml:"defrag_stable_calls,omitempty" range:"1-4"`
	LeasePartKeys      Knob `yaml:"lease_part_keys,omitempty" range:"2-4"`
	LeasePageKeys      Knob `yaml:"lease_page_keys,omitempty" range:"1-4"`
	PreviewLeases      Knob `yaml:"preview_leases,omitempty" range:"1-2"`
	DeleteBatchKeys    Knob `yaml:"delete_batch_keys,omitempty" range:"1-4"`

	// The node and the replica.
	EntryWork           Knob `yaml:"entry_work,omitempty" range:"1024-32768"`
	EntryRanges         Knob `yaml:"entry_ranges,omitempty" range:"1-2"`
	DiskLowHistoryBytes Knob `yaml:"disk_low_history_bytes,omitempty" range:"1-1024"`
	ReadyLagEntries     Knob `yaml:"ready_lag_entries,omitempty" range:"4-32"`
	EncodeBufferBytes   Knob `yaml:"encode_buffer_bytes,omitempty" range:"1-256"`
	SnapshotEntries     Knob `yaml:"snapshot_entries,omitempty" range:"8-64"`
	SnapshotBytes       Knob `yaml:"snapshot_bytes,omitempty" range:"4096-32768"`
	TailEntries         Knob `yaml:"tail_entries,omitempty" range:"1-64"`
	TailBytes           Knob `yaml:"tail_bytes,omitempty" range:"4096-65536"`
	StepEvents          Knob `yaml:"step_events,omitempty" range:"2-8"`
	TurnWork            Knob `yaml:"turn_work,omitempty" range:"1-4096"`
	ReceivedBytes       Knob `yaml:"received_bytes,omitempty" range:"1024-16384"`
	ProbeBytes          Knob `yaml:"probe_bytes,omitempty" range:"64-1024"`
	HeavyLoadWrites     Knob `yaml:"heavy_load_writes,omitempty" range:"1-2"`

	// Forwarded requests.
	ForwardCalls       Knob `yaml:"forward_calls,omitempty" range:"2-16"`
	ForwardBytes       Knob `yaml:"forward_bytes,omitempty" range:"32-2048"`
	AcceptedCalls      Knob `yaml:"accepted_calls,omitempty" range:"2-16"`
	ForwardPacketBytes Knob `yaml:"forward_packet_bytes,omitempty" range:"1-256"`

	// The watch hub.
	HubStepChanges    Knob `yaml:"hub_step_changes,omitempty" range:"1-8"`
	HubStepWatchers   Knob `yaml:"hub_step_watchers,omitempty" range:"1-2"`
	HubRetainWatchers Knob `yaml:"hub_retain_watchers,omitempty" range:"1-2"`

	// etcd's API.
	EtcdStreamKeys     Knob `yaml:"etcd_stream_keys,omitempty" range:"1-4"`
	EtcdStreamBytes    Knob `yaml:"etcd_stream_bytes,omitempty" range:"1-128"`
	EtcdUnreservedKeys Knob `yaml:"etcd_unreserved_keys,omitempty" range:"1-4"`
	EtcdTxnKeys        Knob `yaml:"etcd_txn_keys,omitempty" range:"4-32"`
	EtcdComparedKeys   Knob `yaml:"etcd_compared_keys,omitempty" range:"2-16"`
	EtcdRenewals       Knob `yaml:"etcd_renewals,omitempty" range:"1-2"`
	EtcdFragmentBytes  Knob `yaml:"etcd_fragment_bytes,omitempty" range:"1-512"`
	EtcdLockSeconds    Knob `yaml:"etcd_lock_seconds,omitempty" range:"2-4"`

	// The data directory.
	FrameBytes        Knob `yaml:"frame_bytes,omitempty" range:"1-1024"`
	LogWriteBytes     Knob `yaml:"log_write_bytes,omitempty" range:"1-1024"`
	LogReadBytes      Knob `yaml:"log_read_bytes,omitempty" range:"16-1024"`
	LogSpanBytes      Knob `yaml:"log_span_bytes,omitempty" range:"1-1024"`
	SnapshotSyncBytes Knob `yaml:"snapshot_sync_bytes,omitempty" range:"1024-8192"`
}

// OfProcess returns the knobs with which a real host and its servers start: nil, except in the
// simulator of complete nodes, which replaces it before the first node starts. A field of the
// host's configuration would make knobs public.
var OfProcess = func() *Set { return nil }

// Value returns a copy of the set. That of a nil set is production's.
func (s *Set) Value() Set {
	if s == nil {
		return Set{}
	}
	return *s
}

// Shared returns only those knobs that must be equal on all nodes.
func (s *Set) Shared() (shared Set) {
	for _, k := range all() {
		if k.Shared {
			*k.In(&shared) = *k.In(s)
		}
	}
	return shared
}

// Info describes a knob.
type Info struct {
	Name        string // as in a plan
	Least, Most Knob   // the least valid value, and the largest that plans draw
	Shared      bool   // it must be equal on all nodes
	field       int
}

// In returns the knob's field in s.
func (i Info) In(s *Set) *Knob {
	return reflect.ValueOf(s).Elem().Field(i.field).Addr().Interface().(*Knob)
}

// All describes every knob, in the order of Set's fields.
func All() []Info { return slices.Clone(all()) }

var all = sync.OnceValue(describe)

func describe() []Info {
	t := reflect.TypeFor[Set]()
	all := make([]Info, t.NumField())
	for n := range all {
		tag, i := t.Field(n).Tag, &all[n]
		i.Name, _, _ = strings.Cut(tag.Get("yaml"), ",")
		i.Shared, i.field = tag.Get("shared") == "true", n
		if _, err := fmt.Sscanf(tag.Get("range"), "%d-%d", &i.Least, &i.Most); err != nil {
			panic(fmt.Sprintf("knobs: the range of %s: %v", i.Name, err))
		}
	}
	return all
}
