package grade

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"raftarium/cmd/raftarium/internal/mitlab/build"
	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/internal/testutil/testdir"
	"raftarium/tests/exercises/lab"
)

func TestTheServiceOfALabIsGraded(t *testing.T) {
	slow.Test(t, "builds a lab")
	dir := labWithBug(t, "unsaved-sessions")
	all, err := Run(t.Context(), Options{
		Dirs: []string{dir}, Seeds: []uint64{1}, Limits: lab.DefaultLimits, Scenarios: t.TempDir(),
	})
	if err != nil {
		t.Fatalf("grading the small lab: %v", err)
	}
	retry, restore := all[0].Tests[9], all[0].Tests[14]
	expect.Equal(t, "points for the Raft", all[0].Exercises[0].Points, 80)
	expect.Equal(t, "the exercise of "+retry.Name, retry.Exercise, serviceExercise)
	expect.Equal(t, retry.Name+" passed ("+retry.Reason+")", retry.Passed, true)
	expect.Equal(t, restore.Name+" passed despite the bug unsaved-sessions", restore.Passed, false)
	expect.Contains(t, "why "+restore.Name+" failed", restore.Reason, "took effect twice", "(cause: two entries")
}

// copyLab returns a copy of the small lab, with its service or with a skeleton of it.
func copyLab(t *testing.T, name string, service bool) string {
	t.Helper()
	dir := filepath.Join(testdir.For(t, "graded-lab"), name)
	err := os.CopyFS(dir, os.DirFS("../mitlab/testdata/small"))
	if err == nil && !service {
		skeleton := "package kvraft\nfunc MakeClerk(ends []any) any { return nil }\n"
		err = os.WriteFile(filepath.Join(dir, "kvraft", "client.go"), []byte(skeleton), 0o666)
	}
	if err != nil {
		t.Fatalf("copying the small lab: %v", err)
	}
	return dir
}

// labWithBug returns a copy of the small lab, with its service and one of its bugs.
func labWithBug(t *testing.T, bug string) string {
	t.Helper()
	return plantBug(t, copyLab(t, "small", true), strconv.Quote(bug))
}

// plantBug replaces the environment variable that selects a bug in a copy of the small lab, because grading hides it.
// name is a Go expression. plantBug returns dir.
func plantBug(t *testing.T, dir, name string) string {
	t.Helper()
	for _, file := range []string{"raft/raft.go", "kvraft/client.go"} {
		file = filepath.Join(dir, file)
		text, err := os.ReadFile(file)
		if err != nil {
			t.Fatalf("reading the copy of the lab: %v", err)
		}
		const variable = `os.Getenv("BUG")`
		write(t, file, bytes.Replace(text, []byte(variable), []byte(variable+" + "+name), 1))
	}
	return dir
}

func TestTreesOfTheMITLabsAreGraded(t *testing.T) {
	slow.Test(t, "builds a lab with its own runtime")
	dir := labWithBug(t, "unsaved-vote")
	broken := t.TempDir()
	if err := os.MkdirAll(filepath.Join(broken, "src", "labrpc"), 0o777); err != nil {
		t.Fatalf("creating an empty lab: %v", err)
	}
	all, err := Run(t.Context(), Options{
		Dirs: []string{dir, broken}, Exercises: []string{labExercise},
		Seeds: []uint64{1}, Limits: lab.DefaultLimits, Scenarios: t.TempDir(),
	})
	if err != nil {
		t.Fatalf("grading the small lab and an empty one: %v", err)
	}
	election, persistence := all[0].Tests[0], all[0].Tests[5]
	expect.Equal(t, "election passed ("+election.Reason+")", election.Passed, true)
	expect.Equal(t, "points for persistence with the bug unsaved-vote", persistence.Points, 0)
	expect.Contains(t, "why persistence failed", persistence.Reason, "with an empty votedFor")
	expect.Contains(t, "the replay command", persistence.Replay, ".rec.txt")
	var text, page strings.Builder
	WriteText(&text, all)
	expect.Equal(t, "writeClassReport's error", writeClassReport(&page, review{all: all}), nil)
	expect.Contains(t, "the text report", text.String(), "warning: forgotten vote")
	expect.Contains(t, "the HTML report", page.String(), "Warning: forgotten vote")
	expect.Equal(t, "the empty lab's points", all[1].Points, 0)
	expect.Equal(t, "the empty lab's possible points", all[1].Of, 80)
	expect.Contains(t, "why the empty lab failed", all[1].Exercises[0].Reason, "function Make")
}

