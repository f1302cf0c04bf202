package gradebook

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"unicode"
)

// canvasHeadings has the two beginnings of Canvas's header, which are the same in all languages.
var canvasHeadings = [][]string{{"Student", "ID"}, {"LastName", "FirstName", "ID"}}

// canvasMaximum begins the row with the maximum of each assignment.
const canvasMaximum = "Points Possible"

// assignmentHeading matches a heading such as "Election (2041)". Its group is the title.
var assignmentHeading = regexp.MustCompile(`^(.*) \(\d+\)\s*$`)

// ignoredHeading matches the words by which Canvas's import takes a column for one of its own totals.
var ignoredHeading = regexp.MustCompile(`(Current|Final) (Score|Points|Grade)|Override (Score|Grade)`)

func isCanvasHeader(cells []string) bool {
	return slices.ContainsFunc(canvasHeadings, func(start []string) bool {
		return len(cells) > len(start) && slices.Equal(cells[:len(start)], start)
	})
}

// hasCanvasHeadings is like isCanvasHeader, and also accepts another order or letter case. We do not read such a
// table, because Canvas would not import it again.
func hasCanvasHeadings(cells []string) bool {
	isMissing := func(heading string) bool {
		return !slices.ContainsFunc(cells, func(cell string) bool { return sameHeading(cell, heading) })
	}
	return slices.ContainsFunc(canvasHeadings, func(start []string) bool {
		return len(cells) > len(start) && !slices.ContainsFunc(start, isMissing)
	})
}

func readCanvas(t *table, named Columns) (*Book, error) {
	if named.Group != "" {
		return nil, errors.New("found a gradebook of Canvas, but --group-column is only for Moodle")
	}
	b := &Book{Platform: Canvas, table: t}
	idColumn := slices.Index(t.header, "ID")
	var maxima *row
	for _, r := range t.rows {
		switch id := r.text(idColumn); {
		case r.text(0) == canvasMaximum:
			maxima = r
		case id == "": // such as the row that says "Manual Posting"
		case nonDigit.MatchString(id):
			// Canvas would take a spreadsheet's 1.27E+17 for the user 1.
			return nil, fmt.Errorf(`line %d, column "ID": found %q, but expected only digits: export the gradebook again`, r.line, id)
		default:
			b.Students = append(b.Students, &Student{Name: strings.Join(r.cells[:idColumn], ", "), ID: id, row: r})
		}
	}
	if maxima == nil {
		return nil, fmt.Errorf("found no row %q, which has the maximum points: export the gradebook again", canvasMaximum)
	}

	var err error
	if b.gradeColumn, err = findAssignment(t, maxima, named.Grade); err != nil {
		return nil, err
	}
	b.Column = t.header[b.gradeColumn]
	if b.Maximum, err = t.readMaximum(maxima, b.gradeColumn); err != nil {
		return nil, err
	}
	b.Warnings = b.canvasWarnings()
	return b, nil
}

// canvasWarnings returns the reasons why Canvas may not import the column of the grades as it is.
func (b *Book) canvasWarnings() (warnings []string) {
	if words := ignoredHeading.FindString(b.Column); words != "" {
		warnings = append(warnings, fmt.Sprintf("Canvas's import ignores a column with %q in its heading.\n"+
			"Rename the assignment in Canvas, export the gradebook, and grade again.", words))
	}

	hasNoPoints := func(s *Student) bool {
		return slices.Contains([]string{"complete", "incomplete"}, strings.ToLower(b.Grade(s)))
	}
	if i := slices.IndexFunc(b.Students, hasNoPoints); i >= 0 {
		warnings = append(warnings, fmt.Sprintf("the column %q has the grade %q. In such a column, Canvas's import may drop partial points.\n"+
			"Let Canvas display the assignment's grade as points, export the gradebook, and grade again.", b.Column, b.Grade(b.Students[i])))
	}
	return warnings
}

// findAssignment returns the column of the assignment with a heading or a title. Without a name, the
// table must have only one assignment.
func findAssignment(t *table, maxima *row, name string) (int, error) {
	var headings []string
	var found []int
	for i, heading := range t.header {
		m := assignmentHeading.FindStringSubmatch(heading)
		isTotal := strings.ContainsFunc(maxima.text(i), unicode.IsLetter) // "(read only)"
		if m == nil || isTotal {
			continue
		}
		headings = append(headings, heading)
		if name == "" || sameHeading(name, heading) || sameHeading(name, m[1]) {
			found = append(found, i)
		}
	}

	switch {
	case len(found) == 1:
		return found[0], nil
	case len(headings) == 0:
		return 0, fmt.Errorf(`found no assignment, whose heading would look like "Election (2041)". The headings are:%s`, listHeadings(t.header))
	case name == "":
		return 0, fmt.Errorf("found %d assignments: name one of them with --grade-column. Their headings are:%s", len(found), listHeadings(headings))
	}
	return 0, fmt.Errorf("found no single assignment %q for --grade-column. The assignments are:%s", name, listHeadings(headings))
}
