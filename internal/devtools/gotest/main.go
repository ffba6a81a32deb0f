// Command gotest runs `go test` for the Makefile. It adds four things to it: the race detector wherever it works, short
// runs of every fuzz target, a list of what was skipped and how to enable it, and one closing line that a script can read:
//
//	N passed, N failed, N skipped
//
// It needs nothing but the Go toolchain. Arguments after the flags go to `go test` as they are.
package main

import (
	"flag"
	"fmt"
	"os"
)

func main() {
	race := flag.String("race", "auto", "use the race detector: auto, on or off")
	fuzz := flag.Duration("fuzz", 0, "time to spend on all fuzz targets together; 0: none")
	only := flag.Bool("fuzz-only", false, "run no tests, only the fuzz targets")
	drawn := flag.Bool("drawn", false, "run only tests that draw their inputs, from fresh seeds")
	printed := flag.Bool("fuzz-print", false, "print the inputs that fuzzing finds and remove them, instead of leaving them in testdata/fuzz as tests")
	flag.Parse()
	args := flag.Args()
	if *drawn {
		all, err := drawnTests(".")
		if err != nil {
			fmt.Fprintln(os.Stderr, "error:", err)
			os.Exit(1)
		}
		os.Setenv("FRESH_SEEDS", "1") // for package seeds
		args = append(args, freshArgs(all)...)
	}
	os.Exit(run(*race, fuzzing{*fuzz, *printed}, *only, args))
}

func run(race string, f fuzzing, only bool, args []string) int {
	r := newRecord(os.Stdout)
	var problems []error
	if f.budget > 0 {
		problems = append(problems, r.fuzzAll(f))
	}
	if !only {
		if !useRace(race) {
			race = "off"
		}
		problems = append(problems, r.testAll(race, args))
	}
	for _, err := range problems {
		if err != nil {
			fmt.Println("error:", err)
			r.broken = true
		}
	}
	return r.close()
}
