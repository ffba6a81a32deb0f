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

// importOptions configures how `kv import` writes its keys to the cluster.
type importOptions struct {
	IfAbsent bool // keep the keys that exist
	DryRun   bool // only report what would happen

	// Wait makes the import wait through an outage once it has begun to write. Otherwise the
	// client's timeout limits each request.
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
	Unchanged   int `json:"unchanged"` // already had that value, and no lease
	Kept        int `json:"kept"`      // existed, and IfAbsent was set
	Leased      int `json:"leased"`    // skipped for having a lease
	Unknown     int `json:"unknown"`   // may or may not have been written
	Remaining   int `json:"remaining"` // not written, because the import stopped
	// StoppedAt is the position in the input, from 1, of the first key that was not written or may
	// not have been. It is 0 if there is none.
	StoppedAt int `json:"stopped_at,omitempty"`
}

const (
	// drainTimeout is how long the writes in progress may continue after the context is canceled,
	// so that their outcome is known.
	drainTimeout = 2 * time.Second
	// noTimeout is a distant deadline that overrides the client's timeout. The client then keeps
	// retrying a write in the same session, which applies it only once, and so still learns whether
	// the write has overwritten a key.
	noTimeout = 10 * 365 * 24 * time.Hour
)

// writeTo writes the key-value pairs of the input to the cluster. The returned counts are valid
// even if there is an error.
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

// checkAccepted returns an error if the cluster would refuse any key-value pair of the input,
// because of its size or the access list. It changes nothing: it sends the four most extreme pairs
// as puts with a condition that never holds.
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
		case errors.As(err, &unknown): // the put's condition is false, so it had no effect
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
	keyCreated importOutcome = iota
	keyOverwritten
	keyUnchanged
	keyKept
)

// writeBatch imports a batch of key-value pairs concurrently, adds their outcomes to the report r,
// and returns the first error.
func (o *importOptions) writeBatch(ctx context.Context, c *client.Client, batch []importEntry, r *importReport) error {
	outcomes, errs := make([]importOutcome, len(batch)), make([]error, len(batch))
	var all sync.WaitGroup
	for i, e := range batch {
		all.Go(func() { outcomes[i], errs[i] = o.importKey(ctx, c, e) })
	}
	all.Wait()

	counts := [...]*int{keyCreated: &r.Created, keyOverwritten: &r.Overwritten, keyUnchanged: &r.Unchanged,
		keyKept: &r.Kept}
	var first error
	for i, err := range errs {
		switch {
		case err == nil:
			*counts[outcomes[i]]++
			r.Remaining--
			if outcomes[i] == keyOverwritten {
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

// importKey imports one key. It does not rewrite a key that already has the value and no lease, so
// that a repeated import triggers no watcher. It first tries a put that succeeds only for an absent
// key, and reads the key only if that fails, because most imported keys are new. A dry run only
// reads.
func (o *importOptions) importKey(ctx context.Context, c *client.Client, e importEntry) (importOutcome, error) {
	if !o.DryRun {
		_, err := c.Put(ctx, e.Key, e.Value, client.IfAbsent())
		switch {
		case !errors.Is(err, client.ErrCondition):
			return keyCreated, err
		case o.IfAbsent:
			return keyKept, nil
		}
	}
	old, err := c.Get(ctx, e.Key)
	switch {
	case err != nil:
		return 0, err
	case old.Found && o.IfAbsent:
		return keyKept, nil
	case old.Found && old.Lease == 0 && bytes.Equal(old.Value, e.Value):
		return keyUnchanged, nil
	}
	existed := old.Found
	if !o.DryRun {
		var put client.PutResult
		put, err = c.Put(ctx, e.Key, e.Value)
		existed = put.Existed
	}
	if existed {
		return keyOverwritten, err
	}
	return keyCreated, err
}
