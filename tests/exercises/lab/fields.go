package lab

import (
	"fmt"
	"go/ast"
	"go/token"
	"path/filepath"
	"slices"
	"strings"

	"raftarium/tests/exercises/internal/prints"
)

// field is a field of a struct with a Clone method.
type field struct {
	name string
	pos  token.Pos
	kind string // "map" or "slice", "" for other types
}

// fieldSuspects describes the fields that Clone probably fails to copy or, if forAppendState is set, that AppendState
// omits. A field is suspect if it's written somewhere but the method doesn't handle it.
func fieldSuspects(set *token.FileSet, files []*ast.File, forAppendState bool) (found []string) {
	method, format := "clone", "%s:%d declares %s, a %s that changes, but Clone doesn't copy its contents"
	if forAppendState {
		method, format = "appendstate", "%s:%d declares %s, which changes, but AppendState doesn't mention it"
	}
	written, handled := writtenNames(files), map[string]bool{}
	forEachMethod(files, method, func(f *ast.FuncDecl) { markHandled(f, forAppendState, handled) })
	for _, f := range clonedFields(files) {
		if handled[f.name] || !written[f.name] || f.kind == "" && !forAppendState {
			continue
		}
		p := set.Position(f.pos)
		args := []any{filepath.Base(p.Filename), p.Line, f.name}
		if !forAppendState {
			args = append(args, f.kind)
		}
		found = append(found, fmt.Sprintf(format, args...))
	}
	return found
}

// forEachMethod calls visit for every method with the given name, ignoring case.
func forEachMethod(files []*ast.File, name string, visit func(*ast.FuncDecl)) {
	for _, f := range files {
		for _, d := range f.Decls {
			if fn, ok := d.(*ast.FuncDecl); ok && fn.Body != nil && fn.Recv != nil && strings.EqualFold(fn.Name.Name, name) {
				visit(fn)
			}
		}
	}
}

// markHandled adds the fields that method f handles to handled. If forAppendState is set, any mention counts. Otherwise
// f must pass the field to a function, call a method on it, or range over it.
func markHandled(f *ast.FuncDecl, forAppendState bool, handled map[string]bool) {
	ast.Inspect(f.Body, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.SelectorExpr:
			if forAppendState {
				handled[n.Sel.Name] = true
			}
		case *ast.CallExpr:
			for _, a := range n.Args {
				handled[prints.LastName(a)] = true
			}
			if s, ok := n.Fun.(*ast.SelectorExpr); ok {
				handled[prints.LastName(s.X)] = true
			}
		case *ast.RangeStmt:
			handled[prints.LastName(n.X)] = true
		}
		return true
	})
}

// writtenNames returns the names of the fields that are assigned, incremented or decremented, directly or through an
// index.
func writtenNames(files []*ast.File) map[string]bool {
	names := map[string]bool{}
	note := func(e ast.Expr) {
		for {
			x, ok := e.(*ast.IndexExpr)
			if !ok {
				break
			}
			e = x.X
		}
		if s, ok := e.(*ast.SelectorExpr); ok {
			names[s.Sel.Name] = true
		}
	}
	for _, f := range files {
		ast.Inspect(f, func(n ast.Node) bool {
			switch n := n.(type) {
			case *ast.AssignStmt:
				for _, x := range n.Lhs {
					note(x)
				}
			case *ast.IncDecStmt:
				note(n.X)
			}
			return true
		})
	}
	return names
}

// clonedFields returns the fields of every struct with a Clone method.
func clonedFields(files []*ast.File) (all []field) {
	var types []string
	forEachMethod(files, "clone", func(f *ast.FuncDecl) {
		t := f.Recv.List[0].Type
		if p, ok := t.(*ast.StarExpr); ok {
			t = p.X
		}
		types = append(types, prints.LastName(t))
	})
	for _, f := range files {
		ast.Inspect(f, func(n ast.Node) bool {
			spec, ok := n.(*ast.TypeSpec)
			if !ok || !slices.Contains(types, spec.Name.Name) {
				return true
			}
			if s, ok := spec.Type.(*ast.StructType); ok {
				for _, f := range s.Fields.List {
					kind := ""
					switch t := f.Type.(type) {
					case *ast.MapType:
						kind = "map"
					case *ast.ArrayType:
						if t.Len == nil {
							kind = "slice"
						}
					}
					for _, id := range f.Names {
						all = append(all, field{id.Name, id.Pos(), kind})
					}
				}
			}
			return false
		})
	}
	return all
}
