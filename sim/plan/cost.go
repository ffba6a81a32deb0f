package plan

import "fmt"

// Cost says what a node's work costs in simulated time, and how much memory a node has. With high
// prices a small run behaves like a large one on a slow machine. A zero price makes that work free.
type Cost struct {
	// Key is the time for the state machine's work of writing one key (kv.KeyWork). On a real
	// machine that is 1 to 2 µs.
	Key Duration `yaml:"key,omitempty"`
	// Event is the time for each event that a step handles, and for each message that it sends.
	Event Duration `yaml:"event,omitempty"`
	// KiB is the time for each KiB of log entries that a step receives, appends or sends.
	KiB Duration `yaml:"kib,omitempty"`
	// Write is the time for each write that a node is asked to propose. It models the work that
	// only a leader has.
	Write Duration `yaml:"write,omitempty"`
	// MemoryBytes is each node's memory limit. A node that holds more fails the run. 0 means
	// DefaultMemoryBytes, of which the node does not know.
	MemoryBytes int `yaml:"memory_bytes,omitempty"`
}

// DefaultMemoryBytes is a node's memory limit if the plan states none.
const DefaultMemoryBytes = 512 << 20

// priceMax bounds each price, so that the time of a step cannot overflow.
const priceMax = 100 * milli

func (c *Cost) validate() error {
	if min(c.Key, c.Event, c.KiB, c.Write) < 0 || max(c.Key, c.Event, c.KiB, c.Write) > priceMax {
		return fmt.Errorf("cost: key %v, event %v, kib %v and write %v; each from 0 to %v",
			c.Key, c.Event, c.KiB, c.Write, priceMax)
	}
	if c.MemoryBytes < 0 {
		return fmt.Errorf("cost: memory_bytes %d; at least 0", c.MemoryBytes)
	}
	return nil
}
