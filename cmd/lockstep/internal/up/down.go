package up

import (
	"context"
	"fmt"
	"syscall"
	"time"

	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/cli"
	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/input"
	"github.com/lockstepdb/lockstep/internal/lib/exit"
	"github.com/spf13/cobra"
)

// downTimeout is how long `down` waits. It exceeds stopTimeoutMax, the time that `up` gives its
// nodes.
const downTimeout = 30 * time.Second

// NewDownCommand returns `lockstep down`.
func NewDownCommand() *cobra.Command {
	var dir string
	c := &cobra.Command{
		Use:     "down",
		Short:   "Stop the cluster that `up` started",
		Args:    cli.Args(0, 0),
		Long:    "Stop the `lockstep up` that uses a directory, and wait until it has exited. The data is kept.",
		Example: "  lockstep down --dir ./data",
		RunE: func(c *cobra.Command, _ []string) error {
			ctx, cancel := context.WithTimeout(c.Context(), downTimeout)
			defer cancel()
			pid, err := stopCluster(ctx, dir)
			if err != nil {
				return err
			}
			result := map[string]int{"pid": pid}
			if pid == 0 {
				return cli.PrintResult(c, result, "nothing runs on %s\n", dir)
			}
			return cli.PrintResult(c, result, "stopped (pid %d)\n", pid)
		},
	}
	input.PathVar(c.Flags(), &dir, "dir", defaultDir, "the directory that lockstep up uses")
	return c
}

// downPollInterval is how often stopCluster checks whether the directory's lock was released.
const downPollInterval = 50 * time.Millisecond

// stopCluster sends SIGTERM to the `lockstep up` that runs on dir, and waits until it has exited.
// It returns the process id, or 0 if none runs. The kernel reports that id as the holder of the
// directory's lock, so the signal cannot hit an unrelated process.
func stopCluster(ctx context.Context, dir string) (pid int, err error) {
	pid, err = lockHolder(dir)
	if err != nil || pid == 0 {
		return 0, err
	}
	if pid < 0 {
		return 0, exit.New(exit.Failure, "stop it where it was started", "a process that is not visible here uses %s",
			dir)
	}
	if err := syscall.Kill(pid, syscall.SIGTERM); err != nil {
		return pid, exit.Wrap(exit.Failure, "stop it as the user who started it",
			fmt.Errorf("signal process %d: %w", pid, err))
	}
	tick := time.NewTicker(downPollInterval)
	defer tick.Stop()
	for {
		now, err := lockHolder(dir)
		if err != nil || now != pid {
			return pid, err
		}
		select {
		case <-ctx.Done():
			return pid, exit.New(exit.Failure, fmt.Sprintf("look at it, or end it with `kill -9 %d`", pid),
				"process %d has not stopped in time", pid)
		case <-tick.C:
		}
	}
}
