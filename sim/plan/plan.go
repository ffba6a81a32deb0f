// Package plan describes a simulated run: the nodes and their options, the clients' operations, and
// every fault with its time and target. Package sim runs plans, and package chaos injects those
// faults that are possible for real processes.
//
// Start with Draw, which generates a plan from a seed. Encode and Decode convert a plan to and from
// a YAML file that a person can read and edit.
//
// A plan holds everything that is decided before the run. The rest (latencies, election jitter,
// which sectors of a torn write survive) is drawn during the run. Each part of the simulation has
// its own Stream, derived from Plan.Seed, so that removing one fault does not change the random
// numbers of the others.
//
// plan.go, fault.go and validate.go define the format. The draw*.go files generate plans, and the
// scenario*.go files hold the fault scenarios that they choose from.
package plan

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"slices"

	"go.yaml.in/yaml/v3"
)

// Version is the version of the format that Encode writes and Decode accepts.
const Version = 1

// The limits of a valid plan.
const (
	NodesMax      = 7
	SparesMax     = 3
	ClientsMax    = 64
	PaddingMax    = 64 << 10
	OperationsMax = 100_000
	FaultsMax     = 10_000
	DurationMax   = Duration(24 * 3600 * 1e9)
)

// Plan describes one simulated run.
type Plan struct {
	Version int    `yaml:"version"`
	Seed    uint64 `yaml:"seed"`
	Profile string `yaml:"profile"`
	// Nodes is the number of founding nodes, from 1 to NodesMax, which are numbered from 1. Spares
	// is the number of nodes that can be added later, which are numbered from Nodes+1.
	Nodes  int `yaml:"nodes"`
	Spares int `yaml:"spares,omitempty"`
	// Safety is the length of the phase with faults. At its end the faults are healed for at least
	// a majority of the nodes, and Liveness is the time in which the cluster must then become
	// quiescent.
	Safety   Duration `yaml:"safety"`
	Liveness Duration `yaml:"liveness"`

	Node    Node    `yaml:"node"`
	Network Network `yaml:"network"`
	Disk    Disk    `yaml:"disk"`
	Clients Clients `yaml:"clients"`

	Faults     []Fault     `yaml:"faults"`
	Operations []Operation `yaml:"operations"`
}

// Node holds the options of all nodes. A zero field selects the node's default.
type Node struct {
	Tick           Duration `yaml:"tick"`
	ElectionTicks  int      `yaml:"election_ticks"`
	HeartbeatTicks int      `yaml:"heartbeat_ticks"`
	RequestTicks   int      `yaml:"request_ticks"`
	EntryBytes     int      `yaml:"entry_bytes,omitempty"`
	EntryCommands  int      `yaml:"entry_commands,omitempty"`
	MessageBytes   int      `yaml:"message_bytes,omitempty"`
	Inflight       int      `yaml:"inflight,omitempty"`
	// InflightBytes limits the bytes of a leader's unacknowledged messages to a follower. It is
	// raised to at least MessageBytes.
	InflightBytes   int `yaml:"inflight_bytes,omitempty"`
	ApplyBytes      int `yaml:"apply_bytes,omitempty"`
	AppendsInflight int `yaml:"appends_inflight,omitempty"`
	// Pending is the limit on unanswered proposals, and separately on reads.
	Pending int `yaml:"pending,omitempty"`
	// Uncommitted limits the bytes of a leader's uncommitted entries.
	Uncommitted    int `yaml:"uncommitted_bytes,omitempty"`
	ReadRetryTicks int `yaml:"read_retry_ticks,omitempty"`
	MaintainSteps  int `yaml:"maintain_steps,omitempty"`
	// DataBytes is the data size above which puts are refused.
	DataBytes       int `yaml:"data_bytes,omitempty"`
	SnapshotEntries int `yaml:"snapshot_entries"`
	SnapshotBytes   int `yaml:"snapshot_bytes,omitempty"`
	TailEntries     int `yaml:"tail_entries"`
	SegmentBytes    int `yaml:"segment_bytes"`
	SessionsMax     int `yaml:"sessions_max,omitempty"`
	SessionWindow   int `yaml:"session_window,omitempty"` // 0 means 64
	// RequestBytes limits the bytes of all unanswered writes; 0 means no limit.
	RequestBytes int  `yaml:"request_bytes,omitempty"`
	LeaseReads   bool `yaml:"lease_reads,omitempty"`
	HistoryBytes int  `yaml:"history_bytes,omitempty"` // the size limit of the MVCC history
	// HistoryTime is how long old revisions stay readable.
	HistoryTime Duration `yaml:"history_time,omitempty"`
	// RequestKeys is how many request keys (idempotency keys of writes) the store remembers.
	RequestKeys int `yaml:"request_keys,omitempty"`
	// FoundingVersion is the version of the command format that the cluster upgrades to on its own.
	// 0 means none, as in a cluster that an earlier release founded.
	FoundingVersion int `yaml:"founding_version,omitempty"`
	// HistorySpareBytes is the size up to which the MVCC history may grow in memory that the data
	// leaves unused. It applies to a cluster that is founded with version 4 of the command format.
	HistorySpareBytes int `yaml:"history_spare_bytes,omitempty"`
	// MemoryBytes is the smallest memory budget for data and MVCC history. Each start of a node
	// gets one to three times as much. With 0 the nodes report no budget.
	MemoryBytes int `yaml:"memory_bytes,omitempty"`
}

