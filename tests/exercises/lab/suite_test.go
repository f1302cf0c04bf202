package lab_test

import (
	"strings"
	"testing"

	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/tests/exercises/lab"
	"raftarium/tests/exercises/reference/node"
	"raftarium/tests/exercises/reference/service"
)

func TestUnreducedCourseFailureMarksTheUnappliedEntry(t *testing.T) {
	hideCommit := func(_ raft.Event, out *raft.Effects) {
		for _, s := range out.Sends {
			if m, ok := s.Msg.(*raft.AppendEntries); ok {
				m.Commit = min(m.Commit, 2)
			}
		}
	}
	code := cluster.Code{Raft: node.Node(), Server: service.Server(), Client: service.Client()}
	code.Raft.New = func() raft.Machine { return &odd{Machine: node.Node().New(), step: hideCommit} }
	e := lab.Exercise{Tests: []lab.Test{lab.Course(1, "TestBasicAgree", "agreement")}}

	res := e.Run(code, lab.Options{Whole: true}, nil, nil)[0]
	if !strings.Contains(res.Scenario, " index=3\n") {
		t.Errorf("followers never learn of commits after index 2, so want the mark index=3 in the scenario of the failure %q; it starts with:\n%.600s", res.Reason, res.Scenario)
	}
}
