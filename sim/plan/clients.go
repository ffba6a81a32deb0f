package plan

import (
	"errors"
	"fmt"
)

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
	// HolderFailures makes the lock clients (Holders) sometimes crash instead of releasing a lock,
	// and use a fencing token seconds late.
	HolderFailures bool `yaml:"holder_failures,omitempty"`
	// TTLKeys makes the lock clients (Holders) also refresh and delete keys that have a time to
	// live.
	TTLKeys bool `yaml:"ttl_keys,omitempty"`
	// Controllers is the number of additional clients that read and write through etcd's API as
	// Kubernetes does. EtcdWatchers is the number that watch as etcd's clients do.
	Controllers  int `yaml:"controllers,omitempty"`
	EtcdWatchers int `yaml:"etcd_watchers,omitempty"`
	// Commands is the grammar of the operations with the action Command.
	Commands Commands `yaml:"commands,omitempty"`
}

func (c *Clients) validate() error {
	switch {
	case c.Count < 1 || c.Count > ClientsMax:
		return fmt.Errorf("%d clients; 1 to %d", c.Count, ClientsMax)
	case c.Pipeline < 1 || c.Pipeline > 16:
		return fmt.Errorf("a pipeline of %d; 1 to 16", c.Pipeline)
	case c.Watchers < 0 || c.Watchers > WatchersMax:
		return fmt.Errorf("%d watchers; up to %d", c.Watchers, WatchersMax)
	case c.Holders < 0 || c.Holders > HoldersMax:
		return fmt.Errorf("%d holders; up to %d", c.Holders, HoldersMax)
	case c.Controllers < 0 || c.Controllers > ClientsMax:
		return fmt.Errorf("%d controllers; up to %d", c.Controllers, ClientsMax)
	case c.EtcdWatchers < 0 || c.EtcdWatchers > WatchersMax:
		return fmt.Errorf("%d etcd_watchers; up to %d", c.EtcdWatchers, WatchersMax)
	case c.PaddingEvery < 0:
		return fmt.Errorf("padding for every %dth value; at least 0", c.PaddingEvery)
	case c.Padding < 0 || c.Padding > PaddingMax:
		return fmt.Errorf("a padding of %d bytes; up to %d", c.Padding, PaddingMax)
	case c.Attempt <= 0 || c.Deadline <= 0:
		return errors.New("clients need an attempt and a deadline above 0")
	}
	return c.Commands.validate()
}
