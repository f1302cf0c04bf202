package shell

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/viz/draw"
	"raftarium/viz/internal/facts"
	"raftarium/viz/internal/frame/onscreen"
	"raftarium/viz/internal/widget"
)

// atViolation plays a scenario until its first violation stops it. The user has scrolled the logs to their start.
func atViolation(t *testing.T, size draw.Point, scenario string) *rig {
	t.Helper()
	r := open(t, size)
	r.Apply(Open{"test", scenario})
	r.screen.DismissToast()
	r.goTo(20e9)
	if !r.player.Alarm {
		t.Fatalf("got no violation, want one in:\n%s", scenario)
	}
	violation := r.player.Violation().Event
	r.Apply(widget.Visit{Event: violation - 1})
	r.settle()
	r.logs.Move(-1e6)
	r.Apply(widget.Visit{Event: violation})
	r.settle()
	return r
}

func TestTheLogsShowAViolationsIndexAndKey(t *testing.T) {
	faults := []string{
		"without session-table\nloss 5%\n",
		"without election-restriction pre-vote leader-stickiness\nat 10ms timeout s1\nat 200ms isolate s5\nat 800ms heal\nat 800ms timeout s5\n",
	}
	for seed := range 8 {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			size := []draw.Point{laptop, handset}[seed/2%2]
			r := atViolation(t, size, fmt.Sprintf("seed %d\nworkload append\n%s", seed, faults[seed%2]))
			index := r.player.Violation().Index
			key := facts.CommandOf(facts.MostApplied(r.view).Raft.Entry(index)).Op.Key

			if seed >= 4 { // go to where a link to the violation opens
				r.pressNodes("violation/why")
				r.Apply(widget.Visit{Event: r.view.Events - 1})
				r.settle()
			}

			grid := r.logs.Grid()
			if column := float32(index) - grid.First; column < 1 || column > grid.Columns {
				t.Errorf("the logs show indexes %v to %v, want the violation's index %d among them", grid.First+1, grid.First+grid.Columns, index)
			}
			expect.Equal(t, "the key beside the logs, which should be the violating entry's", grid.Key, key)

			r.logs.Move(1e6)
			r.Layout()
			r.Layout()
			expect.Equal(t, "the logs' scroll position, in entries, after scrolling to the end", r.logs.Grid().First, grid.MaxFirst())
		})
	}
}

func TestAStaleReadShowsItsKeyAndTheWriteThatItLacks(t *testing.T) {
	r := atViolation(t, laptop, `servers 3
workload none
reads index
without reads-through-log pre-vote leader-stickiness check-quorum
at 10ms timeout s1
at 200ms partition s1 c2 | s2 s3 c1
at 200ms timeout s2
at 250ms append c1 k A via s2
at 300ms append c1 x B via s2
at 400ms get c2 k via s1
`)
	expect.Equal(t, "the key beside the logs", r.logs.Grid().Key, "k")
	r.find("violation/text", "C2 read an empty value after C1's Append of “A” was confirmed.")
}

// atTutorialVerdict opens the verdict at the end of the tutorial's scenario.
func atTutorialVerdict(t *testing.T, size draw.Point) *rig {
	r := open(t, size)
	r.OpenAddress("open=election-restriction&step=2", true)
	r.settle()
	r.click("verdict")
	return r
}

func TestTheCaptionNamesAViolationAfterItsCardCloses(t *testing.T) {
	for _, button := range []string{"violation/why", "violation/close"} {
		t.Run(button, func(t *testing.T) {
			r := atTutorialVerdict(t, laptop)
			r.click("dialog/ok")
			r.settle()
			r.find("violation/text", "Look at that leader's row, and check which servers elected it.")

			r.click(button)
			r.settle()
			expect.Equal(t, "the caption after "+button, r.head.in.Text, "Violated: leader completeness")
		})
	}
}

func TestTheVerdictGivesAFailureOneBox(t *testing.T) {
	r := atViolation(t, laptop, "workload append\nloss 5%\nwithout session-table\n")
	r.click("verdict")

	findings := r.message.Findings
	if len(findings) < 3 {
		t.Fatalf("the verdict's findings are %+v, want at least 3", findings)
	}
	expect.Contains(t, "the first heading", findings[0].Heading, "Violated at", "exactly once")
	expect.Contains(t, "the failure's box", findings[0].Text, "Exactly once: no, a write was repeated")
	expect.Equal(t, "the second heading", findings[1].Heading, "Safety: yes")
	expect.Equal(t, "the tone of the satisfied \"Safety\"", findings[1].Tone, widget.Right)
	for _, f := range findings[1:] {
		expect.Equal(t, f.Heading+" has a red box too", f.Tone == widget.Violated, false)
	}
}

func TestTheServiceCutsAllValuesAtTheSameWrite(t *testing.T) {
	for seed, size := range []draw.Point{laptop, handset, wide} {
		t.Run(fmt.Sprint("size ", size), func(t *testing.T) {
			r := openChart(t, size, fmt.Sprintf("seed %d\nworkload none\nat 10ms timeout s1\n", seed), "300ms", "Escape")
			r.Apply(showTab{onscreen.TabService})
			compared := 0
			for step := range 60 {
				if step%10 == 0 {
					r.perform("fire 5 x from A")
				}
				if step == 15 {
					r.perform("pause s5")
				}
				r.perform("7ms")

				columns := map[int]float32{} // by log index
				for _, n := range r.tree.Nodes {
					var server, index int
					if _, err := fmt.Sscanf(n.ID, "piece/%d/%d", &server, &index); err != nil {
						continue
					}
					if x, drawn := columns[index]; drawn {
						expect.Equal(t, fmt.Sprintf("step %d: the x of S%d's write at index %d, which should align with the other servers'", step, server, index), n.Rect.X, x)
						compared++
					}
					columns[index] = n.Rect.X
				}
			}
			expect.Equal(t, "two servers ever show the same write", compared > 0, true)
		})
	}
}

// oneRetry has ten Appends. The first five clients are redirected to S4, and C1's second Append loses its reply.
const oneRetry = `workload none
at 10ms timeout s4
at 600ms fire 5 x from A
at 1s lose reply
at 1s append c1 x F
at 1.2s append c2 x G
at 1.2s append c3 x H
at 1.2s append c4 x I
at 1.2s append c5 x J
`

func TestHistoriesMarkARetryButNoRedirect(t *testing.T) {
	r := openChart(t, laptop, "for 1.5s\n"+oneRetry, "1.4s", "$")

	marked := slices.DeleteFunc(r.textsIn(r.node("history/operations").Rect), func(s string) bool { return !strings.Contains(s, "retried") })
	expect.DeepEqual(t, "the operations marked as retried", marked, []string{"x+=F · retried"})
}

func TestTheLegendExplainsABareTerm(t *testing.T) {
	for at, bare := range map[string]bool{"500ms": false, "1.4s": true} {
		r := openChart(t, laptop, oneRetry, at, "Escape")

		texts := r.textsIn(r.areas.Logs)
		expect.Equal(t, fmt.Sprintf("at %s, the logs' texts %q include a cell's \"term 1\"", at, texts), slices.Contains(texts, "term 1"), !bare)
		expect.Equal(t, fmt.Sprintf("at %s, the logs' texts %q include the legend's \"term\"", at, texts), slices.Contains(texts, "term"), bare)
	}
}
