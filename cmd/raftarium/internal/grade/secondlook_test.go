package grade

import (
	"archive/zip"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"raftarium/cmd/raftarium/internal/grade/gradebook"
	"raftarium/cmd/raftarium/internal/postmortem"
	"raftarium/tests/exercises/lab"
)

// studentCase is a kind of student in a generated class.
type studentCase struct {
	status  string
	result  *lab.Result // nil without a folder
	heading string      // the beginning of the one list that must have the student, or ""
	grade   string
}

const submitted = "Submitted for grading"

var fullMarks = &lab.Result{Points: 30, Passed: true}

var studentCases = []studentCase{
	{submitted, fullMarks, "", "30"},
	{submitted + " - Graded", &lab.Result{Points: 10, Seed: 1, Reason: "two leaders"}, "", "10"},
	{"No submission", nil, "no submission", ""},
	{"No submission - Assignment is overdue by: 2 days", nil, "no submission", ""},
	{submitted + " - 3 days late", fullMarks, "late", "30"},
	{"Draft (not submitted)", fullMarks, "a draft", "30"},
	{"No submission", fullMarks, "a draft", "30"},
	{submitted, &lab.Result{Reason: "it does not compile: " + strings.Repeat("node.go:1:1: \x1b[2J错误\n", 20)}, "points lost", "0"},
	{submitted, &lab.Result{Seed: 1, Reason: "no leader"}, "points lost", "0"},
	{submitted, &lab.Result{Points: 20, Seed: 1, Limit: "time"}, "points lost", "20"},
	{submitted, nil, "submitted according", ""},
}

// Each student who needs a second look is in the right list, and the harmless list comes first.
func TestTheLastLinesListEachDoubtfulGrade(t *testing.T) {
	names := rapid.SampledFrom([]string{"Ann Lee", ". Sari", "王小明", strings.Repeat("Wolfeschlegel", 8), "Bo\x1b[1m Ross"})
	rapid.Check(t, func(t *rapid.T) {
		class := append(rapid.SliceOfN(rapid.SampledFrom(studentCases), 1, 30).Draw(t, "class"), studentCases[0])
		table := "Identifier,Full name,Status,Grade,Maximum grade,Last modified (grade)\n"
		var all []Submission
		for id, c := range class {
			name := names.Draw(t, "name")
			table += fmt.Sprintf("Participant %d,%s,%s,,30,-\n", id, name, c.status)
			if c.result != nil {
				s := Submission{student: identify(fmt.Sprintf("%s_%d_assignsubmission_file", name, id))}
				result := *c.result
				result.Of = 30
				s.add(&task{name: election, results: []lab.Result{result}})
				all = append(all, s)
			}
		}
		r := rosterOf(t, table, gradebook.Columns{}, all...)
		if err := r.fill(all, nil); err != nil {
			t.Fatal(err)
		}
		var text strings.Builder
		secondLook{all: all, roster: r}.write(&text)

		lists := strings.Split(strings.TrimSpace(text.String()), "\n\n")
		for id, c := range class {
			lacksStudent := func(list string) bool { return !strings.Contains(list, fmt.Sprintf("(%d)", id)) }
			found := slices.DeleteFunc(slices.Clone(lists), lacksStudent)
			if len(found) != min(len(c.heading), 1) || !strings.HasPrefix(strings.Join(found, ""), c.heading) {
				t.Fatalf("the student %d is in the lists %q, want only in %q", id, found, c.heading)
			}
			if got := r.book.Grade(r.book.Students[id]); got != c.grade {
				t.Fatalf("the student %d gets %q, want %q", id, got, c.grade)
			}
		}
		if i := slices.IndexFunc(lists, func(list string) bool { return strings.HasPrefix(list, "no submission") }); i > 0 {
			t.Fatalf("the students without a submission are in list %d, want them first:\n%s", i, &text)
		}
		for line := range strings.SplitSeq(text.String(), "\n") {
			if postmortem.Width(line) > 80 || strings.Contains(line, "\x1b") {
				t.Fatalf("got the line %q, want at most 80 columns and no control character", line)
			}
		}
	})
}

func TestAStudentWithoutAGradeKeepsTheEarlierOne(t *testing.T) {
	s := Submission{Unusable: "it is empty", student: identify("Bo Ross_106_assignsubmission_file")}
	_, _, said := upload(t, "moodle.csv", gradebook.Columns{}, s)
	expectParts(t, said, []string{`it is empty "Bo Ross" (106) keeps the earlier grade "27.50"`}, nil)
}

func TestForeignStatusesAreCounted(t *testing.T) {
	_, _, said := upload(t, "moodle-groups-german.csv", gradebook.Columns{Grade: "Bewertung", Group: "Gruppe"},
		scored("Team Süd_102_assignsubmission_file", 0))
	expectParts(t, said, []string{
		`"Ann Lee" (101), "José Müller" (103) of the group "Team Süd", 0 of 30`,
		`unchanged: "Kim van_Dam" (105) `, `"Zur Bewertung abgegeben": 4 students "Keine Abgabe": 1 student, "Kim van_Dam" (105)`,
		`given submissions: "Ann Lee" (102), "Pat O'Neil" (104)`,
	}, nil)
}

