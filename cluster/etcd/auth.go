package etcd

import (
	"context"
	"errors"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
)

// authService has clients log in. Who may do what is on the node's access list, and is not changed here.
type authService struct {
	pb.UnimplementedAuthServer
	*service
}

// Authenticate takes a token of the access list for a password.
func (s authService) Authenticate(ctx context.Context, q *pb.AuthenticateRequest) (*pb.AuthenticateResponse, error) {
	if err := s.node.Admit(ctx, q); err != nil { // so that guesses count
		return nil, err
	}
	token, err := s.node.Authenticate(q.Name, q.Password)
	if err != nil {
		return nil, err
	}
	return &pb.AuthenticateResponse{Header: s.now(), Token: token}, nil
}

// AuthStatus says whether there is an access list.
func (s authService) AuthStatus(context.Context, *pb.AuthStatusRequest) (*pb.AuthStatusResponse, error) {
	_, err := s.node.Authenticate("", "")
	return &pb.AuthStatusResponse{Header: s.bare(), Enabled: err != nil && !errors.Is(err, rpctypes.ErrGRPCAuthNotEnabled)}, nil
}
