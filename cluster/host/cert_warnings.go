package host

import (
	"context"
	"fmt"
	"maps"
	"net"
	"slices"
	"strings"
	"time"
)

// This file warns of reloaded TLS files that others will refuse. Open connections are not verified
// again, so without a warning the mistake would show only at the next restart of some node.

// certificateWarnings returns the current warnings, as sentences for the node's status.
func (h *Host) certificateWarnings() (list []string) {
	s := h.security
	if s.keyring == nil {
		return nil
	}
	if err := s.tlsFiles.failure.Load(); err != nil {
		list = append(list, fmt.Sprintf("The changed TLS files can't be used (%v). The previous ones stay in use, "+
			"but a restart would fail. Correct the files.", *err))
	}
	list = append(list, s.keyringWarnings()...)
	if text := s.peerWarning.Load(); text != nil {
		list = append(list, *text)
	}
	return list
}

// keyringWarnings returns the warnings that follow from the loaded files alone.
func (s *security) keyringWarnings() (list []string) {
	if lost := s.keyring.LostHosts(); len(lost) > 0 {
		list = append(list, fmt.Sprintf("The new certificate is not valid for %s, so clients that connect there "+
			"refuse it. Create it again with all names (--host of `lockstep certs`). If you dropped a name on "+
			"purpose, restart the node.", strings.Join(lost, ", ")))
	}
	if s.keyring.HasNewAuthority() {
		list = append(list, "The new certificate is from a new CA, so clients that have only the old CA refuse it. "+
			"Give all clients the new CA, and then restart the node to end this warning.")
	}
	if err := s.keyring.CheckRevocation(); err != nil {
		list = append(list, fmt.Sprintf("A restart would fail: %v.", err))
	}
	return list
}

// recordAdvertisedHosts records the hosts that the node advertises to clients, since a client may
// need them although none has connected yet.
func (h *Host) recordAdvertisedHosts() {
	http := h.knownAddresses(h.listeners.HTTP, h.config.HTTPAddress, func(p Peer) string { return p.HTTP })
	grpc := h.knownAddresses(h.listeners.GRPC, h.config.GRPCAddress, func(p Peer) string { return p.GRPC })
	for _, addresses := range []map[uint64]string{http, grpc, h.etcdAddresses()} {
		host, _, _ := net.SplitHostPort(addresses[h.config.Node])
		h.security.keyring.RecordHost(host)
	}
}

// onTLSReload logs the warnings about the new files, and has the peers probed.
func (h *Host) onTLSReload() {
	for _, warning := range h.security.keyringWarnings() {
		h.log.Warn(warning)
	}
	h.security.tlsReloaded.Store(true)
}

// runTLSProbes tests a handshake with each peer after a reload of the TLS files, and repeats it
// until that peer accepts. So the warning also ends if the files of the peer are corrected. It runs
// until ctx ends.
func (h *Host) runTLSProbes(ctx context.Context) {
	var accepted map[uint64]bool // since the last reload; nil before the first
	for {
		select {
		case <-ctx.Done():
			return
		case <-time.After(tlsProbeInterval):
		}
		if h.security.tlsReloaded.Swap(false) {
			// Skip a round, in which the peers load the files that they got at the same time.
			accepted = map[uint64]bool{}
			h.security.peerWarning.Store(nil)
		} else if accepted != nil {
			h.probePeers(ctx, accepted)
		}
	}
}

// probePeers probes the peers that have not accepted yet, and updates the warning about them.
func (h *Host) probePeers(ctx context.Context, accepted map[uint64]bool) {
	var refusals []string
	for _, node := range slices.Sorted(maps.Keys(h.identity.addresses())) {
		if accepted[node] {
			continue
		}
		var refusal error
		if accepted[node], refusal = h.transport.ProbeTLS(ctx, node); refusal != nil {
			refusals = append(refusals, refusal.Error())
		}
	}
	if len(refusals) == 0 {
		h.security.peerWarning.Store(nil)
		return
	}
	text := fmt.Sprintf("New connections between nodes fail: %s. Before you restart any node, make sure that "+
		"all certificates are valid, and that tls.ca on every node has the CAs of all nodes.",
		strings.Join(refusals, "; "))
	if h.security.peerWarning.Swap(&text) == nil {
		h.log.Warn(text)
	}
}
