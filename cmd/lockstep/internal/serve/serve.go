// Package serve runs one node as a process: logs on stderr, signals, the end of the parent, and an exit code that says
// why it ended.
package serve

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"os"
	"os/signal"
	"syscall"
	"time"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/host"
	"github.com/lockstepdb/lockstep/cluster/server/statuspage"
	"github.com/lockstepdb/lockstep/cluster/storage"
	"github.com/lockstepdb/lockstep/cluster/transport"
	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/build"
	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/exit"
	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/linequeue"
	"github.com/lockstepdb/lockstep/kv"
	"go.opentelemetry.io/otel"
)

// noParent means that the node runs on when its parent ends.
const noParent = -1

// stopGrace is what a graceful stop may take beyond its own bound before the process ends anyway.
const stopGrace = 2 * time.Second

// options of Run.
type options struct {
	Config host.Config
	// Settings are what the node's status page shows of the configuration.
	Settings []statuspage.Setting
	// ParentFD is a pipe that reads as ended when the parent is gone; noParent for none.
	ParentFD int
	// Log takes a line with each Write, and the node waits for it: a *linequeue.Queue never blocks.
	Log io.Writer
}

// runNode serves until SIGTERM, SIGINT or the end of the parent, and then stops gracefully. A second signal ends the process at once.
func runNode(ctx context.Context, o options) error {
	log, level, err := newLogger(o.Config.Log, o.Log)
	if err != nil {
		return err
	}
	ctx, stop := signal.NotifyContext(ctx, os.Interrupt, syscall.SIGTERM)
	defer stop()
	signal.Ignore(syscall.SIGHUP) // a closed terminal is no reason to stop serving
	ctx = cancelOnParentExit(ctx, o.ParentFD, log)
	otel.SetErrorHandler(otel.ErrorHandlerFunc(func(err error) { log.Warn("tracing", "error", err.Error()) })) // it would write to stderr itself

	h, err := host.Open(o.Config, host.Dependencies{Logger: log, LogLevel: level, Version: build.Current().Version, Settings: o.Settings})
	if err != nil {
		return ClassifyError(err)
	}
	go TuneGC(ctx, o.Config)
	notifySystemd(stateReady, log) // the sockets are bound; whether it can serve is for healthcheck and /readyz
	defer context.AfterFunc(ctx, func() {
		stop() // from now on a signal has its default effect
		notifySystemd(stateStopping, log)
		time.AfterFunc(time.Duration(o.Config.Server.StopTimeout)+stopGrace, func() { forceExit(log, o.Log) })
	})()
	err = h.Run(ctx)
	if r := (*transport.Refusal)(nil); errors.As(err, &r) && r.Code == transport.RefusedInstance {
		err = fmt.Errorf("%w; its data-dir is %s now", err, o.Config.DataDir)
	}
	return ClassifyError(err)
}

// forceExit ends a process whose stop hangs. What was acknowledged is durable.
func forceExit(log *slog.Logger, lines io.Writer) {
	log.Error("the stop takes too long, exiting at once")
	if q, ok := lines.(*linequeue.Queue); ok {
		q.Flush()
	}
	os.Exit(int(exit.Internal))
}

func newLogger(c host.LogConfig, w io.Writer) (*slog.Logger, *slog.LevelVar, error) {
	level := new(slog.LevelVar)
	if err := level.UnmarshalText([]byte(c.Level)); err != nil {
		return nil, nil, exit.New(exit.Usage, "one of debug, info, warn, error", "log.level is %q", c.Level)
	}
	if q, ok := w.(*linequeue.Queue); ok {
		q.SetDroppedFormat(droppedLineFormatter(c.Format))
	}
	return slog.New(newHandler(c.Format, w, level)), level, nil
}

func newHandler(format string, w io.Writer, level slog.Leveler) slog.Handler {
	o := &slog.HandlerOptions{Level: level}
	if format == "json" {
		return slog.NewJSONHandler(w, o)
	}
	return slog.NewTextHandler(w, o)
}

// droppedLineFormatter makes the line that replaces lines of the log that were dropped.
func droppedLineFormatter(format string) func(dropped uint64) []byte {
	return func(dropped uint64) []byte {
		var line bytes.Buffer
		slog.New(newHandler(format, &line, slog.LevelWarn)).Warn("log lines were dropped, because they were not read", "lines", dropped)
		return line.Bytes()
	}
}

// cancelOnParentExit returns a context that also ends when the pipe's other end is closed, which the kernel does when the parent
// ends, however it ends.
func cancelOnParentExit(ctx context.Context, fd int, log *slog.Logger) context.Context {
	if fd == noParent {
		return ctx
	}
	ctx, cancel := context.WithCancel(ctx)
	pipe := os.NewFile(uintptr(fd), "parent")
	go func() {
		defer cancel()
		_, err := io.Copy(io.Discard, pipe)
		log.Warn("the parent process is gone", "error", fmt.Sprint(err))
	}()
	return ctx
}

// ClassifyError gives the reason of a node's end its exit code.
func ClassifyError(err error) error {
	var (
		expired   *host.ExpiredError
		config    *host.ConfigError
		directory *host.DirectoryError
		damage    *storage.CorruptionError
		lost      *cluster.LostEntriesError
		format    *storage.FormatError
		identity  *storage.IdentityError
		snapshot  *storage.SnapshotError
		state     *kv.SnapshotError
		refusal   *transport.Refusal
		version   *kv.VersionError
	)
	switch {
	case err == nil:
		return nil
	case errors.As(err, &expired): // no setting is wrong, so a supervisor can keep restarting the node
		return exit.Wrap(exit.Unavailable, "replace the certificate, or set the clock", err)
	case errors.As(err, &config):
		return exit.Wrap(exit.Usage, "`lockstep config print` shows its source", err)
	case errors.As(err, &directory), errors.As(err, &damage), errors.As(err, &lost), errors.As(err, &format), errors.As(err, &identity), errors.As(err, &snapshot), errors.As(err, &state), errors.As(err, &refusal), errors.As(err, &version):
		return exit.Wrap(exit.BadData, "", err)
	case errors.Is(err, syscall.EADDRINUSE):
		return exit.Wrap(exit.Unavailable, "stop what uses the address, or choose another", err)
	}
	return exit.Wrap(exit.Failure, "", err)
}
