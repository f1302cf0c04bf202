package grade

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
)

// plainFile holds the server and the client that run on top of a student's Raft. Every handout includes it, although
// that server solves exercise 7.
const plainFile = "tests/exercises/plain/plain.go"

// containsPlainServer reports whether the Go sources have all of that server's declarations, whatever else they
// declare and however they spell the names. root is raftarium's source folder.
func containsPlainServer(root string, files [][]byte) bool {
	text, err := os.ReadFile(filepath.Join(root, plainFile))
	if err != nil {
		return false // the exercise was just built with this file, so only a teacher's edit can have moved it
	}
	// The client begins with its constructor, and follows the server.
	server, _, _ := strings.Cut(string(text), "\nfunc Client()")
	wanted := declarationsIn([]byte(server), ignoreNames)

	var submitted []string
	for _, file := range files {
		submitted = append(submitted, declarationsIn(file, ignoreNames)...)
	}
	isMissing := func(declaration string) bool { return !slices.Contains(submitted, declaration) }
	return len(wanted) > 0 && !slices.ContainsFunc(wanted, isMissing)
}
