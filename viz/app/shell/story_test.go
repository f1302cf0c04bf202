package shell

import (
	"slices"
	"strings"
	"testing"

	"raftarium/internal/teach/scenarios"
	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/netsim/cluster/story"
	"raftarium/viz/draw"
	"raftarium/viz/internal/panel/cards"
	"raftarium/viz/internal/widget"
)

func TestAnEntrysExplanationListsItsEventsAndJumpsToThem(t *testing.T) {
	r := eventfulRun(t, wide)
	before := r.travel.Now()
	r.click("cell/2/2")
	r.click(cards.ExplanationID)
	if r.settle(); r.travel.Now() != before {
		t.Fatalf("opening the explanation moves time from %v to %v, want it unchanged", before, r.travel.Now())
	}
	r.applyUnlessNil(func() { r.explanation.Scroll(draw.Point{Y: -widget.ScrollEnd}) })
	r.tick(1)
	r.click(r.find("story/", "stored on S2").ID)
	r.settle()
	expect.Equal(t, `at the line "stored on S2": S2's last index on disk`, r.server(2).Durable, 2)
	expect.Equal(t, `at the line "stored on S2": S2's commit index`, r.server(2).Raft.Commit, 1)
	checkLayout(t, r)
	line := r.find("story/", "ommit")
	expect.Contains(t, "the time of the commit's line, which is still ahead", line.Value, "from now")
	r.click(line.ID)
	expect.Equal(t, "the commit index at the commit's line", r.view.Leader().Raft.Commit, 2)
	r.key("ArrowLeft")
	expect.Equal(t, "one event earlier: the commit index", r.view.Leader().Raft.Commit, 1)
	expect.Equal(t, "one event earlier: the explanation is open", r.explanation.IsOpen(), true)
}

func TestAnExplanationShowsOnlyWhatHasHappenedInTheCurrentFuture(t *testing.T) {
	r := open(t, wide).lead()
	r.key("L")
	r.click("client/1")
	r.click("card/details")
	r.click("inspector/story")
	answered := func() bool {
		r.tick(TicksPerSecond / 2)
		return slices.ContainsFunc(r.explanation.Job().Lines, func(l story.Line) bool { return l.Kind == story.Answered })
	}
	if answered() {
		t.Errorf("before the reply, the explanation is %+v, want no reply in it", r.explanation.Job().Lines)
	}
	if r.goTo(2e9); !answered() {
		t.Errorf("at 2s, the explanation is %+v, want the reply in it", r.explanation.Job().Lines)
	}
	r.must(r.Seek("1.001s"))
	r.mustDo("crash all")
	if r.goTo(2e9); answered() {
		t.Errorf("in a future where all servers crash, the explanation is %+v, want no reply in it", r.explanation.Job().Lines)
	}
}

func TestFigure8OpensFromTheTitleAndShowsItsCauses(t *testing.T) {
	r := open(t, wide)
	r.click("button/library")
	checkLayout(t, r)
	r.click(r.scrollToTile("scenario/figure-8"))
	if got := r.node("button/library").Label; !strings.HasPrefix(got, "Figure 8") {
		t.Fatalf("the title is %q, want it to start with \"Figure 8\"", got)
	}
	r.OpenAddress("open=figure8", false)
	r.mustDo("without current-term-commit")
	r.goTo(60e9)
	violation := r.player.Violation().Event
	r.click("violation/why")
	r.settle()
	r.key("ArrowLeft")
	l := r.explanation.Job().Lines
	if len(l) < 3 {
		t.Fatalf("the explanation is %+v, want at least 3 lines", l)
	}
	if l[len(l)-1].Event != violation {
		t.Fatalf("the explanation ends at event %v, want the violation's event, %v", l[len(l)-1].Event, violation)
	}
	if r.player.Violations != 0 {
		t.Fatalf("violations one event before the first: got %v, want 0", r.player.Violations)
	}
	if len(r.explanation.Causes(r.view)) == 0 {
		t.Fatal("one event before the violation, the explanation marks no causes, want some")
	}
}

func TestALibraryFileHasASummaryAndOpensUnderItsHeading(t *testing.T) {
	r := open(t, wide)
	for _, sc := range slow.OneIn(5, scenarios.All()) {
		r.Apply(openFromLibrary{Scenario: &sc})
		if sc.Summary() == "" {
			t.Errorf("%s: the summary is empty, want one in the file's header", sc.Name)
		}
		expect.Equal(t, sc.Name+": the run's name", r.name, sc.Heading())
	}
}
