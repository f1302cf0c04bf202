//go:build slow

package handout

import (
	"errors"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/tests/exercises/lab"
	"raftarium/tests/exercises/reference"
	"raftarium/tests/exercises/syllabus"
)

// printedCommand matches a command of a README, without the explanation after it.
var printedCommand = regexp.MustCompile(`(?m)^ *go run \./tests/exercises/(\S+) ((?:check|next|start|run|hunt)(?: \S+)*)`)

// student works in a handout without references, where the plain service runs above each Raft.
type student struct {
	t   *testing.T
	dir string // the handout
	bin string // the programs of the exercises
}

// A student who follows the READMEs, and whose code is the reference solution, meets no failure.
func TestTheReadmesWorkInAHandout(t *testing.T) {
	slow.Test(t, "compiles the exercises of a handout, and hunts in each")
	s := student{t: t, dir: write(t), bin: t.TempDir()}
	s.build("01-election")
	s.fails("01-election", cli.StatusNoProgress, "no leader was elected", "hunt", "--seeds", "2")

	// One build has the solutions of all exercises. The skeletons return for the sake of `start`.
	var names []string
	skeletons := map[string]map[string][]byte{}
	for _, e := range syllabus.All() {
		names = append(names, e.Name)
		if e.HasReference() {
			skeletons[e.Name] = s.replace(e.Name, s.solution(e))
		}
	}
	s.build(names...)
	for name, files := range skeletons {
		s.replace(name, files)
	}
	for _, args := range [][]string{{"start"}, {"start", "--help"}} {
		out, _ := s.run("02-replication", args...)
		expect.Contains(t, "the output of "+strings.Join(args, " "), out, "skeleton")
		if strings.Contains(out, "reference") {
			t.Errorf("%s: want no mention of a reference, because this handout has none, got:\n%s", strings.Join(args, " "), out)
		}
	}
	for _, e := range syllabus.All() {
		s.follow(e)
	}
}

var markdownLink = regexp.MustCompile(`\]\(([^)#]*)[^)]*\)`)

func TestTheReadmesOfAHandoutHaveNoDeadLinks(t *testing.T) {
	slow.Test(t, "writes a handout")
	exercises := filepath.Join(write(t), "tests", "exercises")
	folders := []string{exercises, filepath.Join(exercises, "finale")}
	for _, e := range syllabus.All() {
		folders = append(folders, filepath.Join(exercises, e.Name))
	}

	for _, folder := range folders {
		readme, err := os.ReadFile(filepath.Join(folder, "README.md"))
		if err != nil {
			t.Fatalf("reading a README in the handout: %v", err)
		}
		for _, link := range markdownLink.FindAllStringSubmatch(string(readme), -1) {
			if strings.HasPrefix(link[1], "https://") {
				continue
			}
			if _, err := os.Stat(filepath.Join(folder, link[1])); err != nil {
				t.Errorf("the README in %s has a dead link to %q: %v", filepath.Base(folder), link[1], err)
			}
		}
	}
}

// follow runs the commands in the README of an exercise.
func (s *student) follow(e syllabus.Entry) {
	readme, err := os.ReadFile(filepath.Join(s.folder(e.Name), "README.md"))
	if err != nil {
		s.t.Fatalf("reading the exercise's README: %v", err)
	}
	commands := printedCommand.FindAllStringSubmatch(string(readme), -1)
	if len(commands) < 2 {
		s.t.Errorf("the README of %s has the commands %q, want at least two", e.Name, commands)
	}
	for _, command := range commands {
		name, args := command[1], strings.Fields(command[2])
		if args[0] != "start" && e.HasReference() {
			s.replace(name, s.solution(e))
		}
		switch {
		case e.Kind == syllabus.Bugs && len(args) == 1:
			s.fails(name, 1, "nothing was answered", args...)
		case e.Kind == syllabus.Bugs: // see TestTheHandoutChecksTheFormOfAnswers
		case args[0] == "start" && e.Continues != "":
			s.fails(name, 1, "not started", "next")
			s.passes(name, args...)
			s.fails(name, cli.StatusMisuse, "--force", "start", "--from", "reference") // start has replaced the skeleton
			s.fails(name, cli.StatusFailed, "has no reference solution", "start", "--from", "reference", "--force")
		case args[0] == "start":
			s.fails(name, 1, "needs a Raft", "next")
			s.passes(name, args...)
		case args[0] == "next":
			s.passes(name, "next") // without --watch
		case args[0] == "check": // next has tried the default seeds
			s.passes(name, append(args, "--seeds", "1")...)
		default:
			s.passes(name, args...)
		}
	}
	if e.HasReference() { // the README of the course offers these commands for each exercise
		s.passes(e.Name, "hunt", "--seeds", "2")
		s.passes(e.Name, "check", "--tests", "deterministic", "--seeds", "1")
	}
}

