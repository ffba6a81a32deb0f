package bench

import (
	"net"
	"os"
	"os/signal"
	"syscall"
	"time"

	"github.com/lockstepdb/lockstep/bench/echo"
	"github.com/lockstepdb/lockstep/cluster/host"
	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/cli"
	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/serve"
	"github.com/lockstepdb/lockstep/internal/lib/exit"
	"github.com/spf13/cobra"
)

func newEchoCommand() *cobra.Command {
	var address string
	var pace echo.Pace
	var valueBytes int
	c := &cobra.Command{
		Use:   "echo grpc|http|tcp",
		Short: "Run a server that does nothing, to measure the machine",
		Args:  cli.Args(1, 1),
		Long: `Run the server that the drivers noop-grpc, noop-http and tcp-echo measure. They start it themselves. Run it by hand on another machine,
or with a known delay to test a load generator. SIGTERM stops it.`,
		Example: `  lockstep bench echo grpc --address 127.0.0.1:7000
  lockstep bench run noop-grpc@127.0.0.1:7000
  lockstep bench echo http --delay 5ms --stall 500ms --stall-every 5s`,
		RunE: func(c *cobra.Command, words []string) error {
			l, err := net.Listen("tcp", address)
			if err != nil {
				return exit.Wrap(exit.Unavailable, "choose another --address", err)
			}
			ctx, stop := signal.NotifyContext(c.Context(), os.Interrupt, syscall.SIGTERM)
			defer stop()
			// The echo server shows the highest throughput that a node could reach on this machine,
			// so it runs with the same runtime settings as a node.
			serve.TuneTimerSlack()
			go serve.TuneGC(ctx, host.Default())
			return exit.Wrap(exit.Usage, "", echo.Serve(ctx, words[0], l, valueBytes, pace))
		},
	}
	f := c.Flags()
	f.StringVar(&address, "address", "127.0.0.1:7000", "the address to listen on")
	f.IntVar(&valueBytes, "value-bytes", 256, "size of the value that each read gets")
	f.DurationVar(&pace.Delay, "delay", 0, "how long each response takes")
	f.DurationVar(&pace.Stall, "stall", 0, "how long it pauses, from time to time")
	f.DurationVar(&pace.Every, "stall-every", 5*time.Second, "how often it pauses")
	return c
}
