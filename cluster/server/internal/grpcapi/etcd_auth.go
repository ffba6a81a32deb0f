package grpcapi

import (
	"context"

	"github.com/lockstepdb/lockstep/cluster/server/access"
	"github.com/lockstepdb/lockstep/cluster/server/internal/admission"
	"github.com/lockstepdb/lockstep/cluster/server/internal/service"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	"google.golang.org/grpc/status"
)

// Admit waits for the rate limit instead of refusing. After a reconnect clientv3 sends all its
// watches and keep-alives at once, and a refused watch ends permanently.
func (n etcdNode) Admit(ctx context.Context, message any) error {
	if r := n.s.RateLimiter; r != nil && !r.Wait(ctx, admission.ClientOf(callOf(ctx).grant, peerAddress(ctx))) {
		return status.FromContextError(ctx.Err()).Err()
	}
	return n.Permit(ctx, message)
}

func (n etcdNode) MayUse(ctx context.Context, lease uint64, write bool) error {
	need := access.Read
	if write {
		need = access.Write
	}
	if n.s.Access == nil {
		return nil
	}
	if err := n.Linearize(ctx); err != nil { // a follower may not have applied the lease's keys yet
		return err
	}
	if c := callOf(ctx); !n.s.MayUseKeys(c.grant, need, lease) {
		return n.s.deny(c, c.grant, service.FailPermissionDenied)
	}
	return nil
}

// Authenticate accepts a token of the access list as the password, and ignores the name. It returns
// a login token, since clients log their tokens, and a password need not fit into a header.
func (n etcdNode) Authenticate(_, password string) (string, error) {
	if n.s.Access == nil {
		return "", rpctypes.ErrGRPCAuthNotEnabled
	}
	token, ok := n.s.Access.Login(password)
	if !ok {
		return "", rpctypes.ErrGRPCAuthFailed
	}
	// clientv3 logs in on one node and opens its stream on the next. If that is of an earlier
	// release and refuses the token, the client ends all its watches.
	if peers, ok := n.s.Acquaintances.(interface{ RefusesLogins() bool }); ok && peers.RefusesLogins() {
		return password, nil
	}
	return token, nil
}
