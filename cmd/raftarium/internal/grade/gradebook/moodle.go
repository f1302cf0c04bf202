package gradebook

import (
	"cmp"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"raftarium/internal/sliceutil"
)

// The Moodle worksheet's English headings. In every language, the identifier and name come first, and the maximum
// follows the grade.
const (
	moodleIdentifier = "Identifier"
	moodleName       = "Full name"
	moodleGroup      = "Group"
	moodleGrade      = "Grade"
	moodleMaximum    = "Maximum grade"
	moodleChangeable = "Grade can be changed"
	moodleScale      = "Scale"
	moodleSubmitted  = "Last modified (submission)"
	moodleModified   = "Last modified (grade)"
)

// participant matches an identifier in any language, such as "Participant 101" or "Teilnehmer/in101".
var participant = regexp.MustCompile(`^(\pL[^\d,;\t]*)(\d+)$`)

func isMoodleHeader(first, second []string) bool {
	if slices.ContainsFunc(first, func(cell string) bool { return sameHeading(cell, moodleIdentifier) }) {
		return true
	}
	const minColumns = 4 // the identifier, the grade, its maximum and its time
	isStudent := func(cells []string) bool { return participant.MatchString(strings.TrimSpace(cells[0])) }
	return len(trimTrailingEmpty(first)) >= minColumns && !isStudent(first) && isStudent(second)
}

func readMoodle(t *table, named Columns) (*Book, error) {
	identifier := t.column(moodleIdentifier)
	name := t.column(moodleName)
	if identifier < 0 { // the worksheet is not in English
		identifier = 0
		name = 1
	} else if t.column(moodleModified) < 0 {
		return nil, fmt.Errorf("found no column %q, without which Moodle refuses the upload: download the worksheet again", moodleModified)
	}
	group := t.column(cmp.Or(named.Group, moodleGroup))
	if group < 0 && named.Group != "" {
		return nil, fmt.Errorf("--group-column %q doesn't match exactly one column. The headings are:%s", named.Group, listHeadings(t.header))
	}

	b := &Book{Platform: Moodle, table: t, hasGroups: group >= 0}
	for _, r := range t.rows {
		m := participant.FindStringSubmatch(r.text(identifier))
		if m == nil {
			return nil, fmt.Errorf(`line %d, column %q: found %q, but expected an identifier like "Participant 101"`, r.line, t.header[identifier], r.text(identifier))
		}
		s := &Student{ID: m[2], row: r, anonymousName: strings.TrimSpace(m[1]), group: r.text(group)}
		s.Name = cmp.Or(r.text(name), s.anonymousName)
		s.IsLocked = r.text(t.column(moodleChangeable)) == "No"
		b.Students = append(b.Students, s)
	}
	if err := b.findMoodleGrades(cmp.Or(named.Grade, moodleGrade)); err != nil {
		return nil, err
	}

	submitted := b.findSubmissionTime()
	status := b.findStatus(group)
	for _, s := range b.Students {
		s.submittedAt = s.row.text(submitted)
		s.Status = readStatus(s.row.text(status), s.submittedAt)
	}

	modified := b.findGradingTime()
	if len(modified) == 0 {
		return nil, fmt.Errorf("found no column with the time of each grade, which is %q in English, and without which Moodle "+
			"refuses the upload: download the worksheet again. The headings are:%s", moodleModified, listHeadings(t.header))
	}
	needed := append(modified, identifier, b.gradeColumn)
	for i := range t.header {
		if slices.Contains(needed, i) {
			b.keepColumn(i)
		}
	}
	return b, nil
}

// moodleTime matches a cell of a time column: a dash for "never", or a text with a year or a time of day.
var moodleTime = regexp.MustCompile(`^-$|\p{Nd}{4}|\p{Nd}:\p{Nd}{2}`)

