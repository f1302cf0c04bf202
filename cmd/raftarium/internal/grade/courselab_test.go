package grade

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"raftarium/tests/exercises/lab"
	"raftarium/tests/slow"
)

func TestTheServiceOfALabIsGraded(t *testing.T) {
	slow.Test(t, "builds a lab")
	t.Setenv("BUG", "unsaved-sessions")
	all, err := Run(t.Context(), Options{
		Dirs: []string{"../../../../tests/labs/testdata/small"}, Seeds: []uint64{1}, Limits: lab.DefaultLimits, Scenarios: t.TempDir(),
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

func TestALabWithoutAServiceKeepsItsTotal(t *testing.T) {
	dir := t.TempDir()
	if err := os.CopyFS(dir, os.DirFS("../../../../tests/labs/testdata/small")); err != nil || !hasService(dir) {
		t.Fatalf("the service is not found (%v)", err)
	}
	skeleton := "package kvraft\nfunc MakeClerk(ends []any) any { return nil }\n"
	if err := os.WriteFile(filepath.Join(dir, "kvraft", "client.go"), []byte(skeleton), 0o666); err != nil || len(labExercises(Options{Dirs: []string{dir}})) != 1 {
		t.Errorf("a skeleton counts as a service (%v)", err)
	}
}

func TestTreesOfTheMITLabsAreGraded(t *testing.T) {
	slow.Test(t, "builds a lab with its own runtime")
	t.Setenv("BUG", "unsaved-vote")
	broken := t.TempDir()
	if err := os.MkdirAll(filepath.Join(broken, "src", "labrpc"), 0o777); err != nil {
		t.Fatal(err)
	}
	all, err := Run(t.Context(), Options{
		Dirs: []string{"../../../../tests/labs/testdata/small", broken}, Exercises: []string{labExercise},
		Seeds: []uint64{1}, Limits: lab.DefaultLimits, Scenarios: t.TempDir(),
	})
	if err != nil {
		t.Fatal(err)
	}
	election, persistence := all[0].Tests[0], all[0].Tests[5]
	if !election.Passed || persistence.Points != 0 || !strings.Contains(persistence.Reason, "without a vote") || !strings.Contains(persistence.Replay, ".rec.txt") {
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
