package hunt

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"raftarium/internal/testutil/slow"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
	"raftarium/tests/builtin"
	"raftarium/tests/secondnode"
)

// The rule: whatever reductions Minimize applies to a hunt's run, it accepts no result that correct code fails.
func TestCorrectCodePassesEveryReductionOfAHuntsRun(t *testing.T) {
	plain := builtin.Code()
	plain.Raft = secondnode.Implementation()
	for _, code := range []cluster.Code{builtin.Code(), plain} {
		o := Default(code)
		o.For = 6 * time.Second
		for i := range uint64(slow.Count(3, 5)) {
			seed := 30 - i // with seed 30, a reduction stalls the second Raft
			t.Run(fmt.Sprintf("%s/seed %d", code.Raft.Name, seed), func(t *testing.T) {
				reduceAtRandom(t, code, Scenario(o, seed), &dice{seed: seed})

				s, err := driveShortRun(code, &o, shortSeed(seed, int(seed)%o.shortRuns()))
				if err != nil {
					t.Fatalf("making a short run: %v", err)
				}
				reduceAtRandom(t, code, scenarioOf(s), &dice{seed: seed})
			})
		}
	}
}

// reduceAtRandom takes a random subset of the original's steps, and follows a random path through its reductions, as if
// a bug showed in some of them. It runs correct code on every scenario that the reducer proposes.
func reduceAtRandom(t *testing.T, code cluster.Code, original *script.Scenario, d *dice) {
	const effort = 30_000
	subset := clone(original)
	rarity := 1 + d.below(6)
	subset.Steps = slices.DeleteFunc(subset.Steps, func(script.Step) bool { return !d.oneIn(rarity) })

	originalBreaksLeases := breaksLeases(code, original)
	isFirst := true
	minimize(subset, func(sc *script.Scenario) (check.Violation, uint64, bool) {
		s, err := cluster.Open(code, sc, cluster.Options{Trace: -1})
		if err != nil {
			return check.Violation{}, 0, false
		}
		if v, violated := firstViolation(s, 10*effort); violated {
			// Assume the worst: the bug violated the same property, and with the same obstacle.
			test := failureTest{
				code: code, property: v.Property, originalBreaksLeases: originalBreaksLeases,
				stalls: &stallFilter{code: code, blocker: s.Obstacle()},
			}
			if _, _, accepted := test.run(sc); accepted {
				var text strings.Builder
				_, _ = sc.WriteTo(&text)
				t.Fatalf("correct code has the violation %q, want Minimize to reject this scenario:\n%s", v.Text, &text)
			}
			return v, uint64(s.Events()), false
		}

		showsBug := isFirst || (len(sc.Steps) > len(subset.Steps)/3 && d.oneIn(3))
		isFirst = false
		return check.Violation{At: s.Now()}, uint64(s.Events()), showsBug
	}, effort, nil)
}

func TestAReducedRunEndsIfItFarOutgrowsTheOriginal(t *testing.T) {
	slow.Test(t, "runs a million events")
	test := failureTest{code: builtin.Code(), property: check.ElectionSafety}
	sc := &script.Scenario{Config: script.DefaultConfig()}
	sc.Config.For = time.Second
	_, original, _ := test.run(sc)

	sc.Config.For = 3 * time.Hour
	_, got, _ := test.run(sc)
	if want := 2*original + spareEvents; got < want || got > want+100 {
		t.Errorf("after an original run of %d events, a very long run had %d, want about %d", original, got, want)
	}
}
