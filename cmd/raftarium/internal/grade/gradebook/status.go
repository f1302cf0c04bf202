package gradebook

import (
	"slices"
	"strings"
	"unicode"
)

// State is the state of a student's submission according to Moodle's worksheet.
type State int

// The states of a submission.
const (
	Unknown      State = iota // the table has neither an English status nor a time of submission
	NotSubmitted              // also an attempt that the teacher has reopened
	Draft
	Submitted
)

// Status is a student's cell in the column Status of Moodle's worksheet, such as
// "Submitted for grading - 3 days late - Graded".
type Status struct {
	Text     string // "" if the table has no such cell
	State    State
	Lateness string // such as "3 days late", or ""
	// IsForeign means that Text is not in English. State then comes from the time of the submission, and
	// does not tell a draft from a final submission.
	IsForeign bool
}

// states has the English beginnings of a status, in lower case.
var states = map[string]State{
	"submitted": Submitted, "draft": Draft, "no submission": NotSubmitted, "new submission": NotSubmitted, "reopened": NotSubmitted,
}

// readStatus reads the cells with the status and with the time of a submission. Each may be "".
func readStatus(text, submittedAt string) Status {
	status := Status{Text: text}
	for beginning, state := range states {
		if strings.HasPrefix(strings.ToLower(text), beginning) {
			status.State = state
		}
	}
	for part := range strings.SplitSeq(text, " - ") {
		if slices.Contains(strings.Fields(strings.ToLower(part)), "late") {
			status.Lateness = strings.Trim(part, " -")
		}
	}
	if status.State != Unknown {
		return status
	}

	status.IsForeign = text != ""
	if strings.ContainsFunc(submittedAt, unicode.IsDigit) {
		status.State = Submitted
	} else if submittedAt == "-" {
		status.State = NotSubmitted
	}
	return status
}