// Network describes every link in the absence of faults. PPM fields are in parts per million.
type Network struct {
	LatencyMin   Duration `yaml:"latency_min"`
	LatencyMax   Duration `yaml:"latency_max"`
	LossPPM      int      `yaml:"loss_ppm,omitempty"`
	DuplicatePPM int      `yaml:"duplicate_ppm,omitempty"`
	// ReorderPPM is the share of messages that are delayed by up to ReorderMax, so that later ones
	// overtake them.
	ReorderPPM int      `yaml:"reorder_ppm,omitempty"`
	ReorderMax Duration `yaml:"reorder_max,omitempty"`
	// Ordered makes links preserve the order of messages, as a connection does. Duplicates and
	// replays are exempt.
	Ordered bool `yaml:"ordered,omitempty"`
}

// Disk describes every disk in the absence of faults: the range of its fsync latency.
type Disk struct {
	SyncMin Duration `yaml:"sync_min"`
	SyncMax Duration `yaml:"sync_max"`
}

// Clients describes the workload's clients.
type Clients struct {
	Count int `yaml:"count"`
	// Pipeline is how many operations one client may have in progress.
	Pipeline int `yaml:"pipeline"`
	// Sessions makes writes exactly-once. Without sessions, a write with an unknown outcome is
	// never retried.
	Sessions bool     `yaml:"sessions"`
	Attempt  Duration `yaml:"attempt"`  // the timeout of one attempt
	Deadline Duration `yaml:"deadline"` // the timeout of an operation with all its attempts
	// Padding is the number of bytes added to values.
	Padding int `yaml:"padding,omitempty"`
	// PaddingEvery, if set to n, applies Padding only to every nth operation's value; 0 pads all
	// values.
	PaddingEvery int `yaml:"padding_every,omitempty"`
	// Forward makes followers forward requests to the leader. Otherwise they refuse them, and the
	// client retries at the leader.
	Forward bool `yaml:"forward,omitempty"`
	// Doubling makes clients double an attempt's timeout after an unanswered attempt, as the Go
	// client does. It is optional because plans that predate this rule must keep their behaviour.
	Doubling bool `yaml:"doubling,omitempty"`
	// Empty is the Operation.Number of the operation that writes an empty value. Only one operation
	// may, because the checkers identify writes by their values.
	Empty int `yaml:"empty,omitempty"`
	// LeaderReads makes followers refuse linearizable reads.
	LeaderReads bool `yaml:"leader_reads,omitempty"`
	// Watchers is the number of additional clients that watch one range after another.
	Watchers int `yaml:"watchers,omitempty"`
	// Holders is the number of additional clients that take locks under leases.
	Holders int `yaml:"holders,omitempty"`
	// TTLKeys makes the lock clients (Holders) also refresh and delete keys that have a time to
	// live.
	TTLKeys bool `yaml:"ttl_keys,omitempty"`
	// Controllers is the number of additional clients that read and write through etcd's API as
	// Kubernetes does. EtcdWatchers is the number that watch as etcd's clients do.
	Controllers  int `yaml:"controllers,omitempty"`
	EtcdWatchers int `yaml:"etcd_watchers,omitempty"`
}

// Action is the type of an operation.
type Action string

