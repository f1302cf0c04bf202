//go:build !js || !viz

package course

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
)

// declarations returns the place of each name that the files declare for their whole package, such as
// "node.go:12". The keys of files are their names.
func declarations(files map[string][]byte) map[string]string {
	places := map[string]string{}
	set := token.NewFileSet()
	for name, text := range files {
		// After a syntax error, file contains the declarations that could be read.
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

// declare reports whether one of the files declares a name for its whole package.
func declare(files map[string][]byte, name string) bool {
	_, ok := declarations(files)[name]
	return ok
}

// topLevelNames returns the names of a file's functions, types, constants and variables, without methods.
func topLevelNames(file *ast.File) (names []*ast.Ident) {
	ast.Inspect(file, func(node ast.Node) bool {
		switch node := node.(type) {
		case *ast.FuncDecl:
			if node.Recv == nil {
				names = append(names, node.Name)
			}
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
