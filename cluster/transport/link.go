package transport

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"math/rand/v2"
	"net"
	"strings"
	"sync"
	"syscall"
	"time"

	"github.com/lockstepdb/lockstep/cluster/loglimit"
)

var errUnexpected = errors.New("transport: this frame does not come down this link")

// link keeps one stream to a peer up and pumps its box into it.
type link struct {
	peer *peer
	kind LinkKind
	box  box

	retry chan struct{} // has room for one: try again now

	mu      sync.Mutex
	current context.CancelFunc // of the session that is running

	sending sync.Mutex    // held from taking frames until they are sent, which keeps their order
	direct  *directStream // of the session that is running, if it has one
	buffer  []byte

	at   string           // where the peer was reached last
	down time.Time        // since when there is no session; zero while there is one
	ends loglimit.Limiter // of lines about how sessions end, by kind
}

func newLink(p *peer, k LinkKind, b box) *link {
	return &link{peer: p, kind: k, box: b, retry: make(chan struct{}, 1), ends: loglimit.Limiter{Every: refusalLogEvery}}
}

func (l *link) retryNow() {
	select {
	case l.retry <- struct{}{}:
	default:
	}
}

func (l *link) reset() {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.current != nil {
		l.current()
	}
}

// run keeps the link up until ctx ends.
func (l *link) run(ctx context.Context) {
	l.down = time.Now()
	wait := backoffMin
	known := true // how the peer is: it was never met, or its end was told
	for ctx.Err() == nil {
		connected, err := l.session(ctx)
		l.ended(connected, err, ctx.Err() != nil)
		if known = known && !connected; !known && l.kind == Control && ctx.Err() == nil && l.connectionRefused() {
			l.peer.t.handler.Ended(l.peer.id)
			known = true
		}
		if connected {
			wait = backoffMin
		}
		if l.pause(ctx, wait) {
			wait = backoffMin
		} else {
			wait = min(2*wait, backoffMax)
		}
	}
}

// pause waits between half of d and d; true says that it was woken.
func (l *link) pause(ctx context.Context, d time.Duration) bool {
	timer := time.NewTimer(d/2 + rand.N(d/2))
	defer timer.Stop()
	select {
	case <-l.retry:
		return true
	case <-timer.C:
	case <-ctx.Done():
	}
	return false
}

// session is one life of the link: connect, handshake, pump until something breaks.
func (l *link) session(parent context.Context) (connected bool, err error) {
	ctx, cancel := context.WithCancel(parent)
	defer cancel()
	l.mu.Lock()
	l.current = cancel
	l.mu.Unlock()
	conn, err := l.find(ctx)
	if err != nil {
		return false, err
	}
	defer conn.Close()
	l.opened(conn)
	defer l.peer.counters[l.kind].connected.Add(-1)
	var reading sync.WaitGroup
	defer reading.Wait() // after cancel, which runs first
	defer cancel()
	read := make(chan error, 1)
	silence := l.watch()
	reading.Go(func() {
		read <- l.read(conn.stream, silence)
		cancel()
	})
	err = l.write(ctx, conn.stream)
	cancel()
	cause := <-read
	if silence != nil {
		silence.Stop()
	}
	if cause != nil && !errors.Is(cause, context.Canceled) {
		err = cause
	}
	return true, err
}

// find dials the peer where it may be, one address after the other.
func (l *link) find(ctx context.Context) (connection, error) {
	var all error
	for _, address := range l.peer.route.addresses() {
		conn, err := l.peer.t.connect(ctx, l.peer.id, address, l.kind)
		if err == nil {
			l.at = address
			l.peer.route.reached(address)
			return conn, nil
		}
		if all != nil {
			err = fmt.Errorf("%w; at %s: %w", all, address, err)
		}
		all = err
	}
	return connection{}, all
}

