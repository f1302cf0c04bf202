package story_test

import (
	"os"
	"testing"

	"raftarium/internal/searchwork"
	"raftarium/internal/testutil/slow"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/story"
	"raftarium/raft"
	"raftarium/tests/builtin"
)

// countingNode counts the messages and timeouts that it and its clones receive. Each is an event of its own.
type countingNode struct {
	raft.Machine
	events *int
}

func (n countingNode) Step(ev raft.Event, out *raft.Effects) {
	switch ev.(type) {
	case *raft.Deliver, *raft.TimerFired:
		*n.events++
	}
	n.Machine.Step(ev, out)
}

func (n countingNode) Clone() raft.Machine { return countingNode{n.Machine.Clone(), n.events} }

func countingEvents(events *int) cluster.Code {
	code := builtin.Code()
	newNode := code.Raft.New
	code.Raft.New = func() raft.Machine { return countingNode{newNode(), events} }
	return code
}

// The visualizer calls Work in every frame, and finding the rule to blame takes many replays.
func TestExplainingAViolationStaysWithinTheBudget(t *testing.T) {
	const budget = 100
	// A search during the run can't pause, so the last event of a call may exceed the budget by this much.
	const longestEarlySearch = 4000

	dense, err := os.ReadFile("testdata/dense-stale-read.txt")
	if err != nil {
		t.Fatalf("reading the sample: %v", err)
	}
	for name, text := range map[string]string{
		"a stale read": "servers 3\nclients 4\nkeys 3\nfor 3s\nloss 5%\nfaults partition,pause\nwithout reads-through-log session-table",
		"a stall":      "servers 3\nlatency 2s\nfor 8s\nwithout retry-elsewhere",
		"a stale read that only the final search proves": string(dense),
	} {
		t.Run(name, func(t *testing.T) {
			if text == string(dense) {
				slow.Test(t, "searches for seconds")
			}
			sc := parse(t, text)
			events := 0
			start, err := cluster.Open(countingEvents(&events), sc, cluster.Options{})
			if err != nil {
				t.Fatalf("opening the run: %v", err)
			}
			end := start.Clone()
			for !end.AdvanceTo(netsim.Time(sc.Config.For)) {
			}

			teller := story.New(start, story.Subject{Violation: 1}, end.Events())
			for done := false; !done; {
				events = 0
				searches := searchwork.Events(func() { done = teller.Work(budget) })
				if events > budget {
					t.Fatalf("Work(%d) replayed %d events, want at most %d", budget, events, budget)
				}
				if searches > budget+longestEarlySearch {
					t.Fatalf("Work(%d) searched for as long as %d events, want at most %d", budget, searches, budget+longestEarlySearch)
				}
			}

			if len(teller.Lines()) == 0 {
				t.Error("setup: the run has no violation, want one")
			}
		})
	}
}