func TestALabIsGradedOnItsOwnExercises(t *testing.T) {
	raftOnly, withService := copyLab(t, "raft-only", false), copyLab(t, "with-service", true)
	for _, c := range []struct{ dir, requested, want string }{
		{raftOnly, "", "lab"},
		{withService, "", "lab lab-service"},
		{raftOnly, "lab-service lab", "lab lab-service"},
		{withService, "lab", "lab"},
	} {
		if got := strings.Join(labExercises(c.dir, strings.Fields(c.requested)), " "); got != c.want {
			t.Errorf("%s with --exercise %q is graded on %q, want %q", filepath.Base(c.dir), c.requested, got, c.want)
		}
	}
}

func TestPointsDoNotDependOnOtherSubmissions(t *testing.T) {
	slow.Test(t, "builds labs")
	dirs := []string{copyLab(t, "alice", false), copyLab(t, "bob", true)}
	seeds := filepath.Join(t.TempDir(), "seeds.txt")
	if err := os.WriteFile(seeds, []byte("1\n"), 0o666); err != nil {
		t.Fatalf("writing the seeds: %v", err)
	}
	grade := func(dirs ...string) (all []Submission, notes string) {
		var out, diag bytes.Buffer
		cmd := Command()
		cmd.SetArgs(append([]string{"--json", "--seeds-from", seeds, "--scenarios", t.TempDir()}, dirs...))
		cmd.SetOut(&out)
		cmd.SetErr(&diag)
		if err := errors.Join(cmd.ExecuteContext(t.Context()), json.Unmarshal(out.Bytes(), &all)); err != nil {
			t.Fatalf("grading %q: %v\n%s%s", dirs, err, &out, &diag)
		}
		return all, diag.String()
	}
	alone, notes := grade(dirs[0])
	expect.Equal(t, "Alice's points alone", alone[0].Points, 80)
	expect.Equal(t, "Alice's possible points alone", alone[0].Of, 80)
	expect.Equal(t, "the notes for Alice alone", notes, "")
	class, notes := grade(dirs...)
	expect.DeepEqual(t, "Alice's result beside Bob", class[0], alone[0])
	expect.Equal(t, "Bob's possible points", class[1].Of, 160)
	expect.Contains(t, "the notes for both", oneLine(notes), `"alice" on lab and "bob" on lab,lab-service`)
}

func TestDifferentExercisesAreReported(t *testing.T) {
	for _, c := range []struct {
		class []string // the exercises of each submission
		want  string
	}{
		{[]string{"lab", "lab"}, ""},
		{[]string{"lab", "lab lab-service", "lab"}, "add --exercise lab or --exercise lab,lab-service"},
		{[]string{"lab", "01-election"}, "Select them with --exercise"},
		{[]string{"lab", ""}, " on none"},
	} {
		all := make([]Submission, len(c.class))
		for i, names := range c.class {
			for name := range strings.FieldsSeq(names) {
				all[i].Exercises = append(all[i].Exercises, Exercise{Name: name})
			}
		}
		var page strings.Builder
		if err := writeClassReport(&page, review{all: all}); err != nil {
			t.Fatalf("writing the page for %q: %v", c.class, err)
		}
		expect.Contains(t, fmt.Sprintf("the page for %q", c.class), page.String(), c.want)
		expect.Equal(t, fmt.Sprintf("the page for %q warns of different exercises", c.class), strings.Contains(page.String(), "different exercises"), c.want != "")
	}
}

