package docs

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"raftarium/docs/scenarios"
	"raftarium/internal/glossary"
)

const glossaryHead = `# Glossary

These are the words of Raft that the [book](book/README.md) and the visualizer use. Each definition links to the chapter
that explains it.

<!-- go test ./tests/internal/docs -update writes this page from internal/glossary. -->
`

func glossaryPage() string {
	page := glossaryHead
	for _, e := range glossary.All() {
		chapter := "the introduction"
		if number, ok := strings.CutPrefix(e.Chapter, "lesson-"); ok {
			chapter = "chapter " + number
		}
		page += fmt.Sprintf("\n## %s\n\n%s See [%s](book/%s.md).\n", e.Word, e.Definition, chapter, e.Chapter)
	}
	return page
}

func TestThePageOfTheGlossaryIsCurrent(t *testing.T) {
	const file = root + "/docs/glossary.md"
	if *update {
		if err := os.WriteFile(file, []byte(glossaryPage()), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	got, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	if string(got) != glossaryPage() {
		t.Error("docs/glossary.md differs from the program; renew it: go test ./tests/internal/docs -update")
	}
}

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

func TestTheSearchFindsEachDefinitionOfTheGlossary(t *testing.T) {
	index := scenarios.NewIndex(scenarios.Library())
	for _, e := range glossary.All() {
		query := "what does " + e.Word + " mean"
		matches := index.Rank(query)
		defines := func(m scenarios.Match) bool { return m.Question != nil && m.Question.Answer == e.Definition }
		if place := slices.IndexFunc(matches, defines); place != 0 {
			t.Errorf("%q has the definition at place %d, want it first", query, place+1)
		}
	}
}
