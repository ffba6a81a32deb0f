package peering

import (
	"errors"
	"fmt"

	"github.com/lockstepdb/lockstep/cluster"
)

// HelloBytesMax bounds the payload of a handshake's frame.
const HelloBytesMax = 64 << 10

// Endpoint is a node's side of a handshake.
type Endpoint interface {
	// Hello returns the node's current Hello for the node target; see Hello.Complete.
	Hello(target uint64) Hello
	// Verify is the last check of a peer; see Identity.Verify.
	Verify(peer Hello) error
}

// Greet begins a handshake. It returns the dialler's Hello for the node target, and the packet that
// carries it.
func Greet(e Endpoint, target uint64) (own Hello, packet []byte) {
	if own = e.Hello(target); own.Application != ApplicationNone {
		own.Application = ApplicationInquiry
	}
	return own, own.Packet()
}

// Accept is the acceptor's half of a handshake. It returns the packet to answer with, which carries
// the refusal if there is one, except for RefusedApplicant. During the founding of a cluster it
// returns only after the peer was durably recorded.
func Accept(e Endpoint, theirs *Hello) (packet []byte, r *Refusal) {
	own := e.Hello(theirs.Node)
	switch r := verify(e, &own, theirs); {
	case r == nil:
	case r.Code == RefusedApplicant:
		return own.Packet(), r
	default:
		return r.Packet(), r
	}
	// Build the Hello again, to include the peer's instance, which Verify may just have recorded.
	own = e.Hello(theirs.Node)
	return own.Packet(), nil
}

// Conclude is the dialler's check of the answer to its Hello own. It returns the peer's Hello. The
// error is a *Refusal if either side refused.
func Conclude(e Endpoint, own *Hello, answer []byte) (Hello, error) {
	theirs, err := ReadHello(answer)
	if r := AsRefusal(err); r != nil && r.Code == RefusedVersion {
		// The peer has written the text, and an old build does not know the way to this one.
		r.Text += fmt.Sprintf(". If the build of node %d is older than ba2f9cc3, %s",
			cluster.NodeNumber(own.Target), upgradeAdvice)
	}
	if err != nil {
		return Hello{}, err
	}
	number := cluster.NodeNumber(own.Target)
	switch {
	case theirs.Version != ProtocolVersion || theirs.Node == own.Target:
	case cluster.NodeNumber(theirs.Node) != number:
		return Hello{}, &Refusal{Code: RefusedTarget, Node: theirs.Node, By: own.Node,
			Text: fmt.Sprintf("it answers at the address of node %d: check the peers' addresses", number)}
	case own.Application == ApplicationNone && theirs.Application == ApplicationNone:
		// This node knows only the number. It learns the id when the successor dials it.
		return Hello{}, &Refusal{Code: RefusedTarget, Node: theirs.Node, By: own.Node,
			Text: "it was replaced, and has not dialled this node yet"}
	}
	if r := verify(e, own, &theirs); r != nil {
		return Hello{}, r
	}
	return theirs, nil
}

// EndsLink verifies a connected peer again, and returns the refusal that ends its link, or nil.
// Only a removal does so. The peer then dials again, and gets that refusal.
func EndsLink(e Endpoint, theirs Hello) *Refusal {
	theirs.Report = nil // the node has had it
	if r := AsRefusal(e.Verify(theirs)); r != nil && r.Code == RefusedRemoved {
		return r
	}
	return nil
}

// verify runs the checks that both sides of a handshake make.
func verify(e Endpoint, own, theirs *Hello) *Refusal {
	if r := checkHello(own, theirs); r != nil {
		return r
	}
	err := e.Verify(*theirs)
	if r := AsRefusal(err); r != nil || err == nil {
		return r
	}
	return &Refusal{Code: RefusedFailed, Node: theirs.Node, By: own.Node, Text: err.Error()}
}

// AsRefusal returns the *Refusal that err is or wraps, or nil.
func AsRefusal(err error) *Refusal {
	r, _ := errors.AsType[*Refusal](err)
	return r
}

// ReadHello decodes the peer's first frame, which is a Hello or a Refusal. A Refusal is returned as
// the error.
func ReadHello(b []byte) (Hello, error) {
	f := FrameReader{Packet: b}
	k, payload, err := f.Next()
	switch {
	case err != nil:
		return Hello{}, err
	case len(payload) > HelloBytesMax:
		return Hello{}, f.Violation("the handshake's first frame is too large")
	case k == FrameHello:
		return decodeHello(payload)
	case k == FrameRefusal:
		r, err := decodeRefusal(payload)
		if err != nil {
			return Hello{}, err
		}
		return Hello{}, r
	}
	return Hello{}, f.Unexpected(k)
}
