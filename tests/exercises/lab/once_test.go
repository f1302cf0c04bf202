package lab_test

import (
	"strings"
	"testing"
	"time"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/tests/exercises/lab"
	"raftarium/tests/exercises/plain"
	"raftarium/tests/exercises/reference/node"
	"raftarium/tests/internal/driver"
)

func TestRunOnceReportsAPanicInAScenario(t *testing.T) {
	panicAtTimer := func(ev raft.Event, _ *raft.Effects) {
		if _, ok := ev.(*raft.TimerFired); ok {
			panic("boom")
		}
	}
	code := cluster.Code{Raft: node.Node(), Server: plain.Server(), Client: plain.Client()}
	code.Raft.New = func() raft.Machine { return &odd{Machine: node.Node().New(), step: panicAtTimer} }
	e := lab.Exercise{Judged: lab.Elections, Tests: []lab.Test{{Name: "idle"}}}
	sc := &script.Scenario{Config: driver.Config(3, 1)}

	err := e.RunOnce(code, lab.Once{Test: "idle", Scenario: sc, Until: time.Second})
	if err == nil || !strings.Contains(err.Error(), "boom") {
		t.Errorf(`with a node that calls panic("boom") at its first timeout, RunOnce returns %v, want an error containing "boom"`, err)
	}
}
