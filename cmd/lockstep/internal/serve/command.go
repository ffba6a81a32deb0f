package serve

import (
	"cmp"

	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/cli"
	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/config"
	"github.com/spf13/cobra"
)

// ParentFlag is the hidden flag by which `lockstep up` passes its nodes a pipe. A node stops when
// the pipe is closed.
const ParentFlag = "exit-with-parent-fd"

// NewCommand returns `lockstep serve`.
func NewCommand() *cobra.Command {
	var parent int
	c := &cobra.Command{
		Use:   "serve",
		Short: "Run one node",
		Args:  cli.Args(0, 0),
		Long: `Run one node. On SIGTERM or SIGINT, the node hands over leadership and stops. A second signal stops it
at once. The node logs to stderr; --json is short for --log-format json.

Each setting is a flag, an environment variable and a key of the file: --raft-tick is also
LOCKSTEP_RAFT_TICK and raft.tick. A flag overrides a variable, and a variable overrides the file.
` + "`lockstep config print`" + ` shows the values in effect.

By default the node listens only on loopback. To serve a network, turn on TLS with --tls-certificate,
--tls-key and --tls-ca; ` + "`lockstep certs`" + ` creates these files. Clients must then authenticate: pass
--tls-client-certificates required or --server-access-file. On a network that you trust,
--server-allow-anonymous admits every client, and --insecure allows plain text.

If the data directory is lost, damaged or outdated, the node exits with code 65. Run
` + "`lockstep member replace N`" + ` and start the node again. With --auto-replace, the node asks for its own
replacement, and needs that command only if the directory may hold the only copy of a write.`,
		Example: `  lockstep serve --config lockstep.yaml
  lockstep serve --node 1 --data-dir ./one
  lockstep -cfg_path config/config.yml   # with the settings of shrtyk/kv-store`,
		RunE: func(c *cobra.Command, _ []string) error {
			_, log := cli.QueueOutput(c)
			e, err := config.ValidFromCommand(c)
			if err == nil {
				e, err = config.WithAbsoluteDataDir(e)
			}
			if err == nil {
				err = cmp.Or(e.CheckOverriddenDataDir(), e.CheckKVStoreData(), config.CheckNotEtcdDir(e.Config.DataDir))
			}
			if err != nil {
				return err
			}
			if cli.WantsJSON(c) {
				e.Config.Log.Format = "json"
			}
			return runNode(c.Context(), options{
				Config: e.Config, Settings: e.StatusPageSettings(), ParentFD: parent, Log: log,
				FromKVStore: e.FromKVStore, Ignored: e.Ignored, Overridden: e.Overridden, Warnings: e.HistoryWarnings(),
			})
		},
	}
	config.AddFlags(c.Flags())
	c.Flags().IntVar(&parent, ParentFlag, noParent, "stop when this descriptor, a pipe, is closed at its other end")
	c.Flag(ParentFlag).Hidden = true
	return c
}
