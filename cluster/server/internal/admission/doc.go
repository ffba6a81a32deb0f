// Package admission limits what clients can demand of a node, independent of the protocol.
// Listener limits connections, RateLimiter the operations per second of each client, and Budget
// the memory of requests that are arriving and of responses that are leaving.
package admission
