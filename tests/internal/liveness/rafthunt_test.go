package liveness

import (
	"fmt"
	"math/rand/v2"
	"os"
	"slices"
	"strings"
	"testing"

	"raftarium/internal/testutil/slow"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/hunt"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/tests/builtin"
)

// The tests in this file give the generated Rafts of rafts_test.go other faults than a long repair: the scenarios in
// testdata/designs, and the runs of the hunt. No correct Raft may get a violation of any property.

// generated is a correct Raft, with a way to break it.
type generated struct {
	design any // for the message of a failure
	code   func(bug *defect) cluster.Code
	saves  bool
}

// drawAnyRaft returns the Raft of a seed. Every fourth one is our own with another pacing, because the reference has
// no joint consensus, no pre-vote and no transfer of leadership.
func drawAnyRaft(seed uint64) generated {
	random := rand.New(rand.NewPCG(seed, 1))
	if seed%4 == 3 {
		d := pacedCore{pacing: drawPacing(random), alwaysJoint: pick(random, false, true)}
		return generated{design: d, code: d.code, saves: true}
	}
	d := drawRaft(random)
	return generated{design: d, code: d.code, saves: d.saves != savesNothing}
}

// pacedCore is a design that is based on package core.
type pacedCore struct {
	pacing      pacing
	alwaysJoint bool // it uses joint consensus also to change a single voter
}

func (d pacedCore) code(bug *defect) cluster.Code {
	code := builtin.Code()
	if d.alwaysJoint {
		code = wrapNode(func(m raft.Machine) raft.Machine { return jointRaft{m} })(code)
	}
	code = d.pacing.wrap(code, bug)
	code.Raft.Rules = nil // they would make the bounds strict
	return code
}

// jointRaft uses joint consensus for each change of the voters.
type jointRaft struct{ raft.Machine }

func (n jointRaft) Step(ev raft.Event, out *raft.Effects) {
	if change, ok := ev.(*raft.ChangeMembership); ok {
		joint := *change
		joint.Joint = true
		ev = &joint
	}
	n.Machine.Step(ev, out)
}

// forEachRaft runs a subtest for each generated Raft, and logs the verdicts on progress that these have counted.
func forEachRaft(t *testing.T, count int, test func(t *testing.T, seed uint64, g generated, verdicts map[string]int)) {
	verdicts := map[string]int{}
	for seed := range raftSeeds(count) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) { test(t, seed, drawAnyRaft(seed), verdicts) })
	}
	t.Log("runs by outcome:", verdicts)
}

func TestGeneratedRaftPassesScenariosThatMisleadCheckers(t *testing.T) {
	files, err := os.ReadDir("testdata/designs")
	if err != nil {
		t.Fatalf("listing the scenarios: %v", err)
	}
	forEachRaft(t, 40, func(t *testing.T, seed uint64, g generated, verdicts map[string]int) {
		if !g.saves {
			return // the scenarios have crashes or changes of membership
		}
		for _, file := range files {
			t.Run(file.Name(), func(t *testing.T) {
				sc := load(t, "designs/"+file.Name())
				sc.Config.Seed += seed
				v := play(t, g.code(new(defect)), sc).Final()
				verdicts[string(v.Progress)]++
				if !v.OK() {
					t.Errorf("a correct Raft got %s, want no violation\ndesign %+v", summary(v), g.design)
				}
			})
		}
	})
}

func TestGeneratedRaftPassesTheHunt(t *testing.T) {
	forEachRaft(t, slow.Count(4, 8), func(t *testing.T, seed uint64, g generated, verdicts map[string]int) {
		trial := g.hunt(t, noDefect, seed+1)
		verdicts["long runs with the progress "+string(trial.Verdict.Progress)]++
		verdicts["short runs"] += trial.ShortRuns
		if first, failed := trial.First(); failed {
			t.Errorf("a correct Raft got a violation of %s at %v (%s), want none\ndesign %+v\nscenario:\n%s",
				first.Property, first.At, first.Text, g.design, textOf(t, trial.Scenario))
		}
	})
}

func TestHuntFindsTheDefectOfAGeneratedRaft(t *testing.T) {
	const seeds = 20
	defects := []struct {
		kind defectKind
		want []check.Property
	}{
		{stopsApplying, []check.Property{check.Progress, check.ChangeEnds}},
		{acknowledgesEarly, []check.Property{check.AckDurable}},
	}
	forEachRaft(t, 4, func(t *testing.T, seed uint64, g generated, verdicts map[string]int) {
		for _, d := range defects {
			if d.kind == acknowledgesEarly && !g.saves {
				continue
			}
			var first check.Violation
			for i := uint64(1); i <= seeds && first.Property == ""; i++ {
				trial := g.hunt(t, d.kind, seed+i)
				first, _ = trial.First()
			}
			verdicts[fmt.Sprintf("%s: %s", d.kind, first.Property)]++
			if first.Property == "" {
				t.Errorf("a Raft that %s passes %d hunt seeds, want a violation of one of %q\ndesign %+v", d.kind, seeds, d.want, g.design)
			} else if !slices.Contains(d.want, first.Property) {
				t.Errorf("a Raft that %s first violates %q (%s), want one of %q\ndesign %+v", d.kind, first.Property, first.Text, d.want, g.design)
			}
		}
	})
}

// hunt makes the long run and the short runs of a seed.
func (g generated) hunt(t *testing.T, kind defectKind, seed uint64) hunt.Trial {
	code := g.code(&defect{kind: kind, wall: 10})
	o := hunt.Default(code)
	o.Upright = !g.saves
	o.Servers = []int{3, 4, 5}[seed%3]
	trial, err := hunt.Try(code, o, seed)
	if err != nil {
		t.Fatalf("hunting with seed %d (Raft: %s): %v", seed, kind, err)
	}
	return trial
}

func textOf(t *testing.T, sc *script.Scenario) string {
	var text strings.Builder
	if _, err := sc.WriteTo(&text); err != nil {
		t.Fatalf("saving the failed run: %v", err)
	}
	return text.String()
}
