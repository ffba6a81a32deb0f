package kv

import (
	"go/ast"
	"go/parser"
	"go/token"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
)

// Clients read these reasons, and know no Go identifiers.
func TestNoReasonOfARefusalNamesAnIdentifier(t *testing.T) {
	files, err := filepath.Glob("*.go")
	require.NoError(t, err)
	found := 0
	for _, name := range files {
		file, err := parser.ParseFile(token.NewFileSet(), name, nil, 0)
		require.NoError(t, err)
		for node := range ast.Preorder(file) {
			literal, ok := node.(*ast.CompositeLit)
			if !ok || len(literal.Elts) == 0 {
				continue
			}
			if kind, ok := literal.Type.(*ast.Ident); !ok || kind.Name != "validationError" && kind.Name != "TxnError" {
				continue
			}
			for part := range ast.Preorder(literal.Elts[len(literal.Elts)-1]) {
				if text, ok := part.(*ast.BasicLit); ok {
					found++
					require.NotRegexp(t, `[A-Z]`, text.Value, name)
				}
			}
		}
	}
	require.Greater(t, found, 50)
}

func TestFieldsAreSpelledAsInTheAPIs(t *testing.T) {
	for field, want := range map[string]string{
		"Txn.Then[2].Txn.Compares[0].End": "transaction.success[2].transaction.compares[0].range_end",
		"TTLMillis":                       "ttl_millis",
		"Limits.TxnOperations":            "txn_operations",
	} {
		require.EqualError(t, &InvalidError{field, "wrong"}, "invalid "+want+": wrong")
	}
}
