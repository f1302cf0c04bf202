package gradebook

import "fmt"

// Match says which students get a submission's grade.
type Match struct {
	Students []*Student // empty if Doubt is set
	Doubt    string     // why nobody gets the grade, or ""
	// Candidates lists a doubtful submission's likely owners, if known.
	Candidates []*Student
	IsByGroup  bool // Students were matched by group name

	hasNoRow bool // the table has no such student or group
}

func doubt(format string, args ...any) Match { return Match{Doubt: fmt.Sprintf(format, args...)} }

// doubtAmong is like doubt, but also records the candidates.
func doubtAmong(candidates []*Student, format string, args ...any) Match {
	return Match{Doubt: fmt.Sprintf(format, args...), Candidates: candidates}
}

// doubtDuplicates marks matches that share a student as doubtful.
func doubtDuplicates(matches []Match, owners []Owner) {
	submissions := map[*Student]int{}
	for _, m := range matches {
		for _, s := range m.Students {
			submissions[s]++
		}
	}

	for i, m := range matches {
		most := 0
		for _, s := range m.Students {
			most = max(most, submissions[s])
		}
		if most > 1 {
			matches[i] = doubtAmong(m.Students, "%q has %d submissions: keep only one", owners[i].Name, most)
		}
	}
}

// doubtMergedGroups marks a group's match as doubtful if it may include another group's members. If group 1.10's
// submission matches no rows, a spreadsheet may have turned those cells into 1.1.
func doubtMergedGroups(matches []Match, owners []Owner) {
	for lost, owner := range owners {
		if !matches[lost].hasNoRow {
			continue
		}
		for i, m := range matches {
			if m.IsByGroup && m.Students[0].mayBeIn(owner.Name) {
				matches[i] = doubtAmong(m.Students, "a spreadsheet may have turned the group %q into %q: download the table again, and do not open it in a spreadsheet",
					owner.Name, m.Students[0].group)
			}
		}
	}
}
