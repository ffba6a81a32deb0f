package workloads

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"path"

	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
	"google.golang.org/protobuf/encoding/protojson"
	"google.golang.org/protobuf/proto"
)

// gatewayPaths has the path of each method that the workloads call.
var gatewayPaths = map[string]string{
	"Range": "kv/range", "Put": "kv/put", "DeleteRange": "kv/deleterange", "Txn": "kv/txn", "Watch": "watch",
	"LeaseGrant": "lease/grant", "LeaseRevoke": "lease/revoke", "LeaseKeepAlive": "lease/keepalive",
	"LeaseTimeToLive": "lease/timetolive", "Snapshot": "maintenance/snapshot", "Authenticate": "auth/authenticate",
	"LeaseLeases": "lease/leases", "Lock": "lock/lock", "Unlock": "lock/unlock", "Campaign": "election/campaign",
	"Proclaim": "election/proclaim", "Leader": "election/leader", "Observe": "election/observe",
	"Resign": "election/resign",
}

// gateway is a grpc.ClientConnInterface that uses the JSON gateway of a node. So the same code can
// use both forms of etcd's API.
type gateway struct {
	http *httpClient
	node int
}

func (g gateway) Invoke(ctx context.Context, method string, request, response any, _ ...grpc.CallOption) error {
	s := &gatewayStream{gateway: g, ctx: ctx, method: method}
	if err := s.SendMsg(request); err != nil {
		return err
	}
	defer s.body.Close()
	body, err := io.ReadAll(s.body)
	if err != nil {
		return err
	}
	return protojson.Unmarshal(body, response.(proto.Message))
}

// NewStream returns a stream on which only one message can be sent. It ends with ctx.
func (g gateway) NewStream(
	ctx context.Context, _ *grpc.StreamDesc, method string, _ ...grpc.CallOption,
) (grpc.ClientStream, error) {
	return &gatewayStream{gateway: g, ctx: ctx, method: method}, nil
}

type gatewayStream struct {
	grpc.ClientStream // nil; no caller needs the other methods
	gateway
	ctx    context.Context
	method string
	body   io.ReadCloser
	lines  *json.Decoder
}

// gatewayError is the JSON of a gRPC status.
type gatewayError struct {
	Code    codes.Code
	Message string
}

func (s *gatewayStream) CloseSend() error { return nil }

func (s *gatewayStream) SendMsg(message any) error {
	body, err := protojson.Marshal(message.(proto.Message))
	if err != nil {
		return err
	}
	response, err := s.http.send(s.ctx, http.MethodPost, s.http.at(s.node).Etcd,
		"/v3/"+gatewayPaths[path.Base(s.method)], body)
	if err != nil {
		return fmt.Errorf("no response: %w", err) // a plain io.EOF would mean that RecvMsg has one
	}
	if s.body, s.lines = response.Body, json.NewDecoder(response.Body); response.StatusCode == http.StatusOK {
		return nil
	}
	defer s.body.Close()
	e := gatewayError{codes.Unknown, response.Status}
	_ = s.lines.Decode(&e) // another body leaves the outcome unknown
	return status.Error(e.Code, e.Message)
}

func (s *gatewayStream) RecvMsg(message any) error {
	var line struct {
		Result json.RawMessage
		Error  *gatewayError
	}
	if err := s.lines.Decode(&line); err != nil {
		return err
	}
	if line.Error != nil {
		return status.Error(line.Error.Code, line.Error.Message)
	}
	return protojson.Unmarshal(line.Result, message.(proto.Message))
}
