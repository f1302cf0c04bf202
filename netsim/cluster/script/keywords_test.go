package script

import (
	"go/ast"
	"go/parser"
	"go/token"
	"slices"
	"strings"
	"testing"
)

var (
	workloads = convert[Workload](WorkloadNames)
	faults    = convert[Fault](FaultNames)
)

func convert[T ~string](names []string) (list []T) {
	for _, name := range names {
		list = append(list, T(name))
	}
	return list
}

func TestFaultAndWorkloadConstantsMatchTheKeywords(t *testing.T) {
	file, err := parser.ParseFile(token.NewFileSet(), "config.go", nil, 0)
	if err != nil {
		t.Fatalf("parsing config.go for its constants: %v", err)
	}
	declared := map[string][]string{} // maps a type to the values of its constants
	for node := range ast.Preorder(file) {
		spec, ok := node.(*ast.ValueSpec)
		if !ok || len(spec.Values) != 1 {
			continue
		}
		typ, hasType := spec.Type.(*ast.Ident)
		value, isLiteral := spec.Values[0].(*ast.BasicLit)
		if hasType && isLiteral {
			declared[typ.Name] = append(declared[typ.Name], strings.Trim(value.Value, `"`))
		}
	}

	for typ, names := range map[string][]string{"Fault": FaultNames, "Workload": WorkloadNames} {
		got, want := slices.Sorted(slices.Values(declared[typ])), slices.Sorted(slices.Values(names))
		if !slices.Equal(got, want) {
			t.Errorf("config.go declares the %s constants %q, want those that keywords.go lists: %q", typ, got, want)
		}
	}
}
