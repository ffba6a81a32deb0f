package bugs

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
)

// raftModule is the module path of the raft library.
const raftModule = "go.etcd.io/raft/v3"

// copyRaft copies the raft module's go.mod and non-test sources to another directory.
func copyRaft(from, to string) error {
	return filepath.WalkDir(from, func(name string, d fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		inside, err := filepath.Rel(from, name)
		if err != nil {
			return err
		}
		switch {
		case d.IsDir() && (d.Name() == "testdata" || d.Name() == "rafttest"):
			return filepath.SkipDir
		case d.IsDir():
			return os.MkdirAll(filepath.Join(to, inside), 0o755)
		case d.Name() != "go.mod" && (!strings.HasSuffix(name, ".go") || strings.HasSuffix(name, "_test.go")):
			return nil
		}
		text, err := os.ReadFile(name)
		if err != nil {
			return err
		}
		return os.WriteFile(filepath.Join(to, inside), text, 0o644)
	})
}

// editedRaftFiles returns the edited text of each raft file that the bug changes, by file name. dir
// is the raft module's directory, which is not modified.
func (b *Bug) editedRaftFiles(dir string) (map[string]string, error) {
	texts := map[string]string{}
	for i := range b.Raft {
		e := &b.Raft[i]
		text := []byte(texts[e.File])
		var err error
		if len(text) == 0 {
			text, err = os.ReadFile(filepath.Join(dir, filepath.FromSlash(e.File)))
		}
		if err == nil {
			text, err = e.apply(text)
		}
		if err != nil {
			return nil, err
		}
		texts[e.File] = string(text)
	}
	return texts, nil
}

// apply returns the edited source, or an error if the place of the edit is not found.
func (e *RaftEdit) apply(source []byte) ([]byte, error) {
	fset := token.NewFileSet()
	file, err := parser.ParseFile(fset, e.File, source, parser.SkipObjectResolution)
	if err != nil {
		return nil, err
	}
	for _, d := range file.Decls {
		f, ok := d.(*ast.FuncDecl)
		if !ok || nameOf(f) != e.Func {
			continue
		}
		from, to := fset.Position(f.Pos()).Offset, fset.Position(f.End()).Offset
		if e.Place == nil {
			inside := Edit{File: e.File + ": " + e.Func, Old: e.Old, New: e.New}
			text, err := inside.apply(string(source[from:to]))
			return slices.Concat(source[:from], []byte(text), source[to:]), err
		}
		node := e.Place(f)
		if node == nil {
			return nil, fmt.Errorf("%s: %s has not what is to be replaced", e.File, e.Func)
		}
		from, to = fset.Position(node.Pos()).Offset, fset.Position(node.End()).Offset
		return slices.Concat(source[:from], []byte(e.New), source[to:]), nil
	}
	return nil, fmt.Errorf("%s has no function %s", e.File, e.Func)
}

// nameOf returns a function's name, qualified by its receiver's type.
func nameOf(f *ast.FuncDecl) string {
	if f.Recv == nil {
		return f.Name.Name
	}
	kind := f.Recv.List[0].Type
	if star, ok := kind.(*ast.StarExpr); ok {
		kind = star.X
	}
	if id, ok := kind.(*ast.Ident); ok {
		return id.Name + "." + f.Name.Name
	}
	return f.Name.Name
}

// The following functions help to write a RaftEdit.Place: they find a node in a function's syntax
// tree. Each yields nil if there is no match.

// nthNode returns the nth matching node in source order, counting from 1.
func nthNode(f *ast.FuncDecl, n int, match func(ast.Node) bool) (found ast.Node) {
	ast.Inspect(f.Body, func(node ast.Node) bool {
		if node == nil || n == 0 {
			return false
		}
		if match(node) {
			if n--; n == 0 {
				found = node
			}
		}
		return n > 0
	})
	return found
}

// nthCall finds the nth call of a function or method with that name.
func nthCall(name string, n int) func(*ast.FuncDecl) ast.Node {
	return func(f *ast.FuncDecl) ast.Node {
		return nthNode(f, n, func(node ast.Node) bool {
			c, ok := node.(*ast.CallExpr)
			return ok && nameOfCall(c) == name
		})
	}
}

func nameOfCall(c *ast.CallExpr) string {
	switch f := c.Fun.(type) {
	case *ast.Ident:
		return f.Name
	case *ast.SelectorExpr:
		return f.Sel.Name
	}
	return ""
}

// firstValueOf finds the expression that is first assigned to the variable with that name.
func firstValueOf(name string) func(*ast.FuncDecl) ast.Node {
	return func(f *ast.FuncDecl) ast.Node {
		node := nthNode(f, 1, func(node ast.Node) bool {
			a, ok := node.(*ast.AssignStmt)
			return ok && len(a.Lhs) == 1 && isNamed(a.Lhs[0], name)
		})
		if node == nil {
			return nil
		}
		return node.(*ast.AssignStmt).Rhs[0]
	}
}

func isNamed(e ast.Expr, name string) bool {
	id, ok := e.(*ast.Ident)
	return ok && id.Name == name
}
