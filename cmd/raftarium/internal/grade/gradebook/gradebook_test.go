package gradebook

import (
	"fmt"
	"math/rand/v2"
	"os"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
)

func sample(t *testing.T, name string) string {
	t.Helper()
	text, err := os.ReadFile("testdata/" + name)
	if err != nil {
		t.Fatalf("reading the sample table: %v", err)
	}
	return strings.ReplaceAll(string(text), "\r\n", "\n") // Git may change the ends of lines
}

func TestABadTableGetsAnErrorWithItsPlace(t *testing.T) {
	moodle := sample(t, "moodle.csv")
	foreign := sample(t, "moodle-groups-german.csv")
	canvas := sample(t, "canvas.csv")
	changed := func(text, old, by string) string { return strings.Replace(text, old, by, 1) }
	election := Columns{Grade: "election"}
	for _, c := range []struct {
		name, table string
		named       Columns
		want        string
	}{
		{"empty", "", Columns{}, "found no table of students"},
		{"zip file", "PK\x03\x04\x14\x00", Columns{}, "expected a CSV file"},
		{"German headings", foreign, Columns{}, "with --grade-column. The headings are:\n  \"ID\"\n  \"Vollständiger Name\""},
		{"group as grade", foreign, Columns{Grade: "Gruppe"}, `line 2, column "Gruppe": found "Team_Süd"`},
		{"maximum as grade in German", foreign, Columns{Grade: "Bestwertung"}, `found "Ja", but expected the assignment's maximum`},
		{"unknown group column", foreign, Columns{Grade: "Bewertung", Group: "Team"}, `--group-column "Team" doesn't match exactly one column`},
		{"maximum as grade", moodle, Columns{Grade: "Maximum grade"}, "found no maximum"},
		{"two grade columns", changed(moodle, "Status", "Grade"), Columns{}, `exactly one column called "Grade"`},
		{"scale", changed(moodle, `"Maximum grade"`, "Scale"), Columns{}, "expected points"},
		{"no date column", changed(moodle, "(grade)", ""), Columns{}, "Moodle refuses the upload"},
		{"two maximums", changed(moodle, "100.00", "50.00"), Columns{}, `line 3, column "Maximum grade": found the maximum 100`},
		{"ambiguous maximum", changed(moodle, "100.00", "1.000"), Columns{}, "decimals or thousands"},
		{"no participant", changed(moodle, "Participant 103", "Total"), Columns{}, `line 4, column "Identifier": found "Total"`},
		{"stray quote", changed(moodle, `"Pat O'Neil"`, `"Pat "O'Neil"`), Columns{}, "line 5: found a stray or missing quote"},
		{"extra cells", changed(moodle, "27.50,", "27,50,1,"), Columns{}, "line 7: found 11 cells"},
		{"two assignments", canvas, Columns{}, "found 2 assignments: name one of them with --grade-column. Their headings are:\n  \"Quiz (2040)\"\n  \"Election (2041)\""},
		{"ID as grade", canvas, Columns{Grade: "ID"}, `"ID" doesn't match exactly one assignment`},
		{"equal titles", changed(canvas, "Quiz", "Election"), election, `"election" doesn't match exactly one assignment`},
		{"zero maximum", changed(canvas, "20.00", "0.00"), election, `line 3, column "Election (2041)": found "0.00"`},
		{"no maximum", changed(canvas, "Points Possible", ""), election, `no row "Points Possible"`},
		{"rounded ID", changed(canvas, ",104,", ",1.27E+17,"), election, `line 7, column "ID"`},
		{"swapped columns", changed(canvas, "Student,ID", "ID,Student"), election, "a different order or letter case"},
		{"lower case", changed(canvas, "Student,ID", "student,id"), election, "a different order or letter case"},
		{"reversed columns", "Section,ID,FirstName,LastName,Election (1)\n,,,Points Possible,20\nDS 1,101,Ann,Lee,\n", election, "a different order or letter case"},
		{"groups in Canvas", canvas, Columns{Group: "Section"}, "only for Moodle"},
	} {
		t.Run(c.name, func(t *testing.T) {
			_, err := Read(strings.NewReader(c.table), c.named)
			expect.Contains(t, "Read's error", fmt.Sprint(err), c.want)
		})
	}
}

func TestTheMaximumIsReadInEachNumberFormat(t *testing.T) {
	for text, want := range map[string]float64{"20": 20, "12,5": 12.5, "1,000.00": 1000, "1.000,00": 1000, "1\u00a0000,50": 1000.5, "7.50000": 7.5, "2,000.000": 2000, "1,000,000": 1e6} {
		table := "sep=;\nGrades\n\nStudent;ID;Section;Election (1);;\nPoints Possible;;;" + text + "\n;;;\n"
		expect.Equal(t, fmt.Sprintf("the maximum read from %q", text), readBook(t, table, Columns{}).Maximum, want)
	}
}

