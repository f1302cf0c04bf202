package scenarios

import "slices"

// Puzzles is the topic of the built-in puzzles.
const Puzzles = "Break Raft"

// Puzzle names a built-in puzzle, and the lesson that teaches the rules that it switches off.
type Puzzle struct {
	Name, Lesson string
	rules        []string
}

var puzzles = []Puzzle{
	{"puzzle-1", "lesson-8", []string{"session-table"}},
	{"puzzle-2", "lesson-9", []string{"reads-through-log"}},
	{"puzzle-3", "lesson-1", []string{"majority-to-commit", "majority-to-win"}},
	{"puzzle-4", "lesson-2", []string{"one-vote-per-term"}},
	{"puzzle-5", "lesson-3", []string{"answer-after-commit"}},
	{"puzzle-6", "lesson-5", []string{"election-restriction"}},
	{"puzzle-7", "lesson-7", []string{"persistent-log"}},
	{"puzzle-8", "lesson-11", []string{"append-consistency-check"}},
	{"puzzle-9", "lesson-8", []string{"dedup-at-apply"}},
	{"puzzle-10", "lesson-7", []string{"persistent-vote"}},
	{"puzzle-11", "lesson-5", []string{"compare-last-terms"}},
	{"puzzle-12", "lesson-6", []string{"current-term-commit"}},
}

// PuzzleFor returns the puzzle that switches off the given rule, or the zero value if there is none.
func PuzzleFor(rule string) Puzzle {
	for _, p := range puzzles {
		if slices.Contains(p.rules, rule) {
			return p
		}
	}
	return Puzzle{}
}
