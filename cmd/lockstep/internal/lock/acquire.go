package lock

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math/bits"
	"strings"
	"time"

	"github.com/lockstepdb/lockstep/cluster/client"
	"github.com/lockstepdb/lockstep/cluster/client/recipes"
	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/exit"
)

const (
	// firstResponseTime is how long the cluster has at least to say whether the lock is free. A
	// shorter Settings.Wait would report a healthy cluster as unavailable.
	firstResponseTime = time.Second
	// silenceMax is how long the first requests may take before that is reported.
	silenceMax = 3 * time.Second
)

// acquire waits for the lock until Settings.Wait has passed or a signal arrives.
func (s *Settings) acquire(parent context.Context, c *client.Client, signals *signals) (recipes.Held, error) {
	ctx, cancel := context.WithCancel(parent)
	interrupted := make(chan error, 1)
	go func() {
		defer cancel()
		interrupted <- signals.await(ctx)
	}()
	held, err := s.lock(ctx, c)
	cancel()
	if bySignal := <-interrupted; bySignal != nil {
		if err == nil {
			_ = held.Release() // otherwise its lease ends it
		}
		return recipes.Held{}, bySignal
	}
	return held, err
}

func (s *Settings) lock(ctx context.Context, c *client.Client) (recipes.Held, error) {
	o := recipes.Options{TTL: s.TTL, Value: []byte(s.Holder)}
	if s.Wait == 0 {
		held, err := recipes.TryLock(ctx, c, s.Name, o)
		switch {
		case errors.Is(err, recipes.ErrHeld):
			err = exit.New(s.ConflictCode, "wait for it with --wait", "%s", err)
		case errors.Is(err, client.ErrUnknown), errors.Is(err, client.ErrLeaseLost):
			err = s.unavailable(err) // what became of the place is unknown, but the command has not run
		}
		return held, err
	}

	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	begun := time.Now()
	var limit *time.Timer
	if s.Wait > 0 {
		limit = time.AfterFunc(max(s.Wait, firstResponseTime), cancel)
		defer limit.Stop()
	}
	silence := time.AfterFunc(silenceMax, func() {
		s.Report(Event{Event: "waiting", Name: s.Name, Reason: "the cluster has not responded yet"})
	})
	defer silence.Stop()
	queued, failures := false, uint(0)
	o.Waiting = func(holder client.KeyValue) {
		queued = true
		silence.Stop()
		s.Report(Event{Event: "waiting", Name: s.Name, Holder: string(holder.Value)})
		if limit != nil {
			limit.Reset(s.Wait - time.Since(begun))
		}
	}
	o.Retrying = func(err error) {
		silence.Stop()
		if err == nil {
			if failures = 0; queued {
				s.Report(Event{Event: "requeued", Name: s.Name})
			}
		} else if failures++; bits.OnesCount(failures) == 1 { // at intervals that double
			s.Report(Event{Event: "waiting", Name: s.Name, Reason: reason(err)})
		}
	}

	held, err := recipes.Lock(ctx, c, s.Name, o)
	if busy, ok := errors.AsType[*recipes.HeldError](err); ok {
		return held, exit.New(s.ConflictCode, "", "the lock %q was not free within %v: %s has it",
			s.Name, s.Wait, cmp.Or(string(busy.Holder.Value), "another client"))
	}
	if err != nil && ctx.Err() != nil {
		return held, s.unavailable(err)
	}
	return held, err
}

func (s *Settings) unavailable(err error) error {
	return exit.New(exit.Unavailable, "", "the lock %q was not taken: %s", s.Name, reason(err))
}

// reason describes a temporary error without the request that met it, which the user has not made.
func reason(err error) string {
	var why client.Reason
	var node, message string
	if refused, ok := errors.AsType[*client.RefusedError](err); ok {
		why, node, message = refused.Reason, refused.Node, refused.Message
	} else if unknown, ok := errors.AsType[*client.UnknownError](err); ok {
		why, node, message = unknown.Reason, unknown.Node, unknown.Message
	}
	if why == 0 || errors.Is(err, client.ErrLeaseLost) {
		return strings.ReplaceAll(err.Error(), "lockstep: ", "")
	}
	text := fmt.Sprint("the cluster is unavailable: ", why)
	if node != "" {
		text += " at " + node
	}
	if message != "" {
		text += " (" + message + ")"
	}
	if advice := why.Definition().Advice; advice != "" {
		text += "; " + advice
	}
	return text
}
