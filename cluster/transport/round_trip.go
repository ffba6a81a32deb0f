package transport

import (
	"sync"
	"time"
)

// RoundTripObserver receives the time in which a peer answered a ping. It must not block.
type RoundTripObserver interface {
	ObserveRoundTrip(peer uint64, took time.Duration)
}

// pingsTimedMax bounds the unanswered pings whose times are kept. They span 8 s.
const pingsTimedMax = 16

// pingTimes matches the pongs of one connection with its pings, which a peer answers in order.
type pingTimes struct {
	mu           sync.Mutex
	pings, pongs int
	sentAt       [pingsTimedMax]time.Duration
}

// reset forgets the pings of the previous connection, which get no answer.
func (p *pingTimes) reset() {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.pings, p.pongs = 0, 0
}

func (p *pingTimes) onPing(now time.Duration) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.sentAt[p.pings%pingsTimedMax] = now
	p.pings++
}

// onPong returns the round-trip time of the oldest unanswered ping, or false if there is none. If
// that ping's time is no longer kept, the result is that of the oldest one that is.
func (p *pingTimes) onPong(now time.Duration) (time.Duration, bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.pongs == p.pings {
		return 0, false
	}
	oldest := max(p.pongs, p.pings-pingsTimedMax)
	p.pongs++
	return now - p.sentAt[oldest%pingsTimedMax], true
}

// reportRoundTrip passes the round-trip time that a pong completes to Options.RoundTrips.
func (l *link) reportRoundTrip() {
	t := l.peer.t
	if took, ok := l.pingTimes.onPong(t.now()); ok && t.roundTrips != nil {
		t.roundTrips.ObserveRoundTrip(l.peer.number, took)
	}
}
