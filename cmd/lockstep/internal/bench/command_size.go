package bench

import (
	"context"
	"fmt"
	"os"
	"path/filepath"

	"github.com/lockstepdb/lockstep/bench/driver"
	"github.com/lockstepdb/lockstep/bench/load"
	"github.com/lockstepdb/lockstep/cluster/host"
	"github.com/lockstepdb/lockstep/cluster/storage/vfs"
	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/cli"
	"github.com/lockstepdb/lockstep/internal/lib/exit"
	"github.com/lockstepdb/lockstep/kv"
	"github.com/spf13/cobra"
)

// sizeOptions holds the flags that only `bench size` has.
type sizeOptions struct {
	memoryLimit, historyBytes host.Size
	rate                      float64
}

// sizeRateMin gives a p99 some meaning within a second or two.
const sizeRateMin = 100

func newSizeCommand() *cobra.Command {
	s := overwriteSettings()
	s.Model.For, s.Model.InFlight, s.SkipPreload = load.LengthMax, 16_384, true
	var o sizeOptions
	c := &cobra.Command{
		Use:   "size [SUBJECT]",
		Short: "Measure a large store: filling, restart, snapshot, catching up, backup and restore",
		Args:  cli.Args(0, 1),
		Long: `Fill a Lockstep cluster, and overwrite its keys until the history is full and a snapshot is due. Then measure a restart of all nodes, which
has the longest log to apply; puts during a snapshot and without one; a follower that catches up from a snapshot; a backup; and a restore.
Each step also reports its elections, and the highest memory and disk use of a node.

The nodes have their default settings, and share the machine's memory equally. The command refuses a run that does not fit into memory or
onto the disk of --out. It exits with code 1 if the number of keys or a sample of values differs after the restart or the restore.`,
		Example: `  lockstep bench size --nodes 3 --keys 500000
  lockstep bench size --nodes 1 --keys 20000000 --value-bytes 32
  lockstep bench size --keys 20000 --memory-limit 512MiB`,
		RunE: func(c *cobra.Command, words []string) error {
			if len(words) == 0 {
				words = []string{"lockstep-stream"}
			}
			return runBench(c, &s, words, func(ctx context.Context, s settings) error {
				if err := o.complete(&s); err != nil {
					return cli.Usage(c, err)
				}
				if err := o.checkFits(&s); err != nil {
					return err
				}
				return runSize(ctx, s, o)
			})
		},
	}
	addStoreFlags(c, &s, 50_000)
	f := c.Flags()
	s.Workload.ValueBytes, f.Lookup("value-bytes").DefValue = 4096, "4096"
	f.Var(sizeFlag{&o.memoryLimit}, "memory-limit", "memory of each node (default: an equal share of the machine's)")
	f.Var(sizeFlag{&o.historyBytes}, "history-bytes",
		"limit the history to this size (default: what the nodes choose, up to 2GiB)")
	f.Float64Var(&o.rate, "rate", 2000, "puts that begin each second while their latency is measured")
	return c
}

// sizeFlag is a flag for a size such as 512MiB.
type sizeFlag struct{ size *host.Size }

func (f sizeFlag) Set(text string) error { return f.size.UnmarshalText([]byte(text)) }
func (f sizeFlag) Type() string          { return "size" }

func (f sizeFlag) String() string {
	if f.size == nil || *f.size == 0 {
		return ""
	}
	return f.size.String()
}

// complete validates the options, fills in their defaults, and sets the nodes' flags in s.
func (o *sizeOptions) complete(s *settings) error {
	switch spec := &s.Subjects[0]; {
	case spec.Driver.Server != driver.Lockstep || len(spec.addresses()) > 0:
		return fmt.Errorf("%s: this command starts a Lockstep cluster: omit it, or use lockstep-stream@BINARY",
			spec.Name)
	case !(o.rate >= sizeRateMin && o.rate <= load.RateMax):
		return fmt.Errorf("--rate %g is not from %d to %d", o.rate, sizeRateMin, load.RateMax)
	}
	if o.memoryLimit == 0 {
		machine, err := host.MemoryLimit()
		if err != nil {
			return fmt.Errorf("the machine's memory is unknown: set --memory-limit: %w", err)
		}
		o.memoryLimit = host.Size(machine / int64(s.Nodes))
	}
	s.NodeFlags = []string{
		fmt.Sprint("--memory-limit=", int64(o.memoryLimit)),
		// This is the default, but the driver would set another value.
		fmt.Sprint("--kv-data-bytes-max=", int64(o.memoryLimit/2)),
	}
	if o.historyBytes > 0 {
		s.NodeFlags = append(s.NodeFlags, fmt.Sprint("--kv-history-bytes=", int64(o.historyBytes)))
	}
	return nil
}

// checkFits refuses a run that the nodes' memory limit, the machine's memory or the disk can't
// hold. It follows the advice on sizes in docs/operations.md.
func (o *sizeOptions) checkFits(s *settings) error {
	nodes, keys, limit := float64(s.Nodes), float64(s.Workload.Keys), float64(o.memoryLimit)
	item := float64(s.Workload.KeyBytes + s.Workload.ValueBytes + kv.ItemOverheadBytes)
	data := keys * item
	if data+item >= limit/2 {
		advice := "use a higher --memory-limit, with a unit as in 2GiB"
		if fit := int64(limit / 2 / item * 0.99); fit > 0 {
			advice = fmt.Sprintf("use --keys %d or fewer, fewer --nodes, or a higher --memory-limit", fit)
		}
		return exit.New(exit.Usage, advice, "the data takes %s, and a node with %s of memory accepts %s",
			formatSize(data), formatSize(limit), formatSize(limit/2))
	}
	history := float64(o.historyBytes)
	if history == 0 {
		history = min(float64(kv.FoundingLimits().HistorySpareBytes), (limit/2-data)/2)
	}
	const advice = "use fewer --keys or --nodes, or a lower --history-bytes"
	// A node's garbage and the log that it holds at a restart double the store.
	memory := nodes * min(limit, 2*(data+history))
	if machine, err := host.MemoryLimit(); err == nil && memory > float64(machine) {
		return exit.New(exit.Usage, advice, "the nodes need %s of memory, and the machine has %s",
			formatSize(memory), formatSize(float64(machine)))
	}
	// The peak is either three snapshots and the log, or two snapshots, half of that log, and the
	// backup on both of its sides.
	const reserve = 512 << 20
	disk := nodes*reserve + max(4*nodes*(data+history), 2.5*nodes*(data+history)+2*data)
	dir := s.Dir
	for _, err := os.Stat(dir); err != nil && dir != filepath.Dir(dir); _, err = os.Stat(dir) {
		dir = filepath.Dir(dir)
	}
	if free, err := vfs.OS().FreeBytes(dir); err == nil && disk > float64(free) {
		return exit.New(exit.Usage, advice+", or --out on a larger disk", "the run needs %s of disk, and %s has %s free",
			formatSize(disk), s.Dir, formatSize(float64(free)))
	}
	return nil
}

func formatSize[N int64 | float64](bytes N) string {
	if bytes >= 1<<30 {
		return fmt.Sprintf("%.1f GiB", float64(bytes)/(1<<30))
	}
	return fmt.Sprintf("%.0f MiB", float64(bytes)/(1<<20))
}
