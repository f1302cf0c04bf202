package course

import (
	"fmt"
	"io"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/tests/exercises/internal/prints"
	"raftarium/tests/exercises/internal/spy"
	"raftarium/tests/exercises/lab"
)

// printing is a node that prints an incomplete line when it starts.
type printing struct {
	raft.Machine
	w io.Writer
}

func (p printing) Step(ev raft.Event, out *raft.Effects) {
	if _, ok := ev.(*raft.Start); ok {
		fmt.Fprint(p.w, "start")
	}
	p.Machine.Step(ev, out)
}

func TestEachPrintAppearsOnceWithItsTimeAndServer(t *testing.T) {
	var output prints.Collector
	code := Complete(cluster.Code{})
	code.Raft.New = func() raft.Machine { return printing{Raft().New(), &output} }
	test := lab.Sound(1, nil, "crash s2", "restart s2")
	twoRunsWithClones := test.Play
	test.Play = func(r *lab.Run) error {
		spy.Fresh(r.Code.Raft)
		return twoRunsWithClones(r)
	}
	e := lab.Exercise{Tests: []lab.Test{test}}
	if err := e.RunOnce(code, lab.Once{Test: test.Name, Seed: 1, Marks: &output}); err != nil {
		t.Fatalf("running the test %s with a printing node: %v", test.Name, err)
	}
	want := []string{"0.000s  S1  start", "0.000s  S2  start", "0.000s  S3  start", "0.000s  S1* start", "0.500s  S2  start"}
	expect.DeepEqual(t, "lines from nodes that print at each start (S2 restarts, and S1* is a node outside the cluster)", output.Lines, want)
}

func TestEachShownPrintTakesOneRow(t *testing.T) {
	fits := strings.Repeat("ä", 78)
	want := "  " + fits + "\n  " + strings.Repeat("ä", 77) + "…\n"
	if got := lastRows([]string{"first", fits, fits + "b"}, 2); got != want {
		t.Errorf("lines of 78 and 79 characters must be shown whole and cut to 77 plus an ellipsis, respectively:\n got %q\nwant %q", got, want)
	}
}

func TestAHuntWithoutASavedRunSuggestsDebugInsteadOfShowingPrints(t *testing.T) {
	e := lab.Exercise{Name: "01-election", Tests: []lab.Test{{Name: lab.HuntName}}}
	hung := lab.Result{Name: lab.HuntName, Seed: 3, Limit: "time"}
	const want = "01-election debug hunt --seed 3\n"
	if got := collectPrints(t.Context(), "", t.TempDir(), &e, &lab.Options{}, &hung); !strings.HasSuffix(got, want) {
		t.Errorf("for a hunt that timed out, collectPrints returns %q, want the command %q at the end", got, want)
	}
}

func TestAFailureThatNamesARuleIsReportedFirst(t *testing.T) {
	results := []lab.Result{{Name: "a", Reason: "waits"}, {Name: "b", Reason: "rule", Directed: true}}
	var b strings.Builder
	printResults(&b, &lab.Exercise{Name: "02-replication"}, results, nil, false, func(*lab.Result) string { return "" })
	expect.Contains(t, "the report when tests a and b fail and only b names a rule", b.String(),
		"Fix b first", "FAIL b: rule", "To see it, add --tests b\n")
}
