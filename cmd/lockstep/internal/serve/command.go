package serve

import (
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
		Long: `Run one node until SIGTERM or SIGINT, and then hand over leadership and stop. A second signal ends it at once.

A flag overrides an environment variable, which overrides the file, which overrides the default. The flag --raft-tick is the
variable LOCKSTEP_RAFT_TICK and the key raft.tick of the file. ` + "`lockstep config print`" + ` shows what is in effect.

If the data directory is lost, damaged or outdated, the node exits with code 65. Run ` + "`lockstep member replace N`" + `, and start it
again. With --auto-replace it stays up instead, and needs that command only if the directory may hold the only copy of a write.

The log goes to stderr; --json is --log-format json.

With --tls-certificate, --tls-key and --tls-ca clients and peers speak TLS; ` + "`lockstep certs`" + ` makes the files. Plain text needs --insecure on
other than loopback addresses, and a network that is trusted. TLS alone admits every client: on a network, also pass
--tls-client-certificates required, or --server-access-file.`,
		Example: `  lockstep serve --config lockstep.yaml
  lockstep serve --node 1 --data-dir ./one`,
		RunE: func(c *cobra.Command, _ []string) error {
			_, log := cli.QueueOutput(c)
			e, err := config.ValidFromCommand(c)
			if err == nil {
				e, err = config.WithAbsoluteDataDir(e)
			}
			if err != nil {
				return err
			}
			if cli.WantsJSON(c) {
				e.Config.Log.Format = "json"
			}
			return runNode(c.Context(), options{
				Config: e.Config, Settings: e.StatusPageSettings(), ParentFD: parent, Log: log,
			})
		},
	}
	config.AddFlags(c.Flags())
	c.Flags().IntVar(&parent, ParentFlag, noParent, "stop when this descriptor, a pipe, is closed at its other end")
	c.Flag(ParentFlag).Hidden = true
	return c
}
