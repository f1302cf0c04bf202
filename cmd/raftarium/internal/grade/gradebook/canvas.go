package gradebook

import (
	"errors"
	"fmt"
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode"
)

// canvasHeadings lists the two ways that a Canvas header can start, in any language.
var canvasHeadings = [][]string{{"Student", "ID"}, {"LastName", "FirstName", "ID"}}

// canvasMaximum labels the row that holds each assignment's maximum.
const canvasMaximum = "Points Possible"

// canvasSection is the heading that Canvas's import demands after the student's name and ID.
const canvasSection = "Section"

// assignmentHeading matches a heading such as "Election (2041)" and captures the title.
var assignmentHeading = regexp.MustCompile(`^(.*) \(\d+\)\s*$`)

// ignoredHeading matches the headings that Canvas's importer treats as its own totals.
var ignoredHeading = regexp.MustCompile(`(Current|Final) (Score|Points|Grade)|Override (Score|Grade)`)

func isCanvasHeader(cells []string) bool {
	return slices.ContainsFunc(canvasHeadings, func(start []string) bool {
		return len(cells) > len(start) && slices.Equal(cells[:len(start)], start)
	})
}

// trimHeadings removes the spaces around each heading. Canvas's import needs the exact headings, so the table is also
// written without them.
func trimHeadings(cells []string) {
	for i := range cells {
		cells[i] = strings.TrimSpace(cells[i])
	}
}

// hasCanvasHeadings is like isCanvasHeader, but ignores order and case. Read rejects a header that only matches this
// way, because Canvas wouldn't import it.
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
		return nil, errors.New("found a Canvas gradebook, but --group-column is only for Moodle")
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
			// Canvas would read a spreadsheet's 1.27E+17 as user 1.
			return nil, fmt.Errorf(`line %d, column "ID": found %q, but expected only digits: export the gradebook again`, r.line, id)
		default:
			b.Students = append(b.Students, &Student{Name: strings.Join(r.cells[:idColumn], ", "), ID: id, row: r})
		}
	}
	if maxima == nil {
		return nil, fmt.Errorf("found no row %q, which should hold the maximum points: export the gradebook again", canvasMaximum)
	}

	var err error
	if b.gradeColumn, err = findAssignment(t, maxima, named.Grade); err != nil {
		return nil, err
	}
	b.Column = t.header[b.gradeColumn]
	if b.Maximum, err = t.readMaximum(maxima, b.gradeColumn); err != nil {
		return nil, err
	}
	if err := b.checkCanvasColumn(); err != nil {
		return nil, err
	}

	// The import rejects most subsets of the SIS columns, but accepts a file with none.
	for i := range idColumn + 1 {
		b.keepColumn(i)
	}
	b.uploaded = append(b.uploaded, uploadColumn{canvasSection, t.column(canvasSection)})
	b.keepColumn(b.gradeColumn)
	return b, nil
}

// canvasGrade returns a grade as a percentage of the maximum. Canvas looks a plain number up among the names of the
// assignment's grading scheme, so with a scheme from 1 to 5, it would take 5 of 30 points for the best grade. The export
// doesn't show whether there's such a scheme, but a percentage means the same with and without one.
func canvasGrade(grade, maximum float64) string {
	const precision = 1e6 // Canvas's points then round to grade, for any realistic maximum
	percent := math.Round(precision*100*grade/maximum) / precision
	return strconv.FormatFloat(percent, 'f', -1, 64) + "%"
}

// checkCanvasColumn returns an error if Canvas wouldn't import the grade column as written.
func (b *Book) checkCanvasColumn() error {
	if words := ignoredHeading.FindString(b.Column); words != "" {
		return fmt.Errorf("found the column %q, but Canvas's import ignores a column with %q in its heading: "+
			"rename the assignment in Canvas, and export the gradebook again", b.Column, words)
	}

	for _, s := range b.Students {
		if grade := b.Grade(s); strings.EqualFold(grade, "complete") || strings.EqualFold(grade, "incomplete") {
			return fmt.Errorf("line %d, column %q: found the grade %q, but Canvas's import may drop partial points in such a column: "+
				"set Canvas to display the assignment's grade as points, and export the gradebook again", s.row.line, b.Column, grade)
		}
	}
	return nil
}

// findAssignment returns the column of the assignment whose heading or title is name. If name is empty, there must be
// exactly one assignment.
func findAssignment(t *table, maxima *row, name string) (int, error) {
	var headings []string
	var found []int
	for i, heading := range t.header {
		m := assignmentHeading.FindStringSubmatch(heading)
		isTotal := strings.ContainsFunc(maxima.text(i), unicode.IsLetter) // totals say "(read only)" here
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
	return 0, fmt.Errorf("--grade-column %q doesn't match exactly one assignment. The assignments are:%s", name, listHeadings(headings))
}
