package client

import (
	"context"
	"errors"
	"io"

	"github.com/lockstepdb/lockstep/cluster/client/policy"
	"github.com/lockstepdb/lockstep/kv/kvpb"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
)

// Backup writes the state of a node to w, as a file that `lockstep restore` reads: of the node given by Node, or else of the first of
// Config.Addresses that can. It holds every write that was acknowledged before the call; with
// Stale what the node has applied so far, also without a leader. progress gets the bytes so far
// and the file's size. What w received is usable only if the error is nil.
func (c *Client) Backup(ctx context.Context, w io.Writer, progress func(done, of uint64), options ...ReadOption) error {
	request, addresses := &kvpb.BackupRequest{}, c.config.Addresses
	for _, o := range options {
		switch o := o.(type) {
		case nodeOption:
			addresses = []string{string(o)}
		case consistencyOption:
			request.Consistency = kvpb.Consistency(o)
		}
	}
	var refused, last *RefusedError
	for i, address := range addresses {
		d := &download{client: c, to: w, progress: progress}
		err := d.run(ctx, address, request)
		if err == nil || !errors.As(err, &refused) {
			return err
		}
		refused.Attempts = i + 1
		if last == nil || refused.Reason != policy.ReasonUnreachable {
			last = refused // a node's response says more than a failed connection
		}
		if d.done > 0 || refused.Reason.Next() != policy.Elsewhere || ctx.Err() != nil {
			return refused
		}
		if last.Attempts = i + 1; i+1 < len(addresses) {
			c.reportRetry(Retry{"backup", refused.Reason, address, refused.Message})
		}
	}
	return last
}

// download is one attempt at a backup.
type download struct {
	client   *Client
	to       io.Writer
	progress func(done, of uint64)
	done, of uint64
}

// run returns a *RefusedError for what came from the node or the way there, and the writer's own errors as they are.
func (d *download) run(ctx context.Context, address string, q *kvpb.BackupRequest) error {
	c := d.client
	c.mu.Lock()
	number, ok := c.nodeAt(address)
	c.mu.Unlock()
	if !ok {
		return &RefusedError{Operation: "backup", Reason: policy.ReasonInvalid, Node: address, Message: "the node given is not an address, or too many are known"}
	}
	ctx, cancel := context.WithCancel(ctx)
	defer cancel() // ends the stream when the writer fails
	stream, err := kvpb.NewClusterClient(c.nodeOf(number).conn).Backup(ctx, q)
	for err == nil {
		var r *kvpb.BackupResponse
		if r, err = stream.Recv(); err == nil {
			if err := d.take(r); err != nil {
				return err
			}
		}
	}
	if errors.Is(err, io.EOF) {
		return nil
	}
	var refusal result
	a := answerOfError(err, stream != nil, &refusal)
	if status.Code(err) == codes.DataLoss {
		a.Reason = policy.ReasonDamaged
	}
	return &RefusedError{Operation: "backup", Reason: a.Reason, Node: address, Message: refusal.message, Cause: ctx.Err()}
}

func (d *download) take(r *kvpb.BackupResponse) error {
	d.client.reportResumed()
	if _, err := d.to.Write(r.Data); err != nil {
		return err
	}
	d.done += uint64(len(r.Data))
	d.of = max(d.of, r.TotalBytes)
	d.progress(d.done, d.of)
	return nil
}
