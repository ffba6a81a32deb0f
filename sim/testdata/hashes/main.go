// Command hashes prints the trace hashes of the first seeds of a profile: `hashes standard 8`.
// Tests compare its output between processes and architectures. It has half as much to compile as a
// test binary, which saves time when everything is compiled for another architecture.
package main

import (
	"fmt"
	"os"
	"strconv"

	"github.com/lockstepdb/lockstep/sim"
	"github.com/lockstepdb/lockstep/sim/plan"
)

func main() {
	profile := os.Args[1]
	last, err := strconv.ParseUint(os.Args[2], 10, 64)
	if err != nil {
		panic(err)
	}
	for seed := uint64(1); seed <= last; seed++ {
		p, err := plan.Draw(seed, profile)
		if err != nil {
			panic(err)
		}
		r := sim.Run(p, sim.Options{})
		fmt.Printf("%s %d %016x %d %v\n", profile, seed, r.TraceHash, r.Events, r.Failure)
	}
}
