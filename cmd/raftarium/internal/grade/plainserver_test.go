package grade

import (
	"go/ast"
	"go/format"
	"go/parser"
	"go/token"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/tests/exercises/reference"
)

const sourceRoot = "../../../.."

// copyOfPlain returns the handout's server and client as a student's files.
func copyOfPlain(t *testing.T) (server, client string) {
	t.Helper()
	text, err := os.ReadFile(filepath.Join(sourceRoot, plainFile))
	if err != nil {
		t.Fatalf("reading the handout's service: %v", err)
	}
	server, client, found := strings.Cut(strings.Replace(string(text), "\npackage plain", "\npackage main", 1), "// Client returns")
	if !found {
		t.Fatalf("%s has no comment that begins its client", plainFile)
	}
	return server, "package main\n//" + client
}

// withOtherNames appends a letter to every identifier in a Go file, except for the contract's types of an
// implementation, which a student can't rename.
func withOtherNames(t *testing.T, text string) string {
	t.Helper()
	set := token.NewFileSet()
	file, err := parser.ParseFile(set, "", text, parser.SkipObjectResolution)
	if err != nil {
		t.Fatalf("parsing the code to rename: %v", err)
	}
	for node := range ast.Preorder(file) {
		if name, ok := node.(*ast.Ident); ok && !strings.HasSuffix(name.Name, "Implementation") {
			name.Name += "X"
		}
	}
	var renamed strings.Builder
	if err := format.Node(&renamed, set, file); err != nil {
		t.Fatalf("printing the renamed code: %v", err)
	}
	return renamed.String()
}

func TestACopyOfTheHandoutsServerIsRecognized(t *testing.T) {
	server, client := copyOfPlain(t)
	firstHalf, secondHalf, _ := strings.Cut(server, "// apply applies")
	ours, err := reference.Files(7, "main")
	if err != nil {
		t.Fatalf("reading our solution to exercise 7: %v", err)
	}

	for _, c := range []struct {
		name  string
		files []string
		want  bool
	}{
		{"the server alone", []string{server}, true},
		{"the server and the client", []string{client, server}, true},
		{"the server beside other code", []string{string(ours["client.go"]), server + "\nfunc mine() {}"}, true},
		{"the server in two files", []string{"package main\n//" + secondHalf, firstHalf}, true},
		{"the server under another name", []string{strings.Replace(server, `"plain"`, `"Ann"`, 1)}, true},
		{"the server with other comments and line ends", []string{strings.NewReplacer("// ", "// mine: ", "\n", "\r\n").Replace(server)}, true},
		{"the server with two other names", []string{strings.NewReplacer("lastSeq", "newest", "maxCopies", "limit").Replace(server)}, true},
		{"the server with every name changed", []string{withOtherNames(t, server)}, true},
		{"the client alone", []string{client}, false},
		{"half of the server", []string{firstHalf}, false},
		{"no files", nil, false},
	} {
		var files [][]byte
		for _, text := range c.files {
			files = append(files, []byte(text))
		}
		expect.Equal(t, c.name+" counts as a copy", containsPlainServer(sourceRoot, files), c.want)
	}
	expect.Equal(t, "our solution counts as a copy", containsPlainServer(sourceRoot, slices.Collect(maps.Values(ours))), false)
}

// The manual tells teachers that this server earns full marks.
func TestGradingFindsACopyOfTheHandoutsServer(t *testing.T) {
	slow.Test(t, "builds a program")
	const exercise = "07-exactly-once"
	server, _ := copyOfPlain(t)
	usePlainServer := func(file, text string) string {
		switch file {
		case "server.go":
			return server
		case "client.go", "raft.go":
			return text
		}
		return "package main\n"
	}
	all := grade(t, Options{Exercises: []string{exercise}, Dirs: []string{submit(t, "ann", map[string]int{exercise: 7}, usePlainServer)}})

	expect.Equal(t, "the points that have no grade", all[0].NotGraded, all[0].Of)
	expect.Contains(t, "the list of missing grades", strings.Join(review{all: all}.withoutGrade(), "\n"), `"ann"`, "earns 31 of 31 points", "the handout's own server")
}
