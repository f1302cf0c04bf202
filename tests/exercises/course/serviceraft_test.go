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
			t.Fatal(err)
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
		t.Errorf("got the files %v, want %v", got, want)
	}
	if !strings.HasPrefix(files["server.go"], ownServer) {
		t.Errorf("server.go is %q, want %q at its start", files["server.go"], ownServer)
	}
	expect.Equal(t, "raft.go is still the given Raft", isGivenRaft([]byte(files["raft.go"])), false)
}

func TestStartReplacesAnEarlierCopyOfTheRaftOnlyWithForce(t *testing.T) {
	const edited = ownRaft + "\n// edited below the service\n"
	classroom(t, map[string]string{raftFolder + "/node.go": ownRaft, serviceFolder + "/node.go": edited}, raftFolder, serviceFolder)

	files, err := startService(t, startOptions{})
	expect.Contains(t, "the error without --force", fmt.Sprint(err), "--force")
	expect.Equal(t, "node.go without --force", files["node.go"], edited)
	files, err = startService(t, startOptions{force: true})
	expect.Equal(t, "the error with --force", err, nil)
	expect.Equal(t, "node.go with --force", files["node.go"], ownRaft)
	expect.Equal(t, "raft.go with --force", files["raft.go"], "")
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
			for _, want := range []string{"the file client.go\n", "the name request, at node.go:5 and server.go:5\n"} {
				if err == nil || !strings.Contains(err.Error(), want) {
					t.Errorf("got the error %v, want it to list %q", err, want)
				}
			}
			expect.Equal(t, "node.go after the refused start", files["node.go"], "")
			expect.Equal(t, "raft.go after the refused start", files["raft.go"], givenRaft)
			expect.Contains(t, "client.go after the refused start", files["client.go"], "func Client()")
		})
	}
}

func TestStartStillTakesAWholeServiceFromAnotherFolder(t *testing.T) {
	classroom(t, map[string]string{"server.go": ownServer}, serviceFolder)
	files, err := startService(t, startOptions{from: "."})
	expect.Equal(t, "the error of start", err, nil)
	expect.Equal(t, "server.go after start", files["server.go"], ownServer)
	expect.Equal(t, "raft.go after start", files["raft.go"], givenRaft)
}
