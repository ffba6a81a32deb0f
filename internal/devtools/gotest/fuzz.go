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
	// fuzzTimeMin is the least time for one target: below it the workers have hardly started.
	fuzzTimeMin = 2 * time.Second
	// fuzzWorkers is how many run at once; more would make a small machine's other tests time out.
	fuzzWorkers = 2
)

// target is a fuzz function.
type target struct {
	dir, name string
}

// fuzzing says how long to fuzz, and what to do with finds.
type fuzzing struct {
	budget  time.Duration
	printed bool
}

// fuzzAll gives every target of the module an equal share of the budget; if that would be too little, some of them, which chance picks. A find is a
// failed test; the input that shows it is in the package's testdata/fuzz, where later tests run it, or printed.
func (r *record) fuzzAll(f fuzzing) error {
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

func (r *record) fuzz(t target, share time.Duration, printed bool) {
	c := exec.Command("go", "test", "-run", "^$", "-fuzz", "^"+t.name+"$", "-fuzztime", share.String(),
		"-parallel", fmt.Sprint(fuzzWorkers), "./"+filepath.ToSlash(t.dir))
	out, err := c.CombinedOutput()
	if err != nil && endedByItsOwnClock(string(out)) {
		fmt.Fprintf(r.out, "%s ran its whole time; that go calls this a failure is https://go.dev/issue/75804\n", t.name)
		err = nil
	}
	if err != nil {
		r.failed++
		found := failure{key: key{filepath.ToSlash(t.dir), t.name + " (fuzzing)"}, again: again(strings.Split(string(out), "\n"))}
		fmt.Fprintf(r.out, "%s\n", out)
		if file := written.FindSubmatch(out); file != nil && printed {
			found.again = r.takeInput(t, string(file[1]))
		}
		r.failures = append(r.failures, found)
		return
	}
	r.passed++
	fmt.Fprintf(r.out, "ok  \tfuzz %s %s%s\n", filepath.ToSlash(t.dir), t.name, executions(string(out)))
}

// written finds the file of an input, below the package's folder.
var written = regexp.MustCompile(`Failing input written to (\S+)`)

// takeInput removes a file, and says how to have it again elsewhere.
func (r *record) takeInput(t target, name string) []string {
	file := filepath.Join(t.dir, filepath.FromSlash(name))
	text, err := os.ReadFile(file)
	if err == nil {
		err = os.Remove(file)
	}
	if err != nil {
		return []string{"error: " + err.Error()}
	}
	return []string{
		fmt.Sprintf("mkdir -p %s && printf %%s %s | base64 -d >%s", filepath.ToSlash(filepath.Dir(file)), base64.StdEncoding.EncodeToString(text), filepath.ToSlash(file)),
		fmt.Sprintf("go test -run=%s/%s ./%s", t.name, filepath.Base(file), filepath.ToSlash(t.dir)),
	}
}

// endedByItsOwnClock recognizes https://go.dev/issue/75804 (mended in Go 1.27): at the end of -fuzztime the coordinator may
// take its own deadline for a failure. It then says nothing but the context's error, and no input was found; whatever else
// is said is a find.
func endedByItsOwnClock(out string) bool {
	_, failure, ok := strings.Cut(out, "--- FAIL: ")
	if !ok || strings.Contains(out, "Failing input written") {
		return false
	}
	lines := strings.Split(failure, "\n")
	return len(lines) > 2 && strings.TrimSpace(lines[1]) == "context deadline exceeded" && lines[2] == "FAIL"
}

// executions finds the last count that the fuzzer printed.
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

// eachTestFile visits the files of tests below root.
func eachTestFile(root string, visit func(name string) error) error {
	return filepath.WalkDir(root, func(name string, d fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		if d.IsDir() && name != root && (strings.HasPrefix(d.Name(), ".") || d.Name() == "testdata" || d.Name() == "tools") {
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
