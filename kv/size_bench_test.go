package kv

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// BenchmarkLargeStore creates small keys with a long common prefix in scattered order, overwrites
// half of them, and then encodes and restores a snapshot with all of that history. Its figures are
// for one key, and show what cache misses cost as the store grows.
func BenchmarkLargeStore(b *testing.B) {
	for _, keys := range []int{400_000, 4_000_000} {
		b.Run(fmt.Sprint(keys), func(b *testing.B) {
			for b.Loop() {
				m, err := New(Options{})
				require.NoError(b, err)
				limits := DefaultLimits()
				limits.HistoryBytes = 1 << 32
				apply := func(commands ...*Command) {
					_, _, err := m.Apply(m.Applied()+1, AppendBatch(nil, BatchID{}, commands), nil)
					require.NoError(b, err)
				}
				apply(&Command{Kind: Upgrade, Limits: &limits})
				measure := func(name string, work func()) {
					began := time.Now()
					work()
					b.ReportMetric(float64(time.Since(began))/float64(keys), name+"-ns/key")
				}
				commands := make([]*Command, benchBatch)
				for i := range commands {
					commands[i] = &Command{Kind: Put, Key: fmt.Appendf(nil, "%032d", 0), Value: make([]byte, 32)}
				}
				write := func(count int) {
					const prime = 2_472_137
					for i := range count {
						key := commands[i%benchBatch].Key
						for at, n := len(key)-1, i*prime%keys; at >= len(key)-8; at, n = at-1, n/10 {
							key[at] = '0' + byte(n%10)
						}
						if commands[i%benchBatch].Value[0]++; i%benchBatch == benchBatch-1 {
							apply(commands...)
						}
					}
				}
				measure("create", func() { write(keys) })
				write(keys / 2)
				var chunks [][]byte
				measure("encode", func() {
					s := m.Freeze(Meta{Index: m.Applied()})
					for done := false; !done; {
						var chunk []byte
						chunk, done = s.Next(nil)
						chunks = append(chunks, chunk)
					}
				})
				measure("restore", func() {
					r, err := NewRestorer(Options{})
					require.NoError(b, err)
					for _, chunk := range chunks {
						require.NoError(b, r.Add(chunk))
					}
					_, _, err = r.Finish()
					require.NoError(b, err)
				})
			}
		})
	}
}
