package cluster

import (
	"math/rand/v2"
	"testing"

	"github.com/stretchr/testify/require"
)

// pattern returns the longest delay, in milliseconds, of each interval.
type pattern func(interval int) int64

func constant(millis int64) pattern { return func(int) int64 { return millis } }

// summaryOf returns the summary of a window after it has seen a pattern for 20 s.
func summaryOf(p pattern) delays {
	var w delayWindow
	for i := range 2 * windowIntervals {
		w.observe(p(i)*1e6, 500e6)
		w.endInterval()
	}
	return w.summary()
}

// viewOf returns a view of that many voters. delay returns a member's pattern for a cause, or nil
// for a short one. A round trip is as long as the longer one of its two ends.
func viewOf(voters int, delay func(id uint64, cause SlowCause) pattern) healthView {
	of := func(id uint64, cause SlowCause) delays {
		if p := delay(id, cause); p != nil {
			return summaryOf(p)
		}
		return summaryOf(constant(2))
	}
	var v healthView
	for id := uint64(1); id <= uint64(voters); id++ {
		r := &healthReport{disk: of(id, SlowDisk), cpu: of(id, SlowCPU)}
		for peer := uint64(1); peer <= uint64(voters); peer++ {
			here, there := of(id, SlowLink), of(peer, SlowLink)
			for f := range here {
				here[f] = longer(here[f], there[f])
			}
			r.links = append(r.links, linkReport{peer, here})
		}
		v = append(v, memberHealth{id: id, voter: true, report: r})
	}
	return v
}

// decide returns the cause for which node 1 is slow, and to which voter it would hand over.
func decide(v healthView) (cause SlowCause, to uint64) {
	for f := range frequencies {
		t := threshold{frequency: f}
		if s, slow := v.slowness(&v[0], t); slow {
			var others []candidate
			for _, m := range v[1:] {
				if m.voter {
					others = append(others, candidate{id: m.id})
				}
			}
			return s.Cause, bestTransferee(v.fasterLeaders(&v[0], t, others)).id
		}
	}
	return 0, 0
}

func TestWhichDelaysMakeANodeSlow(t *testing.T) {
	at := func(millis int64, when func(i int) bool) pattern {
		return func(i int) int64 {
			if when(i) {
				return millis
			}
			return 2
		}
	}
	for name, c := range map[string]struct {
		delay pattern
		slow  bool
	}{
		"30 ms":                  {constant(30), true},
		"12 ms":                  {constant(12), false},
		"1 s in every 5":         {at(1000, func(i int) bool { return i%10 == 9 }), true},
		"200 ms now and then":    {at(200, func(i int) bool { return i%4 == 0 }), true},
		"20 ms now and then":     {at(20, func(i int) bool { return i%4 == 0 }), false},
		"1 s once":               {at(1000, func(i int) bool { return i == 39 }), false},
		"a burst of 2 s":         {at(100, func(i int) bool { return i >= 36 }), false},
		"slow until 2 s earlier": {at(100, func(i int) bool { return i < 36 }), false},
	} {
		for _, cause := range []SlowCause{SlowDisk, SlowCPU, SlowLink} {
			for voters := 3; voters <= 5; voters += 2 {
				upTo := func(last int) healthView {
					return viewOf(voters, func(id uint64, of SlowCause) pattern {
						if id <= uint64(last) && of == cause {
							return c.delay
						}
						return nil
					})
				}
				got, to := decide(upTo(voters / 2))
				if c.slow {
					require.Equal(t, cause, got, name)
					require.EqualValues(t, voters/2+1, to, name)
				} else {
					require.Zero(t, got, name)
				}
				_, to = decide(upTo(voters/2 + 1))
				require.Zero(t, to, "%s: every quorum has a slow member", name)
				got, _ = decide(upTo(voters))
				require.Zero(t, got, "%s: all are equally slow", name)
			}
		}
	}
}

func TestEqualNoiseMakesNoNodeSlow(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 1))
	noise := func(int) int64 { return 20 + int64(20*random.ExpFloat64()) }
	for range 1000 {
		_, to := decide(viewOf(3, func(uint64, SlowCause) pattern { return noise }))
		require.Zero(t, to)
	}
}

func TestAVoterWithoutReportsIsNoReasonToHandOver(t *testing.T) {
	v := viewOf(3, func(id uint64, cause SlowCause) pattern {
		if id == 1 && cause == SlowCPU {
			return constant(50)
		}
		return nil
	})
	v[2].report = nil
	cause, to := decide(v)
	require.Equal(t, SlowCPU, cause)
	require.Zero(t, to, "the quorum of node 2 may need node 1")
}

func TestHealthMessagesDecodeOnlyIfComplete(t *testing.T) {
	want := healthMessage{sent: healthTime{3, -5}, echo: healthTime{4, 1 << 60}, report: &healthReport{
		busy: true, disk: summaryOf(constant(7)), cpu: unknownDelays,
		links: []linkReport{{SuccessorID(2, Instance{1}), summaryOf(constant(9))}},
		pause: handOverPause{number: 2, from: 1, cause: SlowLink, unproven: 2, leftNanos: 2 * handOverPauseNanos},
	}}
	b := want.append(nil)
	got, err := decodeHealthMessage(b)
	require.NoError(t, err)
	require.Equal(t, want, got)
	for i := range b {
		_, err := decodeHealthMessage(b[:i])
		require.Error(t, err)
	}
}

func FuzzDecodeHealthMessage(f *testing.F) {
	f.Add((&healthMessage{sent: healthTime{3, 5}, report: &healthReport{links: []linkReport{{peer: 2}}}}).append(nil))
	f.Fuzz(func(t *testing.T, b []byte) {
		if h, err := decodeHealthMessage(b); err == nil {
			require.Equal(t, b, h.append(nil))
		}
	})
}

// How long a sync appears to take on a starved node depends on where in the stall it ends.
func TestEquallyStarvedNodesAreNotSlowForTheirSyncs(t *testing.T) {
	cause, _ := decide(viewOf(3, func(id uint64, cause SlowCause) pattern {
		switch {
		case cause == SlowCPU && id == 1:
			return constant(50)
		case cause == SlowCPU:
			return constant(44)
		case cause == SlowDisk && id == 1:
			return constant(80)
		}
		return nil
	}))
	require.Zero(t, cause)
}

// Nodes that stall at the same times have short round trips to each other. A node that sends at
// other times waits for them, whether it is starved itself or not.
func TestStarvedPeersDoNotMakeALinkSlow(t *testing.T) {
	for _, late := range []int64{2, 31} {
		cause, _ := decide(viewOf(5, func(id uint64, cause SlowCause) pattern {
			switch {
			case cause == SlowCPU && id == 1:
				return constant(late)
			case cause == SlowCPU:
				return constant(60)
			case cause == SlowLink && id == 1:
				return constant(80)
			}
			return nil
		}))
		require.Zero(t, cause, "its own ticks are %d ms late", late)
	}
}

func TestStarvedPeersDoNotHideASlowDisk(t *testing.T) {
	cause, _ := decide(viewOf(3, func(id uint64, cause SlowCause) pattern {
		switch {
		case cause == SlowCPU && id == 1:
			return constant(30)
		case cause == SlowCPU, cause == SlowDisk && id == 1:
			return constant(80)
		}
		return nil
	}))
	require.Equal(t, SlowDisk, cause)
}
