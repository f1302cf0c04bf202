package node

import (
	"slices"
	"testing"

	"raftarium/tests/suite"
)

// The twelve tests, and the other suites of the course.
func TestCourse(t *testing.T) {
	for _, test := range slices.Concat(suite.Tests(), suite.ServiceTests(), suite.SnapshotTests(), suite.RaftTests(), suite.RaftSnapshotTests()) {
		t.Run(test.Name, func(t *testing.T) {
			t.Parallel()
			if _, err := test.Run(Code(), 1); err != nil {
				t.Error(err)
			}
		})
	}
}
