package check

import (
	"go/ast"
	"go/parser"
	"go/token"
	"testing"
)

// go doc shows no fields for a declaration such as "type Duties progress.Duties".
func TestProgressSettingsDeclareTheirOwnFields(t *testing.T) {
	file, err := parser.ParseFile(token.NewFileSet(), "progress.go", nil, 0)
	if err != nil {
		t.Fatalf("parsing progress.go: %v", err)
	}
	types := map[string]ast.Expr{}
	for node := range ast.Preorder(file) {
		if spec, ok := node.(*ast.TypeSpec); ok {
			types[spec.Name.Name] = spec.Type
		}
	}

	for _, name := range []string{"Duties", "Ending", "Access", "Pause"} {
		if _, ok := types[name].(*ast.StructType); !ok {
			t.Errorf("%s is declared as %T, want a struct whose fields go doc can show", name, types[name])
		}
	}
}
