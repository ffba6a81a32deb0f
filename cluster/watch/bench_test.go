package watch

import (
	"fmt"
	"testing"

	"github.com/lockstepdb/lockstep/kv"
)

// BenchmarkHub is about what a write costs the hub. Others: it is about a key without watchers.
// All: all watch it and take each batch at once. Slow: they take a batch after every hundredth
// write.
func BenchmarkHub(b *testing.B) {
	for _, of := range []struct {
		name            string
		watchers, takes int
	}{{"others", 10_000, 1}, {"all", 1000, 1}, {"slow", 1000, 100}} {
		b.Run(fmt.Sprintf("%s/watchers=%d", of.name, of.watchers), func(b *testing.B) {
			w := newHubFixture(b, Options{})
			for i := range of.watchers {
				r := Request{Key: []byte("k"), End: []byte("l")}
				if of.name == "others" {
					r.Key = fmt.Appendf(nil, "other-%d", i)
					r.End = kv.PrefixEnd(r.Key)
				}
				if err := w.hub.Subscribe(uint64(i), r); err != nil {
					b.Fatal(err)
				}
			}
			waiting := []uint64{}
			serve := func() {
				for more := true; more; {
					var sends []Send
					sends, more = w.hub.Step()
					for _, s := range sends {
						waiting = append(waiting, s.Watcher)
					}
				}
			}
			serve()
			value := make([]byte, 256)
			b.ReportAllocs()
			b.ResetTimer()
			for n := range b.N {
				b.StopTimer()
				data := kv.AppendTimedBatch(nil, kv.BatchID{}, 0,
					[]*kv.Command{{Kind: kv.Put, Key: fmt.Appendf(nil, "k%d", n%1000), Value: value}})
				if _, _, err := w.m.Apply(w.m.Applied()+1, data, nil); err != nil {
					b.Fatal(err)
				}
				b.StartTimer()
				if n%of.takes == 0 {
					for _, id := range waiting {
						w.hub.Ready(id)
					}
					waiting = waiting[:0]
				}
				serve()
			}
		})
	}
}
