package postmortem

import (
	"context"
	"strings"
	"testing"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/tests/builtin"
)

// failing returns the last violation of a scenario.
func failing(t *testing.T, text string) Subject {
	sc, err := script.Parse(strings.NewReader(text), "")
	if err != nil {
		t.Fatal(err)
	}
	s, err := cluster.Open(builtin.Code(), sc, cluster.Options{})
	if err != nil {
		t.Fatal(err)
	}
	for !s.AdvanceTo(netsim.Time(sc.Config.For)) {
	}
	list := s.Final().Violations
	if len(list) == 0 {
		t.Fatal("no violation")
	}
	return Subject{Code: builtin.Code(), Scenario: sc, Violation: list[len(list)-1]}
}

const twoLeaders = "servers 7\nclients 0\nlatency 5ms\nfor 18ms\nwithout one-vote-per-term pre-vote\nat 1ms timeout s6 s7\n"

func TestBothLeadersOfATermAreShownAndMarked(t *testing.T) {
	figure := Style{}.join(Examine(t.Context(), failing(t, twoLeaders)).Figure)
	if strings.Count(figure, "leader, term 1  <- two leaders") != 2 || !strings.Contains(figure, "(5 of 7 servers)") {
		t.Error("\n" + figure)
	}
}

func TestNoEvidenceWithoutAFaithfulAndShortReplay(t *testing.T) {
	canceled, cancel := context.WithCancel(t.Context())
	cancel()
	long, other := failing(t, twoLeaders), failing(t, twoLeaders)
	long.Violation.Event = MaxReplay + 1
	other.Violation.At--
	for name, e := range map[string]Evidence{
		"interrupted": Examine(canceled, failing(t, twoLeaders)),
		"too long":    Examine(t.Context(), long),
		"another run": Examine(t.Context(), other),
	} {
		if len(e.Figure)+len(e.Events) > 0 {
			t.Errorf("%s: %v", name, e)
		}
	}
}

func TestAServerThatPanickedHasNoInventedState(t *testing.T) {
	s := cluster.ServerView{ID: 1, Failed: "panic: index out of range"}
	g := grid{from: 5}
	if state, facts := role(&s), g.facts(&s); state != "stopped" || len(facts) > 0 {
		t.Errorf("got %q with the facts %q, want only \"stopped\"", state, facts)
	}
}
