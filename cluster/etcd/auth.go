package etcd

import (
	"context"
	"errors"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
)

// authService lets etcd's clients log in. Permissions come from the node's access list, which this
// API cannot change.
type authService struct {
	pb.UnimplementedAuthServer
	*service
}

// Authenticate logs a client in. The password must be a token from the node's access list. The
// response has another token for later calls.
func (s authService) Authenticate(ctx context.Context, q *pb.AuthenticateRequest) (*pb.AuthenticateResponse, error) {
	if err := s.node.Admit(ctx, q); err != nil { // it limits the rate, and logs a wrong password
		return nil, err
	}
	token, err := s.node.Authenticate(q.Name, q.Password)
	if err != nil {
		return nil, err
	}
	return &pb.AuthenticateResponse{Header: s.currentHeader(), Token: token}, nil
}

// AuthStatus reports authentication as enabled if the node has an access list.
func (s authService) AuthStatus(context.Context, *pb.AuthStatusRequest) (*pb.AuthStatusResponse, error) {
	_, err := s.node.Authenticate("", "")
	return &pb.AuthStatusResponse{
		Header: s.headerWithoutRevision(), Enabled: err != nil && !errors.Is(err, rpctypes.ErrGRPCAuthNotEnabled),
	}, nil
}
