package plan

import "fmt"

// Peers describes how the nodes found their cluster, and the limits of their links.
type Peers struct {
	// Found makes the founding nodes start without directories, and found the cluster by handshakes.
	// Otherwise they start as if they had done so.
	Found bool `yaml:"found,omitempty"`
	// ForwardCalls limits the queued and unanswered requests that a node forwards to one peer, and
	// ForwardBytes the bytes of the queued ones. A zero field selects the node's default.
	ForwardCalls int `yaml:"forward_calls,omitempty"`
	ForwardBytes int `yaml:"forward_bytes,omitempty"`
	// AcceptedCalls limits the unanswered requests that a node accepts from one peer.
	AcceptedCalls int `yaml:"accepted_calls,omitempty"`
	// PacketBytes is the size up to which forwarded requests, or their replies, share a packet.
	PacketBytes int `yaml:"packet_bytes,omitempty"`
}

func (p *Peers) validate() error {
	if least := min(p.ForwardCalls, p.ForwardBytes, p.AcceptedCalls, p.PacketBytes); least < 0 {
		return fmt.Errorf("peers: a limit of %d; none is below 0", least)
	}
	return nil
}
