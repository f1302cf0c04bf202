package main

import (
	"go/ast"
	"go/build"
	"go/parser"
	"go/token"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
)

// symbol names a function, method, type, variable or constant in the package in folder.
type symbol struct{ folder, name string }

// slowness stands for everything that makes a test do more among the slow tests.
var slowness = symbol{}

const slowFolder = "internal/testutil/slow"

var skips = []string{"Skip", "Skipf", "SkipNow"}

// graph records which declarations mention which, in tests and in the files that import package testing.
type graph struct {
	module string
	users  map[symbol][]symbol
}

// reaching returns s and every symbol that mentions it, directly or through others.
func (g *graph) reaching(s symbol) map[symbol]bool {
	found := map[symbol]bool{s: true}
	for queue := []symbol{s}; len(queue) > 0; queue = queue[1:] {
		for _, user := range g.users[queue[0]] {
			if !found[user] {
				found[user] = true
				queue = append(queue, user)
			}
		}
	}
	return found
}

// addModule adds the files in root that can be compiled with the slow tag. That includes testdata, because tests import
// helpers from there. It ignores syntax errors, which are either meant or reported by the compiler.
func (g *graph) addModule(root string) error {
	withTag := build.Default
	withTag.BuildTags = []string{"slow"}

	files := os.DirFS(root)
	return fs.WalkDir(files, ".", func(name string, d fs.DirEntry, err error) error {
		if err != nil || name == "." {
			return err
		}
		if d.IsDir() {
			_, noModule := fs.Stat(files, name+"/go.mod")
			if noModule == nil || strings.IndexAny(d.Name(), "._") == 0 {
				return fs.SkipDir
			}
			return nil
		}

		dir := filepath.Join(root, path.Dir(name))
		if compiled, _ := withTag.MatchFile(dir, d.Name()); !compiled || path.Ext(name) != ".go" {
			return nil
		}
		untagged, _ := build.Default.MatchFile(dir, d.Name())
		file, err := parser.ParseFile(token.NewFileSet(), filepath.Join(root, name), nil, parser.SkipObjectResolution)
		if file == nil {
			return err
		}
		g.addFile(name, file, !untagged)
		return nil
	})
}

// addFile adds the declarations of the file with the given name. tagged means that it needs the slow tag.
func (g *graph) addFile(name string, file *ast.File, tagged bool) {
	folder := path.Dir(name)
	var imports []string // the folders of the imported packages in this module
	slowName := ""
	isTestCode := strings.HasSuffix(name, "_test.go")
	for _, spec := range file.Imports {
		imported, isOurs := strings.CutPrefix(strings.Trim(spec.Path.Value, `"`), g.module+"/")
		if isOurs {
			imports = append(imports, imported)
		}
		isTestCode = isTestCode || imported == "testing" || imported == slowFolder
		if imported == slowFolder {
			slowName = "slow"
			if spec.Name != nil {
				slowName = spec.Name.Name
			}
		}
	}
	if !isTestCode {
		return
	}

	for _, d := range declarations(file) {
		mention := func(s symbol) { g.users[s] = append(g.users[s], symbol{folder, d.name}) }
		if tagged {
			mention(slowness)
		}
		if isTest(d.name) {
			mention(symbol{folder, "TestMain"})
			mention(symbol{folder, "init"})
		}
		for _, used := range namesIn(d.code, slowName) {
			if used == slowName || slices.Contains(skips, used) {
				mention(slowness)
			}
			mention(symbol{folder, used})
			if token.IsExported(used) {
				for _, imported := range imports {
					mention(symbol{imported, used})
				}
			}
		}
	}
}

// namesIn returns the identifiers in code. It leaves out slow.Main, which only tunes the garbage collector.
func namesIn(code ast.Node, slowName string) (names []string) {
	ast.Inspect(code, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.Ident:
			names = append(names, n.Name)
		case *ast.SelectorExpr:
			pkg, isName := n.X.(*ast.Ident)
			return !isName || pkg.Name != slowName || n.Sel.Name != "Main"
		}
		return true
	})
	return names
}

// declaration is a name that a file declares outside functions, with its code.
type declaration struct {
	name string
	code ast.Node
}

func declarations(file *ast.File) (list []declaration) {
	ast.Inspect(file, func(n ast.Node) bool {
		var names []*ast.Ident
		switch n := n.(type) {
		case *ast.FuncDecl:
			names = []*ast.Ident{n.Name}
		case *ast.TypeSpec:
			names = []*ast.Ident{n.Name}
		case *ast.ValueSpec:
			names = n.Names
		}
		for _, name := range names {
			list = append(list, declaration{name.Name, n})
		}
		return names == nil
	})
	return list
}
