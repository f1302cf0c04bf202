package scenarios

import "slices"

// Puzzles is the topic of the built-in puzzles.
const Puzzles = "Break Raft"

// puzzles lists the rules that each puzzle switches off, and the lesson that teaches them.
var puzzles = []struct {
	name, lesson string
	rules        []string
}{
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

// PuzzleFor returns the name of the puzzle that switches off the given rule.
func PuzzleFor(rule string) (name string, ok bool) {
	for _, p := range puzzles {
		if slices.Contains(p.rules, rule) {
			return p.name, true
		}
	}
	return "", false
}

// LessonFor returns the name of the lesson that teaches rule. It only knows the rules that have a puzzle.
func LessonFor(rule string) (name string, ok bool) {
	for _, p := range puzzles {
		if slices.Contains(p.rules, rule) {
			return p.lesson, true
		}
	}
	return "", false
}
