package catalog_test

import (
	"testing"

	"raftarium/tests/exercises/catalog"
	"raftarium/tests/exercises/internal/trial"
	"raftarium/tests/exercises/syllabus"
)

func TestTheReferenceHasFullPoints(t *testing.T) {
	exercises := catalog.All()
	for i, entry := range syllabus.All() {
		if entry.Kind != syllabus.Given && entry.Kind != syllabus.Bugs {
			t.Run(entry.Name, func(t *testing.T) { trial.Reference(t, exercises[i]) })
		}
	}
}
