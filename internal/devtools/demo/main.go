// Command demo implements `make demo`. It builds Lockstep with a planted stale read, lets the
// simulator find and shrink it, and verifies that the shrunk plan passes without the bug. It runs
// in the root of the repository, and writes only to bin and reports/demo.
package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"

	"github.com/lockstepdb/lockstep/internal/lib/human"
	"github.com/lockstepdb/lockstep/sim/bugs"
	"github.com/lockstepdb/lockstep/sim/fleet"
)

const (
	bugName = "leader-reads-locally"
	// readCheck is the check that detects a stale read.
	readCheck = "read"
	// searchesMax limits the searches, since the bug sometimes fails another check first.
	searchesMax = 10

	correctBinary = "bin/lockstep"
	plantedBinary = "bin/lockstep-with-bug"
	outDir        = "reports/demo"
)

func main() {
	if err := run(); err != nil {
		fmt.Fprintln(os.Stderr, "demo:", err)
		os.Exit(1)
	}
}

func run() error {
	if err := plant(); err != nil {
		return err
	}
	seed, err := find()
	if err != nil {
		return err
	}
	dir, err := shrink(seed)
	if err != nil {
		return err
	}
	if err := runWithoutBug(filepath.Join(dir, fleet.PlanName)); err != nil {
		return err
	}
	fmt.Println("\nThe check sees inside the nodes, so it fails even before a client gets an outdated value.")
	fmt.Printf("open in a browser: %s\n", filepath.Join(dir, fleet.LanesName))
	return nil
}

// plant builds plantedBinary. The compiler reads the edited file from an overlay.
func plant() error {
	found, err := bugs.Find([]string{bugName})
	if err != nil {
		return err
	}
	bug := found[0]
	fmt.Printf("1. Plant a bug: %s\n", bug.Title)
	for _, e := range bug.Edits {
		fmt.Printf("   in a copy of %s:\n   - %s\n   + %s\n", e.File, strings.TrimSpace(e.Old), strings.TrimSpace(e.New))
	}
	fmt.Printf("   building %s, for up to half a minute\n", plantedBinary)
	// The go command ignores a directory with this prefix, so ./... never includes the copy.
	dir, err := os.MkdirTemp("bin", "_demo")
	if err != nil {
		return err
	}
	defer os.RemoveAll(dir)
	binary, err := bugs.Build(context.Background(), bug, dir)
	if err != nil {
		return err
	}
	return os.Rename(binary, plantedBinary)
}

// find returns a random seed in which a node answers a stale read.
func find() (uint64, error) {
	fmt.Println("\n2. Find it with random seeds")
	for range searchesMax {
		var r struct {
			Seeds    int
			Failures []fleet.Found
		}
		if err := simulate(&r, plantedBinary, "--fail-fast"); err != nil {
			return 0, err
		}
		if len(r.Failures) == 0 {
			return 0, fmt.Errorf("%s passed; try again when the machine is less busy", human.Count(r.Seeds, "seed"))
		}
		f := r.Failures[0]
		fmt.Printf("   after %s, seed %d fails the check %q:\n", human.Count(r.Seeds, "seed"), f.Seed, f.Kind)
		if f.Kind == readCheck {
			fmt.Printf("   %s\n", f.Message)
			return f.Seed, nil
		}
		fmt.Println("   that is not the stale read itself, so the search continues")
	}
	return 0, errors.New("only other checks fail; run `make sim` to see whether they fail without the bug")
}

// shrink returns the directory of the seed's shrunk run.
func shrink(seed uint64) (string, error) {
	fmt.Println("\n3. Shrink it")
	var r struct {
		From, To    planSize
		Replay, Dir string
	}
	if err := simulate(&r, plantedBinary, "shrink", strconv.FormatUint(seed, 10), "--for", "20s"); err != nil {
		return "", err
	}
	fmt.Printf("   from %s to %s\n", r.From, r.To)
	text, err := os.ReadFile(filepath.Join(r.Dir, fleet.PlanName))
	if err != nil {
		return "", err
	}
	const listedMax = 10
	if r.To.Faults+r.To.Operations <= listedMax {
		_, lists, _ := strings.Cut(string(text), "\nfaults:")
		for line := range strings.Lines("faults:" + lists) {
			fmt.Print("   ", line)
		}
	}
	fmt.Printf("   replay: %s\n", r.Replay)
	return r.Dir, nil
}

// planSize is the size of a plan in the output of `sim shrink --json`.
type planSize struct {
	Faults, Operations int
	Background         []string `json:"background_faults"`
}

func (s planSize) String() string {
	return human.Count(s.Faults+len(s.Background), "fault") + " and " + human.Count(s.Operations, "operation")
}

// runWithoutBug verifies that the planted bug is what makes a plan fail.
func runWithoutBug(plan string) error {
	fmt.Println("\n4. Run the same plan without the bug")
	var r struct{ Failures []fleet.Found }
	if err := simulate(&r, correctBinary, "--plan", plan); err != nil {
		return err
	}
	if len(r.Failures) > 0 {
		return fmt.Errorf("it fails too, so this checkout has a bug of its own: %s", r.Failures[0].Message)
	}
	fmt.Println("   passed")
	return nil
}

// simulate prints and runs a command of `lockstep sim`, and decodes its JSON output into result.
// A failed seed is a result, and no error.
func simulate(result any, binary string, args ...string) error {
	c := exec.Command(binary, append([]string{"sim"}, args...)...)
	c.Args = append(c.Args, "--out", outDir)
	fmt.Printf("   %s\n", strings.Join(c.Args, " "))
	c.Args = append(c.Args, "--json")
	var text strings.Builder
	c.Stderr = &text
	out, err := c.Output()
	if len(out) == 0 {
		return fmt.Errorf("%w\n%s", err, &text)
	}
	return json.Unmarshal(out, result)
}
