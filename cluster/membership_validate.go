package cluster

import (
	"fmt"
	"strings"
)

const (
	// AddressBytesMax bounds a member's address: the longest host name with its last dot (RFC 1035, section 2.3.4, less the
	// bytes that only the wire has), a colon and a port.
	AddressBytesMax = 254 + 1 + 5
	// NodeIDMax bounds the id of a node that is added: peers take nothing from a higher one, and raft has uses of its own for the highest.
	NodeIDMax = indexMax
)

// MemberError says what of a change of members can't be taken, whatever the membership is.
type MemberError struct {
	Field  string // "node id", "peer address", "HTTP address" or "gRPC address"
	Value  string // at most valueShownMax bytes of it
	Reason string
}

// valueShownMax is how much of a value an error shows.
const valueShownMax = 40

func (e *MemberError) Error() string { return fmt.Sprintf("%s %q: %s", e.Field, e.Value, e.Reason) }

// Validate checks what a change carries before it is proposed (*MemberError). A change in the log is never checked against it: what was once
// accepted must come to the same when the log is replayed. An address may be empty, for a node that nobody connects to.
func (c *MemberChange) Validate() error {
	if c.Kind == AddLearner && c.Member.ID > NodeIDMax {
		return &MemberError{"node id", fmt.Sprint(c.Member.ID), fmt.Sprintf("at most %d", uint64(NodeIDMax))}
	}
	for _, a := range [...]struct{ field, address string }{
		{"peer address", c.Member.Peer}, {"HTTP address", c.Member.HTTP}, {"gRPC address", c.Member.GRPC},
	} {
		if a.address == "" {
			continue
		}
		if reason := checkAddress(a.address); reason != "" {
			return &MemberError{a.field, a.address[:min(len(a.address), valueShownMax)], reason}
		}
	}
	return nil
}

// checkAddress says why an address is none, "" if it is one. It is not left to package net, which a node can't depend on.
func checkAddress(address string) string {
	if len(address) > AddressBytesMax {
		return fmt.Sprintf("%d bytes long, at most %d", len(address), AddressBytesMax)
	}
	colon := strings.LastIndexByte(address, ':')
	if colon < 0 {
		return "no port: write it like host:port"
	}
	if !isPort(address[colon+1:]) {
		return "the port must be a number from 1 to 65535"
	}
	if !isHost(address[:colon]) {
		return "no host name or IP address: write it like host:port, or [2001:db8::1]:port"
	}
	return ""
}

func isPort(s string) bool {
	n := 0
	for _, c := range []byte(s) {
		if c < '0' || c > '9' || n > 65535 {
			return false
		}
		n = 10*n + int(c-'0')
	}
	return n > 0 && n <= 65535
}

// isHost accepts what Go's resolver looks up, and IPv6 addresses in brackets.
func isHost(s string) bool {
	extra := "-_."
	if inner, ok := strings.CutPrefix(s, "["); ok {
		if s, ok = strings.CutSuffix(inner, "]"); !ok {
			return false
		}
		extra = "-_.:%"
	}
	for _, c := range []byte(s) {
		letter := c >= 'a' && c <= 'z' || c >= 'A' && c <= 'Z' || c >= '0' && c <= '9'
		if !letter && strings.IndexByte(extra, c) < 0 {
			return false
		}
	}
	return s != ""
}
