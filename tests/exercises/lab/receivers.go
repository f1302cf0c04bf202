package lab

import (
	"fmt"
	"go/ast"
	"go/token"
	"path/filepath"
	"slices"
	"strings"
)

// valueReceivers describes the methods that change only a copy of their machine, or returns "".
func valueReceivers(sources []string) string {
	set, files := parseFiles(sources)
	var found []string
	for _, machine := range machineTypes(files) {
		for _, m := range machine.methods {
			if !m.losesChanges(machine) {
				continue
			}
			at := set.Position(m.Pos())
			found = append(found, fmt.Sprintf("The method %s (%s:%d) has a value receiver, so it changes only a copy of its %s, and the change is lost when it returns. Write func (%s *%[4]s) %[1]s",
				m.Name.Name, filepath.Base(at.Filename), at.Line, machine.name, m.receiver))
		}
	}
	const shown = 3
	text := strings.Join(found[:min(len(found), shown)], ". ")
	if text == "" {
		return ""
	}
	return "t" + text[1:] // a reason continues its title
}

// machineType is a struct with a method Step.
type machineType struct {
	name    string
	fields  map[string]ast.Expr // the type of each field
	methods []method
}

// method is a method of a machine.
type method struct {
	*ast.FuncDecl
	receiver  string // the name of the variable
	byPointer bool
}

// machineTypes returns the types of the machines in some files.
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

// asMethod returns the type of a function's receiver. ok is false if the function cannot use a receiver.
func asMethod(fn *ast.FuncDecl) (typeName string, m method, ok bool) {
	if fn.Body == nil || fn.Recv == nil || len(fn.Recv.List) == 0 || len(fn.Recv.List[0].Names) == 0 {
		return "", method{}, false
	}
	receiver := fn.Recv.List[0]
	m = method{FuncDecl: fn, receiver: receiver.Names[0].Name}
	if pointer, isPointer := receiver.Type.(*ast.StarExpr); isPointer {
		m.byPointer = true
		return lastName(pointer.X), m, true
	}
	return lastName(receiver.Type), m, true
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

// losesChanges reports whether a method changes its copy of the machine by mistake. The methods that must not
// change the machine may use their copy, and so may a method that returns it.
func (m *method) losesChanges(t *machineType) bool {
	mayUseCopy := slices.Contains([]string{"Clone", "Inspect", "AppendState"}, m.Name.Name) || m.returnsReceiver()
	return !m.byPointer && !mayUseCopy && m.changes(t, map[string]bool{})
}

// returnsReceiver reports whether a method returns its receiver, or its address.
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

// changes reports whether a method assigns to a field of its receiver, also through methods with a pointer
// receiver. visited has the methods on the way.
func (m *method) changes(t *machineType, visited map[string]bool) bool {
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
			return onReceiver && !visited[n.Sel.Name] && called.changes(t, visited)
		}
		return false
	})
}

// isField reports whether an expression is memory of the receiver itself, such as n.term or n.state.Vote. An
// element of a map or a slice, and a field behind a pointer, are shared with the original.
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

// contains reports whether the body of a method has a wanted node.
func (m *method) contains(wanted func(ast.Node) bool) bool {
	for n := range ast.Preorder(m.Body) {
		if wanted(n) {
			return true
		}
	}
	return false
}
