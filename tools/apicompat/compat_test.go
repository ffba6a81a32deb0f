// Package apicompat_test verifies that Go programs written for a released commit still compile. It
// compares the exported names of the working tree with those of each release, using the library of
// golang.org/x/exp/cmd/apidiff. `make api-compat` runs it.
//
// apidiff does not follow aliases into other packages. It lists a type that has moved behind an
// alias as changed, although no program breaks, and does not compare that type's fields and
// methods. This test corrects both.
package apicompat_test

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"golang.org/x/exp/apidiff"
	"golang.org/x/tools/go/packages"
)

const (
	root   = "../.."
	module = "github.com/lockstepdb/lockstep"
)

// releases are the commits whose exported names must keep working.
var releases = []string{"dab7e6b", "c84084d", "b95e3ba5", "1d7094a3", "8bd554e9", "90b4dec0", "1fae8d90"}

// api is the importable packages of one version of the module, by import path.
type api map[string]*types.Package

// Every incompatible change is listed in except.txt with its reason, and so is every new package
// that users can import.
func TestReleasedProgramsStillCompile(t *testing.T) {
	current := load(t, root)
	var found []string
	newPackages := maps.Clone(current)
	for _, commit := range releases {
		released := load(t, checkOut(t, commit))
		for _, change := range breaks(released, current) {
			found = append(found, commit+" "+change)
		}
		maps.DeleteFunc(newPackages, func(path string, _ *types.Package) bool { return released[path] != nil })
	}
	for path := range newPackages {
		found = append(found, "new "+short(path))
	}

	text, err := os.ReadFile("except.txt")
	if err != nil {
		t.Fatal(err)
	}
	excepted := regexp.MustCompile(`(?m)^[^#\n].*`).FindAllString(string(text), -1)
	for _, change := range found {
		if !slices.Contains(excepted, change) {
			t.Errorf("%s\n\tkeep the old name in deprecated.go, or make the new package internal", change)
		}
	}
	for _, line := range excepted {
		if !slices.Contains(found, line) {
			t.Errorf("except.txt lists a change that no longer exists: %s", line)
		}
	}
}

// The tests of stored files have their own list of the releases, and an archive for each.
func TestEachReleaseWithStoredFilesIsCompared(t *testing.T) {
	archives, err := filepath.Glob(root + "/internal/e2e/testdata/releases/*.zip")
	if err != nil || len(archives) != len(releases) {
		t.Fatalf("the releases %v and the archives %v differ: %v", releases, archives, err)
	}
	for i, commit := range slices.Sorted(slices.Values(releases)) {
		if !strings.HasPrefix(filepath.Base(archives[i]), commit) {
			t.Errorf("release %s has no archive", commit)
		}
	}
}

// The comparison accepts types that moved behind aliases, and still finds breaks in them.
func TestBreaksAreFound(t *testing.T) {
	version := func(files map[string]string) api {
		dir := t.TempDir()
		files["go.mod"] = "module " + module + "\ngo 1.26\n"
		for name, text := range files {
			name = filepath.Join(dir, name)
			if err := os.MkdirAll(filepath.Dir(name), 0o755); err != nil {
				t.Fatal(err)
			}
			if err := os.WriteFile(name, []byte(text), 0o644); err != nil {
				t.Fatal(err)
			}
		}
		return load(t, dir)
	}
	old := version(map[string]string{"gone/gone.go": "package gone", "p/p.go": `package p
		type Moved struct{ N int }
		type Shrunk struct{ Kept, Dropped int }
		type Retyped struct{ N int }
		type Compared struct{ N int }
		type Grown interface{ A(Moved) }
		func (Shrunk) Method() {}
		func Use(m *Moved) Grown { return nil }
		func Removed() {}`})
	current := version(map[string]string{"p/p.go": `package p
		import "` + module + `/internal/q"
		type (Moved = q.Renamed; Shrunk = q.Shrunk; Retyped = q.Retyped; Compared = q.Compared; Grown = q.Grown)
		func Use(other *q.Renamed) Grown { return nil }`, "internal/q/q.go": `package q
		type Renamed struct{ N, Added int }
		type Shrunk struct{ Kept int }
		type Retyped struct{ N uint }
		type Compared struct{ N int; f func() }
		type Grown interface{ A(r Renamed); B() }`})
	want := []string{
		"gone: removed",
		"p Compared: old is comparable, new is not",
		"p Grown.B: added to an interface",
		"p Removed: removed",
		"p Retyped.N: changed from int to uint",
		"p Shrunk.Dropped: removed",
		"p Shrunk.Method: removed",
	}
	if got := breaks(old, current); !slices.Equal(got, want) {
		t.Errorf("got:\n%s\nwant:\n%s", strings.Join(got, "\n"), strings.Join(want, "\n"))
	}
}

