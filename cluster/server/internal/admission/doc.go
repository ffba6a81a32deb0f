// Package admission limits what clients can demand of a node, independent of the protocol.
// Listener limits connections, RateLimiter the operations per second of each client, and Budget
// the memory of requests that are arriving and of responses that are leaving.
//
// Begin with ledger.go, which has the rule by which a Budget admits and evicts slow clients.
package admission
