package grade

import (
	"archive/zip"
	"cmp"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"runtime"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"raftarium/cmd/raftarium/internal/grade/gradebook"
	"raftarium/internal/testutil/expect"
	"raftarium/internal/words"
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
			t.Fatalf("filling in the table %q: %v", table, err)
		}
		var text strings.Builder
		review{all: all, roster: r}.write(&text)

		listed, _, _ := strings.Cut(text.String(), "\nwarning: ")
		lists := strings.Split(strings.TrimSpace(listed), "\n\n")
		for id, c := range class {
			lacksStudent := func(list string) bool { return !strings.Contains(list, fmt.Sprintf("(%d)", id)) }
			found := slices.DeleteFunc(slices.Clone(lists), lacksStudent)
			if want := min(len(c.heading), 1); len(found) != want {
				t.Fatalf("student %d (%s) is in the lists %q, want %d, under the heading %q", id, c.status, found, want, c.heading)
			}
			if !strings.HasPrefix(strings.Join(found, ""), c.heading) {
				t.Fatalf("student %d (%s) is in the list %q, want the one that starts with %q", id, c.status, found, c.heading)
			}
			if got := r.book.Grade(r.book.Students[id]); got != c.grade {
				t.Fatalf("student %d (%s) gets the grade %q, want %q", id, c.status, got, c.grade)
			}
		}
		if i := slices.IndexFunc(lists, func(list string) bool { return strings.HasPrefix(list, "no submission") }); i > 0 {
			t.Fatalf("the students without a submission are in list %d, want them first:\n%s", i, &text)
		}
		for line := range strings.SplitSeq(text.String(), "\n") {
			if width := words.Width(line); width > 80 && len(strings.Fields(line)) > 1 {
				t.Fatalf("the line %q takes %d columns, want at most 80, or a single word", line, width)
			}
			if strings.Contains(line, "\x1b") {
				t.Fatalf("got the line %q, want no ESC from a student's name or code", line)
			}
		}
	})
}

func TestAStudentWithoutAGradeKeepsTheEarlierOne(t *testing.T) {
	s := Submission{Unusable: "it is empty", student: identify("Bo Ross_106_assignsubmission_file")}
	_, _, said := upload(t, "moodle.csv", gradebook.Columns{}, s)
	expectParts(t, "the notes on Bo's empty submission", said, []string{`it is empty "Bo Ross" (106) keeps the earlier grade "27.50"`}, nil)
}

func TestACellWithoutASubmissionIsExplained(t *testing.T) {
	const table = "Student,ID,Section,Election (7)\nPoints Possible,,,30\nLee,101,A,\nRoss,102,A,\nWu,103,A,EX\n"
	all := []Submission{scored("lee_101_2001_work.zip", 30)}
	var said strings.Builder
	review{all: all, roster: rosterOf(t, table, gradebook.Columns{}, all...)}.write(&said)
	expectParts(t, "the notes when only Lee has submitted", oneLine(said.String()), []string{
		"stays blank. Canvas ignores a blank cell in the student's total", `must count: "Ross" (102) excused`, `as they are: "Wu" (103): the cell says "EX"`,
	}, []string{"Lee"})
}

func TestNoListAsksToGradeAProtectedStudent(t *testing.T) {
	const canvas = "Student,ID,Section,Election (7)\nPoints Possible,,,30\nLee,101,A,\nWu,103,A,"
	const moodle = "Identifier,Full name,Status,Grade,Maximum grade,Grade can be changed,Last modified (grade)\n" +
		"Participant 101,Lee,Submitted for grading,,30,Yes,-\nParticipant 103,Wu,"
	for _, c := range []struct{ table, upload string }{
		{canvas + "EX\n", "%s_LATE_%d_2001_work.zip"},
		{canvas + "N/A\n", "%s_%d_2001_work.zip"},
		{moodle + "Submitted for grading - 3 days late,,30,No,-\n", "%s_%d_assignsubmission_file"},
		{moodle + "No submission,,30,No,-\n", "%s_%d_assignsubmission_file"},
	} {
		good := scored(fmt.Sprintf(c.upload, "wu", 103), 30)
		empty := Submission{Unusable: "it is empty", student: good.student}
		for _, own := range [][]Submission{nil, {good}, {empty}, {good, empty}} {
			all := append(own, scored(fmt.Sprintf(c.upload, "lee", 101), 30))
			var said strings.Builder
			review{all: all, roster: rosterOf(t, c.table, gradebook.Columns{}, all...)}.write(&said)

			const leave = `Leave these cells as they are: "Wu" (103)`
			expectParts(t, fmt.Sprintf("the notes for the table %q and %d uploads by Wu", c.table, len(own)), oneLine(said.String()), []string{leave}, nil)
			for list := range strings.SplitSeq(said.String(), "\n\n") {
				list = oneLine(list)
				protects := strings.Contains(list, leave) || strings.Contains(list, `Enter no grade for "Wu"`)
				if strings.Contains(list, `"Wu"`) && !protects {
					t.Errorf("with the table %q and %d uploads by Wu: got the list %q, want it to omit Wu or say to leave the cell alone",
						c.table, len(own), list)
				}
			}
		}
	}
}

