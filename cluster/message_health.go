package cluster

import "github.com/lockstepdb/lockstep/cluster/internal/wire"

// healthMessage is the body of a MsgHealth; docs/format/message.md has the encoding. It needs no
// response: each message echoes a time from the other direction, as in NTP.
type healthMessage struct {
	sent healthTime
	// echo is the time in an earlier message of the recipient, plus how long the sender has had
	// that message. So it is one round trip behind the recipient's clock. It is zero if no message
	// has arrived since the last echo.
	echo   healthTime
	report *healthReport // once in each interval
}

// healthTime is a reading of a node's clock, whose origin differs with each start of the node.
type healthTime struct {
	epoch uint64
	nanos int64
}

// healthReport is what a node has measured. It is immutable.
type healthReport struct {
	busy      bool // the node has had a client's request within the window
	canServe  bool // the node could serve writes as leader
	disk, cpu delays
	links     []linkReport
	pause     handOverPause
}

// linkReport holds a node's round trips to one peer.
type linkReport struct {
	peer       uint64
	roundTrips delays
}

func (h *healthMessage) append(b []byte) []byte {
	b = appendUvarints(b, h.sent.epoch, uint64(h.sent.nanos), h.echo.epoch, uint64(h.echo.nanos))
	r := h.report
	if b = wire.AppendBool(b, r != nil); r == nil {
		return b
	}
	b = wire.AppendBool(wire.AppendBool(b, r.busy), r.canServe)
	b = appendDelays(appendDelays(b, &r.disk), &r.cpu)
	b = appendUvarints(b, uint64(len(r.links)))
	for i := range r.links {
		b = appendDelays(appendUvarints(b, r.links[i].peer), &r.links[i].roundTrips)
	}
	p := &r.pause
	return appendUvarints(b, p.number, p.from, uint64(p.cause), p.unproven, uint64(p.leftNanos))
}

func appendDelays(dst []byte, d *delays) []byte {
	for _, r := range d {
		dst = appendUvarints(dst, uint64(r.atLeast), uint64(r.atMost))
	}
	return dst
}

func decodeHealthMessage(b []byte) (h healthMessage, err error) {
	d := decode(b)
	h.sent = healthTime{d.Number(), int64(d.Number())}
	h.echo = healthTime{d.Number(), int64(d.Number())}
	if d.Bool() {
		r := &healthReport{busy: d.Bool(), canServe: d.Bool(), disk: d.delays(), cpu: d.delays()}
		r.links = make([]linkReport, d.Count(1+2*int(frequencies)))
		for i := range r.links {
			r.links[i] = linkReport{d.Number(), d.delays()}
		}
		r.pause = handOverPause{
			number: d.Bounded("hand-over", indexMax), from: d.Number(),
			cause: SlowCause(d.Bounded("cause", uint64(SlowLink))), unproven: d.Bounded("hand-overs", unprovenMax),
			leftNanos: int64(d.Bounded("pause", unprovenMax*handOverPauseNanos)),
		}
		h.report = r
	}
	return h, d.end("health message")
}

func (d *decoder) delays() (all delays) {
	for f := range all {
		all[f] = delayRange{int64(d.Bounded("delay", unknownDelay)), int64(d.Bounded("delay", unknownDelay))}
	}
	return all
}
