package echo

import (
	"errors"
	"time"
)

// Pace adds a known latency to a server, against which a load generator can be validated. The zero
// Pace adds none.
type Pace struct {
	// Delay is added to every response.
	Delay time.Duration
	// The server stalls periodically: the field Every is the period, and Stall is the time at the
	// end of each period during which no response is sent.
	Stall, Every time.Duration
}

func (p Pace) validate() error {
	if p.Delay < 0 || p.Stall < 0 || p.Stall > 0 && p.Stall >= p.Every {
		return errors.New("a delay and a stall are not negative, and stalls are further apart than they are long")
	}
	return nil
}

// delayAt returns the latency of a request that arrives at the given time since the server's start.
func (p Pace) delayAt(at time.Duration) time.Duration {
	end := at + p.Delay
	if p.Stall > 0 {
		if left := p.Every - end%p.Every; left < p.Stall {
			end += left
		}
	}
	return end - at
}

// pacer applies a Pace to a running server.
type pacer struct {
	Pace
	began time.Time
}

func (p *pacer) sleep() {
	if d := p.delayAt(time.Since(p.began)); d > 0 {
		time.Sleep(d)
	}
}
