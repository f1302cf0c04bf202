package gradebook

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"raftarium/internal/testutil/expect"
)

// drawRenaming returns a group's name, and the text that some spreadsheet saves instead.
func drawRenaming(t *rapid.T) (name, cell string) {
	a := rapid.IntRange(1, 9).Draw(t, "a")
	b := rapid.IntRange(1, 9).Draw(t, "b")
	forms := rapid.SampledFrom([][2]string{
		{"A.B0", "A.B"}, {"A,B0", "A,B"}, {"A.0", "A"}, {"00A", "A"}, {"+A", "A"}, {"(A)", "-A"}, {".A", "0.A"}, {"A.", "A"},
		{"A,B00", "AB00"}, {"A.B00", "AB00"}, {"AeB", "A.00E+0B"}, {"Ae2", "A00"}, {"A0%", "0.A"}, {"A%", "A.00%"}, {"$A", "$A.00"},
		{"A23456789012B", "A.23457E+12"}, {"A234567890123456B", "A2345678901234500"},
		{"A-B", "B-Jan"}, {"A/B", "0A-Feb"}, {"A.B", "0A. Okt"}, {"A.B", "0A.sty"}, {"A-B", "A/B/2026"}, {"A.B.1", "0A.0B.2001"},
		{"A-B", "2026-0A-0B"}, {"May A", "A-May"}, {"A-2026", "Jan-26"}, {"A:B", "A:0B"}, {"A pm", "A:00 PM"},
		{"true", "TRUE"}, {"Ça A", "Ca A"}, {"甲 A", "? A"},
	}).Draw(t, "forms")
	numbers := strings.NewReplacer("AM", "AM", "A", fmt.Sprint(a), "B", fmt.Sprint(b))
	return numbers.Replace(forms[0]), numbers.Replace(forms[1])
}

// If a spreadsheet gives one group the name of another, neither gets a grade. The other groups keep theirs.
func TestGroupsThatASpreadsheetMergesGetNoGrade(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		name, cell := drawRenaming(t)
		t.Logf("a spreadsheet saves the group %q of student 1 as %q, the group of student 2", name, cell)
		other := rapid.SampledFrom([]string{"Blue", "Team 1.1", "Team 11", "10.25", "1234", "1-A"}).Draw(t, "other")
		var class []person
		for i, group := range []string{name, cell, other} {
			own := &team{name: group, id: fmt.Sprint(50 + i), points: 10 + i, submitted: true}
			class = append(class, person{first: "Ann", last: "Lee", id: fmt.Sprint(i + 1), team: own})
		}
		all := download(t, class, func(p person) string { return moodleFolder(p.team.name, p.team.id) })

		table := "Identifier;Full name;Group;Grade;Maximum grade;Last modified (submission);Last modified (grade)\n"
		for i, group := range []string{cell, cell, other} {
			table += fmt.Sprintf("Participant %d;Ann Lee;%s;;12.50;Monday, 23:59;-\n", i+1, group)
		}
		filled, _, err := fill(t, table, Columns{}, all)
		if err != nil {
			t.Fatalf("matching %q with the table: %v", namesOf(all), err)
		}
		expectGrades(t, importIntoMoodle(t, filled, english, maximum), class[2:])
	})
}

func TestAnUnrelatedCellIsNotTakenForAConvertedGroupName(t *testing.T) {
	for name, cells := range map[string][]string{
		"1.10": {"1.2", "1.11", "11", "110", "1", "10.1", "Team 1.1"},
		"12":   {"1", "2", "1.2", "21", "120", "Team 12", "3-Jan"},
		"Blue": {"Red", "Blues", "1", "2-Jan"},
	} {
		for _, cell := range cells {
			if mayBeAutoConverted(cell, name) {
				t.Errorf("the cell %q is taken for a spreadsheet's conversion of the group %q, want them unrelated", cell, name)
			}
		}
	}
}

// folderForms has the ways in which Moodle names a folder that has the number of a participant.
var folderForms = []func(p person, group string) string{
	func(p person, _ string) string { return p.first + " " + p.last },
	func(p person, group string) string { return group + "-" + p.first + " " + p.last },
	func(p person, _ string) string { return "s" + p.id + " " + p.first + " " + p.last },
	func(p person, _ string) string { return "a_b.c@example.edu " + p.first + " " + p.last },
}