// connectionRefused says that no process listens at the peer's address. A machine answers so for a process that is gone; one that is cut off or has lost
// its power does not answer at all.
func (l *link) connectionRefused() bool {
	conn, err := net.DialTimeout("tcp", l.at, desertedTimeout)
	if err == nil {
		conn.Close()
	}
	return errors.Is(err, syscall.ECONNREFUSED)
}

// watch resets the peer's links when no pong arrives for too long; only the control link, whose traffic is light, pings.
func (l *link) watch() *time.Timer {
	if l.kind != Control {
		return nil
	}
	return time.AfterFunc(peerSilenceMax, l.peer.reset)
}

func (l *link) opened(conn connection) {
	c := &l.peer.counters[l.kind]
	c.direct.Store(conn.protocol == Direct)
	c.connects.Add(1)
	c.connected.Add(1)
	l.box.opened(conn.traces)
	l.down = time.Time{}
	l.ends.Reset()
	l.peer.t.log.Debug("peer connected", "peer", l.peer.id, "link", l.kind.String(), "address", l.at,
		"transport", conn.protocol)
	if l.peer.t.direct && conn.protocol != Direct && l.kind == Bulk {
		l.peer.t.log.Info("the links to a peer use gRPC: its peer-transport is grpc, "+
			"it is an earlier release, or a proxy is in between", "peer", l.peer.id)
	}
	if _, moved := l.peer.route.moved(); moved && l.kind == Control {
		l.peer.t.log.Info("peer has moved", "peer", l.peer.id, "address", l.at, "before", l.peer.route.recorded)
	}
}

// ended reports that the session is over or could not begin.
func (l *link) ended(connected bool, err error, stopping bool) {
	dropped, report := l.box.broke(connected)
	l.peer.counters[l.kind].dropped.Add(uint64(dropped))
	if stopping {
		return
	}
	if report {
		l.peer.t.handler.Unreachable(l.peer.id)
	}
	if refusal := (*Refusal)(nil); errors.As(err, &refusal) {
		l.peer.t.handler.Refused(l.peer.id, refusal)
	}
	l.logEnd(connected, err)
}

// logEnd logs how a session ended when that is of another kind than last time, and again every refusalLogEvery. Only the control link speaks
// above debug level. A peer that can't be reached is worth a warning once it had the time to start.
func (l *link) logEnd(connected bool, err error) {
	now := time.Now()
	if connected {
		l.down = now
	}
	kind, level, refusal := "peer not reachable", slog.LevelInfo, (*Refusal)(nil)
	why := "" // a refusal's text has no ports in it, which differ each time
	switch {
	case errors.As(err, &refusal):
		kind, level, why = "peer refused", slog.LevelError, refusal.Text
	case connected:
		kind, level = "peer disconnected", slog.LevelWarn
	case now.Sub(l.down) >= peerSilenceMax:
		kind, level = "peer not reachable: start it, or check its address in the setting peers, here and there", slog.LevelWarn
	}
	if _, ok := l.ends.Admit(now, kind+why); !ok {
		return
	}
	if l.kind != Control {
		level = slog.LevelDebug
	}
	text := "closed"
	if err != nil {
		text = err.Error()
	}
	l.peer.t.log.Log(context.Background(), level, kind, "peer", l.peer.id, "link", l.kind.String(), "address", strings.Join(l.peer.route.addresses(), ", "), "error", text)
}

// read takes what comes down the stream.
func (l *link) read(s stream, silence *time.Timer) error {
	for {
		var p packet
		if err := s.RecvMsg(&p); err != nil {
			return err
		}
		f := frames{b: p.frames, peer: l.peer.id}
		n := 0
		for ; f.more(); n++ {
			k, payload, err := f.next()
			switch {
			case err != nil:
				return err
			case k == framePong && silence != nil:
				silence.Reset(peerSilenceMax)
				l.peer.drift.observe(payload, l.peer.t.now())
			default:
				if err := l.box.receive(k, payload); err != nil {
					return err
				}
			}
		}
		l.box.flush()
		l.peer.t.received(l.peer.id, l.kind, n, len(p.frames))
	}
}
