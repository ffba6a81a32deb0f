package sim

import (
	"fmt"
	"os"
	"sort"
	"strings"
	"testing"

	"github.com/lockstepdb/lockstep/sim/plan"
)

func TestZZ(t *testing.T) {
	var from, n uint64
	var kind string
	fmt.Sscanf(os.Getenv("ZZ"), "%s %d %d", &kind, &from, &n)
	sum := map[string]int{}
	var o Options
	if os.Getenv("TR") != "" {
		o.Trace = os.Stdout
	}
	for seed := from; n > 0; seed++ {
		p, err := plan.Draw(seed, "standard")
		if err != nil {
			t.Fatal(err)
		}
		if kind == "found" && !p.Peers.Found || kind == "rel" && p.Releases.Older == 0 || kind == "both" && !p.Peers.Found && p.Releases.Older == 0 {
			continue
		}
		n--
		if o.Trace != nil {
			b, _ := plan.Encode(p)
			os.Stderr.Write(b)
		}
		func() {
			ok := false
			defer func() {
				if !ok {
					fmt.Println("PANIC seed", seed)
				}
			}()
			r := Run(p, o)
			ok = true
			if r.Failure != nil {
				fmt.Printf("seed %d found=%v older=%d safety=%v: %v at %.3f\n", seed, p.Peers.Found, p.Releases.Older, p.Safety, r.Failure, float64(r.Failure.At)/1e9)
			}
			for k := range r.Probes {
				sum[k]++
			}
		}()
	}
	var out []string
	for k, v := range sum {
		for _, w := range []string{"forward", "found", "switch", "grade", "release", "refused by its", "misconf", "removed", "quorum"} {
			if strings.Contains(k, w) {
				out = append(out, fmt.Sprint(k, "=", v))
				break
			}
		}
	}
	sort.Strings(out)
	if o.Trace == nil {
		fmt.Println(strings.Join(out, "; "))
	}
}

func TestZT(t *testing.T) {
	n := 0
	for seed := uint64(1); seed <= 150; seed++ {
		p := smallPlan(seed, 3, 0, plan.Fault{At: 2 * second, For: 9 * second, Do: plan.Rot, Part: plan.PartTail, Node: plan.Follower})
		p.Safety, p.Operations = 3*second, p.Operations[:55]
		_, r := runPlan(t, p)
		n += r.Probes["rot in the tail"]
	}
	fmt.Println("rot", n)
}
