package grade

import (
	"archive/zip"
	"bytes"
	"errors"
	"fmt"
	"io"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"raftarium/cmd/raftarium/internal/grade/gradebook"
	"raftarium/internal/testutil/expect"
	"raftarium/tests/exercises/lab"
)

// identify returns the owner of a name that is alone in its folder.
func identify(path string) gradebook.Owner {
	if owner := gradebook.MoodleOwner(path); owner.Platform != "" {
		return owner
	}
	name := filepath.Base(path)
	return gradebook.CanvasOwners([]string{name}, nil)[name]
}

// rosterOf matches submissions that have no files with a table.
func rosterOf(t rapid.TB, table string, columns gradebook.Columns, all ...Submission) *roster {
	t.Helper()
	var owners []gradebook.Owner
	for _, s := range all {
		owners = append(owners, s.student)
	}
	book, err := gradebook.Read(strings.NewReader(table), columns)
	if err != nil {
		t.Fatalf("reading the table %q: %v", table, err)
	}
	r, err := newRoster(book, owners)
	if err != nil {
		t.Fatalf("matching %+v with the table: %v", owners, err)
	}
	return r
}

func sampleTable(t *testing.T, name string) string {
	t.Helper()
	text, err := os.ReadFile(filepath.Join("gradebook", "testdata", name))
	if err != nil {
		t.Fatalf("reading the sample table: %v", err)
	}
	return string(text)
}

// scored returns a submission of exercise 1 with some of 30 points.
func scored(name string, points int) Submission {
	s := Submission{Name: name, student: identify(name)}
	s.add(&task{name: election, results: []lab.Result{{Name: "stays", Points: points, Of: 30, Reason: "it fails"}}})
	return s
}

// upload returns the two files for a platform, and the messages. The pages have their names in the archive.
func upload(t *testing.T, sample string, columns gradebook.Columns, all ...Submission) (table string, pages map[string]string, said string) {
	t.Helper()
	r := rosterOf(t, sampleTable(t, sample), columns, all...)

	var diag strings.Builder
	tableFile := filepath.Join(t.TempDir(), "graded.csv")
	archiveFile := filepath.Join(t.TempDir(), "feedback.zip")
	saved := errors.Join(r.save(tableFile, all, []string{election}, &diag), saveFeedbackArchive(archiveFile, all, r, &diag))
	review{all: all, requested: []string{election}, roster: r, hasArchive: true}.write(&diag)
	text, tableErr := os.ReadFile(tableFile)
	archive, archiveErr := os.ReadFile(archiveFile)
	if err := errors.Join(saved, tableErr, archiveErr); err != nil {
		t.Fatalf("saving the grades and the feedback for %s, and reading them back: %v", sample, err)
	}
	return string(text), unzipped(t, string(archive)), oneLine(diag.String())
}

func unzipped(t *testing.T, archive string) map[string]string {
	t.Helper()
	r, err := zip.NewReader(strings.NewReader(archive), int64(len(archive)))
	if err != nil {
		t.Fatalf("opening the feedback archive (%d bytes): %v", len(archive), err)
	}
	files := map[string]string{}
	for _, f := range r.File {
		entry, err := f.Open()
		if err != nil {
			t.Fatalf("opening %s in the archive: %v", f.Name, err)
		}
		var contents bytes.Buffer
		if _, err := io.Copy(&contents, entry); err != nil {
			t.Fatalf("reading %s in the archive: %v", f.Name, err)
		}
		files[f.Name] = contents.String()
	}
	return files
}

func expectPages(t *testing.T, pages, want map[string]string) {
	t.Helper()
	if !expect.DeepEqual(t, "the files in the feedback archive", slices.Sorted(maps.Keys(pages)), slices.Sorted(maps.Keys(want))) {
		return
	}
	for name, part := range want {
		expect.Contains(t, "the page "+name, pages[name], part)
	}
}

