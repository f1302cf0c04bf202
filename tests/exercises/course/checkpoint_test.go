package course

import (
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/fstest"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/usercache"
	"raftarium/tests/exercises/internal/ladder"
	"raftarium/tests/exercises/lab"
)

// learner is a student who runs `next` in exercise 2, which has two steps here.
type learner struct {
	t *testing.T
	stepper
}

func newLearner(t *testing.T) *learner {
	usercache.Replace(t)
	classroom(t, map[string]string{"01-election/node.go": ownRaft}, "01-election", "02-replication")
	steps := ladder.Of(twoSteps())
	return &learner{t, stepper{ladder: steps, exercise: steps.Exercise(), dir: lab.Folder("02-replication")}}
}

// describeRegression puts r into words, or returns "none" for nil.
func describeRegression(r *regression) string {
	if r == nil {
		return "none"
	}
	return fmt.Sprintf("changes since step %d: %v", r.finished, r.changes)
}

// next checks the regression that `next` finds for a text of node.go that finishes some steps.
func (l *learner) next(text string, done int, want string) {
	l.t.Helper()
	v := new(verdict)
	if done < len(l.ladder.Steps) {
		v.failure = &lab.Result{Name: l.ladder.TestsOf(done + 1)[0]}
	}
	l.compareWithCheckpoint(version{"node.go": text}, v)
	if got := describeRegression(v.regression); got != want {
		l.t.Errorf("node.go (%d lines, starting %.40q) finishes %d steps: got the regression %q, want %q", strings.Count(text, "\n"), text, done, got, want)
	}
}

func TestARegressionNamesTheChangesSinceTheBestVersion(t *testing.T) {
	l := newLearner(t)
	l.next(lines("a"), 0, "none")
	l.next(lines("a b"), 1, "none")
	l.next(lines("a b c"), 1, "none")
	l.next(lines("a b c x"), 0, "changes since step 1: [node.go:4]")
	l.next(lines("y a b c x"), 0, "changes since step 1: [node.go:1 node.go:5]")
	l.next(lines("a b c d"), 2, "none")
	l.next(lines("a b c z"), 1, "changes since step 2: [node.go:4]")
}

func TestAFailureWithoutChangedLinesIsNotARegression(t *testing.T) {
	l := newLearner(t)
	l.next(lines("a b"), 2, "none")
	l.next(lines("a _ b"), 1, "none")
	l.next(lines("a b c"), 1, "none") // these lines never finished step 2 for certain
}

func TestASingleStepReadsTheCheckpointButDoesNotChangeIt(t *testing.T) {
	l := newLearner(t)
	l.next(lines("a"), 1, "none")
	l.onlyStep = 2
	l.next(lines("a b"), 2, "none")
	l.next(lines("a c"), 1, "none")
	l.onlyStep = 1
	l.next(lines("a c"), 0, "changes since step 1: [node.go:2]")
}

func TestNextWorksAfterLosingItsCheckpoint(t *testing.T) {
	replaceWith := func(text string) func(*learner) error {
		return func(l *learner) error { return os.WriteFile(checkpointFile(l.dir), []byte(text), 0o600) }
	}
	for name, lose := range map[string]func(*learner) error{
		"missing":                 func(l *learner) error { return os.Remove(checkpointFile(l.dir)) },
		"truncated":               replaceWith(`{"done":2,"fil`),
		"without files":           replaceWith(`{"done":2}`),
		"too many steps":          replaceWith(`{"done":3,"files":{"node.go":"a"}}`),
		"after the start command": func(l *learner) error { return start(l.exercise, startOptions{}, io.Discard) },
		"back to the skeleton": func(l *learner) error {
			l.next(readVersion(l.dir)["node.go"], 0, "none")
			return nil
		},
		"another course": func(l *learner) error {
			l.dir = filepath.Join(l.t.TempDir(), l.exercise.Name)
			return nil
		},
	} {
		t.Run(name, func(t *testing.T) {
			l := newLearner(t)
			l.next(lines("a"), 2, "none")
			if err := lose(l); err != nil {
				t.Fatalf("discarding the checkpoint: %v", err)
			}
			l.next(lines("b"), 1, "none")
			l.next(lines("c"), 0, "changes since step 1: [node.go:1]")
		})
	}
}

func TestAnExerciseIsTheSkeletonUntilOneOfItsFilesIsWritten(t *testing.T) {
	for exercise, file := range map[string]string{"01-election": "node.go", "02-replication": "node.go", "06-service": "client.go"} {
		files := readVersion(filepath.Join("..", exercise))
		files["other.go"] = ownRaft
		if !files.isSkeleton(exercise) {
			t.Errorf("isSkeleton is false for the given files of %s plus a new other.go, want true", exercise)
		}
		files[file] = "package main\n"
		if files.isSkeleton(exercise) {
			t.Errorf("isSkeleton is true for %s after an edit of %s, want false", exercise, file)
		}
	}
}

func TestABrokenEarlierExerciseNamesTheChangesSinceTheStepBegan(t *testing.T) {
	l := newLearner(t)
	if err := start(l.exercise, startOptions{}, io.Discard); err != nil {
		t.Fatalf("starting exercise 2: %v", err)
	}
	for _, c := range []struct {
		added, failed string
		cause         *lab.Result
		want          string
	}{
		{"a", "direct", nil, "changes since step 0: [node.go:4]"},
		{"a b", "early", &lab.Result{Name: "ex1-votes"}, "changes since step 0: [node.go:4-5]"},
		{"a b c", "early", &lab.Result{Name: "ex1-votes"}, "changes since step 0: [node.go:4-6]"},
		{"a b c", "late", nil, "none"},
		{"a b c d", "late", nil, "none"},
		{"a b c d e", "late", &lab.Result{Name: "ex1-votes"}, "changes since step 1: [node.go:7-8]"},
	} {
		v := &verdict{failure: &lab.Result{Name: c.failed}, cause: c.cause}
		l.compareWithCheckpoint(version{"node.go": ownRaft + lines(c.added)}, v)
		what := fmt.Sprintf("with the added lines %q and the failing test %q", c.added, c.failed)
		expect.Equal(t, what+": new work", describeRegression(v.newWork), c.want)
		expect.Equal(t, what+": regression", describeRegression(v.regression), "none")
	}
}

func TestStartingOverIsNotARegression(t *testing.T) {
	numbered := func(count int) string {
		var text strings.Builder
		for i := range count {
			fmt.Fprintln(&text, "line", i)
		}
		return text.String()
	}
	l := newLearner(t)
	l.next(numbered(400), 2, "none")
	l.next(numbered(385), 1, "changes since step 2: [node.go:385 (lines removed below it)]")
	l.next(numbered(300), 1, "none")
	l.next(numbered(300)+lines("a"), 0, "changes since step 1: [node.go:301]")
}

func TestAHelpersFileDoesNotHideAFileOfTheSameName(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "01-election")
	want := version{
		"node.go":      "package main\nimport _ \"raftarium/tests/exercises/01-election/util\"\n",
		"util/node.go": "package util\n",
	}
	files := fstest.MapFS{}
	for name, text := range want {
		files[name] = &fstest.MapFile{Data: []byte(text)}
	}
	if err := os.CopyFS(dir, files); err != nil {
		t.Fatalf("writing the student's files: %v", err)
	}

	expect.DeepEqual(t, "the version", readVersion(dir), want)
}