func TestSubmissionStatusesInOtherLanguagesAreCounted(t *testing.T) {
	_, _, said := upload(t, "moodle-groups-german.csv", gradebook.Columns{Grade: "Bewertung", Group: "Gruppe"},
		scored("Team Süd_102_assignsubmission_file", 0))
	expectParts(t, "the notes for a German worksheet", said, []string{
		`"Ann Lee" (101), "José Müller" (103) of the group "Team Süd", 0 of 30`,
		`new submission: "Kim van_Dam" (105) `, `"Zur Bewertung abgegeben": 4 students "Keine Abgabe": 1 student, "Kim van_Dam" (105)`,
		`download their work again and grade it. Don't enter 0: "Ann Lee" (102), "Pat O'Neil" (104)`,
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
		t.Fatalf("reading the feedback archive: %v (grade returned %v)", err, runErr)
	}
	return oneLine(diag.String()), unzipped(t, string(data))
}

func TestAnAmbiguousCanvasNameGetsFeedbackOnlyWithTheGradebook(t *testing.T) {
	dir := t.TempDir()
	for _, name := range []string{"team_2_101_2001_work.zip", "rossbo_LATE_102_2002_work.zip"} {
		write(t, filepath.Join(dir, name), zipped(t, "02-replication/node.go"))
	}

	said, pages := gradeDownload(t, dir)
	expectPages(t, pages, map[string]string{"for-rossbo_102_2002_feedback.zip": "PK"})
	expectParts(t, "the notes without --gradebook", said, []string{
		"could belong to Canvas user 2 or 101", `late work: "rossbo_LATE_102_2002_work.zip"`,
		"0 of 30 points: 01-election: nothing was handed in for 01-election, but there are Go files in 02-replication",
	}, nil)

	table := write(t, filepath.Join(t.TempDir(), "sheet.csv"),
		[]byte("Student,ID,Section,Election (7)\nPoints Possible,,,30\nLee Ann,101,A,\nRoss Bo,102,A,\n"))
	said, pages = gradeDownload(t, dir, "--gradebook", table)
	expectPages(t, pages, map[string]string{"for-rossbo_102_2002_feedback.zip": "PK", "for-team 2_101_2001_feedback.zip": "PK"})
	expectParts(t, "the notes with --gradebook", said, []string{"wrote 1 grade ", `not to "team_2". If this is a group`}, nil)
}

func TestAGroupGetsItsPageOnlyIfItsUploaderIsCertain(t *testing.T) {
	dir := t.TempDir()
	for _, name := range []string{"blue_101_2001_work.zip", "red_102_2002_01_election.zip"} {
		write(t, filepath.Join(dir, name), zipped(t, "02-replication/node.go"))
	}
	want := map[string]string{"for-blue_101_2001_feedback.zip": "PK", "for-red_102_2002_feedback.zip": "PK"}

	said, pages := gradeDownload(t, dir)
	expectPages(t, pages, map[string]string{"for-blue_101_2001_feedback.zip": "PK"})
	expectParts(t, "the notes without --gradebook", said, []string{"could belong to Canvas user 102 or 2002: add --gradebook"}, nil)

	table := write(t, filepath.Join(t.TempDir(), "sheet.csv"), []byte("Student,ID,Section,Election (7)\nPoints Possible,,,30\nLee,101,A,\nRoss,102,A,\n"))
	said, pages = gradeDownload(t, dir, "--gradebook", table)
	expectPages(t, pages, want)
	expectParts(t, "the notes with --gradebook", said, []string{"wrote 0 grades", "enter its members' grades by hand"}, []string{"add --gradebook"})
}

func TestATableWarnsOfEachExerciseThatNobodyHasBegun(t *testing.T) {
	// submission has a letter for each exercise: b if it is begun, u if it is untouched, and n if it has no grade.
	submission := func(states string) (s Submission) {
		for i, state := range states {
			e := Exercise{Name: exerciseNames()[i], Of: 10, findings: findings{isUntouched: state == 'u'}}
			if state == 'n' {
				e.NotGraded = e.Of
			}
			s.Exercises = append(s.Exercises, e)
		}
		return s
	}
	for _, c := range []struct{ first, second, want string }{
		{"bu", "ub", ""},
		{"bn", "bn", ""},
		{"buu", "ubu", "started: 02-replication. .* --exercise 00-hello,01-election$"},
		{"buu", "nnn", "started: 01-election, 02-replication. .* --exercise 00-hello$"},
		{"u", "u", "started: 00-hello. .* with --exercise, and grade again.$"},
	} {
		look := review{all: []Submission{submission(c.first), submission(c.second)}, hasTable: true}
		got := oneLine(strings.Join(look.warnings(), " "))
		if !regexp.MustCompile(cmp.Or(c.want, "^$")).MatchString(got) {
			t.Errorf("submissions %s and %s (a letter per exercise; b: begun, u: untouched, n: no grade): got the warning %q, want a match for %q", c.first, c.second, got, cmp.Or(c.want, "^$"))
		}
	}
}

func TestATeacherWhoNamedTheExercisesIsNotToldToNameThem(t *testing.T) {
	all := []Submission{{Exercises: []Exercise{{Name: "01-election", Of: 10, findings: findings{isUntouched: true}}}}}
	got := strings.Join(review{all: all, requested: []string{"01-election"}, hasTable: true}.warnings(), " ")
	expectParts(t, "the warning", got, []string{"no student has started", "Check that you named the right"}, []string{"Name the exercises"})
}

func TestEachExampleNamesItsExercises(t *testing.T) {
	for example := range strings.Lines(Command().Example) {
		if !strings.Contains(example, "--exercise ") {
			t.Errorf("got the example %q, want --exercise in it", example)
		}
	}
}

func TestAWholeDownloadIsRecognized(t *testing.T) {
	unpack := "unzip "
	if runtime.GOOS == "windows" {
		unpack = "Expand-Archive "
	}
	moodle := []string{"Ann Lee_1_assignsubmission_file/node.go", "Bo Ross_2_assignsubmission_file/node.go"}
	canvas := []string{"leeann_101_2001_work.zip", "rossbo_102_2002_node.go"}
	for _, names := range [][]string{moodle, canvas} {
		dir := files(t, names...)
		expectParts(t, fmt.Sprintf("the advice for a folder with %q", names), wholeDownloadAdvice([]string{dir}, 2), []string{"Pass its submissions as ", "/*"}, nil)
		archive := write(t, filepath.Join(t.TempDir(), "submissions.zip"), zipped(t, names...))
		expectParts(t, fmt.Sprintf("the advice for a zip file with %q", names), wholeDownloadAdvice([]string{archive}, 2), []string{unpack, "download/*"}, nil)

		// Neither the arguments that the advice gives are a download, nor the numbered files of one student.
		args := append(expandPatterns([]string{filepath.Join(dir, "*")}), files(t, "lab_1_2_node.go", "lab_1_3_log.go"))
		if got := wholeDownloadAdvice(args, 2); got != "" {
			t.Errorf("%q: got the advice %q, want none for single submissions", args, got)
		}
	}
}

func TestAnArchiveWithCodeInASubmissionIsFound(t *testing.T) {
	code := zipped(t, "work/node.go")
	for _, c := range []struct {
		solution, archive string
		data              []byte
		isListed          bool
	}{
		{"tests/exercises/01-election/node.go", "fixed.zip", code, true},
		{"tests/exercises/01-election/node.go", "tests/exercises/01-election/fixed.zip", code, true},
		{"src/node.go", "src/fixed.zip", code, true},
		{"01-election/node.go", "fixed.rar", []byte("Rar!"), true},
		{"01-election/node.go", "report.zip", zipped(t, "report.pdf", "main.go", "__MACOSX/node.go"), false},
	} {
		dir := files(t, c.solution)
		write(t, filepath.Join(dir, c.archive), c.data)
		packed := write(t, filepath.Join(t.TempDir(), "work.zip"), zipFolder(t, dir))
		for _, name := range []string{dir, packed, filepath.Dir(packed)} {
			got := open(t, name, election)
			what := c.archive + " beside " + c.solution + " in " + name
			expect.Equal(t, what+": the exercises are found", got.exercises != "", true)
			want := ""
			if c.isListed {
				want = c.archive
			}
			expect.Equal(t, what+": the listed archive", got.archive, want)
		}
	}
}

func TestAnUnreadTextIsListedOnlyWithLostPoints(t *testing.T) {
	const files = "Ann_1_assignsubmission_file"
	args := []string{files, "Ann_1_assignsubmission_onlinetext", "Bo_2_assignsubmission_file", "Cy_3_assignsubmission_onlinetext"}
	expect.Equal(t, "Bo has both files and online text", hasOnlineText(args[2], args), false)
	expect.Equal(t, "Cy has both files and online text", hasOnlineText(args[3], args), false)

	for points, want := range map[int]int{29: 1, 30: 0} {
		s := scored(files, points)
		s.hasOnlineText = hasOnlineText(files, args)
		var said strings.Builder
		review{all: []Submission{s}}.write(&said)
		if got := strings.Count(said.String(), files); got != want {
			t.Errorf("with %d of 30 points and an online text, the student is in %d lists, want %d:\n%s", points, got, want, &said)
		}
	}
}

func TestTwoStudentsAreNeverOneSubmission(t *testing.T) {
	dir := files(t, "raft_hw_2026_1_alice.go", "raft_hw_2026_1_bob.go")
	all := grade(t, Options{Dirs: expandPatterns([]string{filepath.Join(dir, "*")}), Exercises: []string{election}})
	expect.Equal(t, "submissions made of Alice's and Bob's files", len(all), 2)
	for _, s := range all {
		expect.Equal(t, s.Name+" is unusable", s.Unusable != "", true)
	}
}

func TestAmbiguouslyGroupedFilesThatDoNotBuildAreLeftUngraded(t *testing.T) {
	dir := t.TempDir()
	for _, name := range []string{"hw_2026_1_5_alice.go", "hw_2026_1_6_bob.go"} {
		write(t, filepath.Join(dir, name), []byte("package main\nimport \"net\"\n"))
	}
	for _, s := range grade(t, Options{Dirs: expandPatterns([]string{filepath.Join(dir, "*")}), Exercises: []string{election}}) {
		if reason := s.whyNotGraded(); !strings.Contains(reason, "which Go files belong together") {
			t.Errorf("%s: got the reason for no grade %q, want one that asks which Go files belong together", s.Name, reason)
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
		advice := []string{"grade each", "pass one", "unpack", "--exercise", "keep only", "rename"}
		expectParts(t, fmt.Sprintf("the student's page for the problem %q", s.Unusable), readable(pageOf(t, &s)), []string{"could not be graded"}, advice)
	}
}

func TestAnUploadIsRefusedIfItWouldCountAnExerciseThatNobodyWasSet(t *testing.T) {
	s := scored("Ann Lee_101_assignsubmission_file", 30)
	s.add(&task{name: "02-replication", findings: findings{isUntouched: true}, results: []lab.Result{{Name: "agrees", Of: 36, Reason: unchanged}}})
	all := []Submission{s}
	table := sampleTable(t, "moodle.csv")

	for _, requested := range [][]string{nil, {election, "02-replication"}} {
		t.Chdir(t.TempDir())
		o := commandOptions{gradebook: "sheet.csv", feedback: "feedback.zip", gradescope: "results.json", csv: "grades.csv"}
		o.Exercises = requested
		o.roster = rosterOf(t, table, gradebook.Columns{}, all...)

		err := o.saveResults(all, io.Discard, io.Discard)

		what := fmt.Sprintf("with --exercise %q", requested)
		if requested == nil {
			expect.Contains(t, what+": the error", fmt.Sprint(err), "did not write sheet-graded.csv", "--exercise 01-election")
			expect.DeepEqual(t, what+": the files", visibleNames("."), []string{"grades.csv"})
		} else {
			expect.Equal(t, what+": the error", err, nil)
			expect.Len(t, what+": the files", visibleNames("."), 4)
		}
	}
}
