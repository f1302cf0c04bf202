package handout

import (
	"fmt"
	"slices"
	"strings"

	"raftarium/tests/exercises/syllabus"
)

// describeSolutions returns Markdown that lists the reference solutions for the given exercise numbers.
func describeSolutions(solutions []int) string {
	if len(solutions) == 0 {
		// This wording is still true if the README arrives as an update, after some solutions were published.
		return "If your teacher has published solutions, they are in the folder `reference`. " +
			"If you cannot finish an exercise that a later one needs, and its solution is not there, ask your teacher."
	}
	lines := []string{"**This handout has these solutions**, which you can read, or use in place of your own:", ""}
	for _, e := range syllabus.All() {
		if slices.Contains(solutions, e.Number()) {
			lines = append(lines, fmt.Sprintf("- [Exercise %d](reference/%s). %s", e.Number(), e.Name, howToContinue(e)))
		}
	}
	return strings.Join(lines, "\n")
}

// howToContinue returns instructions for continuing from the given exercise's solution.
func howToContinue(solved syllabus.Entry) string {
	var sentences []string
	for _, e := range syllabus.All() {
		if e.Continues == solved.Name {
			sentences = append(sentences, fmt.Sprintf("To begin exercise %d with it, run `go run ./tests/exercises/%s start --from reference`.", e.Number(), e.Name))
		}
		if e.Below == solved.Name {
			sentences = append(sentences, fmt.Sprintf("Exercise %d runs on a provided Raft if you skip its `start` command.", e.Number()))
		}
	}
	if solved.Number() == 7 || solved.Number() == 9 { // the final service and Raft exercises
		sentences = append(sentences, "To begin the finale with it, run `go run ./tests/exercises/finale start --from reference`.")
	}
	return strings.Join(sentences, " ")
}