func TestOnlyFinalAndCertainGradesGoToMoodle(t *testing.T) {
	const file = "_assignsubmission_file"
	partly := scored("Pat ONeil_104"+file, 30)
	partly.add(&task{name: election, results: []lab.Result{{Name: "hunt", Of: 2, Reason: "the disk is full"}}, graderErr: errors.New("full")})
	mitLab := Submission{Name: "lab", student: identify("Kim van Dam_105" + file)}
	mitLab.add(&task{name: labExercise, results: []lab.Result{{Name: "election", Points: 10, Of: 10, Passed: true}}})

	table, pages, said := upload(t, "moodle.csv", gradebook.Columns{},
		scored("Ann Lee_102"+file, 20), scored("Ann Lee_101"+file, 0), scored("Team A_103"+file, 30), partly, mitLab, scored("Bo Ross_106"+file, 30))
	expect.Equal(t, "the filled worksheet", table, "\ufeffIdentifier,Grade,Last modified (grade)\n"+
		"Participant 101,0,-\nParticipant 102,66.67,-\nParticipant 106,100,\"Tuesday, 3 March 2026, 1:00 PM\"\n")
	expectPages(t, pages, map[string]string{
		"Ann Lee_101" + file + "/feedback.html":     "Result: 0 of 30",
		"Ann Lee_102" + file + "/feedback.html":     "Result: 20 of 30 points, which is the grade 66.67 of 100 in Moodle",
		"Pat O Neil_104" + file + "/feedback.html":  "not final",
		"Kim van Dam_105" + file + "/feedback.html": "Result: 10 of 10",
		"Bo Ross_106" + file + "/feedback.html":     "Result: 30 of 30",
	})
	expectParts(t, "the teacher's notes", said, []string{
		"wrote 3 grades", "30 points become the table's maximum of 100", `"Bo Ross" (106): 27.50 becomes 100`,
		`"Team A_103` + file + `", 30 of 30 points: the number 103 belongs to`, `"Pat O'Neil" (104): 2 points could not be graded`,
		`"Kim van_Dam" (105): The submission isn't for the exercises`, `Don't enter 0: "José Müller" (103)`,
	}, nil)
}

func TestEachMemberOfAGroupGetsItsGradeAndPage(t *testing.T) {
	table, pages, _ := upload(t, "moodle-groups-german.csv", gradebook.Columns{Grade: "Bewertung", Group: "Gruppe"},
		scored("Team Süd_102_assignsubmission_file", 15))
	expect.Equal(t, "students with the group's grade 6.25 in\n"+table, strings.Count(table, ",6.25,"), 2)
	expect.Contains(t, "the rows of Team_Süd's members", table, "Teilnehmer/in101,6.25,", "Teilnehmer/in103,6.25,")
	expectPages(t, pages, map[string]string{
		"Ann Lee_101_assignsubmission_file/feedback.html":     "Feedback for Team Süd",
		"José Müller_103_assignsubmission_file/feedback.html": "Feedback for Team Süd",
	})
}

func TestCanvasFeedbackIsZippedIfTheUploadWas(t *testing.T) {
	loose := scored("van_damkim_105_2007_node.go", 15)
	loose.Name = "van_damkim_105"
	table, pages, said := upload(t, "canvas.csv", gradebook.Columns{Grade: "Election"},
		scored("leeann_LATE_101_2002_work.zip", 30), loose, scored("rossbo_106_2008_work.zip", 30),
		scored("oneilpat_104_2005_work.zip", 3), scored("oneilpat_104_2006_work-1.zip", 30))

	expect.Equal(t, "the filled Canvas table", table, "Student,ID,Section,Election (2041)\n\"Lee, Ann\",101,Systems,100%\n\"van_Dam, Kim\",105,Systems,50%\n")
	expectParts(t, "the teacher's notes", said, []string{`"oneilpat" has 2 submissions`, `the cell says "EX"`}, nil)
	expectPages(t, pages, map[string]string{
		"for-leeann_101_2002_feedback.zip": "PK", "for-rossbo_106_2008_feedback.zip": "PK", "for-van damkim_105_2007_feedback.html": "Result: 15 of 30",
	})
	expectPages(t, unzipped(t, pages["for-leeann_101_2002_feedback.zip"]), map[string]string{"feedback.html": "Feedback for leeann"})
}

func TestSavingKeepsALockedGradeAndBacksUpTheEarlierTable(t *testing.T) {
	folder := t.TempDir()
	path := func(name string) string { return filepath.Join(folder, name) }
	earlier := map[string]string{
		"sheet.csv":              "Identifier,Full name,Grade,Maximum grade,Grade can be changed,Last modified (grade)\nParticipant 101,Ann Lee,50,100,No,-\n",
		"sheet-graded.csv":       "edited by hand",
		"sheet-graded-old-1.csv": "edited even earlier",
	}
	for name, text := range earlier {
		if err := os.WriteFile(path(name), []byte(text), 0o644); err != nil {
			t.Fatalf("writing an earlier table: %v", err)
		}
	}

	s := scored("Ann Lee_101_assignsubmission_file", 0)
	r := rosterOf(t, earlier["sheet.csv"], gradebook.Columns{}, s)
	if err := r.save(path("sheet-graded.csv"), []Submission{s}, nil, io.Discard); err != nil {
		t.Fatalf("saving over an earlier table: %v", err)
	}
	for name, want := range map[string]string{
		"sheet-graded.csv": "\ufeffIdentifier,Grade,Last modified (grade)\n", "sheet-graded-old-1.csv": "edited even earlier", "sheet-graded-old-2.csv": "edited by hand",
	} {
		if got, err := os.ReadFile(path(name)); string(got) != want {
			t.Errorf("%s has %q (%v), want %q", name, got, err, want)
		}
	}
}

