package course

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/tests/exercises/internal/ladder"
	"raftarium/tests/exercises/lab"
)

const ownService = "package main\n\nfunc Server() {}\n\nfunc Client() {}\n"

// raftOf returns a student's Raft that names its exercise.
func raftOf(exercise string) string { return "package main\n\nfunc Node() {} // of " + exercise + "\n" }

// finaleRoom changes to a course with a student's files, and returns a joiner for it. Only the exercises
// in complete get all points, and exercise 8 does not compile.
func finaleRoom(t *testing.T, files map[string]string, complete ...string) *joiner {
	classroom(t, files, append([]string{"02-replication"}, finaleRafts...)...)
	if err := os.Mkdir(finaleFolder, 0o777); err != nil {
		t.Fatalf("creating the finale's folder: %v", err)
	}
	if _, ok := files[finaleService+"/node.go"]; ok {
		if err := os.Remove(filepath.Join(finaleService, raftFile)); err != nil {
			t.Fatalf("removing the given Raft from the service: %v", err)
		}
	}
	grade := func(_ context.Context, dir string) (points, of int, err error) {
		switch name := filepath.Base(dir); {
		case slices.Contains(complete, name):
			return 2, 2, nil
		case name == "08-reads":
			return 0, 0, errors.New("it does not compile")
		}
		return 1, 2, nil
	}
	return &joiner{dir: finaleFolder, out: io.Discard, grade: grade}
}

func wantInFile(t *testing.T, name, want string) {
	t.Helper()
	if text, err := os.ReadFile(name); !strings.Contains(string(text), want) {
		t.Errorf("%s has %q (error %v), want it to contain %q", name, text, err, want)
	}
}

func TestTheFinaleTakesTheLatestRaftWithAllPoints(t *testing.T) {
	for i, latest := range finaleRafts {
		t.Run(latest, func(t *testing.T) {
			files := map[string]string{finaleService + "/server.go": ownService}
			for _, name := range finaleRafts {
				files[name+"/node.go"] = raftOf(name)
			}
			if err := finaleRoom(t, files, finaleRafts[i:]...).join(t.Context(), startOptions{}); err != nil {
				t.Fatalf("starting the finale: %v", err)
			}

			wantInFile(t, "finale/node/node.go", "package node\n\nfunc Node() {} // of "+latest)
			wantInFile(t, "finale/service/server.go", "package service\n")
			wantInFile(t, "finale/machines.go", `/tests/exercises/finale/node"`)
			if copied, _ := filepath.Glob("finale/*/*.go"); len(copied) != 2 {
				t.Errorf("start copied %q, want only node/node.go and service/server.go", copied)
			}
		})
	}
}

func TestTheFinaleRefusesUnfinishedWork(t *testing.T) {
	for _, c := range []struct {
		name, want string
		files      map[string]string
	}{
		{"unwritten service", "is still the skeleton", map[string]string{"05-snapshots/node.go": raftOf("5")}},
		{"no finished Raft", "none of your Rafts", map[string]string{finaleService + "/server.go": ownService, finaleService + "/node.go": raftOf("7")}},
	} {
		t.Run(c.name, func(t *testing.T) {
			err := finaleRoom(t, c.files, "05-snapshots").join(t.Context(), startOptions{})
			expect.Contains(t, "the error of start", fmt.Sprint(err), c.want, "--from reference")
			if written, _ := os.ReadDir(finaleFolder); len(written) > 0 {
				t.Errorf("the refused start wrote %v, want nothing", written)
			}
		})
	}
}

func TestTheFinaleKeepsTheGivenRaftBelowAStudentsService(t *testing.T) {
	files := map[string]string{finaleService + "/server.go": ownService, "09-membership/node.go": raftOf("9")}
	j := finaleRoom(t, files, finaleService)
	var out strings.Builder
	j.out = &out
	if err := j.join(t.Context(), startOptions{}); err != nil {
		t.Fatalf("starting the finale: %v", err)
	}

	wantInFile(t, "finale/node/membership.go", "func (n *node) handleChange(")
	wantInFile(t, "finale/service/server.go", "func Client() {}")
	expect.Contains(t, "the output of start", out.String(), "the Raft from the reference solution")
}

func TestTheFinaleReplacesItsCopiesOnlyWithForce(t *testing.T) {
	j := finaleRoom(t, map[string]string{finaleService + "/server.go": ownService, "02-replication/node.go": raftOf("2")})
	join := func(o startOptions) error {
		fresh := *j
		return fresh.join(t.Context(), o)
	}
	if err := join(startOptions{from: "reference"}); err != nil {
		t.Fatalf("start --from reference: %v", err)
	}
	wantInFile(t, "finale/node/membership.go", "func (n *node) handleChange(")
	wantInFile(t, "finale/service/sessions.go", "package service\n")

	if err := join(startOptions{from: "02-replication"}); err == nil || !strings.Contains(err.Error(), "--force") {
		t.Errorf("a second start gives the error %v, want a request for --force", err)
	}
	if err := join(startOptions{from: "02-replication", force: true}); err != nil {
		t.Fatalf("start --from 02-replication --force: %v", err)
	}
	wantInFile(t, "finale/node/node.go", "// of 2")
	wantInFile(t, "finale/service/server.go", "func Client() {}")
	if copied, _ := filepath.Glob("finale/*/*.go"); len(copied) != 2 {
		t.Errorf("after start --force, the finale has %q, want only the student's node.go and server.go", copied)
	}
}

func TestACopyHasTheFilesThatItsMachinesNeed(t *testing.T) {
	dir := filepath.Join(t.TempDir(), servicePackage)
	files := map[string][]byte{}
	for name, text := range map[string]string{
		"server.go":  "// package main\npackage main // mine\ntype server struct{ node int }\nfunc Server() { _ = server{}.node; debug() }",
		"methods.go": "package main\nfunc (s *server) step() { _ = limit }",
		"limit.go":   "package main\nconst limit = 1",
		"debug.go":   "package main\nvar _ = 1\nfunc debug() {}",
		"init.go":    "package main\nfunc init() {}",
		"node.go":    "package main\nvar _ = 1\ntype node struct{}\nfunc Node() { debug() }",
		"vote.go":    "package main\nfunc (n node) step() {}",
	} {
		files[name] = []byte(text)
	}
	if err := writePackage(dir, files, "Server"); err != nil {
		t.Fatalf("copying the files that Server needs: %v", err)
	}

	for name := range files {
		_, err := os.Stat(filepath.Join(dir, name))
		if want := name != "node.go" && name != "vote.go"; (err == nil) != want {
			t.Errorf("%s was copied: got %t, want %t (Server needs all files but node.go and vote.go)", name, err == nil, want)
		}
	}
	wantInFile(t, filepath.Join(dir, "server.go"), "// package main\npackage service // mine\ntype")
}

func TestNextPointsToTheFinaleAfterTheServiceAndTheLastRaft(t *testing.T) {
	for name, want := range map[string]bool{"06-service": false, "07-exactly-once": true, "08-reads": false, "09-membership": true} {
		t.Run(name, func(t *testing.T) {
			var out strings.Builder
			e := lab.Listed(name, lab.Exercise{})
			steps := ladder.Of(&e)
			s := stepper{ladder: steps, exercise: steps.Exercise(), out: &out, diag: &out}
			s.print(new(verdict))
			if got := strings.HasSuffix(out.String(), "go run ./tests/exercises/finale start\n"); got != want {
				t.Errorf("the output of next ends with the finale's start command: got %t, want %t:\n%s", got, want, &out)
			}
		})
	}
}