// checkOut writes the files of a commit to a temporary directory.
func checkOut(t *testing.T, commit string) string {
	if out, err := exec.Command("git", "cat-file", "-e", commit+"^{commit}").CombinedOutput(); err != nil {
		t.Skipf("this copy of the repository lacks commit %s (%s); run git fetch --unshallow", commit, out)
	}
	dir := t.TempDir()
	extract := exec.Command("sh", "-c", `git archive "$0" ':!*_test.go' ':!*/testdata/*' | tar -x -C "$1"`, commit, dir)
	extract.Dir = root
	if out, err := extract.CombinedOutput(); err != nil {
		t.Fatalf("extract %s: %v: %s", commit, err, out)
	}
	return dir
}

// load type-checks the declarations of the module in dir, which is much faster than compiling it.
func load(t *testing.T, dir string) api {
	config := &packages.Config{
		Dir: dir, Mode: packages.LoadAllSyntax &^ packages.NeedTypesInfo, ParseFile: parseDeclarations,
	}
	all, err := packages.Load(config, "./...")
	if err != nil {
		t.Fatalf("%s does not compile: %v", dir, err)
	}
	for p := range packages.Postorder(all) {
		for _, err := range p.Errors {
			if !unusedImport.MatchString(err.Msg) {
				t.Fatalf("%s does not compile: %v", dir, err)
			}
		}
	}
	importable := api{}
	for _, p := range all {
		if p.Name != "main" && len(p.GoFiles) > 0 && !strings.Contains(p.PkgPath+"/", "/internal/") {
			importable[p.PkgPath] = p.Types
		}
	}
	return importable
}

// unusedImport matches the error for an import that only the bodies of functions have used.
var unusedImport = regexp.MustCompile(`imported (as \S+ )?and not used$`)

// parseDeclarations parses a file, and replaces the body of each function by `for {}`, which is
// valid for any signature. Checking the bodies would take most of the test's time.
func parseDeclarations(set *token.FileSet, name string, source []byte) (*ast.File, error) {
	file, err := parser.ParseFile(set, name, source, parser.SkipObjectResolution)
	if err != nil {
		return nil, err
	}
	for _, declaration := range file.Decls {
		if f, ok := declaration.(*ast.FuncDecl); ok && f.Body != nil {
			f.Body.List = []ast.Stmt{&ast.ForStmt{Body: &ast.BlockStmt{}}}
		}
	}
	return file, nil
}

// breaks returns the sorted changes from old to current that can break a program.
func breaks(old, current api) (all []string) {
	moves := findMoves(old, current)
	for path, before := range old {
		after := current[path]
		if after == nil {
			all = append(all, short(path)+": removed")
			continue
		}
		var changes []string
		for _, c := range apidiff.Changes(before, after).Changes {
			if !c.Compatible {
				changes = append(changes, c.Message)
			}
		}
		for _, name := range before.Scope().Names() {
			a, b := namedType(before, name), namedType(after, name)
			if a != nil && b != nil && (a.Obj().Pkg() != before || b.Obj().Pkg() != after) {
				changes = append(changes, compareMoved(name, a, b)...)
			}
		}
		for _, change := range changes {
			if !moves.explain(path, change) {
				all = append(all, short(path)+" "+change)
			}
		}
	}
	slices.Sort(all)
	return slices.Compact(all)
}

