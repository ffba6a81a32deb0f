package kv

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"math"
	"sync"
	"time"

	"github.com/lockstepdb/lockstep/cluster/client"
	"github.com/lockstepdb/lockstep/cluster/client/policy"
)

// importOptions say how Input.Write treats the cluster's keys.
type importOptions struct {
	IfAbsent bool // keep the keys that exist
	DryRun   bool // only report what would happen

	// Wait makes the import outlast an outage once it has begun. Otherwise the client's timeout
	// bounds each request.
	Wait bool

	// Overwritten is called for each key whose value or lease was replaced, in the input's order.
	Overwritten func(key []byte)
	// Progress is called with the number of keys that are done.
	Progress func(keys int)
}

// importReport counts what happened to the keys of the input.
type importReport struct {
	Created     int `json:"created"`
	Overwritten int `json:"overwritten"`
	Unchanged   int `json:"unchanged"` // they had that value, and no lease
	Kept        int `json:"kept"`      // they existed, and IfAbsent was set
	Leased      int `json:"leased"`    // see Input.Leased
	Unknown     int `json:"unknown"`   // they may have been written
	Remaining   int `json:"remaining"` // they were not written, since the import stopped
	// StoppedAt is the first entry that is unknown or remaining; 0: there is none.
	StoppedAt int `json:"stopped_at,omitempty"`
}

const (
	// drainTimeout is how long the keys in progress have to complete after the context has ended, so
	// that their outcome is known.
	drainTimeout = 2 * time.Second
	// noTimeout is a deadline that replaces the client's timeout. The client then repeats a write in
	// its session, and still learns whether it has overwritten a key.
	noTimeout = 10 * 365 * 24 * time.Hour
)

// writeTo imports the keys. The report is valid also with an error.
func (in *importInput) writeTo(ctx context.Context, c *client.Client, o importOptions) (importReport, error) {
	r := importReport{Leased: in.Leased, Remaining: in.Keys}
	if err := in.checkAccepted(ctx, c); err != nil {
		return r, err
	}
	requests, cancel := context.WithCancel(context.WithoutCancel(ctx))
	defer cancel()
	defer context.AfterFunc(ctx, func() { time.AfterFunc(drainTimeout, cancel) })()
	if o.Wait {
		var release context.CancelFunc
		requests, release = context.WithTimeout(requests, noTimeout)
		defer release()
	}
	for batch, err := range in.batches() {
		if err != nil {
			return r, err
		}
		if ctx.Err() != nil {
			r.StoppedAt = batch[0].Number
			return r, context.Cause(ctx)
		}
		if err := o.writeBatch(requests, c, batch, &r); err != nil {
			return r, err
		}
		o.Progress(in.Keys - r.Remaining)
	}
	return r, nil
}

// checkAccepted learns before the first write whether the cluster would refuse an entry for its
// size or by the access list. It sends puts whose condition never holds.
func (in *importInput) checkAccepted(ctx context.Context, c *client.Client) error {
	if in.Keys == 0 {
		return nil
	}
	for _, e := range [...]importEntry{in.lowest, in.highest, in.longestKey, in.longestValue} {
		_, err := c.Put(ctx, e.Key, e.Value, client.IfRevision(math.MaxInt64))
		var refused *client.RefusedError
		var unknown *client.UnknownError
		switch {
		case errors.Is(err, client.ErrCondition):
		case errors.As(err, &refused) && refused.Reason == policy.ReasonInvalid:
			return badEntryError(e.Number, fmt.Errorf("the key %.60q is refused: %s", e.Key, refused.Message))
		case errors.As(err, &unknown): // this put has no effect in any case
			return &client.RefusedError{Operation: "import", Reason: policy.ReasonUnreachable,
				Node: unknown.Node, Message: unknown.Message, Cause: unknown.Cause}
		default:
			return err
		}
	}
	return nil
}

// importOutcome is what happened to one key.
type importOutcome int

const (
	created importOutcome = iota
	overwritten
	unchanged
	kept
)

func (o *importOptions) writeBatch(ctx context.Context, c *client.Client, batch []importEntry, r *importReport) error {
	outcomes, errs := make([]importOutcome, len(batch)), make([]error, len(batch))
	var all sync.WaitGroup
	for i, e := range batch {
		all.Go(func() { outcomes[i], errs[i] = o.importKey(ctx, c, e) })
	}
	all.Wait()

	counts := [...]*int{created: &r.Created, overwritten: &r.Overwritten, unchanged: &r.Unchanged,
		kept: &r.Kept}
	var first error
	for i, err := range errs {
		switch {
		case err == nil:
			*counts[outcomes[i]]++
			r.Remaining--
			if outcomes[i] == overwritten {
				o.Overwritten(batch[i].Key)
			}
			continue
		case errors.Is(err, client.ErrUnknown):
			r.Unknown++
			r.Remaining--
		}
		first, r.StoppedAt = cmp.Or(first, err), cmp.Or(r.StoppedAt, batch[i].Number)
	}
	return first
}

// importKey imports one key. It does not write a key that has its value already, so that repeating an
// import wakes no watcher. It tries the put first, since most imports are of new keys.
func (o *importOptions) importKey(ctx context.Context, c *client.Client, e importEntry) (importOutcome, error) {
	if !o.DryRun {
		_, err := c.Put(ctx, e.Key, e.Value, client.IfAbsent())
		switch {
		case !errors.Is(err, client.ErrCondition):
			return created, err
		case o.IfAbsent:
			return kept, nil
		}
	}
	old, err := c.Get(ctx, e.Key)
	switch {
	case err != nil:
		return 0, err
	case old.Found && o.IfAbsent:
		return kept, nil
	case old.Found && old.Lease == 0 && bytes.Equal(old.Value, e.Value):
		return unchanged, nil
	}
	existed := old.Found
	if !o.DryRun {
		var put client.PutResult
		put, err = c.Put(ctx, e.Key, e.Value)
		existed = put.Existed
	}
	if existed {
		return overwritten, err
	}
	return created, err
}
