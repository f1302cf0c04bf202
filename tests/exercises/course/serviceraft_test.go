package course

import (
	"io"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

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
		t.Fatal(err)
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
		t.Fatal(err)
	}
	if got, want := slices.Sorted(maps.Keys(files)), []string{"client.go", "node.go", "raft.go", "server.go"}; !slices.Equal(got, want) {
		t.Errorf("got the files %v, want %v", got, want)
	}
	if !strings.HasPrefix(files["server.go"], ownServer) || isGivenRaft([]byte(files["raft.go"])) {
		t.Errorf("got %q, want the student's server.go and raft.go", files)
	}
}

func TestStartReplacesAnEarlierCopyOfTheRaftOnlyWithForce(t *testing.T) {
	const edited = ownRaft + "\n// edited below the service\n"
	classroom(t, map[string]string{raftFolder + "/node.go": ownRaft, serviceFolder + "/node.go": edited}, raftFolder, serviceFolder)

	files, err := startService(t, startOptions{})
	if err == nil || !strings.Contains(err.Error(), "--force") || files["node.go"] != edited {
		t.Errorf("got the error %v and %q, want a hint of --force and the edited file", err, files["node.go"])
	}
	files, err = startService(t, startOptions{force: true})
	if err != nil || files["node.go"] != ownRaft || files["raft.go"] != "" {
		t.Errorf("got the error %v and %q, want the new node.go and no raft.go", err, files)
	}
}

func TestStartListsClashesAndChangesNothing(t *testing.T) {
	for _, force := range []bool{false, true} {
		t.Run("", func(t *testing.T) {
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
			if files["node.go"] != "" || files["raft.go"] != givenRaft || !strings.Contains(files["client.go"], "func Client()") {
				t.Errorf("the files have changed: %q", files)
			}
		})
	}
}

func TestStartStillTakesAWholeServiceFromAnotherFolder(t *testing.T) {
	classroom(t, map[string]string{"server.go": ownServer}, serviceFolder)
	files, err := startService(t, startOptions{from: "."})
	if err != nil || files["server.go"] != ownServer || files["raft.go"] != givenRaft {
		t.Errorf("got the error %v and %q, want the other server above the given Raft", err, files)
	}
}
