package prints

import (
	"go/ast"
	"slices"
	"strconv"
	"strings"
)

// streams recognizes os.Stdout and os.Stderr in a package, and the variables that hold them.
type streams struct {
	osNames []string // the names under which package os is imported
	// A name stands for a stream if it's in bound but not in reused. One function's w may be os.Stderr while another's
	// is a snapshot's buffer, and skipping a write to that buffer would break the student's code.
	bound, reused map[string]bool
}

func findStreams(files []*ast.File) *streams {
	s := &streams{bound: map[string]bool{}, reused: map[string]bool{}}
	for _, file := range files {
		for _, imp := range file.Imports {
			path, _ := strconv.Unquote(imp.Path.Value) // the parser has validated it
			if path == "os" && imp.Name != nil {
				s.osNames = append(s.osNames, imp.Name.Name)
			} else if path == "os" {
				s.osNames = append(s.osNames, path)
			}
		}
	}
	for _, file := range files {
		for node := range ast.Preorder(file) {
			s.noteBindings(node)
		}
	}
	return s
}

// noteBindings records the names that node declares or assigns to.
func (s *streams) noteBindings(node ast.Node) {
	switch node := node.(type) {
	case *ast.Field:
		for _, name := range node.Names {
			s.reused[name.Name] = true
		}
	case *ast.RangeStmt:
		s.reused[LastName(node.Key)] = true
		s.reused[LastName(node.Value)] = true
	case *ast.ValueSpec:
		for i, name := range node.Names {
			s.bind(name.Name, node.Values, i)
		}
	case *ast.AssignStmt:
		for i, target := range node.Lhs {
			s.bind(LastName(target), node.Rhs, i)
		}
	}
}

// bind records that name gets values[i], which may not exist. io.Discard is neutral, as it only switches printing off.
func (s *streams) bind(name string, values []ast.Expr, i int) {
	switch {
	case i < len(values) && s.isStandard(values[i]):
		s.bound[name] = true
	case i >= len(values) || !isMember(values[i], "io", "Discard"):
		s.reused[name] = true
	}
}

// isStandard reports whether e is os.Stdout or os.Stderr, possibly wrapped in a bufio.Writer.
func (s *streams) isStandard(e ast.Expr) bool {
	if call, ok := e.(*ast.CallExpr); ok && len(call.Args) > 0 {
		return isMember(call.Fun, "bufio", "NewWriter", "NewWriterSize") && s.isStandard(call.Args[0])
	}
	return slices.ContainsFunc(s.osNames, func(os string) bool { return isMember(e, os, "Stdout", "Stderr") })
}

func (s *streams) isStream(e ast.Expr) bool {
	if name, ok := e.(*ast.Ident); ok {
		return s.bound[name.Name] && !s.reused[name.Name]
	}
	return s.isStandard(e)
}

// isWrite reports whether e is a call that writes to a stream or flushes it.
func (s *streams) isWrite(e ast.Expr) bool {
	call, ok := e.(*ast.CallExpr)
	if !ok {
		return false
	}
	if isMember(call.Fun, "fmt", "Fprint", "Fprintf", "Fprintln") || isMember(call.Fun, "io", "WriteString") {
		return len(call.Args) > 0 && s.isStream(call.Args[0])
	}
	method, ok := call.Fun.(*ast.SelectorExpr)
	return ok && s.isStream(method.X) && slices.Contains(writeMethods, method.Sel.Name)
}

var writeMethods = strings.Fields("Write WriteString WriteByte WriteRune Flush Sync")

// isMember reports whether e is one of the given names in package pkg.
func isMember(e ast.Expr, pkg string, names ...string) bool {
	selector, ok := e.(*ast.SelectorExpr)
	return ok && isPackage(selector.X, pkg) && slices.Contains(names, selector.Sel.Name)
}