// solution returns the files of a correct solution. A service has the student's own Raft below it.
func (s *student) solution(e syllabus.Entry) map[string][]byte {
	files, err := reference.Files(e.Number(), "main")
	if err != nil {
		s.t.Fatalf("reading our solution to %s: %v", e.Name, err)
	}
	if e.Kind != syllabus.Service {
		return files
	}
	below := s.solution(syllabus.Named("05-snapshots"))
	for name, text := range below {
		// Both halves of the reference have a file and a type for reads.
		files["raft_"+name] = regexp.MustCompile(`\breads\b`).ReplaceAll(text, []byte("nodeReads"))
	}
	return files
}

func (s *student) folder(exercise string) string {
	return filepath.Join(s.dir, "tests", "exercises", exercise)
}

// replace replaces the student's files of an exercise, and returns the former ones.
func (s *student) replace(exercise string, files map[string][]byte) map[string][]byte {
	names, err := lab.StudentFiles(s.folder(exercise))
	former := map[string][]byte{}
	for _, name := range names {
		text, unread := os.ReadFile(name)
		former[filepath.Base(name)] = text
		err = errors.Join(err, unread, os.Remove(name))
	}
	for _, name := range slices.Sorted(maps.Keys(files)) {
		err = errors.Join(err, os.WriteFile(filepath.Join(s.folder(exercise), name), files[name], 0o666))
	}
	if err != nil {
		s.t.Fatalf("replacing the student's files: %v", err)
	}
	return former
}

// build builds the programs of exercises from their present files.
func (s *student) build(exercises ...string) {
	args := []string{"build", "-ldflags=-s -w", "-o", s.bin}
	for _, name := range exercises {
		args = append(args, "./tests/exercises/"+name)
	}
	if out, err := goTool(s.t, s.dir, args...); err != nil {
		s.t.Fatalf("building %q in the handout: %v\n%s", exercises, err, out)
	}
}

// run runs the program of an exercise, and returns its output and its exit status.
func (s *student) run(exercise string, args ...string) (string, int) {
	cmd := exec.CommandContext(s.t.Context(), filepath.Join(s.bin, exercise), args...)
	cmd.Dir = s.dir
	cmd.Env = append(os.Environ(), "TMPDIR="+s.t.TempDir())
	out, err := cmd.CombinedOutput()
	if cmd.ProcessState == nil {
		s.t.Fatalf("starting the exercise's program: %v", err)
	}
	return string(out), cmd.ProcessState.ExitCode()
}

func (s *student) passes(exercise string, args ...string) {
	s.t.Helper()
	if out, status := s.run(exercise, args...); status != 0 {
		s.t.Errorf("`%s %s` exits with status %d, want 0:\n%s", exercise, strings.Join(args, " "), status, out)
	}
}

func (s *student) fails(exercise string, want int, says string, args ...string) {
	s.t.Helper()
	out, status := s.run(exercise, args...)
	command := "`" + exercise + " " + strings.Join(args, " ") + "`"
	if status != want {
		s.t.Errorf("%s exits with status %d, want %d:\n%s", command, status, want, out)
	}
	expect.Contains(s.t, "the output of "+command, out, says)
}
