//go:build !js || !viz

package course

import (
	"fmt"

	"raftarium/tests/exercises/reference"
	"raftarium/tests/exercises/syllabus"
)

// Reference returns the initial files for an exercise: the reference solution of the preceding one.
func Reference(number int) (map[string][]byte, error) {
	from := syllabus.Numbered(number).Continues
	if from == "" {
		return nil, fmt.Errorf("exercise %d begins with the files in its folder", number)
	}
	return solution(from)
}

// solution returns the reference solution of an exercise.
func solution(name string) (map[string][]byte, error) {
	return reference.Files(syllabus.Named(name).Number(), "main")
}
