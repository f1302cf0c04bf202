//go:build !js || !viz

package course

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
)

// declarations maps each package-level name in files to its location, such as "node.go:12". files is keyed by file
// name.
func declarations(files map[string][]byte) map[string]string {
	places := map[string]string{}
	set := token.NewFileSet()
	for name, text := range files {
		// On a syntax error, file still holds the declarations that did parse.
		file, _ := parser.ParseFile(set, name, text, parser.SkipObjectResolution)
		for _, id := range topLevelNames(file) {
			places[id.Name] = fmt.Sprintf("%s:%d", name, set.Position(id.Pos()).Line)
		}
	}
	// A package may declare these any number of times.
	delete(places, "_")
	delete(places, "init")
	return places
}

// declares reports whether any of files declares name at package level.
func declares(files map[string][]byte, name string) bool {
	_, ok := declarations(files)[name]
	return ok
}

// topLevelNames returns the names of a file's functions, types, constants and variables, but not its methods.
func topLevelNames(file *ast.File) (names []*ast.Ident) {
	for _, declaration := range file.Decls {
		if function, ok := declaration.(*ast.FuncDecl); !ok || function.Recv == nil {
			names = append(names, declaredNames(declaration)...)
		}
	}
	return names
}

// declaredNames is like topLevelNames, but includes methods. code is a file or one of its declarations.
func declaredNames(code ast.Node) (names []*ast.Ident) {
	ast.Inspect(code, func(node ast.Node) bool {
		switch node := node.(type) {
		case *ast.FuncDecl:
			names = append(names, node.Name)
		case *ast.TypeSpec:
			names = append(names, node.Name)
		case *ast.ValueSpec:
			names = append(names, node.Names...)
		default:
			return true
		}
		return false
	})
	return names
}
