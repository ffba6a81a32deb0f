package keybrowser_test

import (
	"flag"
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/lockstepdb/lockstep/internal/lib/page/pagetest"
)

var million = flag.Bool("million", false, "measure the tree with a million keys")

// TestMillionKeys prints what the first page of the tree costs.
func TestMillionKeys(t *testing.T) {
	if !*million {
		t.Skip("it writes three million keys: pass -million to run it")
	}
	b := tab{pagetest.Start(t)}
	for _, shape := range []struct {
		name  string
		keyOf func(i int) string
	}{
		{"flat", func(i int) string { return fmt.Sprintf("k/%06d", i) }},
		{"1,000 prefixes", func(i int) string { return fmt.Sprintf("k/%03d/%03d", i/1000, i%1000) }},
		{"one large prefix", func(i int) string {
			if i < 40 {
				return fmt.Sprintf("k/%c%d/0", "az"[i%2], i)
			}
			return fmt.Sprintf("k/m/%06d", i)
		}},
	} {
		t.Run(shape.name, func(t *testing.T) {
			n := startNode(t)
			n.fill(1_000_000, shape.keyOf)
			for _, delay := range []time.Duration{0, 100 * time.Millisecond} {
				b.open(n, pagetest.Laptop, "#prefix=none")
				b.awaitLive()
				n.delay.Store(int64(delay))
				n.lists.Store(0)
				n.listNanos.Store(0)
				b.Frame(`const tree = document.querySelector("#tree"), began = performance.now();
					location.hash = "#prefix=k/";
					await new Promise(done => new MutationObserver(() => {
						if (!tree.querySelector("li")) return;
						window.first ??= performance.now() - began;
						if (tree.ariaBusy === "false") done(window.all ??= performance.now() - began);
					}).observe(tree, {subtree: true, childList: true, attributes: true}))`)
				t.Logf("delay %v: %d rows, %d requests, %v on the node, first row after %.0f ms, all after %.0f ms",
					delay, b.count("#rows li"), n.lists.Load(),
					time.Duration(n.listNanos.Load()).Round(time.Millisecond), b.Number("first"), b.Number("all"))
				require.LessOrEqual(t, n.lists.Load(), int64(101))
			}
		})
	}
}
