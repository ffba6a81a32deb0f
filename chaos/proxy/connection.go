package proxy

import (
	"errors"
	"io"
	"math/rand/v2"
	"net"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/lockstepdb/lockstep/chaos/network"
)

const (
	// chunkBytes is the size of a read, and chunksMax the capacity of a direction's queue. The
	// reader blocks on a full queue, so a blocked direction applies backpressure to the sender.
	chunkBytes = 16 << 10
	chunksMax  = 32
	// connectionsMax limits the open connections of one proxy. Further ones are reset.
	connectionsMax = 4096
)

// connection is a proxied TCP connection: client is the accepted socket, and server the socket to
// the proxy's target. up holds the network faults that apply from client to server, and down those
// of the opposite direction.
type connection struct {
	link     network.Link // from client to server
	up, down *gate
	lostData atomic.Bool // data was ready to forward while a direction was cut
	// halfOpen is set once a HalfOpen fault has reset the socket to the server. The socket to the
	// client stays open until the fault heals.
	halfOpen atomic.Bool

	done chan struct{} // closed by reset, or when both directions have finished
	once sync.Once

	mu             sync.Mutex
	client, server *net.TCPConn // server is nil until it is connected
}

// run connects to the target, and forwards both directions until they have finished.
func (c *connection) run(target string) {
	defer c.reset()
	if !c.awaitAdmission() {
		return
	}
	far, err := (&net.Dialer{Timeout: dialTimeout}).Dial("tcp", target)
	if err != nil || !c.setServer(far.(*net.TCPConn)) {
		return
	}
	var enforcers, forwarders sync.WaitGroup
	enforcers.Go(func() { c.enforceCondition(c.up) })
	enforcers.Go(func() { c.enforceCondition(c.down) })
	forwarders.Go(func() { c.forward(c.client, c.server, c.up) })
	forwarders.Go(func() { c.forward(c.server, c.client, c.down) })
	forwarders.Wait()
	c.reset()
	enforcers.Wait()
}

// awaitAdmission waits until both directions allow a new connection, and returns false if the
// connection must be reset. A connection that was opened during a HalfOpen fault is reset when the
// fault heals, so its client must reconnect.
func (c *connection) awaitAdmission() bool {
	wasHalfOpen := false
	for {
		up, upChanged := c.up.current()
		down, downChanged := c.down.current()
		both := network.Either(up, down)
		switch {
		case both.Refuse, wasHalfOpen && !both.HalfOpen:
			return false
		case !both.HalfOpen && !both.Cut && !both.Hold:
			return true
		}
		wasHalfOpen = both.HalfOpen
		select {
		case <-upChanged:
		case <-downChanged:
		case <-c.done:
			return false
		}
	}
}

// setServer stores the socket to the target. It aborts the socket and returns false if the
// connection has been reset in the meantime.
func (c *connection) setServer(far *net.TCPConn) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	select {
	case <-c.done:
		abort(far)
		return false
	default:
	}
	c.server = far
	return true
}

// reset aborts the connection, so that both sides immediately get a TCP reset.
func (c *connection) reset() {
	c.once.Do(func() {
		c.mu.Lock()
		defer c.mu.Unlock()
		close(c.done)
		abort(c.client)
		if c.server != nil {
			abort(c.server)
		}
	})
}

// enforceCondition watches g, the network faults of one direction, and resets the connection when
// they require it. A HalfOpen fault first resets only the socket to the server; the socket to the
// client is reset when the fault heals.
func (c *connection) enforceCondition(g *gate) {
	halved := false
	for {
		now, changed := g.current()
		switch {
		case now.Refuse, halved && !now.HalfOpen:
			c.reset()
		case now.HalfOpen && g == c.up && !halved:
			halved = true
			// Set halfOpen before the abort, because the other direction may see the reset before
			// its own condition changes.
			c.halfOpen.Store(true)
			abort(c.server)
		case !now.Cut && c.lostData.Load() && c.isUncut():
			c.reset()
		}
		select {
		case <-changed:
		case <-c.done:
			return
		}
	}
}

