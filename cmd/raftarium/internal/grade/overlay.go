package grade

import (
	"bytes"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"

	"raftarium/tests/exercises/lab"
)

// The go command compares the paths in an overlay as texts. If it knows the folder of the exercise by another
// path, as behind a symbolic link, it silently builds the skeleton. So the overlay adds one more file to that
// folder, which leaves a mark in the program. A program without the mark lacks the student's files too.

// markFile is the name of that file. It sorts last, so that the errors of the go command name other files.
const markFile = "zz_raftarium_mark.go"

// markSource has the mark as its argument. Without the function, the linker would drop the unused text.
const markSource = `package main

var raftariumMark = ""

func init() { raftariumMark += %q }
`

func mark(exercise string) string { return "built with a submission for " + exercise }

// overlay writes a file for the -overlay flag of the go command, into a new folder. It replaces the
// student's files in the exercise's folder with those of the submission, and keeps the given files.
func (b *builder) overlay(files []string, exercise string) (string, error) {
	here := filepath.Join(b.root, "tests", "exercises", exercise)
	ours, err := lab.StudentFiles(here)
	if err != nil {
		return "", err
	}
	dir, err := os.MkdirTemp(b.temp, "overlay")
	if err != nil {
		return "", err
	}
	marker := filepath.Join(dir, markFile)
	if err := os.WriteFile(marker, fmt.Appendf(nil, markSource, mark(exercise)), 0o600); err != nil {
		return "", err
	}

	replace := map[string]string{filepath.Join(here, markFile): marker}
	for _, name := range ours {
		replace[name] = ""
	}
	for _, name := range files {
		abs, err := b.fileToBuild(name, exercise)
		if err != nil {
			return "", err
		}
		replace[filepath.Join(here, filepath.Base(name))] = abs
	}

	text, err := json.Marshal(map[string]any{"Replace": replace})
	if err != nil {
		return "", err
	}
	name := filepath.Join(dir, "overlay.json")
	return name, os.WriteFile(name, text, 0o600)
}

// checkMark returns an error unless the go command has applied the overlay to the program of an exercise.
func (b *builder) checkMark(program, exercise string) error {
	code, err := os.ReadFile(program)
	if err != nil {
		return err
	}
	if !bytes.Contains(code, []byte(mark(exercise))) {
		return fmt.Errorf("the go command has compiled the skeleton in %s in place of the submission: "+
			"run raftarium in a checkout whose path has no symbolic link", b.root)
	}
	return nil
}
