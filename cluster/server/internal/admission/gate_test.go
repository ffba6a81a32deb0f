package admission

import (
	"context"
	"testing"
	"testing/synctest"
	"time"

	_ "github.com/lockstepdb/lockstep/internal/testutil/assertions"
	"github.com/stretchr/testify/require"
)

func TestASheddingGateRefusesAfterASecondAndOpensInOrder(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g := &Gate{limit: SheddingCallsMax + 1, limitMin: SheddingCallsMax + 1}
		g.SetShedding(true)
		for range SheddingCallsMax {
			require.True(t, g.Enter(t.Context()))
		}
		began := time.Now()
		require.False(t, g.Enter(t.Context()))
		require.Equal(t, GateWaitMax, time.Since(began))

		gone, cancel := context.WithCancel(t.Context())
		admitted := make(chan int, 3)
		for i, ctx := range []context.Context{t.Context(), gone, t.Context()} {
			go func() {
				if g.Enter(ctx) {
					admitted <- i
					g.Leave()
				}
			}()
			synctest.Wait()
		}
		cancel()
		synctest.Wait()
		require.Equal(t, 2, g.Waiting())
		g.SetShedding(false)
		require.Equal(t, [2]int{0, 2}, [2]int{<-admitted, <-admitted})
		time.Sleep(3 * adjustInterval)
		g.mu.Lock()
		defer g.mu.Unlock()
		require.False(t, g.adjusting, "an idle gate has no goroutine")
	})
}

// A leader under a CPU quota must get rid of its load, or it would look slow and hand over.
func TestAThrottledGateAdmitsOneCallInAnInterval(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g := NewGate()
		g.adjusting = true // the test ends the intervals
		g.SetShedding(true)
		admit := func(calls int) (admitted int) {
			for range calls {
				go g.Enter(t.Context())
			}
			synctest.Wait()
			return g.inside
		}
		require.Equal(t, SheddingCallsMax, admit(100))
		g.endInterval(0, time.Second)
		g.endInterval(time.Second, time.Second)
		g.Leave()
		require.Equal(t, SheddingCallsMax, admit(0), "a long run queue and one hiccup are no quota")

		g.endInterval(stopDelayMin, stopDelayMin)
		for range SheddingCallsMax {
			g.Leave()
		}
		for range 20 { // the stops end with the load
			require.Zero(t, admit(0))
			g.endInterval(0, 0)
			require.Equal(t, 1, admit(0))
			g.Leave()
		}
		g.SetShedding(false)
		require.Zero(t, g.Waiting())
	})
}

// Calls that wait for a slow disk or for a leader use no CPU, and must not be refused.
func TestTheGateWidensWhileTheCPUIsFree(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const calls = 8192
		g, results := &Gate{limit: callsPerCPU, limitMin: callsPerCPU}, make(chan bool, calls)
		for range calls {
			go func() { results <- g.Enter(t.Context()) }()
		}
		for range calls {
			require.True(t, <-results)
		}
		require.False(t, g.WasCrowded(time.Second))
		time.Sleep(3 * adjustInterval)
	})
}

func TestTheLimitShrinksWhenCrowdedOrUnused(t *testing.T) {
	require.Less(t, nextLimit(1000, 1000, true, true), 1000)
	require.Less(t, nextLimit(1000, 10, false, false), 1000)
	require.Equal(t, 1000, nextLimit(1000, 600, false, false))
}
