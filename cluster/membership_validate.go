package cluster

import (
	"fmt"
	"strconv"
	"strings"
)

const (
	// AddressBytesMax bounds a member's address: the longest host name with its trailing dot (RFC
	// 1035, section 2.3.4, without the bytes that only the wire format has), a colon and a port.
	AddressBytesMax = 254 + 1 + 5
	// NodeIDMax bounds the id of a new member. Higher ids are those of successors, or reserved by
	// raft, and peers drop the messages of all others.
	NodeIDMax = indexMax
)

// MemberError reports a field of a MemberChange that is invalid regardless of the current
// membership.
type MemberError struct {
	Field  string // "node id", "peer address", "HTTP address" or "gRPC address"
	Value  string // truncated to valueShownMax bytes
	Reason string
}

// valueShownMax is how many bytes of a value an error message includes.
const valueShownMax = 40

// Error implements the error interface.
func (e *MemberError) Error() string { return fmt.Sprintf("%s %q: %s", e.Field, e.Value, e.Reason) }

// Validate checks a change before it is proposed, and returns a *MemberError. It is never applied
// to changes in the log, because a change that an earlier release accepted must have the same
// result on replay. An address may be empty if nothing connects to it.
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

// checkAddress returns why address is not a valid host:port, or "". It does not use package net,
// which this package must not import.
func checkAddress(address string) string {
	if len(address) > AddressBytesMax {
		return fmt.Sprintf("%d bytes long, at most %d", len(address), AddressBytesMax)
	}
	colon := strings.LastIndexByte(address, ':')
	if colon < 0 {
		return "no port: write it like host:port"
	}
	if port, err := strconv.ParseUint(address[colon+1:], 10, 16); err != nil || port == 0 {
		return "the port must be a number from 1 to 65535"
	}
	if !isHost(address[:colon]) {
		return "no host name or IP address: write it like host:port, or [2001:db8::1]:port"
	}
	return ""
}

// isHost accepts the names that Go's resolver accepts, and IPv6 addresses in brackets.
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
