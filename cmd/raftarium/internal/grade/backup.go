package grade

// Teachers grade a latecomer or next week's exercise with the same file names as before, and add their own columns to
// the table. This file backs up earlier results before they are overwritten.

import (
	"bytes"
	"io"
	"io/fs"
	"os"

	"raftarium/internal/host/outfile"
)

// loss says what replacing a results file would destroy. It's worded to follow "because".
type loss string

const (
	noLoss       loss = ""
	unknownLoss  loss = "it may hold your work"
	lostStudent  loss = "it has students that the new file lacks"
	lostExercise loss = "it has exercises that the new file lacks"
	lostColumn   loss = "it has columns that the new file lacks"
	lostValue    loss = "it has values that the new file lacks"
	lostBlank    loss = "it has blank grades that the new file fills in"
)

// lossFinder compares the contents of two results files. It returns unknownLoss if it can't understand one of them.
type lossFinder func(earlier, current []byte) loss

// replaceResults writes a results file, which gets perm if it's new. It first backs up the existing file if findLoss
// reports a loss.
func replaceResults(name string, perm fs.FileMode, write func(io.Writer) error, findLoss lossFinder, diag io.Writer) error {
	var results bytes.Buffer
	if err := write(&results); err != nil {
		return err
	}

	if why := whyBackUp(name, results.Bytes(), findLoss); why != noLoss {
		kept, err := outfile.BackUp(name)
		if err != nil {
			return err
		}
		say(diag, "copied the earlier %s to %s, because %s", name, kept, why)
	}
	return outfile.Replace(name, results.Bytes(), perm)
}

// whyBackUp returns the loss from replacing the named file's contents with current.
func whyBackUp(name string, current []byte, findLoss lossFinder) loss {
	if !outfile.HasContents(name) {
		return noLoss
	}
	earlier, err := os.ReadFile(name)
	if err != nil {
		return unknownLoss
	}
	if bytes.Equal(earlier, current) {
		return noLoss
	}
	return findLoss(earlier, current)
}

// anyChange is the lossFinder for a file in which every difference may be the teacher's work.
func anyChange(_, _ []byte) loss { return unknownLoss }
