package lab

import (
	"context"
	"go/ast"
	"go/parser"
	"go/token"
	"os"
	"path/filepath"
	"slices"
)

// rebuildWithoutPrints replaces the program with one that skips the student's prints. Formatting a
// long log at each event can take a hundred times as long as the test, and prints must cost no points.
func (s *supervisor) rebuildWithoutPrints(ctx context.Context) error {
	folder := filepath.Join(s.dir, s.e.Name)
	if err := os.Mkdir(folder, 0o777); err != nil {
		return err
	}
	for _, name := range s.o.Sources {
		text, err := os.ReadFile(name)
		if err != nil {
			return err
		}
		if err := os.WriteFile(filepath.Join(folder, filepath.Base(name)), withoutPrints(text), 0o666); err != nil {
			return err
		}
	}

	program, err := s.Rebuild(ctx, folder)
	if err == nil {
		s.Program = program
	}
	return err
}

// withoutPrints returns a Go file in which no print statement runs. The statements stay in the text,
// so that imports and variables remain in use, and all lines keep their numbers.
func withoutPrints(text []byte) []byte {
	set := token.NewFileSet()
	file, err := parser.ParseFile(set, "", text, parser.SkipObjectResolution)
	if err != nil {
		return text
	}

	var changed []byte
	copied := 0
	for _, statement := range printStatements(file) {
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
func printStatements(file *ast.File) (prints []ast.Stmt) {
	for node := range ast.Preorder(file) {
		switch block := node.(type) {
		case *ast.BlockStmt:
			prints = append(prints, block.List...)
		case *ast.CaseClause:
			prints = append(prints, block.Body...)
		}
	}
	prints = slices.DeleteFunc(prints, func(s ast.Stmt) bool { return !isPrint(s) })
	slices.SortFunc(prints, func(a, b ast.Stmt) int { return int(a.Pos() - b.Pos()) })
	return prints
}

// isPrint reports whether a statement calls print or println, or Print, Printf or Println of fmt or log.
func isPrint(s ast.Stmt) bool {
	expression, ok := s.(*ast.ExprStmt)
	if !ok {
		return false
	}
	call, ok := expression.X.(*ast.CallExpr)
	if !ok {
		return false
	}
	switch function := call.Fun.(type) {
	case *ast.Ident:
		return function.Name == "print" || function.Name == "println"
	case *ast.SelectorExpr:
		from, ok := function.X.(*ast.Ident)
		standard := ok && (from.Name == "fmt" || from.Name == "log")
		return standard && slices.Contains([]string{"Print", "Printf", "Println"}, function.Sel.Name)
	}
	return false
}
