package decision

import (
	"math"
	"strings"
	"testing"

	"raftarium/internal/teach/rulelesson"
	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/tests/builtin"
	"raftarium/viz/internal/caption/steptext"
	"raftarium/viz/scene"
)

// pair is an event in which a rule makes a difference, and its twin with that rule on.
type pair struct {
	without, with *toldEvent
	text          scene.Decision
}

// pairsIn returns the events in which the named rule decides what a card says, up to the scenario's first violation.
func pairsIn(t *testing.T, scenario, name string) (pairs []pair) {
	t.Helper()
	const maxEvents = 600
	sc, err := script.Parse(strings.NewReader(scenario), "scenario")
	if err != nil {
		t.Fatalf("parsing %q: %v", scenario, err)
	}
	run, err := cluster.Open(builtin.Code(), sc, cluster.Options{Narrate: true, Compare: func(netsim.EventID) bool { return true }})
	if err != nil {
		t.Fatalf("opening %q: %v", scenario, err)
	}

	for run.Events() < maxEvents && len(run.Judge().Violations()) == 0 {
		before, known := run.Checkpoint(), len(run.Differences())
		if !run.Step() {
			break
		}
		if len(run.Differences()) == known {
			continue
		}

		without := tellNext(before.Checkpoint())
		if without.server() == nil {
			continue
		}
		replay := Replay{Rule: name}.forkedBefore(without.ID, without.At).open(before)
		with := (&Search{budget: math.MaxInt}).findTwin(replay, candidate{toldEvent: without})
		if with == nil {
			continue
		}
		if text, differs := contrast(without.server().ID, &without.account, &with.account); differs {
			pairs = append(pairs, pair{without, with, text})
		}
	}
	return pairs
}

// lastSides returns the two sides of the scenario's last decision.
func lastSides(t *testing.T, scenario, name string) [2]string {
	t.Helper()
	pairs := pairsIn(t, scenario, name)
	if len(pairs) == 0 {
		t.Fatalf("%s decides no event in %q, want one", name, scenario)
	}
	sides := pairs[len(pairs)-1].text.Sides
	return [2]string{sides[0].Text, sides[1].Text}
}

func TestEachSideStatesItsOwnDecision(t *testing.T) {
	for name, want := range map[string][2]string{
		"election-restriction":     {"S2 grants S3's RequestVote.", "S2 refuses S3's RequestVote."},
		"truncate-on-conflict":     {"S1 keeps a conflicting entry.", "S1 deletes entry 1."},
		"step-down-on-higher-term": {"S1 remains the leader.", "S1 steps down."},
		"majority-to-commit":       {"S1 commits A.", "Entry 1 is confirmed on 1 of 3 servers, not yet a majority."},
		"answer-after-commit":      {"S1 answers C1.", "S1 doesn't answer C1 yet."},
		"keep-vote-within-term":    {"S2 forgets its vote for S1.", "S2 keeps its vote."},
		"persistent-log":           {"S2 replies at once.", "S2 waits for its disk before replying."},
	} {
		t.Run(name, func(t *testing.T) {
			scenario, _ := rulelesson.For(name)
			expect.Equal(t, "the sides", lastSides(t, scenario, name), want)
		})
	}
}

func TestARepeatedWriteIsNamedWhateverItsCardHolds(t *testing.T) {
	const start = "servers 3\nclients 3\nworkload none\nwithout session-table\nat 1ms timeout s1\nat 100ms lose reply\n"
	for name, c := range map[string]struct {
		steps string
		want  [2]string
	}{
		"a letter": {"at 100ms append c1 x A\n", [2]string{"S1 applies A again.", "S1 skips A as a duplicate."}},
		"a full stop and a comma": {
			"at 100ms append c1 x \"a. b, so c\"\n",
			[2]string{"S1 applies “x+=a. b, so c” again.", "S1 skips “x+=a. b, so c” as a duplicate."},
		},
		"a load": {
			"at 100ms append c1 x A\nat 150ms load append\n",
			[2]string{"S1 executes the command in entry 14 again.", "S1's session table skips entry 14."},
		},
	} {
		t.Run(name, func(t *testing.T) {
			expect.Equal(t, "the sides", lastSides(t, start+c.steps, "session-table"), c.want)
		})
	}
}

func TestADecisionSaysEachFactOnceAndOnItsOwnSide(t *testing.T) {
	code := builtin.Code()
	for _, r := range slow.OneIn(4, code.Rules()) {
		scenario, exists := rulelesson.For(r.Name)
		if !exists || r.Kind != raft.Safety {
			continue
		}
		t.Run(r.Name, func(t *testing.T) {
			for _, p := range pairsIn(t, scenario, r.Name) {
				checkSide(t, p.text, 0, &p.without.account, &p.with.account)
				checkSide(t, p.text, 1, &p.with.account, &p.without.account)
			}
		})
	}
}

// checkSide checks that one side of d has each outcome that only its own account has, and none that both accounts have.
func checkSide(t *testing.T, d scene.Decision, index int, own, other *steptext.Account) {
	t.Helper()
	text := d.Sides[index].Text
	for _, c := range own.Outcome {
		isShared := side{own, other}.isShared(c)
		if strings.Contains(text, c.Text) == isShared || strings.Contains(d.Shared, c.Text) != isShared {
			t.Errorf("the decision is %q and %q, want %q in exactly the part that it belongs to", d.Shared, text, c.Text)
		}
	}
	if text == "" || text == d.Sides[1-index].Text {
		t.Errorf("the sides are %q and %q, want two different decisions", text, d.Sides[1-index].Text)
	}
}
