package docs

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"raftarium/internal/teach/glossary"
)

const glossaryHead = `# Glossary

This is the Raft vocabulary used in the [book](../book/README.md) and the visualizer. Each definition links to the chapter
that explains it.

<!-- go test ./tests/internal/docs -update writes this page from internal/teach/glossary. -->
`

func glossaryPage() string {
	page := glossaryHead
	for _, e := range glossary.All() {
		chapter := "the introduction"
		if number, ok := strings.CutPrefix(e.Chapter, "lesson-"); ok {
			chapter = "chapter " + number
		}
		page += fmt.Sprintf("\n## %s\n\n%s See [%s](../book/%s.md).\n", e.Word, e.Definition, chapter, e.Chapter)
	}
	return page
}

func TestTheGlossaryPageIsUpToDate(t *testing.T) {
	const file = root + "/docs/reference/glossary.md"
	if *update {
		if err := os.WriteFile(file, []byte(glossaryPage()), 0o644); err != nil {
			t.Fatalf("updating the page: %v", err)
		}
	}
	got, err := os.ReadFile(file)
	if err != nil {
		t.Fatalf("reading the glossary page: %v", err)
	}
	if string(got) != glossaryPage() {
		t.Errorf("docs/reference/glossary.md differs from internal/teach/glossary; regenerate it: go test ./tests/internal/docs -update\n%s",
			firstDifference(string(got), glossaryPage()))
	}
}
