package build

import (
	"fmt"
	"go/ast"
	"go/types"
	"slices"
	"strings"

	"raftarium/cmd/raftarium/internal/mitlab/job"
)

// A report names the line that has changed a server's term, vote, role, log, commitIndex or nextIndex. This file puts
// a hook before each assignment that may do so. A name alone does not show that: page.Log = rf.Log only reads the log.
// So the hook gets the address of the field, and the probe compares it with the server's own.

// markWrites inserts the hooks for the assignments among some statements.
func (r raftHooks) markWrites(list []ast.Stmt) {
	for _, s := range list {
		for _, target := range targetsOf(s) {
			r.markWrite(s, target)
		}
	}
}

// targetsOf returns the expressions to which a statement assigns.
func targetsOf(s ast.Stmt) []ast.Expr {
	switch s := s.(type) {
	case *ast.AssignStmt:
		return s.Lhs
	case *ast.IncDecStmt:
		return []ast.Expr{s.X}
	}
	return nil
}

// markWrite inserts the hooks for one target of a statement. Each field gets Assigns, because --field can give it a
// meaning. A field with a usual name also gets Writes.
func (r raftHooks) markWrite(s ast.Stmt, target ast.Expr) {
	whole := target
	if element, ok := target.(*ast.IndexExpr); ok {
		whole = element.X
	}
	if field, ok := whole.(*ast.SelectorExpr); ok {
		r.insert(s.Pos(), fmt.Sprintf("%s.Assigns(%q, %s);", hook, field.Sel.Name, hookArguments(field, target)))
	}

	for f := range job.Fields {
		if field := writtenField(target, f); field != nil && f.IsTracked() {
			r.insert(s.Pos(), fmt.Sprintf("%s.Writes(%d, %s);", hook, f, hookArguments(field, target)))
		}
	}
}

// hookArguments returns the address of a field, whether an assignment to target changes only a part of it, and the
// index if that part is an element. The address and the index are nil if they need a call or another expression that
// the hook must not evaluate a second time.
func hookArguments(field *ast.SelectorExpr, target ast.Expr) string {
	address := "nil"
	if isPath(field) {
		address = "&" + types.ExprString(field)
	}
	index := "nil"
	if element, ok := target.(*ast.IndexExpr); ok && element.X == ast.Expr(field) && isPath(element.Index) {
		index = types.ExprString(element.Index)
	}
	return fmt.Sprintf("%s, %t, %s", address, target != ast.Expr(field), index)
}

// writtenField returns the field with a usual name for f that an assignment to target changes, or nil. Of a
// message, only the result counts.
func writtenField(target ast.Expr, f job.Field) *ast.SelectorExpr {
	switch e := target.(type) {
	case *ast.IndexExpr:
		return writtenField(e.X, f)
	case *ast.SelectorExpr:
		if f.Matches(e.Sel.Name) && (f == job.OK || !isMessage(e.X)) {
			return e
		}
		if f == job.Log { // as in rf.log[i].Term
			return writtenField(e.X, f)
		}
	}
	return nil
}

// isMessage reports whether an expression has a usual name for a request or a reply.
func isMessage(e ast.Expr) bool {
	name := strings.ToLower(types.ExprString(e))
	return slices.ContainsFunc([]string{"arg", "req", "reply", "resp"}, func(part string) bool { return strings.Contains(name, part) })
}
