package glossary_test

import (
	"slices"
	"strings"
	"testing"

	"raftarium/internal/glossary"
)

func TestEachFormOfAWordFindsItsEntryInTheGlossary(t *testing.T) {
	entries := glossary.All()
	alphabetical := func(a, b glossary.Entry) int {
		return strings.Compare(strings.ToLower(a.Word), strings.ToLower(b.Word))
	}
	if !slices.IsSortedFunc(entries, alphabetical) {
		t.Error("the entries are not in alphabetical order")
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
