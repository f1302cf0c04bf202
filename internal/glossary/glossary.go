// Package glossary defines the words of Raft for the book, the search and the tooltips.
package glossary

import (
	"slices"
	"strings"
	"sync"
)

// Entry is a word with its definition.
type Entry struct {
	Word string
	// Forms has the plurals, the inflections and the synonyms that mean the same.
	Forms []string
	// Definition is one or two sentences in everyday words. It may rely on the basic words leader, log and term.
	Definition string
	// Chapter names the lesson whose chapter of the book explains the word, such as "lesson-1".
	Chapter string
}

// All returns the entries in alphabetical order. The slice is the caller's.
func All() []Entry { return slices.Clone(entries) }

// Find returns the entry of a word or of one of its forms, in upper or lower case.
func Find(word string) (Entry, bool) {
	for _, f := range formsByLength()[len(word)] {
		if strings.EqualFold(f.text, word) {
			return *f.entry, true
		}
	}
	return Entry{}, false
}

// form is a word or one of its forms.
type form struct {
	text  string
	entry *Entry
}

// formsByLength makes Find quick without an allocation. The window calls it in each frame, for each word
// near the pointer.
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
