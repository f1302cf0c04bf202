package prints

import (
	"go/ast"
	"go/token"
	"slices"
	"strings"
)

// classifier identifies the calls in a package that do nothing but print. It goes by names alone, because a type
// checker would slow down every exercise's build. Doubtful calls don't count as prints.
type classifier struct {
	streams *streams
	loggers map[string]bool // variables and fields that hold a log or slog logger
	// harmless is the set of functions and methods with no side effects except printing. helpers marks those that
	// print.
	harmless, helpers map[string]bool
}

// printFunctions lists the fmt, log and slog functions, and logger methods, that print without exiting or panicking.
var printFunctions = strings.Fields(`Print Printf Println Output Debug Info Warn Error Log LogAttrs
	DebugContext InfoContext WarnContext ErrorContext`)

// harmlessBuiltins are the built-in functions and conversions that a helper may use.
var harmlessBuiltins = strings.Fields(`append cap len make max min string int int64 uint uint64 float64`)

// classify finds a package's loggers and print helpers.
func classify(files []*ast.File) *classifier {
	c := &classifier{streams: findStreams(files), loggers: map[string]bool{}, harmless: map[string]bool{}, helpers: map[string]bool{}}
	functions := map[string][]*ast.FuncDecl{}
	for _, file := range files {
		for node := range ast.Preorder(file) {
			c.noteLogger(node)
			if f, ok := node.(*ast.FuncDecl); ok && f.Body != nil {
				functions[f.Name.Name] = append(functions[f.Name.Name], f)
			}
		}
	}

	// Helpers call each other, so iterate to a fixed point.
	for found := true; found; {
		found = false
		for name, declarations := range functions {
			if !c.harmless[name] && !slices.ContainsFunc(declarations, c.hasEffect) {
				c.harmless[name] = true
				c.helpers[name] = slices.ContainsFunc(declarations, c.containsPrint)
				found = true
			}
		}
	}
	return c
}

// noteLogger records any names that node binds to a logger.
func (c *classifier) noteLogger(node ast.Node) {
	switch node := node.(type) {
	case *ast.Field:
		for _, name := range node.Names {
			c.loggers[name.Name] = c.loggers[name.Name] || isLogger(node.Type)
		}
	case *ast.ValueSpec:
		for i, name := range node.Names {
			hasLogger := i < len(node.Values) && isLogger(node.Values[i])
			c.loggers[name.Name] = c.loggers[name.Name] || hasLogger || isLogger(node.Type)
		}
	case *ast.AssignStmt:
		for i, value := range node.Rhs {
			if isLogger(value) {
				c.loggers[LastName(node.Lhs[i])] = true
			}
		}
	}
}

// isLogger reports whether e is a logger type or constructs a logger.
func isLogger(e ast.Expr) bool {
	switch e := e.(type) {
	case *ast.StarExpr:
		return isLogger(e.X)
	case *ast.CallExpr:
		return isLogger(e.Fun)
	case *ast.SelectorExpr:
		makesLogger := slices.Contains([]string{"Logger", "New", "Default", "With", "WithGroup"}, e.Sel.Name)
		return makesLogger && (isPackage(e.X, "log", "slog") || isLogger(e.X))
	}
	return false
}

// isPrint reports whether the called function does nothing but print. It doesn't check the arguments for side effects.
func (c *classifier) isPrint(call *ast.CallExpr) bool {
	name := LastName(call.Fun)
	if c.helpers[name] || c.streams.isWrite(call) {
		return true
	}
	selector, ok := call.Fun.(*ast.SelectorExpr)
	if !ok {
		return name == "print" || name == "println"
	}
	prints := isPackage(selector.X, "fmt", "log", "slog") || isLogger(selector.X) || c.loggers[LastName(selector.X)]
	return prints && slices.Contains(printFunctions, name)
}

func (c *classifier) containsPrint(f *ast.FuncDecl) bool {
	for node := range ast.Preorder(f.Body) {
		if call, ok := node.(*ast.CallExpr); ok && c.isPrint(call) {
			return true
		}
	}
	return false
}

// hasEffect reports whether f may do anything besides printing and changing its own variables. Panicking counts, so
// assertions are preserved.
func (c *classifier) hasEffect(f *ast.FuncDecl) bool {
	own := findLocals(f)
	for node := range ast.Preorder(f.Body) {
		switch node := node.(type) {
		case *ast.AssignStmt:
			if slices.ContainsFunc(node.Lhs, func(e ast.Expr) bool { return !own.has(e) }) {
				return true
			}
		case *ast.IncDecStmt:
			if !own.has(node.X) {
				return true
			}
		case *ast.CallExpr:
			if !c.isPrint(node) && !c.isHarmless(node, own) {
				return true
			}
		case *ast.SendStmt:
			return true
		}
	}
	return false
}

// isHarmless reports whether call only computes a value or writes to a local buffer.
func (c *classifier) isHarmless(call *ast.CallExpr, own locals) bool {
	name := LastName(call.Fun)
	selector, ok := call.Fun.(*ast.SelectorExpr)
	switch {
	case c.harmless[name]:
		return true
	case !ok:
		return slices.Contains(harmlessBuiltins, name)
	case isPackage(selector.X, "fmt") && strings.HasPrefix(name, "Fprint"):
		address, ok := call.Args[0].(*ast.UnaryExpr)
		return ok && own.isBuffer(address.X)
	case isPackage(selector.X, "fmt"):
		return strings.HasPrefix(name, "Sprint")
	}
	return name == "String" || isPackage(selector.X, "strings", "strconv") || own.isBuffer(selector.X)
}

// locals maps a function's parameter and variable names to whether they are a strings.Builder or bytes.Buffer.
type locals map[string]bool

func findLocals(f *ast.FuncDecl) locals {
	own := locals{"_": false}
	for node := range ast.Preorder(f) {
		switch node := node.(type) {
		case *ast.Field:
			for _, name := range node.Names {
				own[name.Name] = false
			}
		case *ast.ValueSpec:
			selector, ok := node.Type.(*ast.SelectorExpr)
			for _, name := range node.Names {
				own[name.Name] = ok && isPackage(selector.X, "strings", "bytes")
			}
		case *ast.AssignStmt:
			for _, e := range node.Lhs {
				if node.Tok == token.DEFINE {
					own[LastName(e)] = false
				}
			}
		}
	}
	return own
}

// has reports whether e is a local variable itself, rather than a field or element.
func (l locals) has(e ast.Expr) bool {
	name, ok := e.(*ast.Ident)
	if ok {
		_, ok = l[name.Name]
	}
	return ok
}

func (l locals) isBuffer(e ast.Expr) bool { return l.has(e) && l[LastName(e)] }

func isPackage(e ast.Expr, names ...string) bool {
	name, ok := e.(*ast.Ident)
	return ok && slices.Contains(names, name.Name)
}

// LastName returns e's final identifier, such as logger for n.logger.
func LastName(e ast.Expr) string {
	switch e := e.(type) {
	case *ast.Ident:
		return e.Name
	case *ast.SelectorExpr:
		return e.Sel.Name
	}
	return ""
}
