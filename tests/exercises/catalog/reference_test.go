package catalog

import (
	"testing"

	"raftarium/tests/exercises/internal/trial"
	"raftarium/tests/exercises/syllabus"
)

func TestTheReferenceHasFullPoints(t *testing.T) {
	exercises := All()
	for i, entry := range syllabus.All() {
		if entry.Kind != syllabus.Given && entry.Kind != syllabus.Bugs {
			t.Run(entry.Name, func(t *testing.T) { trial.Reference(t, exercises[i]) })
		}
	}
}
