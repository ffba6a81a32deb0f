package bugs

import (
	"encoding/json"
	"errors"
	"fmt"
	"go/ast"
	"go/importer"
	"go/parser"
	"go/token"
	"go/types"
	"io"
	"maps"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/lockstepdb/lockstep/internal/testutil/short"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// listedPackage is a package as `go list` reports it.
type listedPackage struct {
	ImportPath, Dir, Export string
	GoFiles, Deps           []string
}

// checker type-checks edited packages against the compiled rest: a build of each would take
// minutes.
type checker struct {
	fset     *token.FileSet
	packages map[string]listedPackage // by import path
	compiled types.Importer
}

func newChecker(t *testing.T, dir string) *checker {
	short.Skip(t, "compiles mutants")
	t.Parallel()
	out, err := runGo(t.Context(), dir, "list",
		"-export", "-deps", "-json=ImportPath,Dir,Export,GoFiles,Deps", "./cmd/lockstep")
	require.NoError(t, err)
	c := &checker{fset: token.NewFileSet(), packages: map[string]listedPackage{}}
	for d := json.NewDecoder(strings.NewReader(out)); ; {
		var p listedPackage
		if err := d.Decode(&p); errors.Is(err, io.EOF) {
			break
		}
		require.NoError(t, err)
		c.packages[p.ImportPath] = p
	}
	c.compiled = importer.ForCompiler(c.fset, "gc", func(name string) (io.ReadCloser, error) {
		return os.Open(c.packages[name].Export)
	})
	return c
}

// check type-checks the packages that hold the edited files, whose texts are given by import path
// and name.
func (c *checker) check(edited map[string]map[string]string) error {
	done := &editedImporter{checker: c, edited: edited, checked: map[string]*types.Package{}}
	for name := range edited {
		if _, err := done.Import(name); err != nil {
			return err
		}
	}
	return nil
}

// editedImporter imports edited packages from their sources, and others as they were compiled. A
// package that depends on an edited one counts as edited: compiled, it has the unedited types.
type editedImporter struct {
	*checker
	edited  map[string]map[string]string
	checked map[string]*types.Package
}

func (e *editedImporter) isEdited(name string) bool { return e.edited[name] != nil }

func (e *editedImporter) Import(name string) (*types.Package, error) {
	if p := e.checked[name]; p != nil {
		return p, nil
	}
	texts, listed := e.edited[name], e.packages[name]
	if !e.isEdited(name) && !slices.ContainsFunc(listed.Deps, e.isEdited) {
		return e.compiled.Import(name)
	}
	var files []*ast.File
	names := slices.AppendSeq(slices.Clone(listed.GoFiles), maps.Keys(texts))
	slices.Sort(names)
	for _, file := range slices.Compact(names) {
		full := filepath.Join(listed.Dir, file)
		var source any // nil: from the disk
		if text, ok := texts[file]; ok {
			source = text
		}
		f, err := parser.ParseFile(e.fset, full, source, parser.SkipObjectResolution)
		if err != nil {
			return nil, err
		}
		files = append(files, f)
	}
	config := types.Config{Importer: e, GoVersion: "go1.27"}
	p, err := config.Check(name, e.fset, files, nil)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", name, err)
	}
	e.checked[name] = p
	return p, nil
}

// put notes the text of an edited file; name is the path of its module and file.
func put(edited map[string]map[string]string, module, file, text string) {
	name := path.Join(module, path.Dir(file))
	if edited[name] == nil {
		edited[name] = map[string]string{}
	}
	edited[name][path.Base(file)] = text
}

const ownModule = "github.com/lockstepdb/lockstep"

// The edited sources keep changing. This test reports an edit that does not apply to them.
func TestEveryEditFits(t *testing.T) {
	dir := root(t)
	raft, err := raftDir(t.Context(), dir)
	require.NoError(t, err)
	for _, b := range slices.Concat(Bank(), HostBugs(), nodeBugs(), raftCoreBugs()) {
		_, err := b.editedFiles(dir)
		assert.NoError(t, err, b.Name)
		_, err = b.editedRaftFiles(raft)
		assert.NoError(t, err, b.Name)
	}
}

func TestEveryEditCompiles(t *testing.T) {
	dir := root(t)
	c := newChecker(t, dir)
	for _, b := range slices.Concat(Bank(), HostBugs(), nodeBugs()) {
		texts, err := b.editedFiles(dir)
		require.NoError(t, err, b.Name)
		edited := map[string]map[string]string{}
		for file, text := range texts {
			put(edited, ownModule, file, text)
		}
		engine, err := b.editedRaftFiles(c.packages[raftModule].Dir)
		require.NoError(t, err, b.Name)
		for file, text := range engine {
			put(edited, raftModule, file, text)
		}
		assert.NoError(t, c.check(edited), b.Name)
	}
}

// The merged mutants compile, and hardly any bug needs its own binary.
func TestAllBugsMergeIntoOneBinary(t *testing.T) {
	dir := root(t)
	c := newChecker(t, dir)
	w := NewMutants("")
	own, engine, err := w.merge(slices.Concat(Bank(), HostBugs(), nodeBugs()), dir, c.packages[raftModule].Dir)
	require.NoError(t, err)
	require.Empty(t, w.unmergeable)
	edited := map[string]map[string]string{}
	for file, text := range own {
		put(edited, ownModule, file, text)
	}
	for file, text := range engine {
		put(edited, raftModule, file, text)
	}
	// An empty file in the main package extends the check to every user of the edited packages.
	put(edited, ownModule, "cmd/lockstep/empty.go", "package main")
	require.NoError(t, c.check(edited))
}

// The check itself must be able to fail.
func TestAnEditThatDoesNotCompileIsFound(t *testing.T) {
	dir := root(t)
	c := newChecker(t, dir)
	const file = "kv/machine.go"
	source, err := os.ReadFile(filepath.Join(dir, filepath.FromSlash(file)))
	require.NoError(t, err)
	for addition, want := range map[string]string{
		"func unused() { x := 1 }\n":             "declared and not used",
		"func wrong() int { return \"text\" }\n": "cannot use",
		"func right() int { return 1 }\n":        "",
	} {
		edited := map[string]map[string]string{}
		put(edited, ownModule, file, string(source)+addition)
		if err := c.check(edited); want == "" {
			require.NoError(t, err)
		} else {
			require.ErrorContains(t, err, want)
		}
	}
}
