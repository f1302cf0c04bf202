package histories_test

import (
	"slices"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/viz/draw"
	"raftarium/viz/scene"
	"raftarium/viz/ui"
)

// historyOf draws the history of the key x.
func historyOf(j *check.Judge, violations ...check.Violation) *scene.Frame {
	in := scene.History{Key: j.KeyHistory("x"), End: 1e9, Window: scene.Window{To: 1e9}}
	for !in.Key.Work(1 << 20) {
	}
	f := scene.Frame{View: new(cluster.View), List: new(draw.List), Tree: new(ui.Tree)}
	f.View.Verdict.Violations = violations
	f.Options.Theme = &ui.Dark
	f.Histories(draw.Rect{W: 360, H: 500}, &in, new(scene.Plot))
	return &f
}

func TestHistoriesSayWhenTheCheckerGivesUp(t *testing.T) {
	// Any subset of these equal Appends could begin the result, which has one too many.
	j := check.New(check.Config{Servers: 3, KeepHistory: true})
	for c := kv.ClientID(1); c <= 24; c++ {
		j.Invoked(c, kv.Op{Kind: kv.Append, Key: "x", Value: "a"})
	}
	j.Invoked(25, kv.Op{Kind: kv.Get, Key: "x"})
	j.Returned(25, &kv.Result{Value: []byte(strings.Repeat("a", 25))})
	f := historyOf(j)
	expect.Contains(t, "the heading for 24 equal concurrent Appends", f.Tree.Find("history/finding").Label, "gave up")
	get := f.Tree.Find("history/operation/25")
	if get == nil {
		t.Fatal("the Get has no node, want history/operation/25")
	}
	for _, claim := range []string{"order", "contradiction"} {
		if strings.Contains(get.Value, claim) {
			t.Errorf("the Get is described as %q, want no %q, because the checker gave up", get.Value, claim)
		}
	}
}

// Within one instant, the order of the events decides whether two operations overlap.
func TestAPrecedenceLineJoinsOnlyOperationsThatDoNotOverlap(t *testing.T) {
	shapes := func(overlap bool) int {
		j := check.New(check.Config{Servers: 3, KeepHistory: true})
		j.Invoked(1, kv.Op{Kind: kv.Append, Key: "x", Value: "a"})
		if !overlap {
			j.Returned(1, new(kv.Result))
		}
		j.Invoked(2, kv.Op{Kind: kv.Get, Key: "x"})
		if overlap {
			j.Returned(1, new(kv.Result))
		}
		j.Returned(2, &kv.Result{Value: []byte("aa")})
		return len(historyOf(j).List.Cmds)
	}
	if n := shapes(false) - shapes(true); n != 1 {
		t.Errorf("consecutive operations have %d more shapes than overlapping ones, want 1, the line between them", n)
	}
}

func TestALinearizableKeyIsGreenOnlyWithoutAViolation(t *testing.T) {
	j := check.New(check.Config{Servers: 3, KeepHistory: true})
	j.Invoked(1, kv.Op{Kind: kv.Append, Key: "x", Value: "a"})
	j.Returned(1, new(kv.Result))
	isGreen := func(c draw.Cmd) bool { return c.Op == draw.OpText && c.Fill == ui.Dark.OK }
	if !slices.ContainsFunc(historyOf(j).List.Cmds, isGreen) {
		t.Error("without a violation, no text is green, want a green heading")
	}

	for property, want := range map[check.Property]string{
		check.ExactlyOnce:        "No client has seen a wrong result for key x yet",
		check.LeaderCompleteness: "No client has seen a wrong result for key x yet",
		check.Linearizability:    "No client has seen a wrong result for key x yet", // it is that of another key
		check.Progress:           "Key x is linearizable",
	} {
		f := historyOf(j, check.Violation{Property: property})
		got := f.Tree.Find("history/finding").Label
		if !strings.HasPrefix(got, want) {
			t.Errorf("with a violation of %q, the heading is %q, want the prefix %q", property, got, want)
		}
		if i := slices.IndexFunc(f.List.Cmds, isGreen); i >= 0 {
			t.Errorf("with a violation of %q, the text %q is green, want no green", property, f.List.Cmds[i].Text)
		}
	}
}
