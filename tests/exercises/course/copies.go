//go:build !js || !viz

package course

import (
	"errors"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"maps"
	"os"
	"path"
	"path/filepath"
	"reflect"
	"slices"

	"raftarium/internal/host/outfile"
	"raftarium/tests/exercises/lab"
)

// The finale keeps the Raft and the service in separate packages, because they come from different exercises and their
// names may collide.
const (
	nodePackage    = "node"
	servicePackage = "service"
)

// machinesFile wires the two packages into the finale's program. The course ships without it, so that the finale builds
// before they exist.
const machinesFile = "machines.go"

// machinesFormat is the format string for machinesFile. Its argument is the finale's import path.
const machinesFormat = `// The command start has written this file. If the code in node or service no longer compiles,
// delete this file, and start works again.

package main

import (
	"%[1]s/node"
	"%[1]s/service"
)

func init() {
	code.Raft = node.Node()
	code.Server = service.Server()
	code.Client = service.Client()
}
`

// hasCopies reports whether the finale in dir already has a Raft or a service, which the student may have edited.
func hasCopies(dir string) bool {
	node, _ := lab.StudentFiles(filepath.Join(dir, nodePackage)) // a missing folder has no files
	service, _ := lab.StudentFiles(filepath.Join(dir, servicePackage))
	return len(node)+len(service) > 0
}

// writeCopies writes the Raft, the service and machinesFile into the finale's folder.
func writeCopies(dir string, node, service map[string][]byte) error {
	if err := writePackage(filepath.Join(dir, nodePackage), node, "Node"); err != nil {
		return err
	}
	if err := writePackage(filepath.Join(dir, servicePackage), service, "Server", "Client"); err != nil {
		return err
	}
	exercises := path.Dir(reflect.TypeFor[origin]().PkgPath())
	text := fmt.Appendf(nil, machinesFormat, path.Join(exercises, finaleFolder))
	return outfile.Replace(filepath.Join(dir, machinesFile), text, outfile.Public)
}

// writePackage replaces the Go files in dir with the subset of files that the named functions need, rewriting only
// their package clause.
func writePackage(dir string, files map[string][]byte, functions ...string) error {
	parsed := map[string]*ast.File{}
	for name, text := range files {
		file, err := parser.ParseFile(token.NewFileSet(), name, text, parser.SkipObjectResolution)
		if err != nil {
			return err
		}
		parsed[name] = file
	}

	old, err := lab.StudentFiles(dir)
	if errors.Is(err, fs.ErrNotExist) {
		err = os.Mkdir(dir, 0o777)
	}
	for _, name := range old {
		err = errors.Join(err, os.Remove(name))
	}
	if err != nil {
		return err
	}

	for _, name := range neededFiles(parsed, functions) {
		file := parsed[name]
		before := files[name][:file.Name.Pos()-file.FileStart]
		after := files[name][file.Name.End()-file.FileStart:]
		text := slices.Concat(before, []byte(filepath.Base(dir)), after)
		if err := outfile.Replace(filepath.Join(dir, name), text, outfile.Public); err != nil {
			return err
		}
	}
	return nil
}

// neededFiles returns the files that declare names, plus their transitive dependencies. This separates a service from
// the older Raft in the same folder. It only matches identifiers, so it may include unnecessary files.
func neededFiles(files map[string]*ast.File, names []string) (needed []string) {
	wanted := map[string]bool{"init": true}
	for _, name := range names {
		wanted[name] = true
	}
	isWanted := func(name string) bool { return wanted[name] }

	for grown := true; grown; {
		grown = false
		for _, name := range slices.Sorted(maps.Keys(files)) {
			if !slices.Contains(needed, name) && slices.ContainsFunc(providedNames(files[name]), isWanted) {
				needed = append(needed, name)
				addUsedNames(wanted, files[name])
				grown = true
			}
		}
	}
	return needed
}

// providedNames returns file's top-level names and its methods' receiver types.
func providedNames(file *ast.File) []string {
	names := map[string]bool{}
	for _, id := range topLevelNames(file) {
		names[id.Name] = true
	}
	for _, declaration := range file.Decls {
		if function, ok := declaration.(*ast.FuncDecl); ok && function.Recv != nil {
			for _, receiver := range function.Recv.List {
				addUsedNames(names, receiver.Type)
			}
		}
	}
	delete(names, "_")
	return slices.Collect(maps.Keys(names))
}

// addUsedNames collects the identifiers in code that may refer to package-level declarations.
func addUsedNames(names map[string]bool, code ast.Node) {
	ast.Inspect(code, func(node ast.Node) bool {
		switch node := node.(type) {
		case *ast.File: // skip the package name
			for _, declaration := range node.Decls {
				addUsedNames(names, declaration)
			}
		case *ast.SelectorExpr:
			addUsedNames(names, node.X)
		case *ast.Field:
			addUsedNames(names, node.Type)
		case *ast.Ident:
			names[node.Name] = true
		default:
			return true
		}
		return false
	})
}
