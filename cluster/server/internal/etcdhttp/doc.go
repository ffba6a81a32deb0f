// Package etcdhttp serves HTTP on etcd's port: the JSON gateway, the probes and the metrics.
//
// The gateway only translates. route.go finds the gRPC method of a path, and gateway.go runs it
// through grpcapi.Server.Invoke, which has the handlers and the access checks. request.go and
// response.go keep the messages within the memory budgets, and encoder.go writes JSON.
// probes.go has the other paths.
//
// grpc-gateway, which etcd uses, is a gRPC client inside the server. It would hold each message
// completely and outside the budgets, and hide the client's address and certificate.
//
// # Differences from etcd's gateway
//
//   - A streaming call starts when the request's body, which may have several messages, is
//     complete. A watch with a wrong token gets 401, instead of 200 and a canceled watch.
//   - A client certificate identifies its caller. X-HTTP-Method-Override and X-Forwarded-* are
//     ignored. server.allowed-hosts also applies with TLS, and responds with 403 instead of 421.
//   - HTTP/2 needs TLS and a client that also offers HTTP/1.1; other HTTP/2 requests get 415. One
//     connection carries either gRPC or other requests, so a proxy must separate the two.
//   - A node that has not been ready since its start lets a call wait for server.request-timeout,
//     where etcd has no limit. It refuses a status request at once.
//   - /debug is not served. Go's profiles are on the admin address.
//
// A metric of etcd that has no meaning in Lockstep is omitted, not exported as a constant. The
// series grpc_server_* and etcd_network_client_grpc_* count only etcd's API and its JSON gateway.
package etcdhttp
