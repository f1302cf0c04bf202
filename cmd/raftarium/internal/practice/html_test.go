package practice

import (
	"context"
	"fmt"
	"io"
	"strings"
	"testing"

	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/cmd/raftarium/internal/cli/clitest"
	"raftarium/internal/teach/exam"
	"raftarium/internal/teach/history"
	"raftarium/internal/testutil/expect"
)

func TestEveryPracticePageNamesItsSheetAndOnlyTheKeyDrawsAnswers(t *testing.T) {
	p := clitest.Program()
	p.Pictures.Sheet = func(_ context.Context, w io.Writer, d cli.Drawing) (string, error) {
		_, err := fmt.Fprintf(w, "<svg>solved: %t</svg>", d.History.Order != nil || d.History.Proof != nil)
		return "", err
	}
	first := practiceSheet{number: 1}
	for number := range uint64(6) {
		first.questions = append(first.questions, exam.HistoryQuestion(history.Generate(number)))
	}
	second := practiceSheet{number: 2, questions: first.questions}

	document, err := practiceHTML(t.Context(), p, []practiceSheet{first, second})
	if err != nil {
		t.Fatalf("printing two sheets: %v", err)
	}
	pages := strings.Split(document, "<section")[1:]
	if len(pages) != 8 {
		t.Fatalf("two sheets of six histories have %d pages, want 2 for each sheet and each key", len(pages))
	}
	for i, page := range pages {
		name := fmt.Sprint("page ", i+1)
		isKey := i >= 4
		expect.Contains(t, name, page, fmt.Sprintf("sheet %d<", i/2%2+1), fmt.Sprintf("Page %d of 2", i%2+1))
		expect.Equal(t, name+" asks for a name", strings.Contains(page, "Name:"), !isKey)
		diagram := fmt.Sprint("solved: ", isKey)
		expect.Equal(t, name+"'s diagrams that are "+diagram, strings.Count(page, diagram), 3)
	}
}
