package node

import (
	"slices"
	"testing"

	"raftarium/tests/suite"
)

// The twelve tests, and the other suites of the course. With -short, the service's tests with
// snapshots run only on the unreliable network, where they have far fewer operations.
func TestEtcdPassesTheCourseSuites(t *testing.T) {
	snapshots := slices.DeleteFunc(suite.SnapshotTests(), func(test suite.Test) bool { return testing.Short() && !test.Unreliable })
	for _, test := range slices.Concat(suite.Tests(), suite.ServiceTests(), snapshots, suite.RaftTests(), suite.RaftSnapshotTests()) {
		t.Run(test.Name, func(t *testing.T) {
			t.Parallel()
			if _, err := test.Run(Code(), 1); err != nil {
				t.Errorf("running on etcd's Raft with seed 1: %v", err)
			}
		})
	}
}

// "Not checked" isn't enough: a library that we didn't write shows that the tests demand no particular design.
func TestEtcdPassesTheConformanceTests(t *testing.T) {
	for _, test := range suite.ConformanceTests() {
		t.Run(test.Name, func(t *testing.T) {
			result, err := test.Run(Code(), 1)
			if err != nil || result.Caveats != "" {
				t.Errorf("running on etcd's Raft with seed 1: got the error %v and the caveats %q, want neither", err, result.Caveats)
			}
		})
	}
}
