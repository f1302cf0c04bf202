package prints

import (
	"go/ast"
	"go/parser"
	"go/token"
	"maps"
	"slices"
)

// Without returns a package's Go files, keyed by name, with their print statements disabled. The statements aren't
// deleted, so imports and variables stay in use and line numbers are preserved. Files that don't parse are left
// unchanged.
func Without(files map[string][]byte) map[string][]byte {
	set := token.NewFileSet()
	parsed := map[string]*ast.File{}
	for name, text := range files {
		if file, err := parser.ParseFile(set, name, text, parser.SkipObjectResolution); err == nil {
			parsed[name] = file
		}
	}

	calls := classify(slices.Collect(maps.Values(parsed)))
	changed := maps.Clone(files)
	for name, file := range parsed {
		changed[name] = disable(files[name], set, calls.printStatements(file))
	}
	return changed
}

// disable wraps each statement in "if false". The statements must be in source order.
func disable(text []byte, set *token.FileSet, statements []ast.Stmt) []byte {
	var changed []byte
	copied := 0
	for _, statement := range statements {
		start := set.Position(statement.Pos()).Offset
		end := set.Position(statement.End()).Offset
		if start < copied {
			continue // nested in another print's arguments
		}
		changed = append(changed, text[copied:start]...)
		changed = append(changed, "if false { "...)
		changed = append(changed, text[start:end]...)
		changed = append(changed, " }"...)
		copied = end
	}
	return append(changed, text[copied:]...)
}

// printStatements returns file's print statements in source order. It omits those in an if, for or switch header, where
// they can't be wrapped.
func (c *classifier) printStatements(file *ast.File) (prints []ast.Stmt) {
	for node := range ast.Preorder(file) {
		switch block := node.(type) {
		case *ast.BlockStmt:
			prints = append(prints, block.List...)
		case *ast.CaseClause:
			prints = append(prints, block.Body...)
		}
	}
	prints = slices.DeleteFunc(prints, func(s ast.Stmt) bool { return !c.isPrintStatement(s) })
	slices.SortFunc(prints, func(a, b ast.Stmt) int { return int(a.Pos() - b.Pos()) })
	return prints
}

func (c *classifier) isPrintStatement(s ast.Stmt) bool {
	if assignment, ok := s.(*ast.AssignStmt); ok { // linters ask for "_, _ =" before a write
		keepsResult := slices.ContainsFunc(assignment.Lhs, func(e ast.Expr) bool { return LastName(e) != "_" })
		return !keepsResult && len(assignment.Rhs) == 1 && c.streams.isWrite(assignment.Rhs[0])
	}
	statement, ok := s.(*ast.ExprStmt)
	if !ok {
		return false
	}
	call, ok := statement.X.(*ast.CallExpr)
	return ok && c.isPrint(call)
}
