package grade

import (
	"io"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"raftarium/cmd/raftarium/internal/grade/gradebook"
)

// WriteCSV writes one row per submission. If an exercise has ungraded points, its cell and the total are blank, and the
// "note" column says why. Platform downloads get two extra columns, for the student's name and ID.
func WriteCSV(w io.Writer, all []Submission) error {
	exercises := gradedExercises(all)
	heading := slices.Concat([]string{"submission"}, exercises, []string{"total", "possible", "note"})
	fromPlatform := slices.ContainsFunc(all, func(s Submission) bool { return s.student.Platform != "" })
	if fromPlatform {
		heading = append(heading, "student", "id")
	}

	// Without the byte order mark, Excel reads names in the system code page.
	text := "\ufeff" + csvLine(heading)
	for i := range all {
		row := all[i].csvRow(exercises)
		if fromPlatform {
			row = append(row, ownerCells(all[i].student)...)
		}
		text += csvLine(row)
	}
	_, err := io.WriteString(w, text)
	return err
}

// gradedExercises returns the sorted names of all the submissions' exercises.
func gradedExercises(all []Submission) []string {
	var exercises []string
	for i := range all {
		for _, e := range all[i].Exercises {
			exercises = append(exercises, e.Name)
		}
	}
	slices.Sort(exercises)
	return slices.Compact(exercises)
}

func csvLine(cells []string) string { return strings.Join(cells, ",") + "\r\n" }

// pointsByExercise returns a table cell for each exercise. It's blank unless the exercise was fully graded.
func (s *Submission) pointsByExercise(exercises []string) []string {
	points := make([]string, len(exercises))
	for _, e := range s.Exercises {
		if e.NotGraded == 0 {
			points[slices.Index(exercises, e.Name)] = strconv.Itoa(e.Points)
		}
	}
	return points
}

func (s *Submission) csvRow(exercises []string) []string {
	row := append([]string{textCell(s.Name)}, s.pointsByExercise(exercises)...)
	notes := append(s.limitNotes(), s.Warnings...)
	if s.student.Platform != "" && s.student.Doubt != "" {
		notes = append(notes, "The match to a student is uncertain: "+s.student.Doubt)
	}
	if reason := s.whyNotGraded(); reason != "" {
		return append(row, "", "", textCell(strings.Join(append(notes, reason), ". ")))
	}
	// Flag a zero caused by a compile error, since a file may just be missing.
	if i := slices.IndexFunc(s.Exercises, func(e Exercise) bool { return e.Reason != "" }); i >= 0 {
		notes = append(notes, s.Exercises[i].Name+": "+s.Exercises[i].Reason)
	}
	note := ""
	if len(notes) > 0 {
		note = textCell(strings.Join(notes, ". "))
	}
	return append(row, strconv.Itoa(s.Points), strconv.Itoa(s.Of), note)
}

func ownerCells(o gradebook.Owner) []string {
	if o.Name == "" {
		return []string{"", ""}
	}
	return []string{textCell(o.Name), o.ID}
}

// formulaStart matches text that a spreadsheet might mistake for a formula. In many countries, a semicolon starts a new
// cell.
var formulaStart = regexp.MustCompile(`(^|;)([\pZ"]*[-=+@－＝＋＠])`)

// textCell formats a cell so that spreadsheets read it as a single string. It always adds quotes, which encoding/csv
// wouldn't do for a semicolon.
func textCell(text string) string {
	text = strings.Map(func(r rune) rune {
		if unicode.IsControl(r) {
			return ' '
		}
		return r
	}, text)
	text = formulaStart.ReplaceAllString(text, "$1'$2")
	return `"` + strings.ReplaceAll(text, `"`, `""`) + `"`
}
