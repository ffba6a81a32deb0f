package service

import (
	"github.com/lockstepdb/lockstep/cluster/server/access"
	"go.opentelemetry.io/otel/attribute"
	"go.opentelemetry.io/otel/trace"
)

// RequiredRole is the role that each method takes. Those without one are open to everybody: they tell nothing of the keys.
var RequiredRole = [MethodCount]access.Role{MethodGet: access.Read, MethodHead: access.Read, MethodPut: access.Write, MethodDelete: access.Write,
	MethodOpenSession: access.Write, MethodCloseSession: access.Write,
	MethodRange: access.Read, MethodList: access.Read, MethodTxn: access.Read, MethodCompact: access.Admin, MethodLimits: access.Admin,
	MethodWatch: access.Read, MethodGrantLease: access.Write, MethodKeepAlive: access.Write, MethodRevokeLease: access.Write, MethodGetLease: access.Read, MethodListLeases: access.Read,
	MethodStatus: access.Read, MethodMembers: access.Read,
	MethodTransferLeader: access.Admin, MethodChangeMember: access.Admin, MethodBackup: access.Admin, MethodPipeline: access.Read, MethodWatches: access.Read, MethodOther: access.Admin}

// LongLived are the methods whose calls last for as long as their clients wish.
var LongLived = [MethodCount]bool{MethodPipeline: true, MethodWatches: true, MethodBackup: true, MethodList: true, MethodWatch: true, MethodKeepAlive: true, MethodHealth: true, MethodReflection: true}

// Transport is the way in which an operation came.
type Transport uint8

const (
	OverHTTP Transport = iota
	OverGRPC
	OverPipeline
	OverEtcd
	transportCount
)

var TransportNames = [transportCount]string{"http", "grpc", "pipeline", "etcd"}

// Method is what was asked for. Everything that is not the store's own is folded, so that clients cannot make labels.
type Method uint8

const (
	MethodGet Method = iota
	MethodHead
	MethodPut
	MethodDelete
	MethodOpenSession
	MethodCloseSession
	MethodRange
	MethodList
	MethodTxn
	MethodCompact
	MethodLimits
	MethodWatch
	MethodGrantLease
	MethodKeepAlive // on gRPC also the stream itself
	MethodRevokeLease
	MethodGetLease
	MethodListLeases
	MethodStatus
	MethodMembers
	MethodTransferLeader
	MethodChangeMember
	MethodBackup
	MethodPipeline // the stream itself; its operations count under the pipeline transport
	MethodWatches  // etcd's stream of any number of watches
	MethodAuthenticate
	MethodHealth
	MethodReflection
	MethodPage // probes, documents and the like
	MethodOther
	MethodCount
)

var MethodNames = [MethodCount]string{"get", "head", "put", "delete", "open_session", "close_session", "range", "list", "txn", "compact", "limits",
	"watch", "grant_lease", "keep_alive", "revoke_lease", "get_lease", "list_leases", "status", "members",
	"transfer_leader", "change_member", "backup", "pipeline", "watches", "authenticate", "health", "reflection", "page", "other"}

// Spans have the names of methods and transports that metrics have. The instrumentation that OpenTelemetry has for net/http and gRPC is
// not used: it puts paths into spans, and paths are keys.

// SpanOptions say in which way an operation came. They are made once, since most requests are not sampled.
var SpanOptions = func() (o [transportCount][]trace.SpanStartOption) {
	for t, name := range TransportNames {
		o[t] = []trace.SpanStartOption{trace.WithSpanKind(trace.SpanKindServer), trace.WithAttributes(attribute.String("lockstep.transport", name))}
	}
	return o
}()
