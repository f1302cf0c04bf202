package grade

import (
	"regexp"
	"slices"
	"strings"

	"golang.org/x/text/unicode/norm"

	"raftarium/cmd/raftarium/internal/grade/gradebook"
)

// lossInTable is the lossFinder for --csv. Sorting, deleting, or saving the table in a spreadsheet's own format adds
// nothing, so it's no reason for a copy.
func lossInTable(earlier, current []byte) loss {
	oldHeadings, oldRows := readSavedTable(earlier)
	newHeadings, newRows := readSavedTable(current)
	if oldHeadings == nil {
		return unknownLoss
	}

	found := noLoss
	for _, row := range oldRows {
		if !slices.ContainsFunc(newRows, row.sameStudent) {
			return lostStudent
		}
		if !slices.ContainsFunc(newRows, row.isKeptIn) {
			found = lostValue
		} else if row.hasClearedGrade(oldHeadings, newRows) {
			found = lostBlank
		}
	}
	for _, heading := range oldHeadings {
		if heading != "" && !slices.Contains(newHeadings, heading) {
			return lostColumn
		}
	}
	return found
}

// readSavedTable reads [WriteCSV]'s output, which a teacher may have edited. It returns nil if the file isn't such a
// table, or has a cell without a heading of its own.
func readSavedTable(file []byte) (headings []string, rows []savedRow) {
	records := gradebook.ReadRecords(file, "submission")
	if records == nil {
		return nil, nil
	}
	for _, heading := range records[0] {
		headings = append(headings, strings.ToLower(strings.TrimSpace(heading)))
	}

	for _, record := range records[1:] {
		row := savedRow{}
		for i, cell := range record {
			cell = norm.NFC.String(strings.TrimSpace(cell))
			if cell == "" {
				continue
			}
			if i >= len(headings) || slices.Index(headings, headings[i]) != i {
				return nil, nil
			}
			row[headings[i]] = cell
		}
		rows = append(rows, row)
	}
	return headings, rows
}

// savedRow maps headings to a row's non-blank cells.
type savedRow map[string]string

// sameStudent also accepts an equal name and ID, because a submission's name changes with each Canvas upload.
func (r savedRow) sameStudent(other savedRow) bool {
	sameOwner := r["id"] != "" && r["id"] == other["id"] && r["student"] == other["student"]
	return sameOwner || r["submission"] == other["submission"]
}

// paddedInteger matches a whole number that a spreadsheet shows with decimals, such as 4,00. Three zeros could mean
// thousands.
var paddedInteger = regexp.MustCompile(`^(\d+)[.,]00?$`)

// isKeptIn reports whether other belongs to the same student and has all of r's values.
func (r savedRow) isKeptIn(other savedRow) bool {
	if !r.sameStudent(other) {
		return false
	}
	for heading, cell := range r {
		isKept := cell == other[heading] || paddedInteger.ReplaceAllString(cell, "$1") == other[heading]
		if !isKept && heading != "submission" {
			return false
		}
	}
	return true
}

// nonGradeHeadings lists [WriteCSV]'s columns other than the exercises and the total.
var nonGradeHeadings = []string{"submission", "possible", "note", "student", "id"}

// hasClearedGrade reports whether one of r's grades is blank, although the student has that grade in current. A teacher
// may clear a grade to withhold it. headings are those of r's table, since a deleted column clears nothing.
func (r savedRow) hasClearedGrade(headings []string, current []savedRow) bool {
	for _, heading := range headings {
		if r[heading] != "" || slices.Contains(nonGradeHeadings, heading) {
			continue
		}
		staysBlank := func(other savedRow) bool { return r.sameStudent(other) && other[heading] == "" }
		if !slices.ContainsFunc(current, staysBlank) {
			return true
		}
	}
	return false
}
