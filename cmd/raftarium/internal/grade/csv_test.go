package grade

import (
	"encoding/csv"
	"errors"
	"os"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"raftarium/tests/exercises/lab"
)

// class returns results of each kind: with a failed test, partly graded, unusable, and not compiled.
func class() []Submission {
	hello := task{name: "00-hello", results: []lab.Result{{Name: "leads", What: "it leads", Points: 4, Of: 4, Passed: true}}}
	failed := task{name: election, results: []lab.Result{{Name: "stays", What: "it stays", Of: 30, Reason: "S1 & S2 lead", Seed: 987654, Replay: "raftarium try"}}}
	broken := task{name: election, results: []lab.Result{{Name: "stays", Of: 30, Reason: "the disk is full"}}, graderErr: errors.New("full")}
	all := []Submission{{Name: `Müller, "Jo"`}, {Name: "=1+1"}, {Name: "dave.zip", Unusable: "it is empty"}, {Name: "erin"}}
	all[0].add(&hello)
	all[0].add(&failed)
	all[1].add(&hello)
	all[1].add(&broken)
	all[3].add(&task{name: election, results: []lab.Result{{Name: "stays", Of: 30, Reason: "it does not compile"}}})
	return all
}

func expectSample(t *testing.T, got, sample string) {
	t.Helper()
	want, err := os.ReadFile("testdata/" + sample)
	if err != nil {
		t.Fatalf("reading the wanted output: %v", err)
	}
	lf := strings.NewReplacer("\r\n", "\n") // Git may change the ends of lines
	if lf.Replace(got) != lf.Replace(string(want)) {
		t.Errorf("got the output\n%s\nwant testdata/%s:\n%s", got, sample, want)
	}
}

func TestTheCSVLeavesUngradedPointsBlank(t *testing.T) {
	var text strings.Builder
	if err := WriteCSV(&text, class()); err != nil {
		t.Fatalf("writing the table: %v", err)
	}
	if strings.Count(text.String(), "\r\n") != 5 {
		t.Errorf("got the table %q, want a header and four rows that end with CR LF", &text)
	}
	expectSample(t, text.String(), "grades.csv")
}

// Spreadsheets divide a line at commas, semicolons or tabs, depending on their settings.
func TestNoCSVCellBecomesASpreadsheetFormula(t *testing.T) {
	text := rapid.StringOfN(rapid.RuneFrom([]rune("=+-@;,\"' \t\r\n1aü")), 1, 8, -1)
	rapid.Check(t, func(t *rapid.T) {
		s := Submission{Name: text.Draw(t, "name"), Unusable: text.Draw(t, "reason")}
		s.student = identify(text.Draw(t, "student") + "_101_assignsubmission_file")
		var table strings.Builder
		if err := WriteCSV(&table, []Submission{s}); err != nil {
			t.Fatalf("writing the table for %q: %v", s.Name, err)
		}
		for _, separator := range ",;\t" {
			r := csv.NewReader(strings.NewReader(table.String()))
			r.Comma = separator
			if separator != ',' {
				r.LazyQuotes = true
				r.FieldsPerRecord = -1
			}
			rows, err := r.ReadAll()
			if err != nil || len(rows) != 2 {
				t.Fatalf("splitting %q at %q: got %d rows and the error %v, want 2 rows", &table, separator, len(rows), err)
			}
			cells := rows[1]
			if separator != ',' { // some also ignore quotes that do not start a cell
				cells = append(cells, strings.Split(table.String(), string(separator))[1:]...)
			}
			for _, cell := range cells {
				if strings.IndexAny(strings.TrimLeft(cell, ` "`), "=+-@") == 0 {
					t.Fatalf("splitting %q at %q gives the cell %q, want none that starts with =, +, - or @", &table, separator, cell)
				}
			}
		}
	})
}

func TestTheCSVHasTheNameAndIDFromMoodleOrCanvas(t *testing.T) {
	for path, want := range map[string]string{
		"download/Ann Lee_101_assignsubmission_file":                             `"Ann Lee",101`,
		"download/Ann Lee_101_assignsubmission_file_":                            `"Ann Lee",101`,
		"download/Ann_B_7_101_assignsubmission_file_node.go":                     `"Ann_B_7",101`,
		"download/Ann_101_assignsubmission_file/bo_102_2002_work.zip":            `"Ann",101`,
		"download/Ann_101_assignsubmission_file_Bo_102_assignsubmission_file.go": `"Ann",101`,
		`download/=Müller, "Jo"_5_assignsubmission_file`:                         `"'=Müller, ""Jo""",5`,
		"download/leeann_LATE_101_2002_work.zip":                                 `"leeann",101`,
		"download/rossbo_102_2003_part_1_node.go":                                `"rossbo",102`,
		"download/van_damkim_105_2006_work.zip":                                  `"van_damkim",105`,
		"download/alice.zip":                                                     `,`,
	} {
		var text strings.Builder
		all := []Submission{{Name: "a", student: identify(path)}, {Name: "b", student: identify("b_1_2_work.zip")}}
		if err := WriteCSV(&text, all); err != nil {
			t.Fatalf("writing the table for %s: %v", path, err)
		}
		if want := "\ufeffsubmission,total,possible,note,student,id\r\n\"a\",0,0,," + want + "\r\n"; !strings.HasPrefix(text.String(), want) {
			t.Errorf("the upload %s gives the table %q, want %q at its start", path, &text, want)
		}
	}
}