// Package grade ignores this error, so only this test notices a package that Go no longer has.
func TestTheStandardPackagesOfALabCompile(t *testing.T) {
	slow.Test(t, "compiles a part of the standard library")
	tree, err := build.Find("../mitlab/testdata/small")
	if err == nil {
		err = tree.FillCache(t.Context(), t.TempDir())
	}
	if err != nil {
		t.Errorf("compiling the standard packages that labs use: %v", err)
	}
}

func TestASubmissionInsideTheTeachersLabIsNotGradedOnTheTeachersRaft(t *testing.T) {
	teacher := filepath.Join(t.TempDir(), "src")
	ann := filepath.Join(teacher, "download", "ann")
	for _, dir := range []string{teacher, filepath.Join(ann, "src")} {
		if err := os.CopyFS(dir, os.DirFS("../mitlab/testdata/small")); err != nil {
			t.Fatalf("copying the small lab: %v", err)
		}
	}
	tree, err := build.Find(open(t, ann).lab)
	if err != nil {
		t.Fatalf("finding the lab in Ann's submission: %v", err)
	}
	expect.Equal(t, "the owner of the graded lab "+tree.Root, filepath.Base(filepath.Dir(tree.Root)), "ann")

	for _, upload := range []string{"report.pdf", "raft/raft.go", "exercises/" + election + "/node.go"} {
		dir := filepath.Join(teacher, "download", filepath.Base(upload)+"-only")
		write(t, filepath.Join(dir, upload), nil)
		if found := open(t, dir); found.lab != "" {
			t.Errorf("with only %s: got the lab %q, want none", upload, found.lab)
		}
	}
}

func TestALabThatOnlyOurReplacementsBreakGetsNoGrade(t *testing.T) {
	slow.Test(t, "compiles a lab")
	dir := copyLab(t, "ann", true)
	write(t, filepath.Join(dir, "labrpc", "labrpc.go"), []byte(`package labrpc
type ClientEnd struct{}
func (*ClientEnd) Call(string, interface{}, interface{}) bool { return false }
func Trace() {}`))
	write(t, filepath.Join(dir, "raft", "trace.go"), []byte("package raft\nimport \"course/labrpc\"\nfunc init() { labrpc.Trace() }\n"))

	all, _ := gradeWithNotes(t, Options{Dirs: []string{dir}, Exercises: []string{labExercise}, Limits: lab.DefaultLimits})
	if s := all[0]; s.NotGraded != s.Of {
		t.Errorf("a lab that calls its own labrpc.Trace: got %s because %s, want no grade", s.Score(), s.Exercises[0].Reason)
	}
}

func TestLooseFilesInsideTheTeachersLabEarnNoPointsFromTheTeachersRaft(t *testing.T) {
	teacher := filepath.Join(t.TempDir(), "src")
	if err := os.CopyFS(teacher, os.DirFS("../mitlab/testdata/small")); err != nil {
		t.Fatalf("copying the teacher's lab: %v", err)
	}
	ann := filepath.Join(teacher, "download", "ann")
	write(t, filepath.Join(ann, "util.go"), []byte("package raft\n"))

	all, _ := gradeWithNotes(t, Options{Dirs: []string{ann}, Exercises: []string{labExercise}, Limits: lab.DefaultLimits})
	expect.Equal(t, "points with only util.go handed in", all[0].Points, 0)
	expect.Equal(t, "ungraded points with only util.go handed in", all[0].NotGraded, all[0].Of)
}

func TestAnExtraRunCostsThePointsOfItsTest(t *testing.T) {
	slow.Test(t, "builds a lab")
	dir := labWithBug(t, "equal-at-apply")
	all, err := Run(t.Context(), Options{
		Dirs: []string{dir}, Exercises: []string{serviceExercise},
		Seeds: []uint64{1}, Limits: lab.DefaultLimits, Scenarios: t.TempDir(),
	})
	if err != nil {
		t.Fatalf("grading the small lab: %v", err)
	}
	lostReply := all[0].Tests[2]
	expect.Equal(t, "the points", all[0].Points, 70)
	expect.Equal(t, "the possible points", all[0].Of, 80)
	expect.Contains(t, "why "+lostReply.Name+" failed", lostReply.Reason, "took effect twice", "extra run old-try")
}
