package gradebook

import (
	"fmt"
	"slices"
	"strings"
	"unicode"

	"golang.org/x/text/unicode/norm"
)

// Match has the students who get the grade of one submission.
type Match struct {
	Students []*Student // empty if there is a doubt
	Doubt    string     // the reason why nobody gets the grade, or ""
}

func doubt(format string, args ...any) Match { return Match{Doubt: fmt.Sprintf(format, args...)} }

// Match returns a match for each submission. No student is in two of them. It is an error if no
// submission has a student, because the table then belongs to something else.
func (b *Book) Match(owners []Owner) ([]Match, error) {
	matches := make([]Match, len(owners))
	submissions := map[*Student]int{}
	for i, o := range owners {
		matches[i] = b.match(o)
		for _, s := range matches[i].Students {
			submissions[s]++
		}
	}
	if len(submissions) == 0 && len(owners) > 0 {
		return nil, fmt.Errorf("no submission belongs to a student of this table. For the first one, %s%s", matches[0].Doubt, b.groupAdvice(owners[0]))
	}

	for i, m := range matches {
		if len(m.Students) > 0 && submissions[m.Students[0]] > 1 {
			matches[i] = doubt("%q has %d submissions: keep only one", owners[i].Name, submissions[m.Students[0]])
		}
	}
	return matches, nil
}

// groupAdvice continues the error for a download that may be one of groups, or returns "".
func (b *Book) groupAdvice(o Owner) string {
	switch {
	case o.Platform != b.Platform || b.hasGroups:
		return ""
	case b.Platform == Canvas:
		return ". If these are groups, enter their grades by hand, because Canvas's gradebook does not name their members"
	}
	return ". If these are groups, name their column with --group-column. The headings are:" + listHeadings(b.table.header)
}

func (b *Book) match(o Owner) Match {
	if o.Platform != "" && o.Platform != b.Platform {
		return doubt("it is from %s, but the table is from %s", o.Platform, b.Platform)
	}
	if o.Platform != b.Platform {
		return doubt("its name has no number of a student or a group from %s", b.Platform)
	}
	student := b.matchStudent(o)
	if !b.hasGroups {
		return student
	}
	if student.Doubt == "" {
		return doubt("it belongs to the student %v, but the table is one of groups", student.Students[0])
	}
	return b.matchGroup(o.Name)
}

// matchStudent requires both the number and the name. Two students can have one name, and the number
// may be that of a group.
func (b *Book) matchStudent(o Owner) Match {
	found := b.studentsWithID(o.ID)
	if len(found) == 0 {
		return doubt("the table has no student with the number %s", o.ID)
	}
	if len(found) > 1 {
		return doubt("the table has the number %s in %d rows", o.ID, len(found))
	}
	s := found[0]
	name := studentKey(o.Name)
	sameName := name == studentKey(s.Name) || name == studentKey(s.anonymousName)
	if name == "" || !sameName {
		return doubt("the number %s belongs to %q in the table, not to %q", o.ID, s.Name, o.Name)
	}
	return Match{Students: found}
}

func (b *Book) studentsWithID(id string) (found []*Student) {
	for _, s := range b.Students {
		if s.ID == id {
			found = append(found, s)
		}
	}
	return found
}

// matchGroup has only the name to go by, because the table lacks the numbers of the groups.
func (b *Book) matchGroup(name string) Match {
	var members []*Student
	key := groupKey(name)
	for _, s := range b.Students {
		if key != "" && groupKey(s.group) == key {
			members = append(members, s)
		}
	}
	if len(members) == 0 {
		return doubt("the table has no group %q", name)
	}

	// Two groups can have one name, for example after a spreadsheet has turned 1.10 into 1.1. The members
	// of one group all have the same time of submission.
	first := members[0]
	differs := func(s *Student) bool { return s.group != first.group || s.submittedAt != first.submittedAt }
	if i := slices.IndexFunc(members, differs); i >= 0 {
		return doubt("the table seems to have two groups like %q: compare the rows of %v and %v", name, first, members[i])
	}
	for _, s := range members {
		if n := len(b.studentsWithID(s.ID)); n > 1 {
			return doubt("the table has the number %s in %d rows", s.ID, n)
		}
	}
	return Match{Students: members}
}

// studentKey returns the letters and digits of a name, in lower case and without accents. Both platforms
// drop punctuation from the names of files, and Canvas also drops blanks.
func studentKey(name string) string {
	return strings.Map(func(r rune) rune {
		if !unicode.In(r, unicode.L, unicode.N) {
			return -1
		}
		return unicode.ToLower(unicode.ToUpper(r)) // Greek has two small sigmas
	}, norm.NFKD.String(name))
}

// moodleFileName makes the changes with which Moodle turns a group's name into that of a file. Moodle
// escapes the name as HTML first, so that "amp;" remains of an ampersand.
var moodleFileName = strings.NewReplacer(
	"_", " ", "amp;", "",
	"&", "", "<", "", ">", "", `"`, "", "`", "", "|", "", "'", "", ":", "", `\`, "", "/", "",
)

// groupKey keeps more of a name than [studentKey], so that "Team 1.1" and "Team 11" differ.
func groupKey(name string) string {
	return strings.Join(strings.Fields(moodleFileName.Replace(norm.NFC.String(name))), " ")
}
