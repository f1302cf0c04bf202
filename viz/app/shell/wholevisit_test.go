package shell

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"raftarium/internal/testutil/slow"
	"raftarium/viz/draw"
	"raftarium/viz/ui"
)

// elapseUntil lets ticks pass until a condition holds.
func (r *rig) elapseUntil(what string, holds func() bool) {
	r.t.Helper()
	const stride, limit = TicksPerSecond / 10, 120 * TicksPerSecond
	for ticks := 0; !holds(); ticks += stride {
		if ticks > limit {
			r.t.Fatalf("%s: waited two minutes in vain for: %s; the actions so far are %q", r.where(), what, r.lines())
		}
		for range stride {
			r.Elapse()
		}
		r.Layout()
	}
}

// elapseUntilLabel lets ticks pass until a node whose ID has the prefix shows the text.
func (r *rig) elapseUntilLabel(prefix, text string) {
	r.t.Helper()
	r.elapseUntil(fmt.Sprintf("a UI node %s* that says %q", prefix, text), func() bool {
		return slices.ContainsFunc(r.tree.Nodes, func(n ui.Node) bool {
			return strings.HasPrefix(n.ID, prefix) && strings.Contains(n.Label+n.Value, text)
		})
	})
}

// elapseUntilResults lets ticks pass until the clients together have this number of results.
func (r *rig) elapseUntilResults(want int) {
	r.t.Helper()
	r.elapseUntil(fmt.Sprint(want, " completed client operations"), func() bool {
		results := 0
		for _, c := range r.view.Clients {
			results += c.Completed
		}
		return results >= want
	})
}

func TestFourClicksShowAnOverwriteAndItsRetry(t *testing.T) {
	for _, size := range []draw.Point{laptop, handset} {
		t.Run(fmt.Sprint("size ", size), func(t *testing.T) {
			r := open(t, size)
			r.click("button/play")
			r.elapseUntil("a first commit", func() bool { return r.view.Ledger.CommittedTerm(1) != 0 })
			r.click("button/fire")
			r.elapseUntilResults(5)

			r.click("button/partition")
			r.click("button/fire")
			r.elapseUntilResults(9)
			r.elapseUntilLabel("log/", "will be overwritten")

			r.click("button/heal")
			r.elapseUntilLabel("cell/", "replaced")
			r.elapseUntilResults(10)
			if violations := r.view.Verdict.Violations; len(violations) > 0 {
				t.Errorf("got the violations %v, want none", violations)
			}
		})
	}
}

func TestOneVisitSolvesAllPuzzlesAndEndsAtTheirRules(t *testing.T) {
	slow.Test(t, "plays all puzzles")
	const puzzles = 12
	r := open(t, laptop)
	for n := 1; n <= puzzles; n++ {
		r.OpenAddress(fmt.Sprintf("open=puzzle-%d&step=99", n), true)
		r.tick(2)
		r.playMoves(r.guide.Turns.Attempt().Task.Solution...)
		r.find("puzzles/progress", fmt.Sprintf("%d of %d solved", n, puzzles))
	}
	r.click("stops/next")
	r.node("puzzles/rule/12")
}
