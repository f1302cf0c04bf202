package conventions

import (
	"go/ast"
	"maps"
	"slices"
	"testing"
)

// receivers returns the names of the types that have methods in a file.
func receivers(f *ast.File) []string {
	var names []string
	for _, decl := range f.Decls {
		if method, ok := decl.(*ast.FuncDecl); ok && method.Recv != nil {
			names = append(names, typeName(method.Recv.List[0].Type))
		}
	}
	slices.Sort(names)
	return slices.Compact(names)
}

// typeName returns the name of a receiver's type, without its star and its type parameters.
func typeName(receiver ast.Expr) string {
	for node := range ast.Preorder(receiver) {
		if name, ok := node.(*ast.Ident); ok {
			return name.Name
		}
	}
	return ""
}

// A file has one purpose, and a long file usually has several. Tests may be longer, because they
// consist of tables and sequences of steps.
func TestNoFileIsTooLong(t *testing.T) {
	_, all := files(t)
	for _, f := range all {
		limit := 600
		switch {
		case f.path == "sourcelist.go": // a generated list, with a line for each file
			continue
		case f.test:
			limit = 1000
		case len(receivers(f.ast)) == 1:
			limit = 800 // a type and all its methods share a file
		}
		if f.size > limit {
			t.Errorf("%s has %d lines, want at most %d: split it by purpose", f.path, f.size, limit)
		}
	}
}

// maxFilesOfType is the number of files that may have methods of one type. Each of them can change any field.
const maxFilesOfType = 3

// The reasons why a type has methods in more files.
const (
	followsThePaper = "students read it beside the paper, with a file for each topic"
	followsTheSteps = "it solves the exercises, with a file for each topic of their steps"
	connectsAll     = "it connects all parts, which call each other in the course of one event"
)

// spreadTypes lists the exceptions to maxFilesOfType. Split a new type instead of adding it here.
var spreadTypes = map[string]string{
	"raft/core.Node":        followsThePaper,
	"kv/server.machine":     followsThePaper,
	"kv/server.sessions":    followsThePaper,
	"kv/client.machine":     followsThePaper,
	"tests/secondnode.node": followsThePaper,

	"tests/exercises/reference/node.node":        followsTheSteps,
	"tests/exercises/reference/service.server":   followsTheSteps,
	"tests/exercises/internal/stepsolution.node": followsTheSteps,

	"netsim/cluster.World": connectsAll,
	"viz/app/shell.Shell":  connectsAll,
	"viz/app/shell.model":  connectsAll,

	"viz/app.game": "the browser and the desktop need files of their own",
}

func TestATypeKeepsItsMethodsTogether(t *testing.T) {
	filesOf := map[string][]string{}
	_, all := files(t)
	for _, f := range all {
		if f.test {
			continue
		}
		for _, name := range receivers(f.ast) {
			fullName := f.dir + "." + name
			filesOf[fullName] = append(filesOf[fullName], f.path)
		}
	}

	for _, name := range slices.Sorted(maps.Keys(filesOf)) {
		if paths := filesOf[name]; len(paths) > maxFilesOfType && spreadTypes[name] == "" {
			t.Errorf("%s has methods in %d files, want at most %d; move them to the type's file, or split the type: %v",
				name, len(paths), maxFilesOfType, paths)
		}
	}
	for _, name := range slices.Sorted(maps.Keys(spreadTypes)) {
		if n := len(filesOf[name]); n <= maxFilesOfType {
			t.Errorf("%s has methods in %d files, within the limit of %d: remove its exception from spreadTypes", name, n, maxFilesOfType)
		}
	}
}
