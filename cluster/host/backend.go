package host

import (
	"context"
	"slices"
	"time"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/replica"
	"github.com/lockstepdb/lockstep/cluster/server"
	"github.com/lockstepdb/lockstep/kv"
)

var _ server.Backend = (*Host)(nil)

// Submit passes requests to the node; see server.Backend.
func (h *Host) Submit(requests ...*server.Request) { h.queue.submit(requests) }

// Cancel says that no caller waits any more for a write that was passed to Submit.
func (h *Host) Cancel(r *server.Request) { h.queue.update(func(i *replica.Inbox) { i.Cancel(r) }) }

// Machine returns the state machine that serves reads. Until Run has recovered the state, and while
// a received snapshot is being installed, the state machine holds no data and its method Released
// returns true.
func (h *Host) Machine() *kv.Machine { return h.machine.Load() }

// Status returns the node's status, with node numbers; see cluster.Status.ByNumber. It is at most a
// tick old, and shows a change of role or membership immediately.
func (h *Host) Status() cluster.Status { return *h.status.Load() }

// Stopping returns a channel that is closed when a graceful stop begins.
func (h *Host) Stopping() <-chan struct{} { return h.stopping }

// Transfer transfers leadership to the node with the id `to`, or to the best voter if `to` is 0. It
// returns once the new leader is known. On failure the error is a *cluster.Rejection.
func (h *Host) Transfer(ctx context.Context, to uint64) error {
	r, err := h.submitAndWait(ctx, replica.Request{Kind: replica.Transfer, Peer: to})
	if err != nil {
		return err
	}
	h.awaitStatus(ctx, func(s *cluster.Status) bool { return s.Role.Leader == r.Leader })
	return nil
}

// awaitStatus waits until this node's status satisfies condition, or ctx or the host ends. The
// leader may have executed a request before this node learns of it, and the client is likely to
// read the status next.
func (h *Host) awaitStatus(ctx context.Context, condition func(*cluster.Status) bool) {
	poll := time.NewTicker(statusPollInterval)
	defer poll.Stop()
	for !condition(h.status.Load()) {
		select {
		case <-ctx.Done():
			return
		case <-h.ctx.Done():
			return
		case <-poll.C:
		}
	}
}

// ChangeMember changes the membership, and waits until this node's status shows the change.
func (h *Host) ChangeMember(ctx context.Context, change cluster.MemberChange) error {
	_, err := h.submitAndWait(ctx, replica.Request{Kind: replica.ChangeMember, Change: &change})
	switch {
	case err != nil:
	case change.Member.ID == h.config.Node && change.Kind != cluster.Promote:
		// This node may never learn of its own removal.
	case change.Kind == cluster.Replace:
		// The leader may take the mark back at any time, so wait for its entry instead.
		if r, err := h.submitAndWait(ctx, replica.Request{Kind: replica.Read}); err == nil {
			h.awaitStatus(ctx, func(s *cluster.Status) bool { return s.Applied >= r.Index })
		}
	default:
		h.awaitStatus(ctx, func(s *cluster.Status) bool { return reflectsChange(&s.Membership, change) })
	}
	return err
}

// reflectsChange reports whether the membership m shows that the change was made. The result stays
// true after later changes, because a removed number is never reused. The exception is a promoted
// node that is being replaced: it is shown as a learner that becomes a voter.
func reflectsChange(m *cluster.Membership, change cluster.MemberChange) bool {
	member, found := m.Find(change.Member.ID)
	promoted := !member.Learner || member.BecomesVoter
	return slices.Contains(m.Removed, change.Member.ID) ||
		change.Kind != cluster.Remove && found && (change.Kind != cluster.Promote || promoted)
}

// submitAndWait passes a request to the event loop and waits for the reply. If ctx ends first, the
// outcome is unknown.
func (h *Host) submitAndWait(ctx context.Context, q replica.Request) (cluster.Reply, error) {
	if deadline, ok := ctx.Deadline(); ok {
		q.Deadline = h.clock.nanos(deadline)
	}
	answer := make(chan cluster.Reply, 1)
	h.queue.call(q, func(r cluster.Reply) { answer <- r })
	select {
	case r := <-answer:
		r.UseNumbers()
		if r.Outcome == cluster.Done {
			return r, nil
		}
		return r, &cluster.Rejection{Outcome: r.Outcome, Reason: r.Reason, Leader: r.Leader}
	case <-ctx.Done():
		return cluster.Reply{}, &cluster.Rejection{
			Outcome: cluster.Unknown, Reason: cluster.ReasonExpired, Leader: h.Status().Role.Leader,
		}
	}
}
