package gradebook

import (
	"slices"
	"strings"
	"unicode"
)

// State is the state of a student's submission according to Moodle's worksheet.
type State int

// The submission states.
const (
	Unknown      State = iota // the table has neither an English status nor a submission time
	NotSubmitted              // includes attempts that the teacher reopened
	Draft
	Submitted
)

// Status is a parsed cell from Moodle's Status column, such as "Submitted for grading - 3 days late - Graded".
type Status struct {
	Text     string // "" if the table has no such cell
	State    State
	Lateness string // such as "3 days late", or ""
	// IsForeign means that Text isn't in English. State is then inferred from the submission time, and can't
	// distinguish drafts from final submissions.
	IsForeign bool
}

// statePrefixes maps lower-case English status prefixes to states.
var statePrefixes = map[string]State{
	"submitted": Submitted, "draft": Draft, "no submission": NotSubmitted, "new submission": NotSubmitted, "reopened": NotSubmitted,
}

// readStatus parses the status and submission time cells. Either may be empty.
func readStatus(text, submittedAt string) Status {
	status := Status{Text: text}
	for prefix, state := range statePrefixes {
		if strings.HasPrefix(strings.ToLower(text), prefix) {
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
