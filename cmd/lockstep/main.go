// Command lockstep is the entire product in one binary: a node (serve), a local cluster (up), the
// client commands, and the tools for testing. `lockstep help` lists the commands, and `lockstep
// help exit-codes` explains their exit codes.
//
// Package commands has the list of commands. Each command is implemented, with its flags and help,
// in a package below internal:
//   - kv has `kv` and `lease`.
//   - admin has `status`, `member`, `transfer-leader`, `backup`, `restore`, `export`, `wal`,
//     `token` and `healthcheck`. Package etcddb reads and writes etcd's files for it.
//   - up has `up` and `down`, and build has `version`.
//   - bench, certs, chaos, check, config, lock, serve and sim each have the command of that name.
//
// Package cli has what the commands share. The scripts in testdata/script test the command line.
package main

//go:generate go test -run TestCommandReference -update

import (
	"errors"
	"fmt"
	"io"
	"os"
	"runtime/debug"

	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/cli"
	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/commands"
	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/lock"
	"github.com/lockstepdb/lockstep/internal/lib/exit"
)

func main() {
	os.Exit(run(lock.Args(), os.Stdin, os.Stdout, os.Stderr))
}

// run executes a command line and returns the exit code. It takes the standard streams as
// arguments, so that tests can call it.
func run(line []string, in io.Reader, out, errs io.Writer) (code int) {
	root := commands.NewRoot()
	defer func() {
		if p := recover(); p != nil {
			fmt.Fprintf(root.ErrOrStderr(), "lockstep: internal error: %v; please report it with the lines below\n%s",
				p, debug.Stack())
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
	// An error without text only carries an exit code. `lockstep lock` returns such an error to
	// pass on the exit code of its child process.
	if err != nil && err.Error() != "" {
		fmt.Fprintf(root.ErrOrStderr(), "lockstep: %s\n", exit.OneLine(cli.TrimErrorPrefix(err).Error()))
	}
	return int(exit.CodeOf(err))
}
