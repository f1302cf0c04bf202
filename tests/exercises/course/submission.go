//go:build !js || !viz

package course

import (
	"cmp"
	"fmt"
	"os"

	"raftarium/cmd/raftarium/command/bare"
	"raftarium/tests/exercises/lab"
)

// submissionFolder returns the folder of student files that `raftarium try` built this program from, or "". If it's
// set, the exercise's own folder is the teacher's, and the solution there isn't the one being run.
func submissionFolder() string { return os.Getenv(lab.SubmissionVariable) }

// exerciseFolder returns the folder containing an exercise's main.go and README, or "" if it isn't found.
func exerciseFolder(name string) string {
	return cmp.Or(os.Getenv(lab.FolderVariable), lab.Folder(name))
}

// refuseForSubmission returns an error under `raftarium try`, for a command that needs a student's own copy
// of the course.
func refuseForSubmission(command string, e *lab.Exercise) error {
	if submissionFolder() == "" {
		return nil
	}
	return bare.Misuse(fmt.Errorf("%s works only in a student's own copy of the course; to see the steps of this submission: %s next", command, e.Command()))
}

// studentCode describes the student's files that this program was built from.
type studentCode struct {
	sources   []string // their paths
	rejection string   // why the grader would reject them, or ""
	edited    []string // course files that the student has changed
}

// examineCode inspects the student's files for the exercise in dir. The result is empty if dir is "".
func examineCode(dir, exercise string) (studentCode, error) {
	if dir == "" {
		return studentCode{}, nil
	}
	if folder := submissionFolder(); folder != "" { // `raftarium try` has already applied the grader's rules
		sources, err := lab.BuiltFiles(folder)
		return studentCode{sources: sources}, err
	}

	sources, err := lab.BuiltFiles(dir)
	if err != nil {
		return studentCode{}, err
	}
	return studentCode{sources: sources, rejection: rejectionReason(dir, exercise, sources), edited: editedGivenFiles(dir)}, nil
}