func TestMatchFindsTheStudentOrSaysWhyItCannot(t *testing.T) {
	moodle := sample(t, "moodle.csv")
	foreign := sample(t, "moodle-groups-german.csv")
	canvas := sample(t, "canvas.csv")
	const suffix = "_assignsubmission_file"
	groups := Columns{Grade: "Bewertung", Group: "Gruppe"}
	for name, c := range map[string]struct {
		table string
		named Columns
		files []string
		want  string // in the last match, or in the error
	}{
		"namesakes":            {moodle, Columns{}, []string{"Ann Lee_102" + suffix}, `[["Ann Lee" (102)] ]`},
		"another's number":     {moodle, Columns{}, []string{"Ann Lee_101" + suffix, "Team A_103" + suffix}, `the number 103 belongs to "José Müller" in the table, not to "Team A"`},
		"unknown number":       {moodle, Columns{}, []string{"Ann Lee_101" + suffix, "Ann Lee_107" + suffix}, "no student with the number 107"},
		"two uploads":          {moodle, Columns{}, []string{"Ann Lee_101" + suffix + "_a.zip", "Ann Lee_101" + suffix + "_b.zip"}, `"Ann Lee" has 2 submissions`},
		"repeated number":      {strings.Replace(moodle, "102", "101", 1), Columns{}, []string{"Ann Lee_101" + suffix}, "the number 101 in 2 rows"},
		"wrong platform":       {moodle, Columns{}, []string{"annlee_101_2002_work.zip"}, "like it's from Canvas, but the table is from Moodle"},
		"escaped group name":   {foreign, groups, []string{"Pats Ramp;D_101" + suffix}, `[["Ann Lee" (102) "Pat O'Neil" (104)] ]`},
		"default group":        {foreign, groups, []string{"Team Süd_7" + suffix, "Standard-Gruppe" + suffix}, "no Moodle student or group number"},
		"individual work":      {foreign, groups, []string{"Ann Lee_101" + suffix}, `[["Ann Lee" (101)] ]`},
		"student like a group": {strings.ReplaceAll(foreign, "Team_Süd", "Ann Lee"), groups, []string{"Ann Lee_101" + suffix}, "both a student and a group"},
		"group like a student": {strings.ReplaceAll(foreign, "Team_Süd", "Ann Lee"), groups, []string{"Pat ONeil_104" + suffix, "Ann Lee_9" + suffix}, "both a student and a group"},
		"group and member":     {foreign, groups, []string{"Team Süd_7" + suffix, "José Müller_103" + suffix}, "has 2 submissions"},
		"no group column":      {foreign, Columns{Grade: "Bewertung"}, []string{"Team Süd_101" + suffix}, "name their column with --group-column"},
		"Canvas group":         {canvas, Columns{Grade: "Quiz"}, []string{"teama_101_2002_work.zip"}, "enter its members' grades by hand"},
		"two possible users":   {canvas, Columns{Grade: "Quiz"}, []string{"team_101_104_2002_work.zip"}, "could belong to Canvas user 101 or 104: rename the file"},
		"nobody matches":       {canvas, Columns{Grade: "Quiz"}, []string{"teama_999_2002_work.zip"}, "no submission matches a student in this table"},
	} {
		t.Run(name, func(t *testing.T) {
			b, err := Read(strings.NewReader(c.table), c.named)
			if err != nil {
				t.Fatalf("reading the table for %q: %v", c.files, err)
			}
			matches, err := b.Match(ownersOf(b, c.files...))
			got := fmt.Sprint(err)
			if err == nil {
				last := matches[len(matches)-1]
				got = fmt.Sprintf("[%v %s]", last.Students, last.Doubt)
			}
			expect.Contains(t, fmt.Sprintf("matching %q: the error, or the last file's [students doubt]", c.files), got, c.want)
		})
	}
}

func TestFeedbackReachesItsStudentWhateverTheirName(t *testing.T) {
	for _, name := range []string{"7", "anon", "a_7_8_b", "x_7_assignsubmission_file", "../a/b", ""} {
		if got := moodleRecipient(MoodleFeedbackName(&Student{Name: name, ID: "101"})); got != "101" {
			t.Errorf("Moodle gives the page of %q to the participant %q, want 101", name, got)
		}
		user, upload := canvasRecipient(CanvasFeedbackName(Owner{Name: name, ID: "101", upload: "2002"}))
		expect.Equal(t, fmt.Sprintf("the user to whom Canvas gives the page of %q", name), user, "101")
		expect.Equal(t, fmt.Sprintf("the upload to which Canvas attaches the page of %q", name), upload, "2002")
	}
}

// The rule: spaces around Canvas's headings change nothing, not even in the table that is uploaded.
func TestSpacesAroundCanvasHeadingsAreIgnored(t *testing.T) {
	graded := func(table string) string {
		b, err := Read(strings.NewReader(table), Columns{Grade: "election"})
		if err != nil {
			t.Fatalf("reading %q: %v", table, err)
		}
		b.SetGrade(b.Students[0], 1, 2)
		var written strings.Builder
		if err := b.Write(&written); err != nil {
			t.Fatalf("writing %q: %v", table, err)
		}
		return written.String()
	}

	random := rand.New(rand.NewPCG(1, 1))
	spaces := []string{"", " ", "  ", "\u00a0"}
	pad := func() string { return spaces[random.IntN(len(spaces))] }
	for _, table := range []string{
		"Student,ID,Section,Election (7)\nPoints Possible,,,10\n\"Lee, Ann\",101,DS 1,\n",
		"LastName,FirstName,ID,Section,Election (7)\nPoints Possible,,,,10\nLee,Ann,101,DS 1,\n",
	} {
		header, rows, _ := strings.Cut(table, "\n")
		for range 50 {
			var headings []string
			for heading := range strings.SplitSeq(header, ",") {
				headings = append(headings, pad()+heading+pad())
			}

			got := graded(strings.Join(headings, ",") + "\n" + rows)

			expect.Equal(t, fmt.Sprintf("the graded table for the headings %q", headings), got, graded(table))
		}
	}
}
