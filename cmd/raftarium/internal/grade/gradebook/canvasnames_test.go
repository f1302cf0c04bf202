package gradebook

import (
	"fmt"
	"testing"

	"pgregory.net/rapid"
)

// A file gets its true user and upload, or a doubt. Two users never share a submission.
func TestNoNameFromCanvasGetsAnotherUser(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		// The table also has the users whose numbers are in the names of groups and files.
		table := "Student,ID,Section,Election (1)\nPoints Possible,,,10\nEarly,1,A,\nBird,2,A,\n"
		want := map[string]Owner{}
		var names []string
		for user := 101; user <= 104; user++ {
			name := rapid.SampledFrom([]string{"leeann", "van_damkim", "team_2", "team_7"}).Draw(t, "name")
			late := rapid.SampledFrom([]string{"", "_LATE"}).Draw(t, "late")
			table += fmt.Sprintf("%s,%d,A,\n", name, user)
			for range rapid.IntRange(1, 3).Draw(t, "files") {
				upload := fmt.Sprint(2001 + len(names))
				file := rapid.SampledFrom([]string{"node.go", "1_node.go", "lab_1_2_log.go", "work.zip"}).Draw(t, "file")
				prefix := fmt.Sprintf("%s%s_%d", name, late, user)
				names = append(names, prefix+"_"+upload+"_"+file)
				want[names[len(names)-1]] = Owner{
					Platform: Canvas, Name: name, ID: fmt.Sprint(user), IsLate: late != "", Prefix: prefix, File: file, upload: upload,
				}
			}
		}

		for name, got := range CanvasOwners(names, readBook(t, table, Columns{})) {
			if got != want[name] {
				t.Fatalf("with the table, %q gives %+v, want %+v", name, got, want[name])
			}
		}
		users := map[string]string{} // by the prefix
		for name, got := range CanvasOwners(names, nil) {
			if got != want[name] && (got.Doubt == "" || got.ID != "") {
				t.Fatalf("without the table, %q gives %+v, want a doubt or %+v", name, got, want[name])
			}
			if other := users[got.Prefix]; other != "" && other != want[name].ID {
				t.Fatalf("the users %s and %s share the submission %q", other, want[name].ID, got.Prefix)
			}
			users[got.Prefix] = want[name].ID
		}
	})
}

func TestFilesWithTheSameNumbersAreNotFromCanvas(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		start := rapid.StringMatching(`[a-z]{1,3}(_[a-z]{1,3})?(_\d{1,4}){2,3}_`).Draw(t, "start")
		file := rapid.StringMatching(`(alice|bob|a\.lee|a\.ross)\.go|(cy|di)\.zip|eve|flo`)
		var names []string
		for _, end := range rapid.SliceOfNDistinct(file, 2, 4, rapid.ID).Draw(t, "files") {
			names = append(names, start+end)
		}
		for name, got := range CanvasOwners(names, nil) {
			if got != (Owner{Doubt: got.Doubt}) || got.Doubt == "" {
				t.Fatalf("%q gives %+v, want only a doubt", name, got)
			}
		}
	})
}

func TestTheTableDecidesBetweenTheReadingsOfAName(t *testing.T) {
	const group = "team_2_101_2001_node.go"
	for _, c := range []struct {
		rows  string
		names []string
		want  string // the user, the prefix and IsGroup of the first name
	}{
		{"Lee,101,A,\n", []string{group}, "101 team_2_101 true"},
		{"Lee,101,A,\nRoss,2,A,\n", []string{group}, " " + group + " false"},
		{"Lee,101,A,\nTeam,2,A,\n", []string{group}, "2 team_2 false"},
		{"Lee,101,A,\nRoss,2,A,\n", []string{group, "team_2_101_2002_log.go"}, "101 team_2_101 true"},
		{"Wu,7,A,\n", []string{group, "team_2_101_2002_log.go"}, " team_2_101 false"},
		{"Wu,1,A,\n", []string{"lee_101_2001_lab_1_2_work.zip"}, " lee_101_2001_lab_1_2_work.zip false"},
		{"Wu,7,A,\n", []string{"lee_101_2001_1_node.go", "lee_101_2002_log.go"}, "101 lee_101 false"},
		{"Wu,7,A,\n", []string{"lee_101_2001_work", "lee_101_2001_work.tar.gz"}, "101 lee_101 false"},
	} {
		b := readBook(t, "Student,ID,Section,Election (1)\nPoints Possible,,,10\n"+c.rows, Columns{})
		o := CanvasOwners(c.names, b)[c.names[0]]
		if got := fmt.Sprintf("%s %s %v", o.ID, o.Prefix, o.IsGroup); got != c.want {
			t.Errorf("%q with the rows %q gives %q, want %q", c.names, c.rows, got, c.want)
		}
	}
}