// findGradingTime returns the column that says when each grade was given.
//
// In every language, the maximum is followed by one or two status columns, the submission's time, any online text, the
// grade's time and any comments. So it's the second column in which every cell is a time. If there's a third, each
// student's online text or comment looks like a time too, and the result has both candidates. Neither has a blank cell,
// which would erase a comment.
func (b *Book) findGradingTime() []int {
	t := b.table
	if b.isInEnglish() {
		return []int{t.column(moodleModified)}
	}

	var times []int
	for i := b.gradeColumn + 2; i < len(t.header); i++ {
		lacksTime := func(r *row) bool { return !moodleTime.MatchString(r.text(i)) }
		if !slices.ContainsFunc(t.rows, lacksTime) {
			times = append(times, i)
		}
	}
	if hasSubmissionTime := len(times) > 1; hasSubmissionTime {
		return times[1:]
	}
	return times
}

func (b *Book) isInEnglish() bool { return b.table.column(moodleIdentifier) >= 0 }

// findSubmissionTime returns the submission time column, or -1. In every language, it's the first column after the
// maximum that contains digits.
func (b *Book) findSubmissionTime() int {
	t := b.table
	if b.isInEnglish() {
		return t.column(moodleSubmitted)
	}
	for i := b.gradeColumn + 2; i < len(t.header); i++ {
		if slices.ContainsFunc(t.rows, func(r *row) bool { return strings.ContainsFunc(r.text(i), unicode.IsDigit) }) {
			return i
		}
	}
	return -1
}

// statusHeadings lists translations of the status column's heading.
var statusHeadings = []string{"Status", "Statut", "Estado", "Estatus", "Stato", "Stav", "Статус"}

// findStatus returns the status column, or -1. group is the group column, or -1.
func (b *Book) findStatus(group int) int {
	for _, heading := range statusHeadings {
		if i := b.table.column(heading); i >= 0 {
			return i
		}
	}
	if b.isInEnglish() {
		return -1
	}

	// In all languages, the status precedes the group and the grade, and follows the name.
	const nameColumn = 1
	next := b.gradeColumn
	if group >= 0 {
		next = min(next, group)
	}
	if next-1 <= nameColumn {
		return -1
	}
	return next - 1
}

// findMoodleGrades locates the grade column and reads the maximum.
func (b *Book) findMoodleGrades(heading string) error {
	t := b.table
	if t.column(moodleScale) >= 0 {
		return errors.New(`found the column "Scale", but expected points: set the assignment's grade type to "Point"`)
	}
	b.gradeColumn = t.column(heading)
	if b.gradeColumn < 0 {
		return fmt.Errorf("expected exactly one column called %q: name the grade column with --grade-column. The headings are:%s", heading, listHeadings(t.header))
	}
	b.Column = t.header[b.gradeColumn]
	maximumColumn := t.column(moodleMaximum)
	if maximumColumn < 0 {
		maximumColumn = b.gradeColumn + 1
	}
	if maximumColumn == b.gradeColumn || maximumColumn == len(t.header) {
		return fmt.Errorf("found no maximum after the column %q: name the grade column with --grade-column. The headings are:%s", b.Column, listHeadings(t.header))
	}

	for _, r := range t.rows {
		if grade := r.text(b.gradeColumn); strings.ContainsFunc(grade, unicode.IsLetter) {
			return fmt.Errorf("line %d, column %q: found %q, but the grade column may hold only numbers and empty cells", r.line, b.Column, grade)
		}

		maximum, err := t.readMaximum(r, maximumColumn)
		if err != nil {
			return err
		}
		if b.Maximum != 0 && maximum != b.Maximum {
			return fmt.Errorf("line %d, column %q: found the maximum %v, but the rows above have %v", r.line, t.header[maximumColumn], maximum, b.Maximum)
		}
		b.Maximum = maximum
	}
	return nil
}

// HasUnreadableDate reports whether Moodle would skip a new grade for s, because it has graded s before and can read
// that date only in English. Call it before [Book.SetGrade].
func (b *Book) HasUnreadableDate(s *Student) bool {
	if b.Platform != Moodle || b.isInEnglish() {
		return false
	}
	// The submission's date and the grade's date both follow the maximum. A file of feedback alone sets the latter.
	dates := sliceutil.Filter(s.row.cells[b.gradeColumn+2:], func(cell string) bool { return strings.ContainsFunc(cell, unicode.IsDigit) })
	return b.Grade(s) != "" || len(dates) > 1
}