// gradeDownload runs the command with the flags on all files of a folder. It returns the messages as one
// line, and the files in the archive of feedback.
func gradeDownload(t *testing.T, dir string, flags ...string) (said string, pages map[string]string) {
	t.Helper()
	archive := filepath.Join(t.TempDir(), "feedback.zip")
	var out, diag strings.Builder
	cmd := Command()
	cmd.SetArgs(append(flags, "--exercise", election, "--scenarios", t.TempDir(), "--feedback", archive, filepath.Join(dir, "*")))
	cmd.SetOut(&out)
	cmd.SetErr(&diag)
	runErr := cmd.ExecuteContext(t.Context())
	data, err := os.ReadFile(archive)
	if err != nil {
		t.Fatal(runErr, err)
	}
	return oneLine(diag.String()), unzipped(t, string(data))
}

func TestANameWithTwoReadingsNeedsTheTable(t *testing.T) {
	dir := t.TempDir()
	for _, name := range []string{"team_2_101_2001_work.zip", "rossbo_LATE_102_2002_work.zip"} {
		write(t, filepath.Join(dir, name), zipped(t, "02-replication/node.go"))
	}

	said, pages := gradeDownload(t, dir)
	expectPages(t, pages, map[string]string{"for-rossbo_102_2002_feedback.zip": "PK"})
	expectParts(t, said, []string{
		"fits the users 2 and 101", `deducted: "rossbo_LATE_102_2002_work.zip"`,
		"0 of 30 points: 01-election: nothing was handed in for 01-election, but there are Go files in 02-replication",
	}, nil)

	table := write(t, filepath.Join(t.TempDir(), "sheet.csv"),
		[]byte("Student,ID,Section,Final Grade (7)\nPoints Possible,,,30\nLee Ann,101,A,\nRoss Bo,102,A,\n"))
	said, pages = gradeDownload(t, dir, "--gradebook", table)
	expectPages(t, pages, map[string]string{"for-rossbo_102_2002_feedback.zip": "PK", "for-team 2_101_2001_feedback.zip": "PK"})
	expectParts(t, said, []string{"wrote 1 grade ", `user 101 for the group "team_2"`, `ignores a column with "Final Grade"`}, nil)
}

func TestTwoStudentsAreNeverOneSubmission(t *testing.T) {
	dir := files(t, "raft_hw_2026_1_alice.go", "raft_hw_2026_1_bob.go")
	all := grade(t, Options{Dirs: expandPatterns([]string{filepath.Join(dir, "*")}), Exercises: []string{election}})
	if len(all) != 2 || all[0].Unusable == "" || all[1].Unusable == "" {
		t.Errorf("got %+v, want two submissions that could not be graded", all)
	}
}

func TestUncertainFilesThatDoNotBuildGetNoZero(t *testing.T) {
	dir := t.TempDir()
	for _, name := range []string{"hw_2026_1_5_alice.go", "hw_2026_1_6_bob.go"} {
		write(t, filepath.Join(dir, name), []byte("package main\nimport \"os\"\n"))
	}
	for _, s := range grade(t, Options{Dirs: expandPatterns([]string{filepath.Join(dir, "*")}), Exercises: []string{election}}) {
		if reason := s.whyNotGraded(); !strings.Contains(reason, "which Go files belong together") {
			t.Errorf("%s: got the reason %q, want one about its files", s.Name, reason)
		}
	}
}

func TestNoPageHasAdviceForTheTeacher(t *testing.T) {
	inFolder := func(data []byte) string { return filepath.Dir(write(t, filepath.Join(t.TempDir(), "work.zip"), data)) }
	dirs := []string{
		files(t, "new.zip", "old.zip"), files(t, "work.zip", "node.go"), files(t, "work.rar"),
		files(t, "new/01-election/node.go", "old/01-election/node.go"), files(t, "new/labrpc/labrpc.go", "old/labrpc/labrpc.go"),
		filepath.Join(files(t, "work.rar"), "work.rar"), inFolder(zipped(t, "new/01-election/node.go", "old/01-election/node.go")),
		inFolder(zipped(t, "inner/work.zip")), inFolder(zipOf(t, zip.FileHeader{Name: "node.go", Method: 14})),
	}
	loose := []string{files(t, "node.go"), filepath.Join(files(t, "node.go"), "node.go")}
	all := append(grade(t, Options{Dirs: dirs, Exercises: []string{election}}), grade(t, Options{Dirs: loose})...)
	for _, s := range all {
		advice := []string{"name each", "name one", "unpack", "--exercise", "keep only", "rename"}
		expectParts(t, readable(pageOf(t, &s)), []string{"could not be graded"}, advice)
	}
}
