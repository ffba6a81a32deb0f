package main

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"syscall"
	"time"

	"github.com/lockstepdb/lockstep/chaos/faults"
	"github.com/lockstepdb/lockstep/internal/lib/exit"
	"github.com/lockstepdb/lockstep/internal/lib/invariant"
	"github.com/lockstepdb/lockstep/internal/lib/process"
)

// overhead is roughly what a run takes in addition to its plan, to start, verify and check.
const overhead = 6 * time.Second

// batches groups the cells that run at once. They begin together and are equally long, so that the
// start and the check of one, which take much CPU time, do not fall into another's measurement.
func (o *options) batches(cells []*cell) (all [][]*cell) {
	for _, c := range cells {
		if k := len(all) - 1; k >= 0 && len(all[k]) < o.parallel && !c.row.Alone && !all[k][0].row.Alone &&
			o.length(all[k][0]) == o.length(c) {
			all[k] = append(all[k], c)
		} else {
			all = append(all, []*cell{c})
		}
	}
	return all
}

func (o *options) length(c *cell) time.Duration {
	return time.Duration(c.plan(o.healthy, o.slow).Safety) + overhead
}

// measure runs the cells, and reports its progress.
func (o *options) measure(ctx context.Context, cells []*cell, progress io.Writer) error {
	batches, left := o.batches(cells), time.Duration(0)
	for _, b := range batches {
		left += o.length(b[0])
	}
	for k, b := range batches {
		var names []string
		errs := make([]error, len(b))
		var running sync.WaitGroup
		for i, c := range b {
			names = append(names, c.name())
			running.Go(func() { errs[i] = o.runChaos(ctx, c) })
		}
		fmt.Fprintf(progress, "[%d/%d] about %v left: %s\n", k+1, len(batches), left.Round(time.Second),
			strings.Join(names, " "))
		running.Wait()
		if err := cmp.Or(errs...); err != nil || ctx.Err() != nil {
			return err
		}
		left -= o.length(b[0])
	}
	return nil
}

// runChaos runs one cell. Each is a process, because network namespaces need one of their own.
func (o *options) runChaos(ctx context.Context, c *cell) error {
	text, err := faults.Encode(c.plan(o.healthy, o.slow))
	if err != nil {
		return err
	}
	dir := filepath.Join(o.out, c.name())
	file := filepath.Join(dir, "plan.yaml")
	err = errors.Join(os.MkdirAll(dir, 0o755), os.RemoveAll(filepath.Join(dir, problemName)),
		os.WriteFile(file, text, 0o644))
	if err != nil {
		return err
	}
	args := []string{"chaos", "--open", "--json", "--plan", file, "--driver", c.Store, "--out", dir}
	if c.Store == lockstep {
		args = append(args, "--peer-transport", "grpc") // the default of a node
	}
	var out, errs bytes.Buffer
	command := exec.Command(o.binary, slices.Concat(args, o.chaosFlags, c.row.Flags)...)
	command.Env = append(os.Environ(), invariant.Variable+"=false")
	command.Stdout, command.Stderr = &out, &errs
	p, err := process.Start(command, nil, process.OnThread)
	if err != nil {
		return fmt.Errorf("%w; run `make build`, or pass --binary", err)
	}
	defer context.AfterFunc(ctx, func() { _ = p.Signal(syscall.SIGTERM) })() // it may have exited
	code := exit.Code(p.Wait().Code)
	if bytes.Contains(out.Bytes(), []byte(`"verdict"`)) {
		return nil
	}
	lines := strings.Split(strings.TrimSpace(errs.String()+out.String()), "\n")
	if code == exit.Usage && len(c.row.Flags) == 0 { // it would be the same for every row
		return errors.New(lines[len(lines)-1])
	}
	return os.WriteFile(filepath.Join(dir, problemName), []byte("not run: "+lines[len(lines)-1]), 0o644)
}
