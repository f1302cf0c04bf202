//go:build !js || !viz

package course

import (
	"fmt"

	"raftarium/tests/exercises/reference"
	"raftarium/tests/exercises/syllabus"
)

// Reference returns starting files for an exercise: the reference solution to the exercise it continues.
func Reference(number int) (map[string][]byte, error) {
	from := syllabus.Numbered(number).Continues
	if from == "" {
		return nil, fmt.Errorf("exercise %d begins with the files in its folder", number)
	}
	return solution(from)
}

// solution returns the named exercise's reference solution.
func solution(name string) (map[string][]byte, error) {
	return reference.Files(syllabus.Named(name).Number(), "main")
}
