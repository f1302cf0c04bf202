package address

import (
	"strings"

	"raftarium/internal/plaintext/notation"
	"raftarium/internal/teach/exam"
	"raftarium/internal/teach/scenarios"
)

// WithoutRemarks returns an exam question without its comments, apart from the directives. Teachers keep their
// solutions in comments, so no link may contain those. A saved position goes too, because a link has its own.
func WithoutRemarks(question string) string { return notation.Uncommented(question, isDirective) }

// directivesOf returns a question's directives, each on a line of its own.
func directivesOf(question string) string {
	var b strings.Builder
	for _, line := range notation.Lines(question) {
		if isDirective(line.Comment) {
			b.WriteString("#" + line.Comment + "\n")
		}
	}
	return b.String()
}

func isDirective(comment string) bool {
	return exam.IsDirective(comment) || scenarios.IsDirective(comment)
}
