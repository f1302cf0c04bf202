package checkout

import (
	"fmt"
	"testing"

	"raftarium"
	"raftarium/internal/testutil/expect"
	"raftarium/tests/exercises/syllabus"
)

func TestAProgramNeedsTheFilesOfEachExercise(t *testing.T) {
	ours := syllabus.All()
	expect.Equal(t, "the error for our exercises", checkExercises(raftarium.Source, ours), nil)

	err := checkExercises(raftarium.Source, append(ours, syllabus.Entry{Name: "99-quorum"}))

	expect.Contains(t, "the error for an unlisted exercise", fmt.Sprint(err), "99-quorum", "go generate")
}
