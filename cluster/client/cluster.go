package client

import (
	"context"

	"github.com/lockstepdb/lockstep/cluster/client/policy"
	"github.com/lockstepdb/lockstep/kv/kvpb"
	"google.golang.org/grpc"
	"google.golang.org/grpc/peer"
)

// Status returns what a node knows about itself and its peers. It asks the node given by the option
// Node, or else the first node that responds.
func (c *Client) Status(ctx context.Context, options ...Option) (*kvpb.StatusResponse, error) {
	return callUnary(ctx, c, "status", policy.Read, options,
		func(ctx context.Context, n *node, p *peer.Peer) (*kvpb.StatusResponse, error) {
			return kvpb.NewClusterClient(n.conn).Status(ctx, &kvpb.StatusRequest{}, grpc.Peer(p))
		})
}

// Members returns the members and the leader, as known to the node that responds.
func (c *Client) Members(ctx context.Context, options ...Option) (*kvpb.MembersResponse, error) {
	return callUnary(ctx, c, "members", policy.Read, options,
		func(ctx context.Context, n *node, p *peer.Peer) (*kvpb.MembersResponse, error) {
			r, err := kvpb.NewClusterClient(n.conn).Members(ctx, &kvpb.MembersRequest{}, grpc.Peer(p))
			if err == nil && r.Leader == 0 {
				c.reportLeaderless(n)
			}
			return r, err
		})
}

// TransferLeader hands leadership to the node with the given id, or to the best candidate if the id
// is 0. It returns when another node leads. The request is not repeated if its response is lost;
// the outcome is then unknown.
func (c *Client) TransferLeader(ctx context.Context, to uint64,
	options ...Option) (*kvpb.TransferLeaderResponse, error) {
	request := &kvpb.TransferLeaderRequest{Node: to}
	return callUnary(ctx, c, "leader transfer", policy.Write, options,
		func(ctx context.Context, n *node, p *peer.Peer) (*kvpb.TransferLeaderResponse, error) {
			return kvpb.NewClusterClient(n.conn).TransferLeader(ctx, request, grpc.Peer(p))
		})
}

// ChangeMember adds a learner, promotes a learner to a voter, or removes a member. The request is
// not repeated if its response is lost. The outcome is then unknown; call Members to find out
// whether the change took effect.
//
// MEMBER_CHANGE_REPLACE marks a member whose data directory is lost, and is repeated. Members shows
// the progress of the replacement.
func (c *Client) ChangeMember(
	ctx context.Context, change kvpb.MemberChange, member *kvpb.Member, options ...Option,
) (*kvpb.ChangeMemberResponse, error) {
	request := &kvpb.ChangeMemberRequest{Change: change, Member: member}
	invoke := func(ctx context.Context, n *node, p *peer.Peer) (*kvpb.ChangeMemberResponse, error) {
		return kvpb.NewClusterClient(n.conn).ChangeMember(ctx, request, grpc.Peer(p))
	}
	if change == kvpb.MemberChange_MEMBER_CHANGE_REPLACE {
		return callIdempotent(ctx, c, "member change", options, invoke)
	}
	return callUnary(ctx, c, "member change", policy.Write, options, invoke)
}

// callUnary executes a unary call that needs no session, with the usual retries. A write is not
// repeated if its response is lost.
func callUnary[R any](ctx context.Context, c *Client, name string, kind policy.Kind, options []Option,
	invoke func(context.Context, *node, *peer.Peer) (*R, error)) (*R, error) {
	req := newCall(kind)
	defer req.release()
	return runUnary(ctx, c, name, req, options, invoke)
}

// callIdempotent executes a unary write that needs no session because it may safely take effect
// twice. Unlike callUnary, it repeats the write if the response is lost. name is the operation's
// name in errors.
func callIdempotent[R any](ctx context.Context, c *Client, name string, options []Option,
	invoke func(context.Context, *node, *peer.Peer) (*R, error)) (*R, error) {
	req := newCall(policy.Write)
	defer req.release()
	req.op.Repeatable = true
	return runUnary(ctx, c, name, req, options, invoke)
}

// runUnary runs a call whose attempts are made by invoke, without a session, and returns the
// response of the last attempt.
func runUnary[R any](ctx context.Context, c *Client, name string, req *call, options []Option,
	invoke func(context.Context, *node, *peer.Peer) (*R, error)) (*R, error) {
	req.op.Sessionless = true
	for _, o := range options {
		if o, ok := o.(nodeOption); ok {
			c.pin(req, string(o))
		}
	}
	var r *R
	req.invoke = func(ctx context.Context, n *node, req *call, _ *policy.Decision) {
		var p peer.Peer
		var err error
		r, err = invoke(ctx, n, &p)
		req.finishUnary(err, &p)
	}
	if err := c.run(ctx, name, req); err != nil {
		return nil, err
	}
	return r, nil
}
