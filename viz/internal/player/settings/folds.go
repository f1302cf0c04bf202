package settings

import (
	"slices"
	"strings"
)

// Settings.Folds holds one word for each section of the More panel that the user has toggled, as in "-network +rules".
// Each starts with one of these signs.
const (
	foldedSign   = "-"
	unfoldedSign = "+"
)

// Folded reports whether a section of the More panel is collapsed. By default, only "network" and a recording's "file"
// are expanded.
func (s *Settings) Folded(section string) bool {
	for word := range strings.FieldsSeq(s.Folds) {
		if word[1:] == section {
			return word[:1] == foldedSign
		}
	}
	return section != "network" && section != "file"
}

// ToggleFold collapses or expands a section.
func (s *Settings) ToggleFold(section string) {
	sign := foldedSign
	if s.Folded(section) {
		sign = unfoldedSign
	}
	s.setFold(sign + section)
}

// setFold replaces the word about a section with fold, such as "-network".
func (s *Settings) setFold(fold string) {
	others := slices.DeleteFunc(strings.Fields(s.Folds), func(word string) bool { return word[1:] == fold[1:] })
	s.Folds = strings.Join(append(others, fold), " ")
}

// adoptFolds sets the folds that are in after but not in before.
func (s *Settings) adoptFolds(before, after string) {
	for fold := range strings.FieldsSeq(after) {
		if !slices.Contains(strings.Fields(before), fold) {
			s.setFold(fold)
		}
	}
}

// wellFormedFolds removes the words that lack a sign or a name.
func wellFormedFolds(folds string) string {
	words := slices.DeleteFunc(strings.Fields(folds), func(word string) bool {
		hasSign := word[:1] == foldedSign || word[:1] == unfoldedSign
		return !hasSign || len(word) == 1
	})
	return strings.Join(words, " ")
}
