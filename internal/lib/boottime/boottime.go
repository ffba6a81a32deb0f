// Package boottime reads a monotonic clock that keeps running while the machine is suspended. Go's
// monotonic clock stops during a suspend, so a resumed process would still trust a lease that has
// expired on other machines.
package boottime
