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
// plan.go defines the format, with a file for each of its parts, such as fault.go, operation.go and
// node.go. The draw*.go files generate plans, and the scenario*.go files hold the fault scenarios
// that they choose from.
package plan

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"io"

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

	Node     Node     `yaml:"node"`
	Network  Network  `yaml:"network"`
	Disk     Disk     `yaml:"disk"`
	Cost     Cost     `yaml:"cost,omitempty"`
	Peers    Peers    `yaml:"peers,omitempty"`
	Releases Releases `yaml:"releases,omitempty"`
	Clients  Clients  `yaml:"clients"`
	Watches  Watches  `yaml:"watches,omitempty"`
	Bulk     Bulk     `yaml:"bulk,omitempty"`
	Idle     Idle     `yaml:"idle,omitempty"`
	Load     Load     `yaml:"load,omitempty"`
	Etcd     Etcd     `yaml:"etcd,omitempty"`
	User     User     `yaml:"user,omitempty"`
	// InvalidChanges is how many malformed changes of members an operator asks for.
	InvalidChanges int `yaml:"invalid_changes,omitempty"`
	// Replacement lets nodes return after they have lost their state.
	Replacement Replacement `yaml:"replacement,omitempty"`
	// Diverges continues the run after a fault that may cost acknowledged writes, with only the
	// check for contradictions. It is for plans whose clients only put.
	Diverges bool `yaml:"diverges,omitempty"`
	// Silence drops the clients' requests from the end of the faults until the nodes have finished
	// what they had begun, so that no retry ends a stall.
	Silence bool `yaml:"silence,omitempty"`

	Faults     []Fault     `yaml:"faults"`
	Operations []Operation `yaml:"operations"`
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
	// Connections makes a narrow link behave as with the transport's separate connections: only
	// appends, snapshots and forwarded requests wait for it, and the latter wait at their sender.
	Connections bool `yaml:"connections,omitempty"`
}

// Disk describes every disk in the absence of faults: the range of its fsync latency.
type Disk struct {
	SyncMin Duration `yaml:"sync_min"`
	SyncMax Duration `yaml:"sync_max"`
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

// Decode parses and validates a plan file. Unknown fields are errors. A file that is no complete
// plan and has no profile is read as a short one, which needs only faults; see shortPlan.
func Decode(b []byte) (*Plan, error) {
	p := &Plan{}
	if err := decodeInto(p, b); err != nil {
		return nil, err
	}
	switch err := p.Validate(); {
	case err == nil:
		return p, nil
	case p.Profile != "": // a drawn plan, which may have been cut off
		return nil, fmt.Errorf("%w; only a plan without a profile may omit parts", err)
	case len(p.Faults) == 0 && len(p.Operations) == 0:
		return nil, fmt.Errorf("%w; only a plan with faults or operations may omit parts", err)
	}
	p = shortPlan()
	if err := decodeInto(p, b); err != nil {
		return nil, err
	}
	return p, p.completeShortPlan()
}

// decodeInto overwrites the fields of p that the file has.
func decodeInto(p *Plan, b []byte) error {
	d := yaml.NewDecoder(bytes.NewReader(b))
	d.KnownFields(true)
	if err := d.Decode(p); err != nil {
		if errors.Is(err, io.EOF) {
			return errors.New("plan: the file is empty")
		}
		if yaml.Unmarshal(b, new([]any)) == nil {
			return errors.New(`plan: the file is a list; put the line "faults:" before it`)
		}
		return fmt.Errorf("plan: %w", err)
	}
	if err := d.Decode(&yaml.Node{}); !errors.Is(err, io.EOF) {
		return errors.New("plan: the file continues after the plan; it may have one document")
	}
	return nil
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
	}
	if err := cmp.Or(p.Clients.validate(), p.Cost.validate(), p.Releases.validate(p), p.Etcd.validate(),
		p.Peers.validate(p), p.Watches.validate(), p.Bulk.validate(), p.Idle.validate(),
		p.User.validate(), p.Replacement.validate(), p.Load.validate(p)); err != nil {
		return fmt.Errorf("plan: %w", err)
	}
	switch {
	case p.InvalidChanges < 0 || p.InvalidChanges > ClientsMax:
		return fmt.Errorf("plan: %d invalid_changes; up to %d", p.InvalidChanges, ClientsMax)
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
			if example := p.Faults[i].Do.example(); example != "" {
				err = fmt.Errorf("%w; an example is %s", err, example)
			}
			return fmt.Errorf("plan: fault %d of %d, %s at %v: %w",
				i+1, len(p.Faults), p.Faults[i].Do, p.Faults[i].At, err)
		}
	}
	return p.validateNumbers()
}

func (p *Plan) isNode(n int) bool { return n >= 1 && n <= p.Nodes+p.Spares }

func requires(ok bool, what string) error {
	if !ok {
		return errors.New("needs " + what)
	}
	return nil
}
