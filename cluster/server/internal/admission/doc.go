// Package admission limits what clients can demand of a node, independent of the protocol.
// Listener limits connections, RateLimiter the operations per second of each client, and Gate the
// calls that run at a time. Budget bounds the memory of requests that are arriving and of responses
// that are leaving, and Quota that of calls and watches themselves.
//
// Begin with ledger.go, which has the rule by which a Budget admits and evicts slow clients.
package admission
