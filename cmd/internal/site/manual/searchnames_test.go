package manual

import (
	"strings"
	"testing"

	"raftarium/internal/teach/scenarios"
	"raftarium/internal/testutil/expect"
)

func TestTheIndexNamesEveryLessonAndPuzzleByItsNumber(t *testing.T) {
	files := map[string]string{}
	for _, section := range readIndex(t, buildOne(t, Options{}, indexName)).Sections {
		for name := range section.Names {
			files[name] += section.File
		}
	}
	for _, s := range scenarios.All() {
		name := strings.Replace(s.Name, "-", " ", 1)
		switch {
		case strings.HasPrefix(name, "lesson "):
			expect.Equal(t, "the page for "+name, files[name], s.Name+".html")
		case strings.HasPrefix(name, "puzzle "):
			expect.Equal(t, "the page for "+name, files[name], "puzzles.html")
		}
	}
}
