package main

import (
	"bufio"
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"hash/crc32"
	"io"
	"net/http"
	"reflect"
	"strings"

	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
	"google.golang.org/protobuf/encoding/protojson"
	"google.golang.org/protobuf/proto"
)

// gatewayRoutes has the paths of each gRPC method in etcd's JSON gateway, after /v3/.
var gatewayRoutes = map[string][]string{
	"Range": {"kv/range"}, "Put": {"kv/put"}, "DeleteRange": {"kv/deleterange"}, "Txn": {"kv/txn"},
	"Compact": {"kv/compaction"}, "Watch": {"watch"}, "HashKV": {"maintenance/hashkv"},

	"LeaseGrant": {"lease/grant"}, "LeaseKeepAlive": {"lease/keepalive"},
	"LeaseRevoke":     {"lease/revoke", "kv/lease/revoke"},
	"LeaseTimeToLive": {"lease/timetolive", "kv/lease/timetolive"},
	"LeaseLeases":     {"lease/leases", "kv/lease/leases"},

	"Lock": {"lock/lock"}, "Unlock": {"lock/unlock"}, "Campaign": {"election/campaign"},
	"Proclaim": {"election/proclaim"}, "Leader": {"election/leader"}, "Observe": {"election/observe"},
	"Resign": {"election/resign"},
}

// gateway is a grpc.ClientConnInterface that sends each call as JSON over HTTP/1.1.
//
// It accepts a response only in etcd's form of JSON, so two responses that decode to equal messages
// are equal as JSON. An error's message is its HTTP status and its JSON.
type gateway struct {
	address  string
	lockstep bool
}

func (g gateway) Invoke(ctx context.Context, method string, request, response any, _ ...grpc.CallOption) error {
	r, err := g.post(ctx, method, request.(proto.Message))
	if err != nil {
		return err
	}
	defer r.Body.Close()
	body, err := io.ReadAll(r.Body)
	switch {
	case err != nil:
		return err
	case r.StatusCode != http.StatusOK:
		return g.decodeError(r.StatusCode, body, "error")
	}
	return decodeResponse(body, response.(proto.Message))
}

// post sends a request. Its checksum selects one of the equivalent paths and forms of JSON, so that
// both servers get the same.
func (g gateway) post(ctx context.Context, method string, request proto.Message) (*http.Response, error) {
	wire, _ := proto.Marshal(request) // no request has a string, which could be invalid
	bits := crc32.ChecksumIEEE(wire)
	body, err := protojson.MarshalOptions{
		UseProtoNames: bits&1 == 0, UseEnumNumbers: bits&2 != 0, EmitUnpopulated: bits&4 != 0,
	}.Marshal(request)
	if err != nil {
		return nil, err
	}
	paths := gatewayRoutes[method[strings.LastIndex(method, "/")+1:]]
	url := fmt.Sprintf("http://%s/%s/%s", g.address, [...]string{"v3", "v3beta"}[bits>>3&1],
		paths[int(bits>>4)%len(paths)])
	q, err := http.NewRequestWithContext(ctx, http.MethodPost, url, bytes.NewReader(body))
	if err != nil {
		return nil, err
	}
	r, err := http.DefaultClient.Do(q)
	if err != nil {
		return nil, status.Error(codes.Unavailable, err.Error())
	}
	if kind := r.Header.Get("Content-Type"); kind != "application/json" {
		r.Body.Close()
		return nil, fmt.Errorf("HTTP %d with the content type %q", r.StatusCode, kind)
	}
	return r, nil
}

// decodeResponse decodes a message, and checks that it has the proto's field names, 64-bit numbers
// as strings, enums by name, and no zero values.
func decodeResponse(text []byte, message proto.Message) error {
	if err := protojson.Unmarshal(text, message); err != nil {
		return fmt.Errorf("%w in %.500s", err, text)
	}
	canonical, _ := protojson.MarshalOptions{UseProtoNames: true}.Marshal(message)
	var got, want any
	if json.Unmarshal(text, &got) != nil || json.Unmarshal(canonical, &want) != nil || !reflect.DeepEqual(got, want) {
		return fmt.Errorf("%.500s instead of %.500s", text, canonical)
	}
	return nil
}

// decodeError converts the JSON of an error. It drops the given fields from Lockstep's, which adds
// them for clients of older versions of etcd.
func (g gateway) decodeError(httpStatus int, text []byte, added ...string) error {
	var fields map[string]any
	if err := json.Unmarshal(text, &fields); err != nil {
		return fmt.Errorf("HTTP %d %.500s", httpStatus, text)
	}
	for _, name := range added {
		if g.lockstep {
			delete(fields, name)
		}
	}
	code, _ := fields["code"].(float64)
	return status.Errorf(codes.Code(max(code, 1)), "HTTP %d %v", httpStatus, fields)
}

func (g gateway) NewStream(ctx context.Context, _ *grpc.StreamDesc, method string,
	_ ...grpc.CallOption) (grpc.ClientStream, error) {
	return &gatewayStream{gateway: g, ctx: ctx, method: method}, nil
}

// gatewayStream is a stream with one request, since etcd's gateway cannot read more of an HTTP/1.1
// request after it has begun to respond. It must be ended through its context.
type gatewayStream struct {
	grpc.ClientStream // nil: the other methods are not used
	gateway
	ctx        context.Context
	method     string
	httpStatus int
	lines      *bufio.Reader
	failed     error
}

func (s *gatewayStream) CloseSend() error { return nil }

func (s *gatewayStream) SendMsg(request any) error {
	var r *http.Response
	if r, s.failed = s.post(s.ctx, s.method, request.(proto.Message)); s.failed == nil {
		s.httpStatus, s.lines = r.StatusCode, bufio.NewReader(r.Body)
	}
	return nil // as in gRPC, RecvMsg returns the error
}

// RecvMsg reads a line, which must be an object with either a result or an error.
func (s *gatewayStream) RecvMsg(response any) error {
	if s.failed != nil {
		return s.failed
	}
	line, err := s.lines.ReadBytes('\n')
	if err != nil && len(line) == 0 {
		return err
	}
	var fields map[string]json.RawMessage
	switch invalid := json.Unmarshal(line, &fields) != nil || len(fields) != 1; {
	case !invalid && fields["error"] != nil:
		return s.decodeError(s.httpStatus, fields["error"], "error", "grpc_code", "http_code", "http_status")
	case invalid || err != nil || s.httpStatus != http.StatusOK:
		return fmt.Errorf("HTTP %d with the line %.500q", s.httpStatus, line)
	}
	return decodeResponse(fields["result"], response.(proto.Message))
}
