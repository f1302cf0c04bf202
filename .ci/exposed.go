//go:build ignore

// Exposed lists the internal types that the public packages expose, one per line as "FOLDER NAME". Users can reach
// these types through an alias, field or signature, so their exported members are part of the API. apidiff misses them,
// because it compares types from other packages only by name.
//
//	go run .ci/exposed.go FOLDER...
package main

import (
	"fmt"
	"go/importer"
	"go/token"
	"go/types"
	"io"
	"log"
	"os"
	"os/exec"
	"path"
	"slices"
	"strings"
)

// walker visits every type reachable through exported names.
type walker struct {
	module string
	public map[string]bool // keyed by import path
	seen   map[types.Type]bool
	listed map[string]bool
}

func main() {
	log.SetFlags(0)
	w := walker{module: goList("-m")[0], public: map[string]bool{}, seen: map[types.Type]bool{}, listed: map[string]bool{}}
	var paths []string
	for _, folder := range os.Args[1:] {
		paths = append(paths, path.Join(w.module, folder))
		w.public[path.Join(w.module, folder)] = true
	}

	exports := map[string]string{}
	for _, line := range goList(append([]string{"-export", "-deps", "-f", "{{.ImportPath}} {{.Export}}"}, paths...)...) {
		importPath, file, _ := strings.Cut(line, " ")
		exports[importPath] = file
	}
	packages := importer.ForCompiler(token.NewFileSet(), "gc", func(importPath string) (io.ReadCloser, error) {
		return os.Open(exports[importPath])
	})

	for _, importPath := range paths {
		pkg, err := packages.Import(importPath)
		if err != nil {
			log.Fatal(err)
		}
		for _, name := range pkg.Scope().Names() {
			w.object(pkg.Scope().Lookup(name))
		}
	}
}

// goList returns the lines that "go list" prints.
func goList(args ...string) []string {
	cmd := exec.Command("go", append([]string{"list"}, args...)...)
	cmd.Stderr = os.Stderr
	out, err := cmd.Output()
	if err != nil {
		log.Fatal("go list: ", err)
	}
	return strings.Split(strings.TrimSpace(string(out)), "\n")
}

func (w *walker) object(o types.Object) {
	if o.Exported() {
		w.walk(o.Type())
	}
}

func (w *walker) walk(t types.Type) {
	t = types.Unalias(t)
	if w.seen[t] {
		return
	}
	w.seen[t] = true

	switch t := t.(type) {
	case *types.Named:
		w.named(t)
	case *types.Struct:
		for field := range t.Fields() {
			if field.Exported() || (field.Embedded() && !isOpaque(field.Type())) {
				w.walk(field.Type())
			}
		}
	case *types.Interface:
		for method := range t.Methods() {
			w.object(method)
		}
	case *types.Signature:
		w.walk(t.Params())
		w.walk(t.Results())
	case *types.Tuple:
		for variable := range t.Variables() {
			w.walk(variable.Type())
		}
	case *types.Map:
		w.walk(t.Key())
		w.walk(t.Elem())
	case interface{ Elem() types.Type }: // a pointer, slice, array or channel
		w.walk(t.Elem())
	}
}

// isOpaque reports whether t is a struct that gives a user nothing to select. Embedding it under an unexported name
// exposes nothing.
func isOpaque(t types.Type) bool {
	fields, isStruct := t.Underlying().(*types.Struct)
	if !isStruct {
		return false
	}
	for field := range fields.Fields() {
		if field.Exported() || field.Embedded() {
			return false
		}
	}
	for method := range types.NewMethodSet(types.NewPointer(t)).Methods() {
		if method.Obj().Exported() {
			return false
		}
	}
	return true
}

func (w *walker) named(t *types.Named) {
	for argument := range t.TypeArgs().Types() {
		w.walk(argument)
	}
	pkg := t.Obj().Pkg()
	if pkg == nil {
		return // the built-in error type
	}
	folder, isOurs := strings.CutPrefix(pkg.Path(), w.module+"/")
	isInternal := isOurs && slices.Contains(strings.Split(folder, "/"), "internal")
	if !isInternal && !w.public[pkg.Path()] {
		return // not covered by the promise in docs/contributing/packages.md
	}

	if line := folder + " " + t.Obj().Name(); isInternal && !w.listed[line] {
		w.listed[line] = true
		fmt.Println(line)
	}
	w.walk(t.Underlying())
	for method := range t.Methods() {
		w.object(method)
	}
}
