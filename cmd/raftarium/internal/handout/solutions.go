package handout

import (
	"fmt"
	"slices"
	"strings"

	"raftarium/tests/exercises/syllabus"
)

// describeSolutions returns Markdown about the reference solutions of the exercises with these numbers.
func describeSolutions(with []int) string {
	if len(with) == 0 {
		// This stays true if the page reaches a student as an update, after some solutions.
		return "If your teacher has published solutions, they are in the folder `reference`. " +
			"If you cannot finish an exercise that a later one needs, and its solution is not there, ask your teacher."
	}
	lines := []string{"**This handout has these solutions**, which you can read, or use in place of your own:", ""}
	for _, e := range syllabus.All() {
		if slices.Contains(with, e.Number()) {
			lines = append(lines, fmt.Sprintf("- [Exercise %d](reference/%s). %s", e.Number(), e.Name, howToGoOn(e)))
		}
	}
	return strings.Join(lines, "\n")
}

// howToGoOn returns the sentences that say how a student continues from the solution of an exercise.
func howToGoOn(solved syllabus.Entry) string {
	var ways []string
	for _, e := range syllabus.All() {
		if e.Continues == solved.Name {
			ways = append(ways, fmt.Sprintf("To begin exercise %d with it, run `go run ./tests/exercises/%s start --from reference`.", e.Number(), e.Name))
		}
		if e.Below == solved.Name {
			ways = append(ways, fmt.Sprintf("Exercise %d runs on a given Raft if you leave out its `start`.", e.Number()))
		}
	}
	if solved.Number() == 7 || solved.Number() == 9 { // the last service and the last Raft
		ways = append(ways, "To begin the finale with it, run `go run ./tests/exercises/finale start --from reference`.")
	}
	return strings.Join(ways, " ")
}