func TestAPageStatesOnlyAGradeThatWasSaved(t *testing.T) {
	const table = "Identifier,Full name,Group,Grade,Maximum grade,Grade can be changed,Last modified (grade)\n" +
		"Participant 1,Ann Lee,Blue,,100,Yes,-\nParticipant 2,Bo Ross,Blue,40,100,No,-\nParticipant 3,Cy Wu,Red,,100,Yes,-\n"
	all := []Submission{scored("Blue_7_assignsubmission_file", 15), scored("Red_8_assignsubmission_file", 30)}

	for tableFile, want := range map[string][]string{
		// The archive has a page for each of the three students, and the folder one for each of the two groups.
		"graded.csv":         {"50 of 100", "", "100 of 100", "", "100 of 100"},
		"missing/graded.csv": {"", "", "", "", ""},
	} {
		o := commandOptions{feedback: t.TempDir(), roster: rosterOf(t, table, gradebook.Columns{}, all...)}
		unsaved := o.roster.save(filepath.Join(t.TempDir(), tableFile), all, nil, io.Discard)
		if err := o.saveFeedback(all, io.Discard); err != nil {
			t.Fatalf("saving the feedback after %s: %v", tableFile, err)
		}

		var pages []string
		for _, page := range archivedPages(all, o.roster) {
			pages = append(pages, pageOf(t, &page.submission))
		}
		for _, name := range feedbackNames(all) {
			page, err := os.ReadFile(filepath.Join(o.feedback, name))
			if err != nil {
				t.Fatalf("reading a feedback page: %v", err)
			}
			pages = append(pages, string(page))
		}

		var got []string
		for _, page := range pages {
			_, rest, _ := strings.Cut(page, "which is the grade ")
			grade, _, _ := strings.Cut(rest, " in Moodle")
			got = append(got, grade)
		}
		if !slices.Equal(got, want) {
			t.Errorf("after saving %s (error: %v), the pages of Ann, Bo (locked), Cy, and the groups Blue and Red state the grades %q, want %q", tableFile, unsaved, got, want)
		}
	}
}

func TestATableRefusesSubmissionsWithDifferentMaximums(t *testing.T) {
	all := []Submission{scored("Ann Lee_101_assignsubmission_file", 30), scored("Ann Lee_102_assignsubmission_file", 30)}
	all[1].Of = 60
	r := rosterOf(t, sampleTable(t, "moodle.csv"), gradebook.Columns{}, all...)
	expect.Contains(t, "the error for submissions out of 30 and 60 points", fmt.Sprint(r.fill(all, nil)), "30 and with 60")
}

func TestTheTeacherHearsOfEachGradeThatMoodleWouldSkip(t *testing.T) {
	const (
		english = "Identifier,Full name,Note,Maximum grade,Last modified (submission),Last modified (grade)\nParticipant 1,Ann,"
		german  = "ID,Name,Note,Bestwertung,Abgabe,Bewertet\nTeilnehmer/in1,Ann,"
		zero    = `enter 0 by hand: "Ann" (1)`
		order   = "upload the table before the feedback archive"
		dates   = "reads only English dates"
	)
	for _, c := range []struct {
		name, table string
		points      int
		hasArchive  bool
		want        string
	}{
		{name: "a first grade", table: english + ",30,2 March,-", points: 1},
		{name: "a zero", table: english + ",30,2 March,-", want: zero},
		{name: "an archive", table: english + ",30,2 March,-", points: 1, hasArchive: true, want: order},
		{name: "an English regrade", table: english + "7,30,2 March,3 March", points: 1},
		{name: "a first German grade", table: german + ",30,2. März 2026,-", points: 1},
		{name: "a German regrade", table: german + "7,30,-,3. März 2026", points: 1, want: dates},
		{name: "a German grade after feedback", table: german + ",30,2. März 2026,3. März 2026", points: 1, want: dates},
	} {
		all := []Submission{scored("Ann_1_assignsubmission_file", c.points)}
		r := rosterOf(t, c.table, gradebook.Columns{Grade: "Note"}, all...)
		expect.Equal(t, c.name+": the error", r.fill(all, nil), nil)

		got := strings.Join(review{all: all, roster: r, hasArchive: c.hasArchive}.warnings(), "\n")

		for _, advice := range []string{zero, order, dates} {
			expect.Equal(t, fmt.Sprintf("%s: %q contains %q", c.name, got, advice), strings.Contains(got, advice), advice == c.want)
		}
	}
}
