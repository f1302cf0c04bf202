//go:build !js || !viz

package course

import (
	"bytes"
	"errors"
	"fmt"
	"go/parser"
	"go/token"
	"io"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"

	"raftarium/cmd/raftarium/command/bare"
	"raftarium/raft"
	"raftarium/tests/exercises/lab"
)

// raftFile is the file that selects which Raft a student's service runs on.
const raftFile = "raft.go"

// givenNode is the function in raftFile that selects the course's Raft.
const givenNode = "func Node() raft.Implementation { return course.Raft() }"

// givenRaft is the content of raftFile for students who do not use their own Raft.
var givenRaft = `package main

import (
	"` + reflect.TypeFor[raft.Implementation]().PkgPath() + `"
	"` + reflect.TypeFor[startOptions]().PkgPath() + `"
)

// Node returns the Raft below your service. It is the reference solution, if your course provides
// one. The command start of exercise 6 replaces this file with your own Raft.
` + givenNode + "\n"

// isGivenRaft reports whether text contains only imports and givenNode. The file name isn't enough, because students
// also put their own code in raft.go.
func isGivenRaft(text []byte) bool {
	f, err := parser.ParseFile(token.NewFileSet(), "", text, parser.SkipObjectResolution)
	return err == nil && len(f.Decls) == 2 && bytes.Contains(text, []byte("\n"+givenNode))
}

// noRaft is the name of the placeholder that [Raft] returns in a handout without solutions.
const noRaft = "none"

// lacksRaft reports whether the service in dir uses the course's Raft, but the handout doesn't include one.
func lacksRaft(dir string) bool {
	text, err := os.ReadFile(filepath.Join(dir, raftFile))
	return err == nil && isGivenRaft(text) && Raft().Name == noRaft
}

// hasService reports whether the --from source includes a service, rather than just a Raft.
func hasService(from string) bool {
	if from == "" {
		return false
	}
	files, err := readSolution(from)
	return from == "reference" || (err == nil && declares(files, "Server"))
}

// addRaft copies a student's Raft into the service's folder, keeping the service's own files. force allows overwriting
// an earlier copy.
func addRaft(from, to string, force bool, w io.Writer) error {
	node, err := readSolution(from)
	if err != nil {
		return err
	}
	if !declares(node, "Node") {
		return bare.Misuse(fmt.Errorf("%s has no Raft: none of its files declares the function Node", from))
	}
	service, err := serviceFiles(to, node, force)
	if err != nil {
		return err
	}
	if declares(service, "Node") {
		return bare.Misuse(fmt.Errorf("%s already has your own Raft: --force overwrites the files that are also in %s", to, from))
	}
	if list := clashes(node, service); len(list) > 0 {
		return fmt.Errorf("your Raft in %s and your service must share one Go package, but both have:\n  %s\n"+
			"Rename one of each pair, and run start again. Nothing was changed", filepath.Base(from), strings.Join(list, "\n  "))
	}

	if _, isOwn := service[raftFile]; !isOwn {
		if err := removeOrKeep(filepath.Join(to, raftFile), w); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return err
		}
	}
	return writeFiles(to, node, w)
}

// serviceFiles reads the student's files in dir that must be kept when node's files are copied in.
func serviceFiles(dir string, node map[string][]byte, force bool) (map[string][]byte, error) {
	paths, err := lab.StudentFiles(dir)
	if err != nil {
		return nil, err
	}
	files := map[string][]byte{}
	for _, path := range paths {
		text, err := os.ReadFile(path)
		if err != nil {
			return nil, err
		}
		name := filepath.Base(path)
		alone := map[string][]byte{name: text}
		isService := name == "server.go" || name == "client.go" || declares(alone, "Server") || declares(alone, "Client")
		isReplaced := force && node[name] != nil && !isService
		isGiven := name == raftFile && isGivenRaft(text)
		if !isReplaced && !isGiven {
			files[name] = text
		}
	}
	return files, nil
}

// clashes lists the file names and declarations that collide between a Raft and a service.
func clashes(node, service map[string][]byte) (list []string) {
	for _, name := range slices.Sorted(maps.Keys(node)) {
		if service[name] != nil {
			list = append(list, "the file "+name)
		}
	}
	inNode, inService := declarations(node), declarations(service)
	for _, name := range slices.Sorted(maps.Keys(inNode)) {
		if place, ok := inService[name]; ok {
			list = append(list, fmt.Sprintf("the name %s, at %s and %s", name, inNode[name], place))
		}
	}
	return list
}
