package main

import (
	"go/ast"
	"go/parser"
	"go/token"
	"os"
	"path/filepath"
	"strings"
)

// source is a parsed source file.
type source struct {
	fset *token.FileSet
	file *ast.File
	text []byte
}

// readSources parses the production files of a package, and returns them by their base names.
func readSources(dir string) (map[string]*source, error) {
	names, _ := filepath.Glob(filepath.Join(dir, "*.go"))
	sources := map[string]*source{}
	for _, name := range names {
		if strings.HasSuffix(name, "_test.go") {
			continue
		}
		s := &source{fset: token.NewFileSet()}
		var err error
		if s.text, err = os.ReadFile(name); err != nil {
			return nil, err
		}
		if s.file, err = parser.ParseFile(s.fset, name, s.text, parser.SkipObjectResolution); err != nil {
			return nil, err
		}
		sources[filepath.Base(name)] = s
	}
	return sources, nil
}

// functions returns the file's functions by name: Function or Type.Method.
func (s *source) functions() map[string]*ast.FuncDecl {
	all := map[string]*ast.FuncDecl{}
	for _, d := range s.file.Decls {
		f, ok := d.(*ast.FuncDecl)
		if !ok {
			continue
		}
		name := f.Name.Name
		if f.Recv != nil {
			receiver, _, _ := strings.Cut(s.textOf(f.Recv.List[0].Type), "[")
			name = strings.TrimPrefix(receiver, "*") + "." + name
		}
		all[name] = f
	}
	return all
}

// functionAt returns the name of the function that contains a line, or "".
func (s *source) functionAt(line int) string {
	for name, f := range s.functions() {
		if s.fset.Position(f.Pos()).Line <= line && line <= s.fset.Position(f.End()).Line {
			return name
		}
	}
	return ""
}

// firstStatement returns the first line of the first statement of a block.
func (s *source) firstStatement(b *block) (text string) {
	ast.Inspect(s.file, func(n ast.Node) bool {
		if _, isBlock := n.(*ast.BlockStmt); n == nil || text != "" || isBlock {
			return text == ""
		}
		at := s.fset.Position(n.Pos())
		if _, ok := n.(ast.Stmt); ok &&
			(at.Line > b.start.line || at.Line == b.start.line && at.Column >= b.start.column) {
			text, _, _ = strings.Cut(s.textOf(n), "\n")
		}
		return text == ""
	})
	return text
}

func (s *source) textOf(n ast.Node) string {
	return string(s.text[s.fset.Position(n.Pos()).Offset:s.fset.Position(n.End()).Offset])
}
