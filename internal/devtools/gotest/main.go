// Command gotest runs `go test` for the Makefile. It adds the race detector wherever that works,
// short runs of every fuzz target, a list of the skipped tests with how to enable them, and a last
// line that a script can parse:
//
//	N passed, N failed, N skipped
//
// It needs only the Go toolchain. Arguments after the flags are passed to `go test` unchanged.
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
	printed := flag.Bool("fuzz-print", false,
		"print the inputs that fuzzing finds and remove them, instead of leaving them in testdata/fuzz as tests")
	flag.Parse()
	args := flag.Args()
	if *drawn {
		all, err := findSeededTests(".")
		if err != nil {
			fmt.Fprintln(os.Stderr, "error:", err)
			os.Exit(1)
		}
		os.Setenv("FRESH_SEEDS", "1") // read by package seeds
		args = append(args, seededTestArgs(all)...)
	}
	os.Exit(run(*race, fuzzOptions{*fuzz, *printed}, *only, args))
}

func run(race string, f fuzzOptions, only bool, args []string) int {
	r := newRecorder(os.Stdout)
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
