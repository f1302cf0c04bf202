// Package gradebook fills in the tables of grades of Moodle and Canvas. It finds the students to whom
// a file of the platform's download belongs, and names the files of feedback for the upload.
//
// A grade must never reach the wrong student, so a doubtful submission matches nobody.
package gradebook

import (
	"errors"
	"fmt"
	"io"
	"math"
	"slices"
	"strconv"
	"strings"
)

// Platform is the name of a course platform.
type Platform string

// The supported platforms.
const (
	Moodle Platform = "Moodle"
	Canvas Platform = "Canvas"
)

// Columns has the headings that the user has named. An empty field selects the usual heading.
type Columns struct {
	Grade string
	Group string // only for Moodle
}

// Book is Moodle's grading worksheet, or Canvas's exported gradebook.
type Book struct {
	Platform Platform
	Column   string  // the heading of the grades
	Maximum  float64 // the highest grade
	Students []*Student
	// Warnings has the reasons why the upload may go wrong. Each can have several lines.
	Warnings []string

	table       *table
	gradeColumn int
	hasGroups   bool // the table has a column of groups
}

// Student is a student's row in a [Book].
type Student struct {
	Name string
	ID   string // digits: the participant's number in Moodle, or the user's ID in Canvas
	// IsLocked means that Moodle would ignore a new grade. It is known only for a worksheet in English.
	IsLocked bool
	Status   Status // only in Moodle

	row *row
	// anonymousName replaces Name in Moodle's download of anonymous submissions, such as "Participant".
	anonymousName string
	group         string
	submittedAt   string // the text of the cell, or ""
}

// String returns the name in quotes, and the number.
func (s *Student) String() string { return fmt.Sprintf("%q (%s)", s.Name, s.ID) }

// Read reads the table of either platform, also after a spreadsheet has saved it.
func Read(r io.Reader, named Columns) (*Book, error) {
	t, err := readTable(r, func(first, second []string) bool {
		return hasCanvasHeadings(first) || isMoodleHeader(first, second)
	})
	if errors.Is(err, errNoHeader) {
		return nil, errors.New(`found no table of students, but expected a CSV file: Moodle's grading worksheet, ` +
			`whose rows begin like "Participant 101", or Canvas's exported gradebook, whose headings begin with "Student" and "ID"`)
	}
	if err != nil {
		return nil, err
	}

	read := readMoodle
	if isCanvasHeader(t.header) {
		read = readCanvas
	} else if !isMoodleHeader(t.header, t.rows[0].cells) {
		return nil, fmt.Errorf(`found the headings of Canvas in another order or letter case, but they must begin with "Student" and "ID", `+
			`or with "LastName", "FirstName" and "ID": export the gradebook again. The headings are:%s`, listHeadings(t.header))
	}
	b, err := read(t, named)
	if err != nil {
		return nil, t.withEncodingWarning(err)
	}
	if t.warning != "" {
		b.Warnings = append(b.Warnings, t.warning)
	}
	return b, nil
}

// Grade returns the text in a student's cell for the grade.
func (b *Book) Grade(s *Student) string { return strings.TrimSpace(s.row.cells[b.gradeColumn]) }

// IsExempt reports whether Canvas has marked a student as excused, or as not assigned. A grade would
// remove that mark.
func (b *Book) IsExempt(s *Student) bool {
	return slices.Contains([]string{"EX", "N/A"}, strings.ToUpper(b.Grade(s)))
}

// SetGrade scales points of a possible number to the maximum, and enters them with at most two decimals.
func (b *Book) SetGrade(s *Student, points, possible int) {
	grade := math.Round(100*b.Maximum*float64(points)/float64(possible)) / 100
	grade = min(grade, b.Maximum) // Moodle skips a higher grade
	s.row.cells[b.gradeColumn] = strconv.FormatFloat(grade, 'f', -1, 64)
}

// Write writes the table as UTF-8 with commas, which both platforms read by default.
func (b *Book) Write(w io.Writer) error {
	// The byte order mark keeps accents intact in Excel. Canvas would take it for a part of the first heading.
	if b.Platform == Moodle {
		if _, err := io.WriteString(w, "\ufeff"); err != nil {
			return err
		}
	}
	return b.table.write(w)
}
