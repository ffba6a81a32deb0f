package etcd

import (
	"testing"

	"github.com/stretchr/testify/require"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	"google.golang.org/genproto/googleapis/rpc/errdetails"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
)

// Found by `lockstep chaos --driver lockstep-etcd`: under DEADLINE_EXCEEDED, clientv3 sent writes
// again that had taken effect.
func TestAnUnknownOutcomeHasNoCodeThatClientsRetry(t *testing.T) {
	own, err := status.New(codes.DeadlineExceeded, "").WithDetails(&errdetails.ErrorInfo{Reason: "OUTCOME_UNKNOWN"})
	require.NoError(t, err)
	sent := Error(own.Err())
	require.NotContains(t, []codes.Code{codes.DeadlineExceeded, codes.Canceled, codes.Unavailable}, status.Code(sent))
	require.Equal(t, rpctypes.ErrTimeout, rpctypes.Error(sent), "what callers of clientv3 get")
}

func TestUsersAndRolesAreRefusedWithWhatToDo(t *testing.T) {
	for method, advice := range map[string]string{
		"AuthEnable": "with --server-access-file", "AuthDisable": "without server.access-file",
		"UserAdd": "lockstep token NAME", "RoleList": "read or edit the file",
	} {
		require.ErrorContains(t, Unimplemented("/etcdserverpb.Auth/"+method), advice)
	}
}
