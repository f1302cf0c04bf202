package glossary_test

import (
	"strings"
	"testing"

	"raftarium/internal/glossary"
)

func TestEachFormOfAWordFindsItsEntryInTheGlossary(t *testing.T) {
	entries := glossary.All()
	for i := 1; i < len(entries); i++ {
		if a, b := entries[i-1].Word, entries[i].Word; strings.ToLower(a) > strings.ToLower(b) {
			t.Errorf("%q comes before %q, want alphabetical order", a, b)
		}
	}
	for _, e := range entries {
		for _, form := range append([]string{e.Word}, e.Forms...) {
			if got, _ := glossary.Find(strings.ToUpper(form)); got.Word != e.Word {
				t.Errorf("%q finds the entry %q, want %q", form, got.Word, e.Word)
			}
		}
		if sentences := strings.Count(e.Definition+" ", ". "); sentences < 1 || sentences > 2 {
			t.Errorf("the definition of %q has %d sentences, want 1 or 2", e.Word, sentences)
		}
	}
}
