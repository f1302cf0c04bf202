//go:build !js || !viz

package course

import (
	"cmp"
	"fmt"
	"os"

	"raftarium/cmd/raftarium/command/bare"
	"raftarium/tests/exercises/lab"
)

// submission returns the folder with the student's files if `raftarium try` has built this program, and
// otherwise "". The folder of the exercise then belongs to the teacher, and its files are not in the program.
func submission() string { return os.Getenv(lab.SubmissionVariable) }

// exerciseFolder returns the folder with main.go and the README of an exercise, or "" if it was not found.
func exerciseFolder(name string) string {
	return cmp.Or(os.Getenv(lab.FolderVariable), lab.Folder(name))
}

// refuseForSubmission returns an error under `raftarium try`, for a command that needs a student's own copy
// of the course.
func refuseForSubmission(command string, e *lab.Exercise) error {
	if submission() == "" {
		return nil
	}
	return bare.Misuse(fmt.Errorf("%s works only in a student's own copy of the course; to see the steps of this submission: %s next", command, e.Command()))
}

// studentCode describes the student's files in this program.
type studentCode struct {
	sources []string // their paths
	refused string   // the reason why the grader would give no points, or ""
	edited  []string // the given files that the student has changed
}

// examineCode describes the student's files of the exercise in dir. It finds none if dir is "".
func examineCode(dir, exercise string) (studentCode, error) {
	if dir == "" {
		return studentCode{}, nil
	}
	if folder := submission(); folder != "" { // try has already applied the rules of the grader
		sources, err := lab.BuiltFiles(folder)
		return studentCode{sources: sources}, err
	}

	sources, err := lab.BuiltFiles(dir)
	if err != nil {
		return studentCode{}, err
	}
	return studentCode{sources: sources, refused: refusal(dir, exercise, sources), edited: editedGivenFiles(dir)}, nil
}
