package main

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"strings"
	"time"

	"github.com/lockstepdb/lockstep/cluster/client"
	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/config"
	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/lock"
	"github.com/spf13/cobra"
)

func newLock() *cobra.Command {
	c := &cobra.Command{
		Use:     "lock NAME [flags] -- COMMAND [ARGUMENTS]",
		Short:   "Run a command under a lock",
		GroupID: groupKeys,
		Long: `Wait for a lock, run a command while this client holds it, and exit with the command's code. Those who wait get the lock in the order in
which they came. When its holder crashes, the next one has it after the TTL; a change of the leader delays that.

If no node responds for that long, or the lock's key is deleted, the command gets SIGTERM, and SIGKILL after the grace time. Another client
may have the lock by then. A command that must not overlap with the next one sends ` + config.FenceVariable + ` with each request, and
what it protects refuses lower revisions than it has seen: see docs/locks.md.

The command reads no terminal. With --json, events go to stderr: stdout is the command's.

Exit codes, besides those of the command: 1 the lock was not free in time; 2 the lock was lost before the command ended with 0.`,
		Example: `  lockstep lock jobs/nightly -- ./backup.sh
  lockstep lock jobs/nightly --wait 0s -- ./backup.sh     # only if it is free`,
		Args: func(c *cobra.Command, given []string) error {
			switch before := c.ArgsLenAtDash(); {
			case len(given) == 0 || before == 0:
				return usage(c, errors.New("NAME is missing"))
			case given[0] == "":
				return usage(c, errors.New("NAME is empty"))
			case len(given) == 1:
				return usage(c, errors.New("COMMAND is missing"))
			case before != 1:
				return usage(c, errors.New("write -- between NAME and COMMAND"))
			}
			return nil
		},
		RunE: func(c *cobra.Command, given []string) error {
			s, err := lockSettings(c)
			if err != nil {
				return err
			}
			s.Name = given[0]
			s.Command = exec.Command(given[1], given[2:]...)
			s.Command.Stdout, s.Command.Stderr = c.OutOrStdout(), c.ErrOrStderr()
			if in := c.InOrStdin(); !isTerminal(in) { // only the foreground may read a terminal
				s.Command.Stdin = in
			}
			return withPatientClient(c, func(ctx context.Context, cl *client.Client) error { return lock.Run(ctx, cl, s) })
		},
	}
	f := c.Flags()
	f.Duration("ttl", 10*time.Second, "how long the others wait at most if this machine crashes")
	f.Duration("wait", lock.NoLimit, "how long to wait for the lock; 0s: not at all")
	f.Lookup("wait").DefValue = "no limit"
	f.Duration("grace", 5*time.Second, "how long the command has to end when the lock is lost")
	addClientFlags(c, kvTimeout)
	f.Lookup("timeout").Usage = "how long each request to the cluster may take"
	return c
}

func lockSettings(c *cobra.Command) (s lock.Settings, err error) {
	f := c.Flags()
	if s.TTL, err = f.GetDuration("ttl"); err != nil {
		return s, err
	}
	if s.Wait, err = f.GetDuration("wait"); err != nil {
		return s, err
	}
	if s.Grace, err = f.GetDuration("grace"); err != nil {
		return s, err
	}
	switch {
	case s.TTL < time.Second:
		return s, usage(c, fmt.Errorf("--ttl %v is below a second", s.TTL))
	case s.Wait < 0 && f.Changed("wait"):
		return s, usage(c, fmt.Errorf("--wait %v is negative", s.Wait))
	case s.Grace < 0:
		return s, usage(c, fmt.Errorf("--grace %v is negative", s.Grace))
	}
	host, err := os.Hostname()
	if err != nil {
		host = "unknown host"
	}
	s.Holder = fmt.Sprintf("%s, process %d", host, os.Getpid())
	s.Report = func(e lock.Event) {
		switch {
		case wantsJSON(c):
			_ = json.NewEncoder(c.ErrOrStderr()).Encode(e)
		case e.Event == "waiting":
			fmt.Fprintf(c.ErrOrStderr(), "lockstep: waiting for the lock %q, which %s has\n", e.Name, cmp.Or(e.Holder, "another client"))
		case e.Event == "lost":
			fmt.Fprintf(c.ErrOrStderr(), "lockstep: the lock %q is lost, so that the command is ended: %s\n", e.Name, strings.TrimPrefix(e.Reason, "lockstep: "))
		}
	}
	return s, nil
}
