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

// valueReceivers describes up to three machine methods that lose their changes because of a value receiver, or returns
// "".
func valueReceivers(sources []string) string {
	set, files := parseFiles(sources)
	var found []string
	for _, machine := range machineTypes(files) {
		for _, m := range machine.methods {
			if !m.losesChanges(machine) {
				continue
			}
			at := set.Position(m.Pos())
			found = append(found, fmt.Sprintf("The method %s (%s:%d) has a value receiver, so it changes only a copy of the %s, and the change is lost when it returns. Use a pointer receiver: func (%s *%[4]s) %[1]s",
				m.Name.Name, filepath.Base(at.Filename), at.Line, machine.name, m.receiver))
		}
	}
	const shown = 3
	text := strings.Join(found[:min(len(found), shown)], ". ")
	if text == "" {
		return ""
	}
	return "t" + text[1:] // lower case, because the reason continues the report's title
}

// machineType is a type with a Step method.
type machineType struct {
	name    string
	fields  map[string]ast.Expr // field types by name
	methods []method
}

type method struct {
	*ast.FuncDecl
	receiver  string // the receiver variable's name
	byPointer bool
}

func machineTypes(files []*ast.File) (machines []*machineType) {
	methodsOf := map[string][]method{}
	var structs []*machineType
	for _, file := range files {
		ast.Inspect(file, func(n ast.Node) bool {
			if fn, ok := n.(*ast.FuncDecl); ok {
				if typeName, m, ok := asMethod(fn); ok {
					methodsOf[typeName] = append(methodsOf[typeName], m)
				}
				return false
			}
			if spec, ok := n.(*ast.TypeSpec); ok {
				structs = append(structs, &machineType{name: spec.Name.Name, fields: fieldTypes(spec)})
			}
			return true
		})
	}
	for _, s := range structs {
		s.methods = methodsOf[s.name]
		if s.method("Step") != nil {
			machines = append(machines, s)
		}
	}
	return machines
}

// asMethod returns fn as a method, with its receiver's type name. ok is false unless fn has a body and a named
// receiver.
func asMethod(fn *ast.FuncDecl) (typeName string, m method, ok bool) {
	if fn.Body == nil || fn.Recv == nil || len(fn.Recv.List) == 0 || len(fn.Recv.List[0].Names) == 0 {
		return "", method{}, false
	}
	receiver := fn.Recv.List[0]
	m = method{FuncDecl: fn, receiver: receiver.Names[0].Name}
	if pointer, isPointer := receiver.Type.(*ast.StarExpr); isPointer {
		m.byPointer = true
		return prints.LastName(pointer.X), m, true
	}
	return prints.LastName(receiver.Type), m, true
}

func fieldTypes(spec *ast.TypeSpec) map[string]ast.Expr {
	types := map[string]ast.Expr{}
	if s, ok := spec.Type.(*ast.StructType); ok {
		for _, f := range s.Fields.List {
			for _, name := range f.Names {
				types[name.Name] = f.Type
			}
		}
	}
	return types
}

func (t *machineType) method(name string) *method {
	i := slices.IndexFunc(t.methods, func(m method) bool { return m.Name.Name == name })
	if i < 0 {
		return nil
	}
	return &t.methods[i]
}

// losesChanges reports whether m mistakenly mutates a value receiver. Methods that must leave the machine unchanged are
// exempt, as are methods that return the copy.
func (m *method) losesChanges(t *machineType) bool {
	mayUseCopy := slices.Contains([]string{"Clone", "Inspect", "AppendState"}, m.Name.Name) || m.returnsReceiver()
	return !m.byPointer && !mayUseCopy && m.mutates(t, map[string]bool{})
}

// returnsReceiver reports whether m returns its receiver or a pointer to it.
func (m *method) returnsReceiver() bool {
	isReceiver := func(e ast.Expr) bool {
		if address, ok := e.(*ast.UnaryExpr); ok && address.Op == token.AND {
			e = address.X
		}
		return m.isReceiver(e)
	}
	return m.contains(func(n ast.Node) bool {
		statement, ok := n.(*ast.ReturnStmt)
		return ok && slices.ContainsFunc(statement.Results, isReceiver)
	})
}

// mutates reports whether m assigns to a field of its receiver, directly or through pointer-receiver methods. visited
// guards against cycles.
func (m *method) mutates(t *machineType, visited map[string]bool) bool {
	visited[m.Name.Name] = true
	isField := func(e ast.Expr) bool { return m.isField(t, e) }
	return m.contains(func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.AssignStmt:
			return slices.ContainsFunc(n.Lhs, isField)
		case *ast.IncDecStmt:
			return isField(n.X)
		case *ast.SelectorExpr:
			called := t.method(n.Sel.Name)
			onReceiver := m.isReceiver(n.X) && called != nil && called.byPointer
			return onReceiver && !visited[n.Sel.Name] && called.mutates(t, visited)
		}
		return false
	})
}

// isField reports whether e is stored in the receiver itself, like n.term or n.state.Vote. Map and slice elements and
// fields behind a pointer don't count, since they're shared with the original.
func (m *method) isField(t *machineType, e ast.Expr) bool {
	selector, ok := e.(*ast.SelectorExpr)
	if !ok {
		return false
	}
	if m.isReceiver(selector.X) {
		return t.fields[selector.Sel.Name] != nil
	}
	outer, ok := selector.X.(*ast.SelectorExpr)
	if !ok || !m.isReceiver(outer.X) {
		return false
	}
	fieldType := t.fields[outer.Sel.Name]
	_, isPointer := fieldType.(*ast.StarExpr)
	return fieldType != nil && !isPointer
}

func (m *method) isReceiver(e ast.Expr) bool {
	name, ok := e.(*ast.Ident)
	return ok && name.Name == m.receiver
}

// contains reports whether any node in m's body satisfies wanted.
func (m *method) contains(wanted func(ast.Node) bool) bool {
	for n := range ast.Preorder(m.Body) {
		if wanted(n) {
			return true
		}
	}
	return false
}
