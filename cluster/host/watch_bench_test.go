package host

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/lockstepdb/lockstep/cluster/server"
	"github.com/lockstepdb/lockstep/cluster/watch"
	"github.com/lockstepdb/lockstep/kv"
)

// BenchmarkWriteBesideWatchers is about what watchers of other keys cost: half of them watch a key,
// half a range.
func BenchmarkWriteBesideWatchers(b *testing.B) {
	for _, watchers := range []int{0, 10_000} {
		b.Run(fmt.Sprintf("watchers=%d", watchers), func(b *testing.B) {
			g := newGroup(b, 1, func(c *Config) { c.Storage.SegmentBytes = 64 << 20 }).start()
			lead := g.leader()
			lead.watch(watch.Request{Key: []byte("k")}).Close() // the history begins
			for i := range watchers {
				r := watch.Request{Key: fmt.Appendf(nil, "watched-%d", i)}
				if i%2 == 0 {
					r.End = kv.PrefixEnd(r.Key)
				}
				w := lead.watch(r)
				go func() {
					for err := error(nil); err == nil; {
						_, err = w.Next(context.Background())
					}
				}()
			}
			value := make([]byte, 256)
			var clients sync.WaitGroup
			b.ResetTimer()
			began := cpuTime(b)
			for client := range 64 {
				clients.Go(func() {
					done := make(chan struct{}, 1)
					r := &server.Request{Kind: server.Write, Done: func(*server.Request) { done <- struct{}{} }}
					for n := client; n < b.N; n += 64 {
						r.Command = kv.Command{
							Kind: kv.Put, Key: fmt.Appendf(nil, "key-%012d", n%100_000), Value: value,
						}
						lead.host.Submit(r)
						<-done
					}
				})
			}
			clients.Wait()
			b.ReportMetric(float64(cpuTime(b)-began)/float64(b.N), "cpu-ns/op")
		})
	}
}

// cpuTime returns the CPU time that this process has used. Unlike wall time, it hardly depends on
// the machine's other load.
func cpuTime(b *testing.B) time.Duration {
	var u syscall.Rusage
	require.NoError(b, syscall.Getrusage(syscall.RUSAGE_SELF, &u))
	return time.Duration(u.Utime.Nano() + u.Stime.Nano())
}

// BenchmarkWatchers reports how long after a write's acknowledgement each of its watchers has it,
// and all of them.
func BenchmarkWatchers(b *testing.B) {
	for _, watchers := range []int{1, 1000} {
		b.Run(fmt.Sprintf("watchers=%d", watchers), func(b *testing.B) {
			g := newGroup(b, 1, nil).start()
			lead := g.leader()
			got := make(chan time.Time, watchers)
			for range watchers {
				w := lead.watch(watch.Request{Key: []byte("k"), End: []byte("l")})
				go func() {
					for {
						batch, err := w.Next(context.Background())
						if err != nil {
							return
						}
						for range batch.Changes {
							got <- time.Now()
						}
					}
				}()
			}
			var each, last []time.Duration
			for b.Loop() {
				var acknowledged time.Time
				done := make(chan struct{})
				lead.host.Submit(&server.Request{Kind: server.Write,
					Command: kv.Command{Kind: kv.Put, Key: []byte("k"), Value: []byte("v")},
					Done: func(*server.Request) {
						acknowledged = time.Now()
						close(done)
					}})
				<-done
				slowest := time.Duration(0)
				for range watchers {
					after := (<-got).Sub(acknowledged)
					each, slowest = append(each, after), max(slowest, after)
				}
				last = append(last, slowest)
			}
			slices.Sort(each)
			slices.Sort(last)
			b.ReportMetric(float64(each[len(each)/2].Microseconds()), "µs/watcher-p50")
			b.ReportMetric(float64(last[len(last)/2].Microseconds()), "µs/all-p50")
			b.ReportMetric(float64(last[len(last)*99/100].Microseconds()), "µs/all-p99")
		})
	}
}
