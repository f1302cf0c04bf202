//go:build !js || !viz

package course

import (
	"bytes"
	"go/ast"
	"go/parser"
	"go/token"
	"reflect"

	"raftarium/raft"
)

// raftFile selects the Raft below a student's service.
const raftFile = "raft.go"

// givenNode is the function in raftFile that selects the Raft of the course.
const givenNode = "func Node() raft.Implementation { return course.Raft() }"

// givenRaft is the text of raftFile for students who do not use their own Raft.
var givenRaft = `package main

import (
	"` + reflect.TypeFor[raft.Implementation]().PkgPath() + `"
	"` + reflect.TypeFor[beginOptions]().PkgPath() + `"
)

// Node returns the Raft below your service. It is the reference solution. To use your own Raft,
// copy its files into this folder and delete this file.
` + givenNode + "\n"

// isGivenRaft reports whether a file contains only imports and givenNode. The name of the file does
// not show this: students also use raft.go for their own code.
func isGivenRaft(text []byte) bool {
	f, err := parser.ParseFile(token.NewFileSet(), "", text, parser.SkipObjectResolution)
	return err == nil && len(f.Decls) == 2 && bytes.Contains(text, []byte("\n"+givenNode))
}

// declareNode reports whether one of the files declares the function Node.
func declareNode(files map[string][]byte) bool {
	for name, text := range files {
		// After a syntax error, f contains the declarations that could be read.
		f, _ := parser.ParseFile(token.NewFileSet(), name, text, parser.SkipObjectResolution)
		for _, d := range f.Decls {
			if fn, ok := d.(*ast.FuncDecl); ok && fn.Recv == nil && fn.Name.Name == "Node" {
				return true
			}
		}
	}
	return false
}