// The actions. Each written value is unique: "v" followed by the operation's number.
const (
	Get         Action = "get"
	GetFollower Action = "get-at"    // a linearizable get at Operation.Node, whatever its role
	GetStale    Action = "get-stale" // a get of the local state of Operation.Node
	Put         Action = "put"
	PutAbsent   Action = "put-if-absent"
	PutPresent  Action = "put-if-present"
	Swap        Action = "swap" // a put if the key still has the revision that this client saw last
	Delete      Action = "delete"
	DeleteSwap  Action = "delete-swap" // a delete under the same condition
	List        Action = "list"        // reads all keys, with options that depend on Number
	// Txn writes the key and a second key that is paired with it, if the key is unchanged since the
	// client last saw it, and reads all keys.
	Txn       Action = "txn"
	Clear     Action = "clear"   // deletes the key and the second key that Txn pairs with it
	Pages     Action = "pages"   // reads all keys in pages, each at the first page's revision
	Past      Action = "past"    // reads all keys at a revision that this client saw earlier
	Compact   Action = "compact" // compacts up to a revision that this client saw earlier
	Again     Action = "again"   // repeats the latest write with a request key, of any client
	AddMember Action = "add"     // adds Operation.Node as a learner
	Promote   Action = "promote" // makes Operation.Node a voter
	Remove    Action = "remove"  // removes Operation.Node
	// Transfer transfers leadership to Operation.Node; 0 lets the leader choose.
	Transfer Action = "transfer"
	// Backup makes an operator back up Operation.Node. The client is not involved.
	Backup Action = "backup"
)

// isRead reports whether the action only reads.
func (a Action) isRead() bool {
	return a == Get || a == GetFollower || a == GetStale || a == List || a == Pages || a == Past
}

// isWrite reports whether the action writes keys.
func (a Action) isWrite() bool {
	return slices.Contains([]Action{Put, PutAbsent, PutPresent, Swap, Delete, DeleteSwap, Txn, Clear}, a)
}

// Operation is one call of a client. It starts at At, or later if the client's pipeline is full.
type Operation struct {
	At     Duration `yaml:"at"`
	Client int      `yaml:"client"` // numbered from 1
	Do     Action   `yaml:"do"`
	Key    string   `yaml:"key,omitempty"`
	Node   int      `yaml:"node,omitempty"`
	// Target, if it is Leader or Deposed, sends all attempts to the node that has that role when
	// the call begins. If Target is empty, an action that asks a particular node goes to the field
	// Node, and any other to the node that the client believes to lead.
	Target Target `yaml:"target,omitempty"`
	// Number makes the written value unique. It does not change when other operations are removed.
	Number int `yaml:"number"`
	// Keyed deduplicates a write by its own request key (an idempotency key) instead of by a
	// sequence number in the client's session.
	Keyed bool `yaml:"keyed,omitempty"`
}

// Encode returns the plan as a YAML file.
func Encode(p *Plan) ([]byte, error) {
	var b bytes.Buffer
	fmt.Fprintf(&b, "# A simulated run. Start it with `lockstep sim --plan FILE`; edit it at will.\n")
	var n yaml.Node
	if err := n.Encode(p); err != nil {
		return nil, err
	}
	useFlowStyle(&n)
	e := yaml.NewEncoder(&b)
	e.SetIndent(2)
	if err := e.Encode(&n); err != nil {
		return nil, err
	}
	return b.Bytes(), nil
}

// useFlowStyle puts each fault and each operation on one line.
func useFlowStyle(n *yaml.Node) {
	for i := 0; i+1 < len(n.Content); i += 2 {
		if value := n.Content[i+1]; value.Kind == yaml.SequenceNode {
			for _, item := range value.Content {
				item.Style = yaml.FlowStyle
			}
		}
	}
}

// Decode parses and validates a plan file. Unknown fields are errors.
func Decode(b []byte) (*Plan, error) {
	d := yaml.NewDecoder(bytes.NewReader(b))
	d.KnownFields(true)
	p := &Plan{}
	if err := d.Decode(p); err != nil {
		if errors.Is(err, io.EOF) {
			return nil, errors.New("plan: the file is empty")
		}
		return nil, fmt.Errorf("plan: %w", err)
	}
	if err := d.Decode(&yaml.Node{}); !errors.Is(err, io.EOF) {
		return nil, errors.New("plan: the file continues after the plan; it may have one document")
	}
	return p, p.Validate()
}

