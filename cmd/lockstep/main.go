// Command lockstep is the whole product in one binary: a node (serve), a local cluster (up), and the commands that talk to
// either. `lockstep help` lists them; `lockstep help exit-codes` says how they end.
package main

import (
	"errors"
	"fmt"
	"io"
	"os"
	"runtime/debug"

	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/cli"
	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/exit"
	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/lock"
)

func main() {
	os.Exit(run(lock.Args(), os.Stdin, os.Stdout, os.Stderr))
}

// run is main with its surroundings as arguments.
func run(line []string, in io.Reader, out, errs io.Writer) (code int) {
	root := newRoot()
	defer func() {
		if p := recover(); p != nil {
			fmt.Fprintf(root.ErrOrStderr(), "lockstep: internal error: %v; please report it with the lines below\n%s", p, debug.Stack())
			code = int(exit.Internal)
		}
		cli.FlushOutput(root.OutOrStdout(), root.ErrOrStderr())
	}()
	cli.SetArgs(root, line)
	root.SetIn(in)
	root.SetOut(out)
	root.SetErr(errs)
	err := root.Execute()
	if errors.Is(err, cli.ErrReaderGone) {
		return cli.ExitBySIGPIPE(root)
	}
	if err != nil && err.Error() != "" { // `lockstep lock` only gives on how its command ended
		fmt.Fprintf(root.ErrOrStderr(), "lockstep: %s\n", exit.OneLine(cli.TrimErrorPrefix(err).Error()))
	}
	return int(exit.CodeOf(err))
}
