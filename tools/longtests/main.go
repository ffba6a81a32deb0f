// Command longtests prints the tests that `make test` may skip or shorten, so that CI runs only
// those again at full length:
//
//	go run ./tools/longtests ./kv ./sim
//
// Each line has a directory and the name of a test. A test is long if it calls one of the functions
// in asksForLength, itself or through declarations in its directory. Declarations are matched by
// name alone, so the command may print a test too many.
package main

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

var (
	// asksForLength matches the functions that depend on the length of a run.
	asksForLength = regexp.MustCompile(
		`^(short\.(Pick|Skip)|testing\.Short|pagetest\.\w+|rapid\.(Make)?Check|testscript\.Run)$`)
	testName = regexp.MustCompile(`^(Test|Fuzz|Example)`)
)

func main() {
	for _, dir := range os.Args[1:] {
		tests, err := longTests(dir)
		if err != nil {
			fmt.Fprintln(os.Stderr, "longtests:", err)
			os.Exit(1)
		}
		for _, test := range tests {
			fmt.Println(dir, test)
		}
	}
}

// longTests returns the sorted names of the long tests in a directory.
func longTests(dir string) (tests []string, err error) {
	files, err := os.ReadDir(dir)
	if err != nil {
		return nil, err
	}
	users := map[string][]string{} // for each name, the declarations that use it
	for _, file := range files {
		if !strings.HasSuffix(file.Name(), ".go") {
			continue
		}
		path := filepath.Join(dir, file.Name())
		f, err := parser.ParseFile(token.NewFileSet(), path, nil, parser.SkipObjectResolution)
		if err != nil {
			return nil, err
		}
		ast.Inspect(f, func(n ast.Node) bool { return !addUses(users, n) })
	}
	long := []string{lengthName}
	for i := 0; i < len(long); i++ {
		for _, user := range users[long[i]] {
			if !slices.Contains(long, user) {
				long = append(long, user)
			}
		}
	}
	if slices.Contains(long, "TestMain") || slices.Contains(long, "init") {
		return nil, fmt.Errorf("%s: TestMain or init depends on the length of the run; move that into the tests", dir)
	}
	slices.Sort(long)
	return slices.DeleteFunc(long, func(name string) bool { return !testName.MatchString(name) }), nil
}

// lengthName is the name under which addUses records all functions in asksForLength.
const lengthName = "(length)"

// addUses records the names that n uses, and reports true, if n declares a function or variables.
// A method counts as ".name", whatever its receiver.
func addUses(users map[string][]string, n ast.Node) bool {
	var declared []string
	switch n := n.(type) {
	case *ast.FuncDecl:
		declared = []string{n.Name.Name}
		if n.Recv != nil {
			declared[0] = "." + n.Name.Name
		}
	case *ast.ValueSpec:
		for _, name := range n.Names {
			declared = append(declared, name.Name)
		}
	default:
		return false
	}
	selected := map[*ast.Ident]bool{}
	for part := range ast.Preorder(n) {
		name := ""
		switch part := part.(type) {
		case *ast.SelectorExpr:
			name, selected[part.Sel] = "."+part.Sel.Name, true
			if asksForLength.MatchString(types.ExprString(part)) {
				name = lengthName
			}
		case *ast.Ident:
			if !selected[part] {
				name = part.Name
			}
		}
		users[name] = append(users[name], declared...)
	}
	return true
}
