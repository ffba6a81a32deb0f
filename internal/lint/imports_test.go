package lint_test

import (
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"sort"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

const module = "github.com/lockstepdb/lockstep"

// pkg is a package's production code, or that of its tests, as far as the rules need it.
type pkg struct {
	dir     string // relative to the root, with slashes
	imports []importAt
	files   map[string]*ast.File
}

// importAt is an import path and the position of the import.
type importAt struct {
	name string
	pos  string
}

// loadPackages parses every package of the module, without its tests, and returns them by
// directory.
func loadPackages(t *testing.T) map[string]*pkg {
	t.Helper()
	all := map[string]*pkg{}
	fset := token.NewFileSet()
	err := filepath.WalkDir(".", func(name string, d fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		if d.IsDir() {
			if name != "." && (strings.HasPrefix(d.Name(), ".") || d.Name() == "testdata" || isNestedModule(name)) {
				return filepath.SkipDir
			}
			return nil
		}
		if !strings.HasSuffix(name, ".go") || strings.HasSuffix(name, "_test.go") {
			return nil
		}
		f, err := parser.ParseFile(fset, name, nil, parser.SkipObjectResolution)
		if err != nil {
			return err
		}
		addFile(all, fset, filepath.ToSlash(name), f)
		return nil
	})
	require.NoError(t, err)
	require.NotEmpty(t, all)
	return all
}

func isNestedModule(dir string) bool {
	_, err := os.Stat(filepath.Join(dir, "go.mod"))
	return err == nil
}

func addFile(all map[string]*pkg, fset *token.FileSet, name string, f *ast.File) {
	dir := path.Dir(name)
	p := all[dir]
	if p == nil {
		p = &pkg{dir: dir, files: map[string]*ast.File{}}
		all[dir] = p
	}
	p.files[name] = f
	for _, spec := range f.Imports {
		imported, _ := strconv.Unquote(spec.Path.Value)
		p.imports = append(p.imports, importAt{imported, fset.Position(spec.Pos()).String()})
	}
}

// ownDir returns the directory of a package of this module.
func ownDir(imported string) (dir string, ok bool) {
	if imported == module {
		return ".", true
	}
	return strings.CutPrefix(imported, module+"/")
}

// within reports whether dir is parent or below it.
func within(dir, parent string) bool {
	return dir == parent || strings.HasPrefix(dir, parent+"/")
}

// tools are the directories whose code tests or measures the product.
var tools = []string{
	"sim", "linearizability", "chaos", "bench", "scripts", "internal/compat", "internal/devtools", "internal/e2e",
	"internal/harness", "internal/lib/page/pagetest", "internal/testutil",
}

func isTool(dir string) bool {
	return slices.ContainsFunc(tools, func(tool string) bool { return within(dir, tool) })
}

// Only cmd joins the product and the tools, in one binary.
func TestTheProductImportsNoTool(t *testing.T) {
	inRoot(t)
	for _, p := range sorted(loadPackages(t)) {
		for _, i := range p.imports {
			if dir, _ := ownDir(i.name); isTool(dir) && !isTool(p.dir) && !within(p.dir, "cmd") {
				t.Errorf("%s: %s is part of the product and may not import %s", i.pos, p.dir, dir)
			}
		}
	}
}

func TestSimNeverImportsTheRealDriver(t *testing.T) {
	inRoot(t)
	for _, p := range sorted(loadPackages(t)) {
		for _, i := range p.imports {
			dir, _ := ownDir(i.name)
			if within(p.dir, "sim") && (within(dir, "cluster/host") || within(dir, "cluster/transport") ||
				within(dir, "cluster/server")) {
				t.Errorf("%s: the simulator is its own driver and may not import %s", i.pos, dir)
			}
		}
	}
}

// pure are the packages whose results depend on their inputs alone.
var pure = []string{
	"kv", "internal/lib/wire", "cluster", "cluster/replica", "cluster/watch", "cluster/client/policy",
	"cluster/storage", "internal/lib/crosscheck", "internal/kvconvert", "internal/lib/knobs", "internal/peering", "sim/plan",
}

// durationOnly is the pure package that may import time, for the type Duration alone: its
// Call.Timeout has that type, and is a field of the exported transport.Call.
const durationOnly = "internal/peering"

// forbidden are imports that bring a clock, the outside world, cancellation, randomness or a log
// into a pure package.
var forbidden = []string{
	"os", "net", "time", "context", "math/rand", "math/rand/v2", "crypto/rand", "log", "log/slog", "testing",
	"hash/maphash",
}

// allowed are the imports of other modules' packages that the core may have.
var allowed = map[string][]string{
	"cluster":         {"go.etcd.io/raft/v3"},
	"cluster/replica": {"go.etcd.io/raft/v3"},
}

func TestTheCoreIsPure(t *testing.T) {
	inRoot(t)
	packages := loadPackages(t)
	for _, dir := range pure {
		p := packages[dir]
		if p == nil { // later issues bring sim/plan
			continue
		}
		for _, i := range p.imports {
			if dir == durationOnly && i.name == "time" {
				continue
			}
			root, _, _ := strings.Cut(i.name, "/")
			if slices.Contains(forbidden, i.name) || root == "net" || root == "os" {
				t.Errorf("%s: %s is pure and may not import %s", i.pos, dir, i.name)
			}
		}
	}
	for name, f := range packages[durationOnly].files {
		alias := importedAs(f, "time")
		require.NotEqual(t, ".", alias, "%s: time must not be imported by dot", name)
		ast.Inspect(f, func(n ast.Node) bool {
			if s, ok := n.(*ast.SelectorExpr); ok && s.Sel.Name != "Duration" {
				if x, ok := s.X.(*ast.Ident); ok && x.Name == alias {
					t.Errorf("%s: %s is pure and may not use time.%s", name, durationOnly, s.Sel.Name)
				}
			}
			return true
		})
	}
}

func TestTheCoreDependsOnFewModules(t *testing.T) {
	inRoot(t)
	packages := loadPackages(t)
	for dir, modules := range allowed {
		for _, i := range packages[dir].imports {
			if _, isOwn := ownDir(i.name); isOwn || !strings.Contains(strings.SplitN(i.name, "/", 2)[0], ".") {
				continue
			}
			if !slices.ContainsFunc(modules, func(m string) bool { return within(i.name, m) }) &&
				!within(i.name, "google.golang.org/protobuf") {
				t.Errorf("%s: %s may not import %s", i.pos, dir, i.name)
			}
		}
	}
}

// A goroutine's schedule cannot be reproduced, nor can a select's choice.
func TestTheCoreStartsNoGoroutine(t *testing.T) {
	inRoot(t)
	packages := loadPackages(t)
	for _, dir := range pure {
		p := packages[dir]
		if p == nil {
			continue
		}
		for name, f := range p.files {
			ast.Inspect(f, func(n ast.Node) bool {
				switch n.(type) {
				case *ast.GoStmt:
					t.Errorf("%s: %s is pure and may not start a goroutine", name, dir)
				case *ast.SelectStmt:
					t.Errorf("%s: %s is pure and may not select", name, dir)
				}
				return true
			})
		}
	}
}

// raft draws its election jitter from crypto/rand.Reader, which the simulator replaces. Nothing
// that serves may: TLS and instance ids need real randomness.
func TestOnlyTheSimulatorReplacesRandomness(t *testing.T) {
	inRoot(t)
	for _, p := range sorted(loadPackages(t)) {
		if within(p.dir, "sim") {
			continue
		}
		for name, f := range p.files {
			alias := importedAs(f, "crypto/rand")
			if alias == "" {
				continue
			}
			if alias == "." {
				t.Errorf("%s: crypto/rand must not be imported by dot", name)
			}
			ast.Inspect(f, func(n ast.Node) bool {
				if touchesReader(n, alias) {
					t.Errorf("%s: only sim may replace crypto/rand.Reader", name)
				}
				return true
			})
		}
	}
}

// touchesReader finds rand.Reader on the left of an assignment, and its address being taken.
func touchesReader(n ast.Node, alias string) bool {
	isReader := func(e ast.Expr) bool {
		s, ok := e.(*ast.SelectorExpr)
		if !ok || s.Sel.Name != "Reader" {
			return false
		}
		x, ok := s.X.(*ast.Ident)
		return ok && x.Name == alias
	}
	switch n := n.(type) {
	case *ast.AssignStmt:
		return slices.ContainsFunc(n.Lhs, isReader)
	case *ast.UnaryExpr:
		return n.Op == token.AND && isReader(n.X)
	}
	return false
}

// importedAs is the name that a file gives an import, empty when it has none.
func importedAs(f *ast.File, imported string) string {
	for _, spec := range f.Imports {
		if p, _ := strconv.Unquote(spec.Path.Value); p == imported {
			if spec.Name != nil {
				return spec.Name.Name
			}
			return path.Base(imported)
		}
	}
	return ""
}

// The rules must be able to fail: a planted violation is found.
func TestTheRulesFindWhatTheyForbid(t *testing.T) {
	f, err := parser.ParseFile(token.NewFileSet(), "x.go",
		"package x\nimport r \"crypto/rand\"\nfunc f() { r.Reader = nil; g(&r.Reader); _ = r.Reader }", 0)
	require.NoError(t, err)
	require.Equal(t, "r", importedAs(f, "crypto/rand"))
	found := 0
	ast.Inspect(f, func(n ast.Node) bool {
		if touchesReader(n, "r") {
			found++
		}
		return true
	})
	require.Equal(t, 2, found)
}

func sorted(packages map[string]*pkg) []*pkg {
	all := make([]*pkg, 0, len(packages))
	for _, p := range packages {
		all = append(all, p)
	}
	sort.Slice(all, func(i, j int) bool { return all[i].dir < all[j].dir })
	return all
}

// Without package seeds, rapid draws a new seed for each run, and chance decides whether CI passes.
func TestPropertyTestsAreSeeded(t *testing.T) {
	inRoot(t)
	usesRapid, isSeeded := map[string]bool{}, map[string]bool{}
	eachHandWrittenFile(t, func(name, text string) {
		if dir := path.Dir(name); strings.HasSuffix(name, "_test.go") && dir != "internal/lint" {
			usesRapid[dir] = usesRapid[dir] || strings.Contains(text, `"pgregory.net/rapid"`)
			isSeeded[dir] = isSeeded[dir] || strings.Contains(text, `/internal/testutil/seeds"`)
		}
	})
	require.True(t, usesRapid["kv"])
	for dir, uses := range usesRapid {
		if uses && !isSeeded[dir] {
			t.Errorf("the tests of %s use rapid, and must import internal/testutil/seeds", dir)
		}
	}
}
