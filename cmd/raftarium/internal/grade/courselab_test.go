package grade

import (
	"bytes"
	"encoding/json"
	"errors"
	"os"
	"path/filepath"
	"reflect"
	"strings"
	"testing"

	"raftarium/cmd/raftarium/internal/mitlab/build"
	"raftarium/internal/testutil/slow"
	"raftarium/internal/testutil/testdir"
	"raftarium/tests/exercises/lab"
)

func TestTheServiceOfALabIsGraded(t *testing.T) {
	slow.Test(t, "builds a lab")
	t.Setenv("BUG", "unsaved-sessions")
	all, err := Run(t.Context(), Options{
		Dirs: []string{"../mitlab/testdata/small"}, Seeds: []uint64{1}, Limits: lab.DefaultLimits, Scenarios: t.TempDir(),
	})
	if err != nil {
		t.Fatal(err)
	}
	retry, restore := all[0].Tests[9], all[0].Tests[14]
	if all[0].Exercises[0].Points != 80 || retry.Exercise != serviceExercise || !retry.Passed || restore.Passed || !strings.Contains(restore.Reason, "took effect twice") ||
		!strings.Contains(restore.Reason, "(cause: two entries") {
		t.Errorf("%+v\n%+v\n%+v", all[0].Exercises, retry, restore)
	}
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
		t.Fatal(err)
	}
	return dir
}

func TestTreesOfTheMITLabsAreGraded(t *testing.T) {
	slow.Test(t, "builds a lab with its own runtime")
	t.Setenv("BUG", "unsaved-vote")
	broken := t.TempDir()
	if err := os.MkdirAll(filepath.Join(broken, "src", "labrpc"), 0o777); err != nil {
		t.Fatal(err)
	}
	all, err := Run(t.Context(), Options{
		Dirs: []string{"../mitlab/testdata/small", broken}, Exercises: []string{labExercise},
		Seeds: []uint64{1}, Limits: lab.DefaultLimits, Scenarios: t.TempDir(),
	})
	if err != nil {
		t.Fatal(err)
	}
	election, persistence := all[0].Tests[0], all[0].Tests[5]
	if !election.Passed || persistence.Points != 0 || !strings.Contains(persistence.Reason, "with an empty votedFor") || !strings.Contains(persistence.Replay, ".rec.txt") {
		t.Errorf("%+v\n%+v", election, persistence)
	}
	var text, page strings.Builder
	WriteText(&text, all)
	if err := WriteHTML(&page, all); err != nil || !strings.Contains(text.String(), "warning: forgotten vote") || !strings.Contains(page.String(), "Warning: forgotten vote") {
		t.Errorf("a report lacks the warning (%v):\n%s", err, &text)
	}
	if s := all[1]; s.Points != 0 || s.Of != 80 || !strings.Contains(s.Exercises[0].Reason, "function Make") {
		t.Errorf("%+v", s.Exercises)
	}
}

func TestALabIsGradedOnItsOwnExercises(t *testing.T) {
	raftOnly, withService := copyLab(t, "alice", false), copyLab(t, "bob", true)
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
		t.Fatal(err)
	}
	grade := func(dirs ...string) (all []Submission, notes string) {
		var out, diag bytes.Buffer
		cmd := Command()
		cmd.SetArgs(append([]string{"--json", "--seeds-from", seeds, "--scenarios", t.TempDir()}, dirs...))
		cmd.SetOut(&out)
		cmd.SetErr(&diag)
		if err := errors.Join(cmd.ExecuteContext(t.Context()), json.Unmarshal(out.Bytes(), &all)); err != nil {
			t.Fatalf("%v\n%s%s", err, &out, &diag)
		}
		return all, diag.String()
	}
	alone, notes := grade(dirs[0])
	if alone[0].Points != 80 || alone[0].Of != 80 || notes != "" {
		t.Errorf("alone: %+v\n%s", alone[0].Exercises, notes)
	}
	class, notes := grade(dirs...)
	if !reflect.DeepEqual(class[0], alone[0]) || class[1].Of != 160 {
		t.Errorf("together: %+v and %+v", class[0].Exercises, class[1].Exercises)
	}
	if !strings.Contains(oneLine(notes), `"alice" on lab and "bob" on lab,lab-service`) {
		t.Errorf("the notes are %q", notes)
	}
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
		if err := WriteHTML(&page, all); err != nil {
			t.Fatal(err)
		}
		if got := page.String(); !strings.Contains(got, c.want) || strings.Contains(got, "different exercises") != (c.want != "") {
			t.Errorf("%q: want the note %q in:\n%s", c.class, c.want, got)
		}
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
		t.Error(err)
	}
}

func TestASubmissionInsideTheTeachersLabIsNotGradedOnTheTeachersRaft(t *testing.T) {
	teacher := filepath.Join(t.TempDir(), "src")
	ann := filepath.Join(teacher, "download", "ann")
	for _, dir := range []string{teacher, filepath.Join(ann, "src")} {
		if err := os.CopyFS(dir, os.DirFS("../mitlab/testdata/small")); err != nil {
			t.Fatal(err)
		}
	}
	tree, err := build.Find(open(t, ann).lab)
	if err != nil || filepath.Base(filepath.Dir(tree.Root)) != "ann" {
		t.Errorf("got the lab %+v (%v), want Ann's", tree, err)
	}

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

	all, _ := noted(t, Options{Dirs: []string{dir}, Exercises: []string{labExercise}, Limits: lab.DefaultLimits})
	if s := all[0]; s.NotGraded != s.Of {
		t.Errorf("got %s because %s, want no grade", s.Score(), s.Exercises[0].Reason)
	}
}

func TestLooseFilesInsideTheTeachersLabEarnNoPointsFromTheTeachersRaft(t *testing.T) {
	teacher := filepath.Join(t.TempDir(), "src")
	if err := os.CopyFS(teacher, os.DirFS("../mitlab/testdata/small")); err != nil {
		t.Fatal(err)
	}
	ann := filepath.Join(teacher, "download", "ann")
	write(t, filepath.Join(ann, "util.go"), []byte("package raft\n"))

	all, _ := noted(t, Options{Dirs: []string{ann}, Exercises: []string{labExercise}, Limits: lab.DefaultLimits})
	if s := all[0]; s.Points != 0 || s.NotGraded != s.Of {
		t.Errorf("got %s, want no grade", s.Score())
	}
}
