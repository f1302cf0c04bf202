package gradebook

import (
	"slices"
	"strings"
)

// SameAuthor reports whether two submissions are from the same student or group. book may be nil. If the names are
// inconclusive, it errs towards true.
func SameAuthor(a, b Owner, book *Book) bool {
	switch {
	case a.Platform == "" || a.Platform != b.Platform:
		return false
	case a.Platform == Canvas:
		return sameInCanvas(a, b, book)
	case a.Name == b.Name && a.ID == b.ID:
		return true
	case book == nil:
		return beginsWithGroupOf(a.Name, b.Name) || beginsWithGroupOf(b.Name, a.Name)
	}

	// Older Moodle versions give each group member a copy, named like "Blue-Ann Lee".
	return slices.ContainsFunc(book.Students, func(s *Student) bool {
		return s.hasGroupAtStartOf(a.Name) && s.hasGroupAtStartOf(b.Name)
	})
}

func sameInCanvas(a, b Owner, book *Book) bool {
	if a.ID == "" || b.ID == "" { // the owner is doubtful
		return a.Prefix != "" && a.Prefix == b.Prefix
	}
	// A group's file carries the group's name and the uploader's ID.
	mayBeGroup := book == nil || (a.IsGroup && b.IsGroup)
	return a.ID == b.ID || (mayBeGroup && a.Name == b.Name)
}

// hasGroupAtStartOf reports whether a Moodle name begins with the student's group and a hyphen.
func (s *Student) hasGroupAtStartOf(name string) bool {
	for i, r := range name {
		if r == '-' && s.mayBeIn(name[:i]) {
			return true
		}
	}
	return false
}

// beginsWithGroupOf reports whether name starts with what looks like other's group prefix. That prefix ends at the last
// hyphen, unless the hyphen is part of a username, as in "st-123 Ann Lee".
func beginsWithGroupOf(name, other string) bool {
	end := strings.LastIndex(other, "-")
	firstWord, _, _ := strings.Cut(other, " ")
	isInUserName := end < len(firstWord) && userNames.MatchString(firstWord+" ")
	return end > 0 && !isInUserName && strings.HasPrefix(name, other[:end+1])
}
