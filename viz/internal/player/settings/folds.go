package settings

import (
	"slices"
	"strings"
)

// Settings.Folds has one word for each section of the panel More that the user has folded or unfolded, such as
// "-network +rules". These are the signs before the name of the section.
const (
	foldedSign   = "-"
	unfoldedSign = "+"
)

// Folded reports whether a section of More is folded. At first, only the network and the file of a
// recording are open.
func (s *Settings) Folded(section string) bool {
	for word := range strings.FieldsSeq(s.Folds) {
		if word[1:] == section {
			return word[:1] == foldedSign
		}
	}
	return section != "network" && section != "file"
}

// ToggleFold folds a section, or unfolds it if it is folded.
func (s *Settings) ToggleFold(section string) {
	sign := foldedSign
	if s.Folded(section) {
		sign = unfoldedSign
	}
	others := slices.DeleteFunc(strings.Fields(s.Folds), func(word string) bool { return word[1:] == section })
	s.Folds = strings.Join(append(others, sign+section), " ")
}

// wellFormedFolds removes the words that lack a sign or a name.
func wellFormedFolds(folds string) string {
	words := slices.DeleteFunc(strings.Fields(folds), func(word string) bool {
		hasSign := word[:1] == foldedSign || word[:1] == unfoldedSign
		return !hasSign || len(word) == 1
	})
	return strings.Join(words, " ")
}
