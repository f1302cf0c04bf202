package shell

import (
	"iter"

	"raftarium/internal/slow"
)

// oneIn returns all cases with their indices if the slow tests run. Otherwise it returns one in n,
// beginning with the first.
func oneIn[T any](n int, cases []T) iter.Seq2[int, T] {
	return func(yield func(int, T) bool) {
		for i := 0; i < len(cases); i += slow.Count(n, 1) {
			if !yield(i, cases[i]) {
				return
			}
		}
	}
}
