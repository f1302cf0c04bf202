package glossary_test

import (
	"strings"
	"testing"

	"raftarium/internal/teach/glossary"
)

func TestEntriesAreInAlphabeticalOrder(t *testing.T) {
	entries := glossary.All()
	for i := 1; i < len(entries); i++ {
		if a, b := entries[i-1].Word, entries[i].Word; strings.ToLower(a) > strings.ToLower(b) {
			t.Errorf("%q comes before %q, want alphabetical order", a, b)
		}
	}
}

func TestEachFormOfAWordFindsItsEntryInTheGlossary(t *testing.T) {
	for _, e := range glossary.All() {
		for _, form := range append([]string{e.Word}, e.Forms...) {
			if got, _ := glossary.Find(strings.ToUpper(form)); got.Word != e.Word {
				t.Errorf("Find(%q) returns the entry %q, want %q", strings.ToUpper(form), got.Word, e.Word)
			}
		}
	}
}

func TestEachDefinitionHasOneOrTwoSentences(t *testing.T) {
	for _, e := range glossary.All() {
		if sentences := strings.Count(e.Definition+" ", ". "); sentences < 1 || sentences > 2 {
			t.Errorf("the definition of %q has %d sentences, want 1 or 2: %s", e.Word, sentences, e.Definition)
		}
	}
}
