package main

import (
	"encoding/base64"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"sort"
	"strings"
	"time"
)

const (
	// fuzzTimeMin is the shortest time for which a fuzz function is run. In a shorter time the
	// fuzzer's worker processes would hardly have started.
	fuzzTimeMin = 2 * time.Second
	// fuzzWorkers is the number of parallel workers. More would make other tests time out on a
	// small machine.
	fuzzWorkers = 2
)

// target is a fuzz function.
type target struct {
	dir, name string
}

// fuzzOptions configures fuzzing. budget is the total time for all fuzz functions. If the field
// `printed` is set, failing inputs are printed instead of being stored in testdata.
type fuzzOptions struct {
	budget  time.Duration
	printed bool
}

// fuzzAll gives every fuzz target of the module an equal share of the budget. If the shares would
// be too short, it fuzzes a random subset. A failing input counts as a failed test. It is printed,
// or stays in the package's testdata/fuzz, where later tests run it.
func (r *recorder) fuzzAll(f fuzzOptions) error {
	targets, err := fuzzTargets(".")
	if err != nil || len(targets) == 0 {
		return err
	}
	if most := max(1, int(f.budget/fuzzTimeMin)); len(targets) > most {
		rand.Shuffle(len(targets), func(i, j int) { targets[i], targets[j] = targets[j], targets[i] })
		targets = targets[:most]
	}
	share := max(f.budget/time.Duration(len(targets)), fuzzTimeMin).Round(time.Second)
	fmt.Fprintf(r.out, "fuzzing %d targets for %v each\n", len(targets), share)
	for _, t := range targets {
		r.fuzz(t, share, f.printed)
	}
	return nil
}

func (r *recorder) fuzz(t target, share time.Duration, printed bool) {
	c := exec.Command("go", "test", "-run", "^$", "-fuzz", "^"+t.name+"$", "-fuzztime", share.String(),
		"-parallel", fmt.Sprint(fuzzWorkers), "./"+filepath.ToSlash(t.dir))
	out, err := c.CombinedOutput()
	if err != nil && isSpuriousDeadline(string(out)) {
		fmt.Fprintf(r.out, "%s ran its whole time; that go calls this a failure is https://go.dev/issue/75804\n",
			t.name)
		err = nil
	}
	if err != nil {
		r.failed++
		found := failure{
			key:   key{filepath.ToSlash(t.dir), t.name + " (fuzzing)"},
			rerun: rerunLines(strings.Split(string(out), "\n")),
		}
		fmt.Fprintf(r.out, "%s\n", out)
		if file := failingInputPath.FindSubmatch(out); file != nil && printed {
			found.rerun = r.takeInput(t, string(file[1]))
		}
		r.failures = append(r.failures, found)
		return
	}
	r.passed++
	fmt.Fprintf(r.out, "ok  \tfuzz %s %s%s\n", filepath.ToSlash(t.dir), t.name, executions(string(out)))
}

// failingInputPath matches the path of a failing input, relative to the package's directory.
var failingInputPath = regexp.MustCompile(`Failing input written to (\S+)`)

// takeInput deletes the file in which the fuzzer saved a failing input, and returns shell commands
// that recreate and run it. name is the file's path, relative to the package of t.
func (r *recorder) takeInput(t target, name string) []string {
	file := filepath.Join(t.dir, filepath.FromSlash(name))
	text, err := os.ReadFile(file)
	if err == nil {
		err = os.Remove(file)
	}
	if err != nil {
		return []string{"error: " + err.Error()}
	}
	return []string{
		fmt.Sprintf("mkdir -p %s && printf %%s %s | base64 -d >%s",
			filepath.ToSlash(filepath.Dir(file)), base64.StdEncoding.EncodeToString(text), filepath.ToSlash(file)),
		fmt.Sprintf("go test -run=%s/%s ./%s", t.name, filepath.Base(file), filepath.ToSlash(t.dir)),
	}
}

// isSpuriousDeadline recognizes https://go.dev/issue/75804 (fixed in Go 1.27): at the end of
// -fuzztime the coordinator may report its own deadline as a failure. The output then has only the
// context's error and no failing input. Any other output is a real failure.
func isSpuriousDeadline(out string) bool {
	_, failure, ok := strings.Cut(out, "--- FAIL: ")
	if !ok || strings.Contains(out, "Failing input written") {
		return false
	}
	lines := strings.Split(failure, "\n")
	return len(lines) > 2 && strings.TrimSpace(lines[1]) == "context deadline exceeded" && lines[2] == "FAIL"
}

// executions returns the last number of executions that the fuzzer printed.
func executions(out string) string {
	last := ""
	for line := range strings.Lines(out) {
		if _, after, ok := strings.Cut(line, "execs: "); ok {
			last, _, _ = strings.Cut(after, " ")
		}
	}
	if last == "" {
		return ""
	}
	return "\t" + last + " executions"
}

// fuzzTargets finds all func FuzzX(*testing.F) of the module below root, without nested modules.
func fuzzTargets(root string) ([]target, error) {
	var targets []target
	err := eachTestFile(root, func(name string) error {
		names, err := fuzzFunctions(name)
		for _, n := range names {
			targets = append(targets, target{filepath.Dir(name), n})
		}
		return err
	})
	sort.Slice(targets, func(i, j int) bool {
		a, b := targets[i], targets[j]
		return a.dir < b.dir || a.dir == b.dir && a.name < b.name
	})
	return targets, err
}

// eachTestFile calls the function `visit` for each test file below root. It skips hidden
// directories and those named testdata or tools.
func eachTestFile(root string, visit func(name string) error) error {
	return filepath.WalkDir(root, func(name string, d fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		if d.IsDir() && name != root && (strings.HasPrefix(d.Name(), ".") || d.Name() == "testdata" ||
			d.Name() == "tools") {
			return filepath.SkipDir
		}
		if d.IsDir() || !strings.HasSuffix(name, "_test.go") {
			return nil
		}
		return visit(name)
	})
}

func fuzzFunctions(name string) ([]string, error) {
	f, err := parser.ParseFile(token.NewFileSet(), name, nil, parser.SkipObjectResolution)
	if err != nil {
		return nil, err
	}
	var names []string
	for _, d := range f.Decls {
		if fn, ok := d.(*ast.FuncDecl); ok && fn.Recv == nil && strings.HasPrefix(fn.Name.Name, "Fuzz") && takesF(fn) {
			names = append(names, fn.Name.Name)
		}
	}
	return names, nil
}

func takesF(fn *ast.FuncDecl) bool {
	if len(fn.Type.Params.List) != 1 {
		return false
	}
	star, ok := fn.Type.Params.List[0].Type.(*ast.StarExpr)
	if !ok {
		return false
	}
	s, ok := star.X.(*ast.SelectorExpr)
	return ok && s.Sel.Name == "F"
}
