package lab_test

import (
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/netsim/cluster"
	"raftarium/tests/exercises/lab"
	"raftarium/tests/exercises/reference/node"
	"raftarium/tests/exercises/reference/service"
)

// A hunt and a test from package suite open their own sessions with Run.Code.
func TestGradedTestsKeepThePlainSearch(t *testing.T) {
	isPlain := false
	play := func(r *lab.Run) error {
		isPlain = r.Code.PlainSearch
		return nil
	}
	e := lab.Exercise{Tests: []lab.Test{{Name: "test", Points: 1, Seeds: 1, Play: play}}}
	e.Run(cluster.Code{Raft: node.Node(), Server: service.Server(), Client: service.Client()}, lab.Options{}, nil, nil)
	expect.Equal(t, "PlainSearch in a graded test", isPlain, true)
}
