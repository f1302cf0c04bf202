package conventions

import (
	"go/ast"
	"slices"
	"testing"
)

// receivers returns the names of the types that have methods in a file.
func receivers(f *ast.File) []string {
	var names []string
	for _, decl := range f.Decls {
		if method, ok := decl.(*ast.FuncDecl); ok && method.Recv != nil {
			names = append(names, typeName(method.Recv.List[0].Type))
		}
	}
	slices.Sort(names)
	return slices.Compact(names)
}

// typeName returns the name of a receiver's type, without its star and its type parameters.
func typeName(receiver ast.Expr) string {
	for node := range ast.Preorder(receiver) {
		if name, ok := node.(*ast.Ident); ok {
			return name.Name
		}
	}
	return ""
}

func TestNoFileIsTooLong(t *testing.T) {
	_, all := files(t)
	for _, f := range all {
		limit := 600
		switch {
		case f.test:
			limit = 1000
		case len(receivers(f.ast)) == 1:
			limit = 800 // a type and all its methods share a file
		}
		if f.size > limit {
			t.Errorf("%s has %d lines, want at most %d: does it have a second job?", f.path, f.size, limit)
		}
	}
}
