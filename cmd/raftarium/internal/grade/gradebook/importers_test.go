package gradebook

import (
	"encoding/csv"
	"math"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"pgregory.net/rapid"
)

// This file models the rules by which the platforms read an upload. It shares no code with the package.

// uploadedRows reads a file as both platforms do by default: UTF-8, commas, and rows of one length.
func uploadedRows(t rapid.TB, file string) [][]string {
	t.Helper()
	rows, err := csv.NewReader(strings.NewReader(file)).ReadAll()
	if err != nil {
		t.Fatalf("reading the upload as comma-separated rows of one length: %v\n%s", err, file)
	}
	if !utf8.ValidString(file) {
		t.Fatalf("got the upload %q, but the platforms need valid UTF-8", file)
	}
	return rows
}

// moodleLanguage has the texts by which Moodle's import finds its columns and its participants.
type moodleLanguage struct {
	identifier, name, group, grade, maximum, submitted, modified, participant string
}

var (
	english = moodleLanguage{"Identifier", "Full name", "Group", "Grade", "Maximum grade", "Last modified (submission)", "Last modified (grade)", "Participant "}
	german  = moodleLanguage{"ID", "Vollständiger Name", "Gruppe", "Bewertung", "Bestwertung", "Zuletzt geändert (Abgabe)", "Zuletzt geändert (Bewertung)", "Teilnehmer/in"}
)

// importIntoMoodle returns the grades that Moodle takes from a worksheet, by the participant's number.
func importIntoMoodle(t rapid.TB, file string, language moodleLanguage, maximum float64) map[string]float64 {
	t.Helper()
	rows := uploadedRows(t, strings.TrimPrefix(file, "\ufeff"))
	id := slices.Index(rows[0], language.identifier)
	column := slices.Index(rows[0], language.grade)
	for _, heading := range []string{language.identifier, language.grade, language.modified} {
		if !slices.Contains(rows[0], heading) {
			t.Fatalf("got the headings %q, but Moodle needs %q", rows[0], heading)
		}
	}
	grades := map[string]float64{}
	for _, row := range rows[1:] {
		number, _, _ := strings.Cut(row[column], ",") // in English, a number ends at a comma
		if grade, err := strconv.ParseFloat(number, 64); err == nil && grade <= maximum {
			grades[row[id][len(language.participant):]] = grade
		}
	}
	return grades
}

// importIntoCanvas returns the grades that Canvas takes from one column, by the user's ID. The assignment has the
// worst possible grading scheme, in which every plain number names the best grade.
func importIntoCanvas(t rapid.TB, file, heading string, maximum float64) map[string]float64 {
	t.Helper()
	rows := uploadedRows(t, file)
	id := 1
	if rows[0][0] == "LastName" {
		id = 2
	}
	if rows[0][id] != "ID" {
		t.Fatalf(`got the headings %q, but Canvas needs "ID" in column %d`, rows[0], id+1)
	}
	if !slices.Contains(rows[0], "Section") {
		t.Fatalf(`got the headings %q, but Canvas needs "Section"`, rows[0])
	}
	column := slices.Index(rows[0], heading)
	grades := map[string]float64{}
	for _, row := range rows[1:] {
		text, isPercentage := strings.CutSuffix(row[column], "%")
		number, err := strconv.ParseFloat(strings.Replace(text, ",", ".", 1), 64)
		switch {
		case err != nil || strings.Contains(row[0], "Points Possible"):
		case isPercentage:
			grades[row[id]] = math.Round(number*maximum) / 100 // the gradebook shows two decimals
		default:
			grades[row[id]] = maximum
		}
	}
	return grades
}

var numeric = regexp.MustCompile(`^\d+$`)

// moodleRecipient returns the participant who gets a file of an archive, or "" if Moodle ignores it.
func moodleRecipient(name string) string {
	for folder := range strings.SplitSeq(name, "/") {
		parts := strings.SplitN(folder, "_", 5)
		if len(parts) >= 4 && numeric.MatchString(parts[1]) && parts[2] == "assignsubmission" && parts[3] == "file" {
			return parts[1]
		}
	}
	return ""
}

// canvasRecipient returns the user and the upload to which Canvas attaches a file of an archive.
func canvasRecipient(name string) (user, upload string) {
	parts := strings.Split(path.Base(name), "_")
	if parts[0] == "anon" || strings.HasPrefix(parts[len(parts)-1], "link") {
		return "", ""
	}
	numbers := slices.DeleteFunc(parts, func(part string) bool { return !numeric.MatchString(part) })
	if len(numbers) < 2 {
		return "", ""
	}
	return numbers[0], numbers[1]
}
