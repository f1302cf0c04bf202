package lab

import (
	"cmp"
	"os"
)

// CommandVariable is the environment variable with the command that started the program of an
// exercise, if that was not `go run` of the exercise's folder.
const CommandVariable = "RAFTARIUM_COMMAND"

// `raftarium try` sets these environment variables for the program that it has built from a submission.
const (
	// SubmissionVariable names the folder with the student's files of the exercise.
	SubmissionVariable = "RAFTARIUM_SUBMISSION"
	// FolderVariable names the folder of the exercise in the teacher's source, which has the given files.
	FolderVariable = "RAFTARIUM_EXERCISE_FOLDER"
)

// Command returns the command that runs the program of an exercise.
func (e *Exercise) Command() string {
	return cmp.Or(os.Getenv(CommandVariable), "go run ./tests/exercises/"+e.Name)
}
