package build

import (
	"fmt"
	"go/ast"
	"go/token"
	"go/types"
	"slices"
	"strings"

	"raftarium/cmd/raftarium/internal/mitlab/job"
)

// Reports cite the line that changed a server's term, vote, role, log, commitIndex, nextIndex or matchIndex, so this
// file inserts a hook before each assignment that might. The name alone isn't enough: page.Log = rf.Log only reads the
// log. The hook therefore passes the field's address, which the probe compares with the server's own field.
//
// A few changes get no hook, such as those made through a pointer, after a label, or in a loop's post statement. The
// probe then reports no line.

// markWrites inserts hooks for the assignments in list.
func (r raftHooks) markWrites(list []ast.Stmt) {
	for _, s := range list {
		for _, target := range assignmentTargets(s) {
			r.markWrite(s, target)
		}
	}
}

// markElseIf inserts hooks for an assignment in the head of an else-if. The hooks need a block to stand in:
//
//	else if rf.x = y; ok {…}   becomes   else { hook; if rf.x = y; ok {…} }
func (r raftHooks) markElseIf(s *ast.IfStmt) {
	next, isElseIf := s.Else.(*ast.IfStmt)
	if !isElseIf || len(assignmentTargets(next)) == 0 {
		return
	}
	r.insert(next.Pos(), "{")
	r.markWrites([]ast.Stmt{next})
	r.insert(next.End(), "}")
}

// assignmentTargets returns the targets of the assignment that s begins with, if any. That may be s itself, or the head
// of an if, switch or for.
func assignmentTargets(s ast.Stmt) []ast.Expr {
	switch s := s.(type) {
	case *ast.AssignStmt:
		if s.Tok != token.DEFINE {
			return s.Lhs
		}
	case *ast.IncDecStmt:
		return []ast.Expr{s.X}
	case *ast.IfStmt:
		return assignmentTargets(s.Init)
	case *ast.SwitchStmt:
		return assignmentTargets(s.Init)
	case *ast.TypeSwitchStmt:
		return assignmentTargets(s.Init)
	case *ast.ForStmt:
		return assignmentTargets(s.Init)
	}
	return nil
}

// markWrite inserts the hooks for one assignment target. Every field gets an Assigns hook, because --field could map
// it. A conventionally named field also gets Writes.
func (r raftHooks) markWrite(s ast.Stmt, target ast.Expr) {
	whole := target
	if element, ok := target.(*ast.IndexExpr); ok {
		whole = element.X
	}
	if field, ok := whole.(*ast.SelectorExpr); ok {
		r.insert(s.Pos(), fmt.Sprintf("%s.Assigns(%q, %s);", probeAlias, field.Sel.Name, hookArguments(field, target)))
	}

	for f := range job.Fields {
		if field := writtenField(target, f); field != nil && f.IsTracked() {
			r.insert(s.Pos(), fmt.Sprintf("%s.Writes(%d, %s);", probeAlias, f, hookArguments(field, target)))
		}
	}
}

// hookArguments formats three arguments: the field's address, whether target is only part of the field, and the index
// if that part is an element. The address and index are nil if they aren't safe to evaluate twice.
func hookArguments(field *ast.SelectorExpr, target ast.Expr) string {
	address := "nil"
	if isSelectorChain(field) {
		address = "&" + types.ExprString(field)
	}
	index := "nil"
	if element, ok := target.(*ast.IndexExpr); ok && element.X == ast.Expr(field) && isSelectorChain(element.Index) {
		index = types.ExprString(element.Index)
	}
	return fmt.Sprintf("%s, %t, %s", address, target != ast.Expr(field), index)
}

// writtenField returns the field that assigning to target changes, if it has a conventional name for f, or nil. In a
// message, only the result field counts.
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

// isMessage reports whether e is named like a request or reply.
func isMessage(e ast.Expr) bool {
	name := strings.ToLower(types.ExprString(e))
	return slices.ContainsFunc([]string{"arg", "req", "reply", "resp"}, func(part string) bool { return strings.Contains(name, part) })
}
