package grpcapi

import (
	"strings"

	"github.com/lockstepdb/lockstep/cluster/server/internal/service"
	"github.com/lockstepdb/lockstep/kv/kvpb"
)

// methodOf folds a full gRPC method name.
func methodOf(full string) service.Method {
	if of, ok := strings.CutPrefix(full, etcdPrefix); ok {
		if k, ok := etcdMethods[of]; ok {
			return k
		}
		return service.MethodOther
	}
	serviceName, name, _ := strings.Cut(strings.TrimPrefix(full, "/"), "/")
	switch serviceName {
	case kvpb.Lease_ServiceDesc.ServiceName:
		return leaseMethodOf(name)
	case kvpb.KV_ServiceDesc.ServiceName, kvpb.TTL_ServiceDesc.ServiceName, kvpb.Cluster_ServiceDesc.ServiceName:
	case "grpc.health.v1.Health":
		return service.MethodHealth
	case "grpc.reflection.v1.ServerReflection", "grpc.reflection.v1alpha.ServerReflection":
		return service.MethodReflection
	default:
		return service.MethodOther
	}
	switch name {
	case "Get":
		return service.MethodGet
	case "Put":
		return service.MethodPut
	case "Delete":
		return service.MethodDelete
	case "OpenSession":
		return service.MethodOpenSession
	case "CloseSession":
		return service.MethodCloseSession
	case "Pipeline":
		return service.MethodPipeline
	case "Range":
		return service.MethodRange
	case "List":
		return service.MethodList
	case "Txn":
		return service.MethodTxn
	case "Compact":
		return service.MethodCompact
	case "Limits":
		return service.MethodLimits
	case "Watch":
		return service.MethodWatch
	case "Status":
		return service.MethodStatus
	case "Members":
		return service.MethodMembers
	case "TransferLeader":
		return service.MethodTransferLeader
	case "ChangeMember":
		return service.MethodChangeMember
	case "Backup":
		return service.MethodBackup
	}
	return service.MethodOther
}

func leaseMethodOf(name string) service.Method {
	switch name {
	case "Grant":
		return service.MethodGrantLease
	case "KeepAlive":
		return service.MethodKeepAlive
	case "Revoke":
		return service.MethodRevokeLease
	case "Get":
		return service.MethodGetLease
	case "List":
		return service.MethodListLeases
	}
	return service.MethodOther
}