// drawIndividuals returns a class in which each student has a folder, and a worksheet with groups.
func drawIndividuals(t *rapid.T, language moodleLanguage) (class []person, all []submission, rows [][]string) {
	class = drawClass(t, false)
	rows = worksheet(class, language, true, false)
	groups := map[string]string{}
	for i, p := range class {
		groups[p.id] = rapid.SampledFrom(append([]string{"Blue-Green"}, groupNames...)).Draw(t, "group")
		rows[i+1][slices.Index(rows[0], language.group)] = groups[p.id]
	}
	form := rapid.SampledFrom(folderForms).Draw(t, "form of the folders")
	all = download(t, class, func(p person) string { return moodleFolder(form(p, groups[p.id]), p.id) + "_" })
	return class, all, rows
}

func TestAClassWithTheRightNumbersAndNamesIsGraded(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		language := rapid.SampledFrom([]moodleLanguage{english, german}).Draw(t, "language")
		class, all, rows := drawIndividuals(t, language)
		filled, _, err := fill(t, saved(t, rows), language.columns(true), all)
		if err != nil {
			t.Fatalf("matching %q with the table: %v", namesOf(all), err)
		}
		expectGrades(t, importIntoMoodle(t, filled, language, maximum), class)
	})
}

func TestAMatchingIDWithADifferentNameGetsNoGrade(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		class, all, rows := drawIndividuals(t, english)
		// The table of another assignment has other students under the same numbers.
		for i, p := range class {
			rows[i+1][1] = rapid.SampledFrom([]string{p.last, "Jo " + p.last, "Bo " + p.first + " " + p.last, p.first, p.first + " Ross"}).Draw(t, "name")
		}
		_, matches, _ := fill(t, saved(t, rows), Columns{}, all)
		for i, m := range matches {
			if len(m.Students) > 0 {
				t.Fatalf("the folder %q is matched with %v, want no match because the names differ", all[i].name, m.Students)
			}
		}
	})
}

func TestTheTableAndTheFilesMayOrderANameDifferently(t *testing.T) {
	orders := rapid.SampledFrom([]string{"%[1]s %[2]s", "%[2]s, %[1]s", "%[2]s %[1]s"})
	rapid.Check(t, func(t *rapid.T) {
		p := person{id: "101", first: rapid.SampledFrom(firstNames).Draw(t, "first"), last: rapid.SampledFrom(lastNames).Draw(t, "last")}
		inTable := fmt.Sprintf(orders.Draw(t, "order in the table"), p.first, p.last)
		inFolder := fmt.Sprintf(orders.Draw(t, "order in the folder"), p.first, p.last)
		const moodle = "Identifier,Full name,Grade,Maximum grade,Last modified (grade)\nParticipant 101,%q,,10,-\n"
		const canvas = "Student,ID,Section,Election (1)\nPoints Possible,,,10\n%q,101,A,\n"

		for table, file := range map[string]string{moodle: moodleFolder(inFolder, p.id), canvas: canvasFile(p, "")} {
			b := readBook(t, fmt.Sprintf(table, inTable), Columns{})
			if matches, err := b.Match(ownersOf(b, file)); err != nil || len(matches[0].Students) != 1 {
				t.Fatalf("the file %q has the matches %+v (error: %v), want only the student %q", file, matches, err, inTable)
			}
		}
	})
}

func TestANameThatOnlyEndsWithTheStudentsNameDoesNotMatch(t *testing.T) {
	b := readBook(t, "Identifier,Full name,Group,Grade,Maximum grade,Last modified (grade)\n"+
		"Participant 1,Ann Lee,Blue,,10,-\nParticipant 2,Dam,Blue,,10,-\nParticipant 3,van Dam,Red,,10,-\n", Columns{})
	for _, name := range []string{"Mary Ann Lee_1", "Mary-Ann Lee_1", "Red-Ann Lee_1", "joann lee_1", "van Dam_2"} {
		if m := b.matchStudent(MoodleOwner(name + "_assignsubmission_file")); m.Doubt == "" {
			t.Errorf("the folder %q is matched with %v, want no match because the names differ", name, m.Students)
		}
	}
}

func TestASpreadsheetMayConvertAFormulaOnlyToANumber(t *testing.T) {
	expect.Equal(t, "a spreadsheet may turn =3*4 into 12", mayBeAutoConverted("12", "=3*4"), true)
	expect.Equal(t, "a spreadsheet may turn =3*4 into Blue", mayBeAutoConverted("Blue", "=3*4"), false)
}
