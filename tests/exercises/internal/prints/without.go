package prints

import (
	"go/ast"
	"go/parser"
	"go/token"
	"maps"
	"slices"
)

// Without returns the Go files of a package, by name, in a form in which no print statement runs. The
// statements stay in the text, so that imports and variables remain in use, and all lines keep their
// numbers. A file that cannot be parsed stays as it is.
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
		changed[name] = skip(files[name], set, calls.printStatements(file))
	}
	return changed
}

// skip wraps statements of a file, which are in order, in a condition that is never true.
func skip(text []byte, set *token.FileSet, statements []ast.Stmt) []byte {
	var changed []byte
	copied := 0
	for _, statement := range statements {
		start := set.Position(statement.Pos()).Offset
		end := set.Position(statement.End()).Offset
		if start < copied {
			continue // it is within the arguments of another print
		}
		changed = append(changed, text[copied:start]...)
		changed = append(changed, "if false { "...)
		changed = append(changed, text[start:end]...)
		changed = append(changed, " }"...)
		copied = end
	}
	return append(changed, text[copied:]...)
}

// printStatements returns the prints in the blocks of a file, in their order. It omits those in the
// header of an if, a for or a switch, where no other kind of statement may stand.
func (c *calls) printStatements(file *ast.File) (prints []ast.Stmt) {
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

func (c *calls) isPrintStatement(s ast.Stmt) bool {
	statement, ok := s.(*ast.ExprStmt)
	if !ok {
		return false
	}
	call, ok := statement.X.(*ast.CallExpr)
	return ok && c.isPrint(call)
}
