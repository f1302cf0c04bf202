package gradebook

import "fmt"

// Match has the students who get the grade of one submission.
type Match struct {
	Students []*Student // empty if there is a doubt
	Doubt    string     // the reason why nobody gets the grade, or ""
	// Candidates has the students to whom a doubtful submission probably belongs, if any are known.
	Candidates []*Student
	IsByGroup  bool // Students were found by the name of their group

	hasNoRow bool // the table has neither such a student nor such a group
}

func doubt(format string, args ...any) Match { return Match{Doubt: fmt.Sprintf(format, args...)} }

// doubtAmong is like doubt, for a submission that has candidates.
func doubtAmong(candidates []*Student, format string, args ...any) Match {
	return Match{Doubt: fmt.Sprintf(format, args...), Candidates: candidates}
}

// doubtSecondSubmissions withdraws each match that shares a student with another one.
func doubtSecondSubmissions(matches []Match, owners []Owner) {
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

// doubtMergedGroups withdraws the match of each group that may hide the members of another one. If the
// submission of the group 1.10 finds no row, a spreadsheet may have turned their cells into 1.1.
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