// Validate returns an error for the first invalid part of the plan.
func (p *Plan) Validate() error {
	switch {
	case p.Version != Version:
		return fmt.Errorf("plan: version %d; this program knows version %d", p.Version, Version)
	case p.Nodes < 1 || p.Nodes > NodesMax:
		return fmt.Errorf("plan: %d nodes; 1 to %d", p.Nodes, NodesMax)
	case p.Spares < 0 || p.Spares > SparesMax:
		return fmt.Errorf("plan: %d spares; 0 to %d", p.Spares, SparesMax)
	case p.Clients.Count < 1 || p.Clients.Count > ClientsMax:
		return fmt.Errorf("plan: %d clients; 1 to %d", p.Clients.Count, ClientsMax)
	case p.Clients.Pipeline < 1 || p.Clients.Pipeline > 16:
		return fmt.Errorf("plan: a pipeline of %d; 1 to 16", p.Clients.Pipeline)
	case p.Clients.Watchers < 0 || p.Clients.Watchers > WatchersMax:
		return fmt.Errorf("plan: %d watchers; up to %d", p.Clients.Watchers, WatchersMax)
	case p.Clients.Holders < 0 || p.Clients.Holders > HoldersMax:
		return fmt.Errorf("plan: %d holders; up to %d", p.Clients.Holders, HoldersMax)
	case p.Clients.Controllers < 0 || p.Clients.Controllers > ClientsMax:
		return fmt.Errorf("plan: %d controllers; up to %d", p.Clients.Controllers, ClientsMax)
	case p.Clients.EtcdWatchers < 0 || p.Clients.EtcdWatchers > WatchersMax:
		return fmt.Errorf("plan: %d etcd_watchers; up to %d", p.Clients.EtcdWatchers, WatchersMax)
	case p.Clients.PaddingEvery < 0:
		return fmt.Errorf("plan: padding for every %dth value; at least 0", p.Clients.PaddingEvery)
	case p.Clients.Padding < 0 || p.Clients.Padding > PaddingMax:
		return fmt.Errorf("plan: a padding of %d bytes; up to %d", p.Clients.Padding, PaddingMax)
	case p.Clients.Attempt <= 0 || p.Clients.Deadline <= 0:
		return errors.New("plan: clients need an attempt and a deadline above 0")
	case p.Safety < 0 || p.Safety > DurationMax || p.Liveness <= 0 || p.Liveness > DurationMax:
		return fmt.Errorf("plan: safety %v and liveness %v; up to %v", p.Safety, p.Liveness, DurationMax)
	case len(p.Operations) > OperationsMax || len(p.Faults) > FaultsMax:
		return fmt.Errorf("plan: %d operations and %d faults; up to %d and %d",
			len(p.Operations), len(p.Faults), OperationsMax, FaultsMax)
	case p.Network.LatencyMin < 0 || p.Network.LatencyMax < p.Network.LatencyMin || p.Disk.SyncMin < 0 ||
		p.Disk.SyncMax < p.Disk.SyncMin:
		return errors.New("plan: latencies need 0 <= least <= most")
	}
	for _, share := range []int{p.Network.LossPPM, p.Network.DuplicatePPM, p.Network.ReorderPPM} {
		if share < 0 || share > 1_000_000 {
			return fmt.Errorf("plan: network: a share of %d parts of a million; 0 to 1000000", share)
		}
	}
	if err := p.Node.validate(); err != nil {
		return fmt.Errorf("plan: node: %w", err)
	}
	for i := range p.Operations {
		if err := p.validateOperation(&p.Operations[i]); err != nil {
			return fmt.Errorf("plan: operation number %d: %w", p.Operations[i].Number, err)
		}
	}
	for i := range p.Faults {
		if err := errors.Join(p.Faults[i].validate(p), p.Faults[i].validateReferences(p),
			p.Faults[i].validateUnusedFields()); err != nil {
			return fmt.Errorf("plan: fault %d of %d, %s at %v: %w",
				i+1, len(p.Faults), p.Faults[i].Do, p.Faults[i].At, err)
		}
	}
	return p.validateNumbers()
}

func (p *Plan) validateOperation(o *Operation) error {
	if o.Client < 1 || o.Client > p.Clients.Count || o.At < 0 || o.Number < 1 {
		return fmt.Errorf("client %d, at %v, number %d", o.Client, o.At, o.Number)
	}
	if o.Target != "" && o.Target != Leader && o.Target != Deposed {
		return fmt.Errorf("target %q; %s, %s or none", o.Target, Leader, Deposed)
	}
	if o.Keyed && !o.Do.isWrite() {
		return fmt.Errorf("%s has no use for keyed; writes have", o.Do)
	}
	switch o.Do {
	case List, Past, Compact, Again:
		return nil
	case Pages:
		return requires(o.Node == 0 || p.isNode(o.Node), "a node, or 0")
	case Get, Put, PutAbsent, PutPresent, Swap, Delete, DeleteSwap, Txn, Clear:
		return requires(o.Key != "", "a key")
	case GetFollower, GetStale:
		return requires(o.Key != "" && (o.Target != "" || p.isNode(o.Node)), "a key, and a node or a target")
	case AddMember, Promote, Remove, Backup:
		return requires(p.isNode(o.Node), "a node")
	case Transfer:
		return requires(o.Node == 0 || p.isNode(o.Node), "a node, or 0")
	}
	return fmt.Errorf("unknown action %q", o.Do)
}

func (p *Plan) isNode(n int) bool { return n >= 1 && n <= p.Nodes+p.Spares }

func requires(ok bool, what string) error {
	if !ok {
		return errors.New("needs " + what)
	}
	return nil
}
