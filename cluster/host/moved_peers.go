package host

import (
	"fmt"
	"maps"
	"strings"
	"sync"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/transport"
)

const movedPeersName = "MOVED-PEERS"

// movedPeers implements transport.Moves, and is saved in the file movedPeersName. A move does not
// change the membership, and a node that has lost its directory can't prove who it is. So the
// leader must know where the member was, also after a restart, to reach its applicant.
type movedPeers struct {
	instance cluster.Instance // of this node's directory
	changed  chan struct{}    // has capacity 1

	mu sync.Mutex
	// byNumber holds the result of validFor, followed by the three new addresses.
	byNumber map[uint64]string
}

func newMovedPeers(instance cluster.Instance) *movedPeers {
	return &movedPeers{instance: instance, changed: make(chan struct{}, 1), byNumber: map[uint64]string{}}
}

// validFor returns the start of an entry. An entry is void in another directory, and once an
// operator has configured another address for the peer.
func (p *movedPeers) validFor(configured string) string {
	return fmt.Sprintf("%x %s ", p.instance, configured)
}

func (p *movedPeers) Find(number uint64, configured string) transport.Place {
	rest, valid := strings.CutPrefix(p.entries()[number], p.validFor(configured))
	if a := strings.Split(rest, " "); valid && len(a) == 3 {
		return transport.Place{Peer: a[0], HTTP: a[1], GRPC: a[2]}
	}
	return transport.Place{}
}

func (p *movedPeers) Record(number uint64, configured string, to transport.Place) {
	if to.Peer == "" {
		p.forget([]uint64{number})
		return
	}
	p.restore(map[uint64]string{number: p.validFor(configured) + to.Peer + " " + to.HTTP + " " + to.GRPC})
}

// restore adds entries.
func (p *movedPeers) restore(entries map[uint64]string) {
	p.mu.Lock()
	defer p.mu.Unlock()
	maps.Copy(p.byNumber, entries)
	notify(p.changed)
}

// forget drops the entries of the nodes with the given numbers.
func (p *movedPeers) forget(numbers []uint64) {
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, number := range numbers {
		delete(p.byNumber, number)
	}
	notify(p.changed)
}

func (p *movedPeers) entries() map[uint64]string {
	p.mu.Lock()
	defer p.mu.Unlock()
	return maps.Clone(p.byNumber)
}
