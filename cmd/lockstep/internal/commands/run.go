package commands

import (
	"errors"
	"fmt"
	"io"
	"os"
	"runtime"
	"runtime/debug"
	"slices"

	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/admin"
	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/cli"
	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/lock"
	"github.com/lockstepdb/lockstep/internal/lib/exit"
	"github.com/lockstepdb/lockstep/internal/lib/invariant"
)

// Main runs the command line of this process, and exits.
func Main() {
	if value := os.Getenv(invariant.Variable); value == "true" || value == "false" {
		invariant.Configure(value == "true")
	}
	line := lock.Args()
	if len(line) > 0 && slices.Contains([]string{"kv", "lease", "lock"}, line[0]) && os.Getenv("GOGC") == "" {
		postponeFirstCollection()
	}
	os.Exit(Run(line, os.Stdin, os.Stdout, os.Stderr))
}

// postponeFirstCollection moves the first garbage collection from a heap of 4 MB to 16 MB. A short
// client command would otherwise spend a tenth of its CPU time on one, just before it exits.
func postponeFirstCollection() {
	runtime.AddCleanup(new(*int), func(usual int) { debug.SetGCPercent(usual) }, debug.SetGCPercent(400))
}

// Run executes a command line and returns the exit code. It takes the standard streams as
// arguments, so that tests can call it.
func Run(line []string, in io.Reader, out, errs io.Writer) (code int) {
	root := NewRoot(line...)
	defer func() {
		if p := recover(); p != nil {
			fmt.Fprintf(root.ErrOrStderr(), "lockstep: internal error: %v; please report it with the lines below\n%s",
				p, debug.Stack())
			code = int(exit.Internal)
		}
		cli.FlushOutput(root.OutOrStdout(), root.ErrOrStderr())
	}()
	line, err := translateKVStoreLine(root, line)
	cli.SetArgs(root, line)
	root.SetIn(in)
	root.SetOut(out)
	root.SetErr(errs)
	c := root
	if err == nil {
		c, err = root.ExecuteC()
	}
	if err != nil && c.Name() == "restore" {
		err = admin.MarkFailedRestore(c, line, err)
	}
	if errors.Is(err, cli.ErrReaderGone) {
		return cli.ExitBySIGPIPE(root)
	}
	// An error without text only carries an exit code. `lockstep lock` returns such an error to
	// pass on the exit code of its child process.
	if err != nil && err.Error() != "" {
		fmt.Fprintf(root.ErrOrStderr(), "lockstep: %s\n", cli.AdaptHints(c, exit.OneLine(cli.TrimErrorPrefix(err).Error())))
	}
	return int(exit.CodeOf(err))
}
