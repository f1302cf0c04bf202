package course

import (
	"fmt"
	"io"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/tests/exercises/lab"
)

const (
	raftFolder    = "05-snapshots"
	serviceFolder = "06-service"
	ownServer     = "package main\n\nfunc Server() {}\n\ntype request struct{}\n\nfunc (request) send() {}\n"
)

// startService runs the command start of exercise 6, and returns the student's files in its folder afterwards.
func startService(t *testing.T, o startOptions) (map[string]string, error) {
	t.Helper()
	e := lab.Listed(serviceFolder, lab.Exercise{})
	startErr := start(&e, o, io.Discard)

	paths, err := lab.StudentFiles(serviceFolder)
	if err != nil {
		t.Fatalf("listing the student's files after start: %v", err)
	}
	files := map[string]string{}
	for _, path := range paths {
		text, err := os.ReadFile(path)
		if err != nil {
			t.Fatalf("reading a student's file after start: %v", err)
		}
		files[filepath.Base(path)] = string(text)
	}
	return files, startErr
}

func TestStartAddsTheStudentsRaftAndKeepsTheService(t *testing.T) {
	classroom(t, map[string]string{
		raftFolder + "/node.go":      ownRaft + "\nfunc init() {}\n\nfunc send() {}\n",
		raftFolder + "/raft.go":      "package main\n\nvar _ = 1\n",
		serviceFolder + "/server.go": ownServer + "\nfunc init() {}\n\nvar _ = 2\n",
	}, raftFolder, serviceFolder)

	files, err := startService(t, startOptions{})
	if err != nil {
		t.Fatalf("starting exercise 6: %v", err)
	}
	if got, want := slices.Sorted(maps.Keys(files)), []string{"client.go", "node.go", "raft.go", "server.go"}; !slices.Equal(got, want) {
		t.Errorf("after start, exercise 6 has the files %v, want %v", got, want)
	}
	if !strings.HasPrefix(files["server.go"], ownServer) {
		t.Errorf("after start, server.go is %q, want it to begin with the student's %q", files["server.go"], ownServer)
	}
	expect.Equal(t, "after start, raft.go is the given Raft instead of the student's file", isGivenRaft([]byte(files["raft.go"])), false)
}

func TestStartReplacesAnEarlierCopyOfTheRaftOnlyWithForce(t *testing.T) {
	const edited = ownRaft + "\n// edited below the service\n"
	classroom(t, map[string]string{raftFolder + "/node.go": ownRaft, serviceFolder + "/node.go": edited}, raftFolder, serviceFolder)

	files, err := startService(t, startOptions{})
	expect.Contains(t, "the error of start without --force", fmt.Sprint(err), "--force")
	expect.Equal(t, "node.go after start without --force", files["node.go"], edited)
	files, err = startService(t, startOptions{force: true})
	expect.Equal(t, "the error of start with --force", err, nil)
	expect.Equal(t, "node.go after start with --force", files["node.go"], ownRaft)
	expect.Equal(t, "raft.go after start with --force (which removes the given Raft)", files["raft.go"], "")
}

func TestStartListsClashesAndChangesNothing(t *testing.T) {
	for _, force := range []bool{false, true} {
		t.Run(fmt.Sprint("force=", force), func(t *testing.T) {
			classroom(t, map[string]string{
				raftFolder + "/node.go":      ownRaft + "\nfunc request() {}\n",
				raftFolder + "/client.go":    "package main\n",
				serviceFolder + "/server.go": ownServer,
			}, raftFolder, serviceFolder)

			files, err := startService(t, startOptions{force: force})
			expect.Contains(t, "the error of start when the Raft and the service share a file and a name", fmt.Sprint(err),
				"the file client.go\n", "the name request, at node.go:5 and server.go:5\n")
			expect.Equal(t, "node.go after the refused start (which must not copy it)", files["node.go"], "")
			expect.Equal(t, "raft.go after the refused start", files["raft.go"], givenRaft)
			expect.Contains(t, "client.go after the refused start", files["client.go"], "func Client()")
		})
	}
}

func TestStartStillTakesAWholeServiceFromAnotherFolder(t *testing.T) {
	classroom(t, map[string]string{"server.go": ownServer}, serviceFolder)
	files, err := startService(t, startOptions{from: "."})
	expect.Equal(t, "the error of start --from .", err, nil)
	expect.Equal(t, "server.go after start --from .", files["server.go"], ownServer)
	expect.Equal(t, "raft.go after start --from .", files["raft.go"], givenRaft)
}
