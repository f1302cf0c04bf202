package gradebook

import (
	"cmp"
	"fmt"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"raftarium/internal/testutil/expect"
)

// A file gets its true user and upload, or a doubt. Two users never share a submission.
func TestNoCanvasFileIsAssignedToTheWrongUser(t *testing.T) {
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
				t.Fatalf("with the table, %q has the owner\n     %+v\nwant %+v", name, got, want[name])
			}
		}
		users := map[string]string{} // by the prefix
		for name, got := range CanvasOwners(names, nil) {
			if got != want[name] && (got.Doubt == "" || got.ID != "") {
				t.Fatalf("without the table, %q gives %+v, want either a Doubt and no ID, or %+v", name, got, want[name])
			}
			if other := users[got.Prefix]; other != "" && other != want[name].ID {
				t.Fatalf("the users %s and %s share the submission %q, want one for each", other, want[name].ID, got.Prefix)
			}
			users[got.Prefix] = want[name].ID
		}
	})
}

// canvasUpload is a file of a generated download.
type canvasUpload struct {
	name, user, prefix string
	isGroup            bool
	hasNumberedName    bool // its group has a name like Team_2
	hasSeveralPairs    bool // of numbers
}

// drawDownload returns the files of some students and groups, and the gradebook of those who have uploaded them.
func drawDownload(t *rapid.T) (uploads []canvasUpload, table string) {
	table = "Student,ID,Section,Election (1)\nPoints Possible,,,10\n"
	users := rapid.SliceOfNDistinct(rapid.IntRange(100, 1999), 1, 5, rapid.ID).Draw(t, "users")
	for _, user := range users {
		first := rapid.StringMatching(`[a-z]{2,5}`).Draw(t, "first")
		last := rapid.StringMatching(`(van_)?[a-z]{2,5}`).Draw(t, "last")
		table += fmt.Sprintf("\"%s, %s\",%d,A,\n", last, first, user)
		group := rapid.StringMatching(`|team\d|team_[1-9]\d?`).Draw(t, "group")
		late := rapid.SampledFrom([]string{"", "_LATE"}).Draw(t, "late")

		u := canvasUpload{user: fmt.Sprint(user), isGroup: group != ""}
		u.prefix = cmp.Or(group, last+first) + late + "_" + u.user
		u.hasNumberedName = strings.Contains(group, "_") && late == ""
		for range rapid.IntRange(1, 3).Draw(t, "files") {
			numbers := rapid.StringMatching(`|0?[1-9]_|2026_|lab_[1-9]_[1-9]_|2026_[1-9]_`).Draw(t, "numbers")
			file := rapid.SampledFrom([]string{"node.go", "election.zip"}).Draw(t, "file")
			u.name = fmt.Sprintf("%s_%d_%s%s", u.prefix, 3001+len(uploads), numbers, file)
			u.hasSeveralPairs = numbers != ""
			uploads = append(uploads, u)
		}
	}
	return uploads, table
}

func TestNumbersInAFileNameDoNotHideItsOwner(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		uploads, table := drawDownload(t)
		var names []string
		isConfirmed := map[string]bool{} // the users with a name that has only one reading
		for _, u := range uploads {
			names = append(names, u.name)
			isConfirmed[u.user] = isConfirmed[u.user] || !u.hasSeveralPairs
		}

		for i, got := range ownersOf(nil, names...) {
			u := uploads[i]
			if u.hasNumberedName || !isConfirmed[u.user] {
				expect.Equal(t, "the ID for the ambiguous "+u.name+" without the table", got.ID, "")
				expect.Equal(t, "the ambiguous "+u.name+" gets a Doubt without the table", got.Doubt != "", true)
				continue
			}
			what := u.name + " without the table: "
			expect.Equal(t, what+"ID", got.ID, u.user)
			expect.Equal(t, what+"Prefix", got.Prefix, u.prefix)
		}

		// grade advises the table for each doubt, so the table must settle them all.
		b := readBook(t, table, Columns{})
		owners := ownersOf(b, names...)
		for i, got := range owners {
			u := uploads[i]
			what := u.name + " with the table: "
			expect.Equal(t, what+"ID", got.ID, u.user)
			expect.Equal(t, what+"Prefix", got.Prefix, u.prefix)
			expect.Equal(t, what+"IsGroup", got.IsGroup, u.isGroup)
		}
		matches, err := b.Match(owners)
		if err != nil {
			t.Fatalf("matching %q with the table %q: %v", names, table, err)
		}
		for i, m := range matches {
			if u := uploads[i]; len(m.Students) > 0 && (u.isGroup || m.Students[0].ID != u.user) {
				t.Fatalf("the grade of %q (from a group: %t) goes to %v, want only user %s, or nobody for a group", u.name, u.isGroup, m.Students, u.user)
			}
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
			if got.Doubt == "" {
				t.Fatalf("%q among %q gets no Doubt, want one, because they share their numbers", name, names)
			}
			if got != (Owner{Doubt: got.Doubt}) {
				t.Fatalf("%q among %q has the owner %+v, want only the field Doubt set", name, names, got)
			}
		}
	})
}

func TestTheGradebookResolvesAnAmbiguousFileName(t *testing.T) {
	const group = "team_2_101_2001_node.go"
	for _, c := range []struct {
		rows       string
		names      []string
		id, prefix string // of the first name
		isGroup    bool
	}{
		{"Lee,101,A,\n", []string{group}, "101", "team_2_101", true},
		{"Lee,101,A,\nRoss,2,A,\n", []string{group}, "", group, false},
		{"Lee,101,A,\nTeam,2,A,\n", []string{group}, "2", "team_2", false},
		{"Lee,101,A,\nRoss,2,A,\n", []string{group, "team_2_101_2002_log.go"}, "101", "team_2_101", true},
		{"Wu,7,A,\n", []string{group, "team_2_101_2002_log.go"}, "", "team_2_101", false},
		{"Wu,1,A,\n", []string{"lee_101_2001_lab_1_2_work.zip"}, "", "lee_101_2001_lab_1_2_work.zip", false},
		{"Lee,7,A,\n", []string{"red_7_2001_01_election.zip"}, "7", "red_7", true},
		{"Lee,101,A,\n", []string{"team_200_101_2001_work.zip"}, "101", "team_200_101", true},
		{"Lee,101,A,\nRoss,200,A,\n", []string{"team_200_101_2001_work.zip"}, "", "team_200_101_2001_work.zip", false},
		{"Wu,7,A,\n", []string{"lee_101_2001_1_node.go", "lee_101_2002_log.go"}, "101", "lee_101", false},
		{"Wu,7,A,\n", []string{"lee_101_2001_work", "lee_101_2001_work.tar.gz"}, "101", "lee_101", false},
	} {
		b := readBook(t, "Student,ID,Section,Election (1)\nPoints Possible,,,10\n"+c.rows, Columns{})
		o := CanvasOwners(c.names, b)[c.names[0]]
		what := fmt.Sprintf("the owner of the first of %q, with the students %q: ", c.names, c.rows)
		expect.Equal(t, what+"ID", o.ID, c.id)
		expect.Equal(t, what+"Prefix", o.Prefix, c.prefix)
		expect.Equal(t, what+"IsGroup", o.IsGroup, c.isGroup)
	}
}