// namedType returns the type that an exported name declares or is an alias of, or nil.
func namedType(p *types.Package, name string) *types.Named {
	o, ok := p.Scope().Lookup(name).(*types.TypeName)
	if !ok || !o.Exported() {
		return nil
	}
	named, _ := types.Unalias(o.Type()).(*types.Named)
	return named
}

// moves maps the full name of each exported type, alias or not, to that of its current definition.
type moves map[string]string

func findMoves(old, current api) moves {
	m := moves{}
	for path, after := range current {
		for _, name := range after.Scope().Names() {
			if target := namedType(after, name); target != nil {
				m[path+"."+name] = fullName(target)
				if before := old[path]; before != nil && namedType(before, name) != nil {
					m[fullName(namedType(before, name))] = fullName(target)
				}
			}
		}
	}
	return m
}

var (
	typeChange = regexp.MustCompile(`: changed from (.*) to (.*)$`)
	typeName   = regexp.MustCompile(`(?:[\w./-]+\.)?\b[A-Z]\w*`)
)

// explain reports whether a change in the package at path only replaces types by their aliases.
func (m moves) explain(path, change string) bool {
	resolve := func(text string) string {
		return typeName.ReplaceAllStringFunc(text, func(name string) string {
			if !strings.Contains(name, ".") {
				name = path + "." + name
			}
			if target, ok := m[name]; ok {
				return target
			}
			return name
		})
	}
	sides := typeChange.FindStringSubmatch(change)
	return sides != nil && resolve(sides[1]) == resolve(sides[2])
}

// compareMoved applies apidiff's rules to a type that is defined in another package.
func compareMoved(name string, old, current *types.Named) (changes []string) {
	if types.Comparable(old) && !types.Comparable(current) {
		changes = append(changes, name+": old is comparable, new is not")
	}
	before, after := members(old), members(current)
	for member, was := range before {
		if is, ok := after[member]; !ok {
			changes = append(changes, fmt.Sprintf("%s%s: removed", name, member))
		} else if was != is {
			changes = append(changes, fmt.Sprintf("%s%s: changed from %s to %s", name, member, was, is))
		}
	}
	for member := range after {
		if _, ok := before[member]; !ok && types.IsInterface(old) {
			changes = append(changes, fmt.Sprintf("%s%s: added to an interface", name, member))
		}
	}
	return changes
}

// members returns the types of t's exported fields and methods by ".Name". For a type that is
// neither a struct nor an interface, "" has the underlying type.
func members(t *types.Named) map[string]string {
	all := map[string]string{}
	add := func(o types.Object) {
		if o.Exported() {
			all["."+o.Name()] = withoutParameterNames(o.Type()).String()
		}
	}
	var receiver types.Type = types.NewPointer(t)
	switch u := t.Underlying().(type) {
	case *types.Struct:
		for field := range u.Fields() {
			add(field)
		}
	case *types.Interface:
		receiver = t
	default:
		all[""] = withoutParameterNames(u).String()
	}
	for method := range types.NewMethodSet(receiver).Methods() {
		add(method.Obj())
	}
	return all
}

func withoutParameterNames(t types.Type) types.Type {
	f, ok := t.(*types.Signature)
	if !ok {
		return t
	}
	unnamed := func(list *types.Tuple) *types.Tuple {
		var all []*types.Var
		for v := range list.Variables() {
			all = append(all, types.NewParam(token.NoPos, nil, "", withoutParameterNames(v.Type())))
		}
		return types.NewTuple(all...)
	}
	return types.NewSignatureType(nil, nil, nil, unnamed(f.Params()), unnamed(f.Results()), f.Variadic())
}

func fullName(t *types.Named) string {
	if t.Obj().Pkg() == nil {
		return t.Obj().Name()
	}
	return t.Obj().Pkg().Path() + "." + t.Obj().Name()
}

func short(path string) string { return strings.TrimPrefix(path, module+"/") }
