package main

import (
	"context"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"

	"github.com/lockstepdb/lockstep/internal/lib/terminal"
	"github.com/lockstepdb/lockstep/sim/nodes/internal/outcome"
)

// debugVariants keep the paths of the sources, which a debugger needs. The first is easier to step
// through, but a seed belongs to one build, and so it may give another run.
var debugVariants = []variant{
	{"-debug", []string{"-trimpath=false", "-gcflags=all=-N -l"}},
	{"-symbols", []string{"-trimpath=false", "-gcflags=all="}}, // make omits debug information
}

// debugSeed builds a binary that gives the same run as p and that a debugger can read. It starts
// dlv on it if it can, and otherwise prints the command.
func (c *command) debugSeed(ctx context.Context, p program) error {
	j := c.first
	j.program = p
	want, err := c.runOne(ctx, j, "running the ordinary build")
	if err != nil {
		return err
	}
	for _, v := range debugVariants {
		if j.binary, err = c.compile(ctx, p.sources, v); err != nil {
			return err
		}
		got, err := c.runOne(ctx, j, "verifying that the build for the debugger gives the same run")
		if err != nil {
			return err
		}
		if got.Hash == want.Hash && slices.Equal(got.checks(), want.checks()) {
			c.printf("%s gives the same run as the ordinary build\n", j.binary)
			break
		}
		c.printf("%s gives another run than the ordinary build\n", j.binary)
	}

	args := slices.Concat([]string{"exec", j.binary, "--"}, j.args("-"), []string{"-dir"})
	c.printf("debug it with\n  %s \"$(mktemp -d)\"\n", strings.Join(slices.Concat(j.env, []string{"dlv"}, args), " "))
	c.printf("the run writes its result to %s in the directory after -dir\n", outcome.File)
	if _, err := exec.LookPath("dlv"); err != nil {
		c.printf("dlv is not installed; go install github.com/go-delve/delve/cmd/dlv@latest installs it\n")
		return nil
	}
	if !terminal.Is(os.Stderr) {
		return nil
	}
	// dlv handles Ctrl-C itself, so ctx must not stop it.
	dlv := exec.Command("dlv", append(args, filepath.Join(c.temp, "files"))...)
	dlv.Env = append(dlv.Environ(), j.env...)
	dlv.Stdin, dlv.Stdout, dlv.Stderr = os.Stdin, os.Stdout, os.Stderr
	return dlv.Run()
}
