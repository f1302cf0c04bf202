// Package glossary defines Raft's terminology for the book, the search and the tooltips.
package glossary

import (
	"slices"
	"strings"
	"sync"
)

// Entry is a word with its definition.
type Entry struct {
	Word string
	// Forms lists the word's plurals, inflections and synonyms.
	Forms []string
	// Definition is one or two plain-language sentences. It may assume the basic words leader, log and term.
	Definition string
	// Chapter names the lesson whose book chapter explains the word, such as "lesson-1".
	Chapter string
}

// All returns the entries in alphabetical order. The caller owns the slice.
func All() []Entry { return slices.Clone(entries) }

// Find looks up an entry by its word or any of its forms, ignoring case.
func Find(word string) (Entry, bool) {
	for _, f := range formsByLength()[len(word)] {
		if strings.EqualFold(f.text, word) {
			return *f.entry, true
		}
	}
	return Entry{}, false
}

// form links one spelling to its entry.
type form struct {
	text  string
	entry *Entry
}

// formsByLength keeps Find fast and allocation-free. The visualizer calls Find on every frame, for each word near the
// pointer.
var formsByLength = sync.OnceValue(func() map[int][]form {
	forms := map[int][]form{}
	for i := range entries {
		e := &entries[i]
		for _, text := range append([]string{e.Word}, e.Forms...) {
			forms[len(text)] = append(forms[len(text)], form{text, e})
		}
	}
	return forms
})