// isUncut reports whether neither direction is cut.
func (c *connection) isUncut() bool {
	up, _ := c.up.current()
	down, _ := c.down.current()
	return !up.Cut && !down.Cut
}

// chunk is a piece of data in transit, or the end of a direction.
type chunk struct {
	bytes []byte
	due   time.Time
	end   error // io.EOF for an orderly close; any other error for a reset
}

// forward copies one direction of the connection until that direction has finished. It applies the
// network faults that g holds.
func (c *connection) forward(from, to *net.TCPConn, g *gate) {
	queue := make(chan chunk, chunksMax)
	var reading sync.WaitGroup
	reading.Go(func() { c.read(from, g, queue) })
	for next := range queue {
		if !c.deliver(next, to, g) {
			break
		}
	}
	reading.Wait()
}

// read queues incoming data together with its delivery time, which includes the delay and jitter
// that g prescribes. It closes the queue after the final chunk.
func (c *connection) read(from *net.TCPConn, g *gate, queue chan<- chunk) {
	defer close(queue)
	var last time.Time // keeps jitter from reordering chunks
	buffer := make([]byte, chunkBytes)
	for {
		n, err := from.Read(buffer)
		now, _ := g.current()
		due := time.Now().Add(now.Delay)
		if now.Jitter > 0 {
			due = due.Add(rand.N(now.Jitter))
		}
		if due.Before(last) {
			due = last
		}
		last = due
		if n > 0 && !c.enqueue(queue, chunk{bytes: slices.Clone(buffer[:n]), due: due}) {
			return
		}
		if err != nil {
			c.enqueue(queue, chunk{end: err, due: due.Add(now.CloseDelay)})
			return
		}
	}
}

func (c *connection) enqueue(queue chan<- chunk, next chunk) bool {
	select {
	case queue <- next:
		return true
	case <-c.done:
		return false
	}
}

// deliver writes a chunk once its delivery time has come and no fault in g blocks the direction. It
// returns false if the direction has finished.
func (c *connection) deliver(next chunk, to *net.TCPConn, g *gate) bool {
	if !c.sleep(time.Until(next.due)) || !c.awaitOpenGate(g) {
		return false
	}
	if next.end != nil {
		if c.isHalfOpen(g) {
			<-c.done // do not notify the other side until the fault heals
			return false
		}
		if !errors.Is(next.end, io.EOF) || to.CloseWrite() != nil {
			c.reset()
		}
		return false
	}
	now, _ := g.current()
	if now.BytesPerSecond > 0 &&
		!c.sleep(time.Duration(len(next.bytes))*time.Second/time.Duration(now.BytesPerSecond)) {
		return false
	}
	if _, err := to.Write(next.bytes); err != nil {
		if c.isHalfOpen(g) {
			<-c.done
			return false
		}
		c.reset()
		return false
	}
	return true
}

// isHalfOpen reports whether a HalfOpen fault applies, during which one side must not learn that
// the other has closed the connection.
func (c *connection) isHalfOpen(g *gate) bool {
	now, _ := g.current()
	return now.HalfOpen || c.halfOpen.Load()
}

// awaitOpenGate waits while a Cut or Hold fault blocks the direction of g. It returns false if the
// connection has been reset, or is about to be because it lost data.
func (c *connection) awaitOpenGate(g *gate) bool {
	for {
		now, changed := g.current()
		if !now.Cut && !now.Hold {
			return !c.lostData.Load() || !c.isUncut()
		}
		if now.Cut {
			c.lostData.Store(true)
		}
		select {
		case <-changed:
		case <-c.done:
			return false
		}
	}
}

func (c *connection) sleep(d time.Duration) bool {
	if d <= 0 {
		return true
	}
	t := time.NewTimer(d)
	defer t.Stop()
	select {
	case <-t.C:
		return true
	case <-c.done:
		return false
	}
}
