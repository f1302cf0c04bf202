// Package glossary defines the words of Raft for the book, the search and the tooltips.
package glossary

import (
	"slices"
	"strings"
)

// Entry is a word with its definition.
type Entry struct {
	Word string
	// Forms has the plurals, the inflections and the synonyms that mean the same.
	Forms []string
	// Definition has one or two sentences in everyday words. A reader needs no other entry to understand it.
	Definition string
	// Chapter names the lesson whose chapter of the book explains the word, such as "lesson-1".
	Chapter string
}

// All returns the entries in alphabetical order. The slice is the caller's.
func All() []Entry { return slices.Clone(entries) }

// Find returns the entry of a word or of one of its forms, in upper or lower case.
func Find(word string) (Entry, bool) {
	isWord := func(form string) bool { return strings.EqualFold(form, word) }
	for _, e := range entries {
		if isWord(e.Word) || slices.ContainsFunc(e.Forms, isWord) {
			return e, true
		}
	}
	return Entry{}, false
}
