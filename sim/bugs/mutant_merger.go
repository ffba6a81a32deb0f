package bugs

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"maps"
	"slices"
	"strings"
)

// plantedVariable is the environment variable that selects the active bug of Mutants by its
// number. If it is unset or 0, no bug is active.
const plantedVariable = "PLANTED_BUG" // a node refuses unknown variables with the prefix LOCKSTEP_

// selectorFile returns the source file that reads plantedVariable. Each package with a merged file
// gets one.
func selectorFile(pkg string) string {
	return fmt.Sprintf(
		"package %s\n\nimport (\n\t\"os\"\n\t\"strconv\"\n)\n\nvar planted__, _ = strconv.Atoi(os.Getenv(%q))\n",
		pkg, plantedVariable)
}

// mutantMerger merges several mutants of one source file into a single file (a mutant schema). The
// result holds every variant of each changed function, and a dispatcher picks the variant of the
// active bug at each call.
type mutantMerger struct {
	original *source
	variants map[string]map[int]string // by function name and bug number
	added    map[string]string         // functions that only a mutant has
	// types holds struct declarations with additional fields, by index in decls.
	types map[int]string
}

// source is a parsed file with its text.
type source struct {
	text  string
	fset  *token.FileSet
	file  *ast.File
	funcs map[string]*ast.FuncDecl
	decls []*ast.GenDecl
}

func parse(text string) (*source, error) {
	s := &source{text: text, fset: token.NewFileSet(), funcs: map[string]*ast.FuncDecl{}}
	var err error
	if s.file, err = parser.ParseFile(s.fset, "", text, parser.SkipObjectResolution); err != nil {
		return nil, err
	}
	for _, d := range s.file.Decls {
		switch d := d.(type) {
		case *ast.FuncDecl:
			s.funcs[s.receiver(d)+"."+d.Name.Name] = d
		case *ast.GenDecl:
			s.decls = append(s.decls, d)
		}
	}
	return s, nil
}

func (s *source) offset(p token.Pos) int { return s.fset.Position(p).Offset }

func (s *source) textOf(n ast.Node) string { return s.text[s.offset(n.Pos()):s.offset(n.End())] }

// receiver returns the source text of a method's receiver type, or "" for a function.
func (s *source) receiver(f *ast.FuncDecl) string {
	if f.Recv == nil {
		return ""
	}
	return s.textOf(f.Recv.List[0].Type)
}

// renamed returns the text of a function with a suffix added to its name.
func (s *source) renamed(f *ast.FuncDecl, suffix string) string {
	end := s.offset(f.Name.End())
	return s.text[s.offset(f.Pos()):end] + suffix + s.text[end:s.offset(f.End())]
}

func newMutantMerger(text string) (*mutantMerger, error) {
	whole, err := parse(text)
	return &mutantMerger{
		original: whole, variants: map[string]map[int]string{}, added: map[string]string{}, types: map[int]string{},
	}, err
}

// add merges a bug's version of the file. After an error the bug needs its own binary, and the
// merger must be discarded.
func (w *mutantMerger) add(bug int, text string) error {
	s, err := parse(text)
	if err != nil {
		return err
	}
	if len(s.decls) != len(w.original.decls) {
		return fmt.Errorf("other declarations")
	}
	for i, d := range s.decls {
		if old, now := w.original.textOf(w.original.decls[i]), s.textOf(d); old != now {
			if !addsFields(d, w.original.decls[i]) || w.types[i] != "" && w.types[i] != now {
				return fmt.Errorf("another declaration: %s", now)
			}
			w.types[i] = now
		}
	}
	for _, name := range slices.Sorted(maps.Keys(s.funcs)) {
		f, now := s.funcs[name], s.textOf(s.funcs[name])
		old := w.original.funcs[name]
		switch {
		case old == nil && w.added[name] != "" && w.added[name] != now,
			old != nil && old.Type.TypeParams != nil && w.original.textOf(old) != now:
			return fmt.Errorf("function %s", name)
		case old == nil:
			w.added[name] = now
		case w.original.textOf(old) != now:
			if w.variants[name] == nil {
				w.variants[name] = map[int]string{}
			}
			w.variants[name][bug] = s.renamed(f, suffix(bug))
		}
	}
	return nil
}

