package gradebook

import (
	"fmt"
	"slices"
)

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

// Match returns a match for each submission. No student is in two of them. It is an error if no
// submission has a student, because the table then belongs to something else.
func (b *Book) Match(owners []Owner) ([]Match, error) {
	// A table with groups can belong to individual work too.
	hasIndividuals := !b.hasGroups || slices.ContainsFunc(owners, func(o Owner) bool {
		return o.Platform == b.Platform && b.matchStudent(o).Doubt == "" && len(b.membersOf(o.Name)) == 0
	})
	matches := make([]Match, len(owners))
	fitsTable := len(owners) == 0
	for i, o := range owners {
		matches[i] = b.match(o, hasIndividuals)
		fitsTable = fitsTable || matches[i].Doubt == "" || o.IsGroup || o.isListed
	}
	if !fitsTable {
		err := fmt.Errorf("no submission belongs to a student of this table. For the first one, %s%s", matches[0].Doubt, b.groupAdvice(owners[0]))
		return nil, b.table.withEncodingWarning(err)
	}

	doubtSecondSubmissions(matches, owners)
	doubtMergedGroups(matches, owners)
	return matches, nil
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

// groupAdvice continues the error for a download of Moodle that may be one of groups, or returns "".
func (b *Book) groupAdvice(o Owner) string {
	if o.Platform != Moodle || b.Platform != Moodle || b.hasGroups {
		return ""
	}
	return ". If these are groups, name their column with --group-column. The headings are:" + listHeadings(b.table.header)
}

// match matches one submission. hasIndividuals means that the download has the work of single students.
func (b *Book) match(o Owner, hasIndividuals bool) Match {
	switch {
	case o.Platform != "" && o.Platform != b.Platform:
		return doubt("its name is like those of %s, but the table is from %s", o.Platform, b.Platform)
	case o.isListed:
		return doubt("%s: rename the file, so that only the user and the upload are numbers between underscores", o.Doubt)
	case o.Doubt != "":
		return doubt("%s", o.Doubt)
	case o.Platform == "":
		return doubt("its name has no number of a student or a group from %s", b.Platform)
	case o.IsGroup:
		return doubt("%s. If this is a group, enter the grades of its members by hand, because the table does not name them", b.matchStudent(o).Doubt)
	}

	student := b.matchStudent(o)
	members := b.membersOf(o.Name)
	if len(members) == 0 {
		return b.withoutGroup(o.Name, student, hasIndividuals)
	}

	mayBeStudent := student.Doubt == "" || (hasIndividuals && b.hasStudentNamed(o.Name))
	if mayBeStudent && !slices.Equal(members, student.Students) {
		return doubtAmong(members, "the table has both a student and a group with the name %q", o.Name)
	}
	return b.matchGroup(o.Name, members)
}

// withoutGroup returns the match for a name that no group has. student is the result of matchStudent.
func (b *Book) withoutGroup(name string, student Match, hasIndividuals bool) Match {
	if student.Doubt == "" || !b.hasGroups {
		return student
	}
	m := doubtAmong(student.Candidates, "the table has no group %q", name)
	if hasIndividuals {
		m.Doubt += ", and " + student.Doubt
	}
	m.hasNoRow = true
	return m
}

// matchStudent requires both the number and the name. Two students can have one name, and the number
// may be that of a group.
func (b *Book) matchStudent(o Owner) Match {
	found := b.studentsWithID(o.ID)
	if len(found) == 0 {
		return doubt("the table has no student with the number %s", o.ID)
	}
	if len(found) > 1 {
		return doubtAmong(found, "the table has the number %s in %d rows", o.ID, len(found))
	}

	s := found[0]
	// The "van" of another student's "van Dam" is no prefix.
	hasPrefix := b.Platform == Moodle && s.isNamedAfterPrefix(o.Name) && !b.hasStudentNamed(o.Name)
	if !s.isNamed(o.Name) && !hasPrefix {
		return doubt("the number %s belongs to %q in the table, not to %q", o.ID, s.Name, o.Name)
	}
	return Match{Students: found}
}

func (b *Book) studentsWithID(id string) []*Student {
	return filter(b.Students, func(s *Student) bool { return s.ID == id })
}

// membersOf has only a group's name to go by, because the table lacks the numbers of the groups.
func (b *Book) membersOf(group string) []*Student {
	if !b.hasGroups {
		return nil
	}
	return filter(b.Students, func(s *Student) bool { return s.isIn(group) })
}

// matchGroup checks that the students with a group's name are one group.
func (b *Book) matchGroup(name string, members []*Student) Match {
	// Two groups can have one name, for example after a spreadsheet has turned 1.10 into 1.1. The members
	// of one group all have the same time of submission.
	first := members[0]
	differs := func(s *Student) bool { return s.group != first.group || s.submittedAt != first.submittedAt }
	if i := slices.IndexFunc(members, differs); i >= 0 {
		return doubtAmong(members, "the table seems to have two groups like %q: compare the rows of %v and %v", name, first, members[i])
	}
	for _, s := range members {
		if n := len(b.studentsWithID(s.ID)); n > 1 {
			return doubtAmong(members, "the table has the number %s in %d rows", s.ID, n)
		}
	}
	return Match{Students: members, IsByGroup: true}
}
