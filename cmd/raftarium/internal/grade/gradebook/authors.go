package gradebook

import (
	"slices"
)

// SameAuthor reports whether two submissions are from the same student or group. book may be nil. Only the gradebook can
// show that a name is a group's: "Anne-Marie Roux" looks just like Marie Roux of the group Anne.
func SameAuthor(a, b Owner, book *Book) bool {
	switch {
	case a.Platform == "" || a.Platform != b.Platform:
		return false
	case a.Platform == Canvas:
		return sameInCanvas(a, b)
	case a.Name == b.Name && a.ID == b.ID:
		return true
	case book == nil:
		return false
	}

	// Older Moodle versions give each group member a copy, named like "Blue-Ann Lee".
	return slices.ContainsFunc(book.Students, func(s *Student) bool {
		return s.hasGroupAtStartOf(a.Name) && s.hasGroupAtStartOf(b.Name)
	})
}

func sameInCanvas(a, b Owner) bool {
	if a.ID == "" || b.ID == "" { // the owner is doubtful
		return a.Prefix != "" && a.Prefix == b.Prefix
	}
	// A group's file carries the group's name and the uploader's ID.
	isSameGroup := a.IsGroup && b.IsGroup && a.Name == b.Name
	return a.ID == b.ID || isSameGroup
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
