package catalog_test

import (
	"testing"

	"raftarium/netsim/cluster"
	"raftarium/tests/exercises/catalog"
	"raftarium/tests/exercises/course"
	"raftarium/tests/exercises/lab"
	"raftarium/tests/exercises/reference/node"
	"raftarium/tests/exercises/reference/service"
)

// Students may continue from the reference solution, so it must do all that the steps prescribe.
func TestTheReferencePassesAllChecks(t *testing.T) {
	code := course.Complete(cluster.Code{Raft: node.Node(), Server: service.Server(), Client: service.Client()})
	for _, e := range catalog.All() {
		t.Run(e.Name, func(t *testing.T) {
			e.Tests = e.Checks
			for _, res := range e.Run(code, lab.Options{Whole: true}, nil, nil) {
				if !res.Passed {
					t.Errorf("the reference solution fails the check %q, want a pass: %s", res.Name, res.Reason)
				}
			}
		})
	}
}
