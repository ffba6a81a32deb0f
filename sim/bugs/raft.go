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

// firstNode returns a RaftEdit.Place that finds the first node of a kind, in source order.
func firstNode(kind, name string) func(*ast.FuncDecl) ast.Node {
	return func(f *ast.FuncDecl) ast.Node {
		for node := range ast.Preorder(f.Body) {
			if found := nodeMatchers[kind](node, name); found != nil {
				return found
			}
		}
		return nil
	}
}

// nodeMatchers holds, for each kind of place, a function that returns what is to be replaced if
// the node matches, and otherwise nil.
var nodeMatchers = map[string]func(node ast.Node, name string) ast.Node{
	"call": func(node ast.Node, name string) ast.Node {
		if c, ok := node.(*ast.CallExpr); ok && isNamed(c.Fun, name) {
			return c
		}
		return nil
	},
	"value": func(node ast.Node, name string) ast.Node {
		if a, ok := node.(*ast.AssignStmt); ok && len(a.Lhs) == 1 && isNamed(a.Lhs[0], name) {
			return a.Rhs[0]
		}
		return nil
	},
	"comparison": func(node ast.Node, name string) ast.Node {
		if b, ok := node.(*ast.BinaryExpr); ok && isNamed(b.X, name) && isNamed(b.Y, "None") {
			return b
		}
		return nil
	},
}

// isNamed reports whether e is an identifier, a field or a method with that name.
func isNamed(e ast.Expr, name string) bool {
	if s, ok := e.(*ast.SelectorExpr); ok {
		e = s.Sel
	}
	id, ok := e.(*ast.Ident)
	return ok && id.Name == name
}