// addsFields reports whether a declaration is the same struct with additional fields. Those do not
// affect code that ignores them.
func addsFields(now, before *ast.GenDecl) bool {
	a, b := fieldsOf(now), fieldsOf(before)
	return len(b) > 0 && len(a) > len(b) &&
		!slices.ContainsFunc(b, func(name string) bool { return !slices.Contains(a, name) })
}

func fieldsOf(d *ast.GenDecl) (names []string) {
	if d.Tok != token.TYPE || len(d.Specs) != 1 {
		return nil
	}
	t, ok := d.Specs[0].(*ast.TypeSpec).Type.(*ast.StructType)
	if !ok {
		return nil
	}
	for _, f := range t.Fields.List {
		for _, name := range f.Names {
			names = append(names, name.Name)
		}
	}
	return names
}

func suffix(bug int) string { return fmt.Sprintf("__%d", bug) }

// text returns the merged file.
func (w *mutantMerger) text() string {
	type piece struct {
		from, to int
		text     string
	}
	var pieces []piece
	s := w.original
	for i, now := range w.types {
		pieces = append(pieces, piece{s.offset(s.decls[i].Pos()), s.offset(s.decls[i].End()), now})
	}
	for name, versions := range w.variants {
		f := s.funcs[name]
		text := s.dispatcher(f, slices.Sorted(maps.Keys(versions))) + "\n\n" + s.renamed(f, suffix(0))
		for _, bug := range slices.Sorted(maps.Keys(versions)) {
			text += "\n\n" + versions[bug]
		}
		pieces = append(pieces, piece{s.offset(f.Pos()), s.offset(f.End()), text})
	}
	slices.SortFunc(pieces, func(a, b piece) int { return a.from - b.from })
	var b strings.Builder
	at := 0
	for _, p := range pieces {
		b.WriteString(s.text[at:p.from])
		b.WriteString(p.text)
		at = p.to
	}
	b.WriteString(s.text[at:])
	for _, name := range slices.Sorted(maps.Keys(w.added)) {
		b.WriteString("\n" + w.added[name] + "\n")
	}
	return b.String()
}

// dispatcher returns a replacement for f that calls the variant of the active bug.
func (s *source) dispatcher(f *ast.FuncDecl, bugs []int) string {
	var b strings.Builder
	b.WriteString("func ")
	target := f.Name.Name
	if f.Recv != nil {
		fmt.Fprintf(&b, "(on__ %s) ", s.receiver(f))
		target = "on__." + target
	}
	b.WriteString(f.Name.Name + "(")
	var arguments []string
	for _, p := range f.Type.Params.List {
		for range max(1, len(p.Names)) {
			name := fmt.Sprintf("p%d__", len(arguments))
			fmt.Fprintf(&b, "%s %s, ", name, s.textOf(p.Type))
			if _, variadic := p.Type.(*ast.Ellipsis); variadic {
				name += "..."
			}
			arguments = append(arguments, name)
		}
	}
	b.WriteString(") ")
	result := ""
	if f.Type.Results != nil {
		b.WriteString(s.textOf(f.Type.Results) + " ")
		result = "return "
	}
	b.WriteString("{\n\tswitch planted__ {\n")
	call := func(bug int) string {
		return fmt.Sprintf("\t\t%s%s%s(%s)\n", result, target, suffix(bug), strings.Join(arguments, ", "))
	}
	for _, bug := range bugs {
		fmt.Fprintf(&b, "\tcase %d:\n%s", bug, call(bug))
	}
	b.WriteString("\tdefault:\n" + call(0) + "\t}\n}")
	return b.String()
}
