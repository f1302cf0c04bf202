package shell

import (
	"fmt"
	"image/png"
	"slices"
	"strings"
	"testing"

	"raftarium/internal/teach/scenarios"
	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/netsim"
	"raftarium/netsim/cluster/story"
	"raftarium/viz/draw"
	"raftarium/viz/internal/frame/navigation"
	"raftarium/viz/internal/frame/onscreen"
	"raftarium/viz/internal/panel/charts"
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

// openChart opens a scenario of the library, or else a text, at a time and presses a key.
func openChart(t testing.TB, size draw.Point, name, at, key string) *rig {
	t.Helper()
	r, text := open(t, size), name
	if file, ok := scenarios.Find(name); ok {
		text = file.Text
	}
	before := r.travel
	r.Apply(Open{"test", text})
	if r.travel == before {
		t.Fatalf("opening the scenario %q: %s", name, r.message.Text)
	}
	r.Apply(navigation.Leave{})
	r.must(r.Seek(at))
	r.screen.DismissToast()
	return r.shows(key)
}

// shows presses a key and waits until the view is complete.
func (r *rig) shows(key string) *rig {
	r.t.Helper()
	r.key(key)
	r.settle()
	for n := 0; r.dirty; n++ {
		if r.tick(1); n > 500 {
			r.t.Fatalf("after the key %s, the view is still changing after 500 ticks, want it at rest", key)
		}
	}
	return r
}

// figure8Election shows the election of term 4 in Space-time.
func figure8Election(t *testing.T) *rig {
	r := openChart(t, wide, "figure8-futures", "1.755s", "#")
	r.Apply(charts.SetWindow{From: 1650e6, To: 1800e6})
	return r.shows("Escape")
}

func TestSpaceTimeExplainsTheEventUnderThePointer(t *testing.T) {
	r := figure8Election(t)
	at := r.find("space/event/", "from S1 to S4 (cut): vote for me in term 4").Rect.Center()
	if above, below := r.node("server/3").Rect.Center(), r.node("server/4").Rect.Center(); at.Y <= above.Y || at.Y >= below.Y {
		t.Errorf("the request is lost at y=%v, want it between S3's lane at y=%v and S4's at y=%v", at.Y, above.Y, below.Y)
	}
	r.move(at)
	cone := &r.charts.SpaceTime().Cone
	if cone.Of == 0 {
		t.Error("the event under the pointer has no causal cone, want its past and future marked")
	}
	expect.Equal(t, "the end of the event's past on S1", cone.Until[1], 16872e5)
	if cone.Since[4] >= 0 {
		t.Errorf("the event's future reaches S4 at %v, want never", cone.Since[4])
	}
	r.clickAt(at)
	r.settle()
	r.find("story/", "This event: lost on the way from S1 to S4")
	r.find("story/", "wins its pre-vote")
	stored := r.find("space/event/", "S3 gets from S1: AppendEntries with entry 4").Rect.Center()
	r.clickAt(draw.Point{X: stored.X + 10, Y: stored.Y})
	expect.Equal(t, "the explanation after a click on the stored entry", r.explanation.About(), (story.Subject{Index: 4, Term: 2}))
}

func TestViewsKeepWindowSelectionAndFilterAndHaveLinks(t *testing.T) {
	r := figure8Election(t)
	r.click("server/2")
	r.click("card/details")
	r.Apply(showDialog{onscreen.DialogFilter})
	r.pressNodes("filter/kind/elections", "dialog/ok")
	r.tick(1)
	at, before := r.node(charts.PlotID).Rect.Center(), *r.charts.Plot()
	r.do(Tick{Devices: ui.Devices{Mouse: at, MouseOver: true, Wheel: draw.Point{Y: -160}}})
	if got, want := r.charts.Plot().Length(), before.Length()/2; (got-want)/100 != 0 {
		t.Errorf("after zooming in, the chart spans %v, want %v, half of its previous span", got, want)
	}
	if got, want := r.charts.Plot().TimeAt(at.X), before.TimeAt(at.X); (got-want)/100 != 0 {
		t.Errorf("after zooming in, the time under the pointer is %v, want it to stay at %v", got, want)
	}
	text := r.Mirror(1)
	if strings.Contains(text, "S1 gets from C1") {
		t.Errorf("the screen with only elections: got %q, want no \"S1 gets from C1\" in it", text)
	}
	expect.Contains(t, "the screen with only elections", text, "vote for me")
	window, now := r.charts.Window(), r.travel.Now()
	r.charts.ShowKey("y")
	r.charts.CompareWith(r.travel.Futures()[2])
	for _, key := range []string{"$", "%", "#"} {
		r.shows(key)
		expect.Equal(t, "after the key "+key+": the window", r.charts.Window(), window)
		expect.Equal(t, "after the key "+key+": the playhead", r.travel.Now(), now)
		expect.Equal(t, "after the key "+key+": the selection", r.selected, server2())
		expect.Equal(t, "after the key "+key+": the filter", r.eventLog.Filter().String(), "Elections")
		r.key("=")
		other := open(t, wide)
		other.OpenAddress(r.host.copied[strings.Index(r.host.copied, "#"):], true)
		other.settle()
		expect.Equal(t, "after the key "+key+": the view that the link opens", other.viewLink(), r.viewLink())
		expect.Contains(t, "after the key "+key+": the view's link", r.viewLink(), ":")
	}
	for _, damaged := range []string{"futures:99", "space-time:2s:1s", "space-time:0s:1ns", "space-time:900h:999h", "histories:::none", "histories:-1s:x"} {
		t.Logf("opening the damaged view link %q", damaged)
		r.openView(damaged)
		r.dirty = true
		checkLayout(t, r.shows("Escape"))
	}
}

func TestLanesMoveOnlyWhenThePlayheadRests(t *testing.T) {
	text := "servers 9\nclients 9\nworkload none\nfor 2s\n"
	for i := range 10 {
		text += fmt.Sprintf("at %dms heal\nat %[1]dms isolate s%d\n", 1000+20*i, 2+i%7)
	}
	r := openChart(t, draw.Point{X: 360, Y: 740}, text, "1.01s", "#")
	r.Apply(charts.SetWindow{From: 9e8, To: 13e8})
	lowest := func() netsim.NodeID { return r.charts.SpaceTime().Rows.Nodes[17] }
	for at := netsim.Time(101e7); at <= 119e7; at += 4e6 {
		r.Apply(widget.Scrub(at))
		if r.tick(1); lowest() != 2 {
			t.Fatalf("S%d moves down at %v, want S2 to stay lowest while the playhead moves", lowest(), at)
		}
	}
	checkLayout(t, r.shows("Escape"))
	expect.Equal(t, "at rest: the server in the lowest lane", lowest(), 4)
	if r.node("server/4").Rect.Y < r.node("server/9").Rect.Y {
		t.Errorf("at rest: the isolated S4's lane is at y=%v, want it below S9's at y=%v", r.node("server/4").Rect.Y, r.node("server/9").Rect.Y)
	}
}

func TestAViolationOpensOnItsCauses(t *testing.T) {
	r := openChart(t, wide, "stale-read", "0s", "Escape")
	r.goTo(1e9)
	r.click("violation/histories")
	r.settle()
	r.find("history/finding", `Put of "new" returned before C1's Get began`)
	r.find("history/operation/", `get → "old"`)
	r.click("steps/space-time")
	r.settle()
	r.find("space/violation", "linearizability")
	r.find("space/violation", "would have had a different result")
	v := r.view.Verdict.Violations[0]
	if !r.charts.Window().Contains(v.At) {
		t.Errorf("the chart shows %+v, want it to include the violation at %v", r.charts.Window(), v.At)
	}
	if !r.charts.Window().Contains(v.Against.At) {
		t.Errorf("the chart shows %+v, want it to include the contradicted event at %v", r.charts.Window(), v.Against.At)
	}
	if r.click("space/all"); len(r.charts.SpaceTime().Chain) > 0 {
		t.Errorf("after a click on space/all, the chart still highlights only %v, want all events shown", r.charts.SpaceTime().Chain)
	}
}

func TestTheRowsOfTwoFuturesAlignIfOnlyOneHasAViolation(t *testing.T) {
	const scenario = `"needs raftarium format 2"
clients 1
workload none
future 1 "with the table"
at 1s lose reply
at 1s append c1 x a
at 1.5s append c1 x b
future 2 "without the table" from 1 at 1010ms
at 1010ms without session-table
`
	for _, size := range []draw.Point{wide, laptop, handset, phone, {X: 900, Y: 640}} {
		t.Run(fmt.Sprintf("%vx%v", size.X, size.Y), func(t *testing.T) {
			r := openChart(t, size, scenario, "2s", "%")
			left, right := r.node("pair/A/cell/5/3").Rect, r.node("pair/B/cell/5/3").Rect
			shift := r.node("pair/B").Rect.Y - r.node("pair/A").Rect.Y // a phone has B below A
			offset := int(right.Y - shift - left.Y)
			expect.Equal(t, "the whole points by which the last row is lower in future B than in A", offset, 0)
			expect.Equal(t, "the height of future B's last row, which must equal A's", right.H, left.H)
		})
	}
}

func TestTwoFuturesComparesTheEndingsOfFigure8(t *testing.T) {
	r := openChart(t, wide, "figure-8", "2s", "%")
	r.find("pair/A/first", "A doesn't have that event. Its next event is at 1.6")
	r.find("pair/B/first", "1.620")
	r.find("pair/A/fact/", "Entry 2 x=b, term 3, no commit yet")
	r.find("pair/B/fact/", `Value of x "a"`)
	if r.tree.Find("pair/A/cell/1/1") != nil {
		t.Error("entry 1 has a cell, want it folded away because both futures share it")
	}
	r.click("pair/B/cell/2/2")
	r.settle()
	r.find("pair/B/name", "(e)")
	if !slices.ContainsFunc(r.explanation.Job().Lines, func(l story.Line) bool { return l.Kind == story.Committed }) {
		t.Errorf("the explanation of entry 2 in (e) is %v, want a commit in it", r.explanation.Job().Lines)
	}
	r.shows("$").find("history/operation/", `no result, number 2 in the order, after which the value is "a"`)
}

// The views of a run that continues after a question equal those of a run that continues in another way.
func TestNoViewShowsEventsAfterAQuestion(t *testing.T) {
	slow.Test(t, "draws every view of two runs")
	const start = "workload none\nfor 3s\nat 990ms put c1 x a\nat 1s ask \"Done?\" right \"Yes\" \"Secret.\" | \"No\" \"Secret.\"\n"
	var rigs [2]*rig
	for i, rest := range []string{"at 1.2s get c2 x", "at 1001ms crash all\nat 1.5s clients 9\nat 2s put c9 y b"} {
		r := open(t, wide)
		r.Apply(Open{"test", start + rest})
		for n := 0; !r.player.AtQuestion() && n < 2000; n++ {
			r.player.Playing = true
			r.tick(1)
		}
		if rigs[i] = r; !r.player.AtQuestion() {
			t.Fatalf("with %q, the run is at %v with the dialog text %q, want it at the question", rest, r.view.Now, r.message.Text)
		}
	}
	for _, key := range []string{"#", "}", "0", "$", "%"} {
		a, b := rigs[0].shows(key), rigs[1].shows(key)
		expect.Equal(t, "after the key "+key+": both runs draw the same", sameDrawList(a.list, b.list), true)
		expect.Equal(t, "after the key "+key+": the screen's text, which must be the same in both runs", a.Mirror(1), b.Mirror(1))
		if strings.Contains(a.Mirror(1), "Secret") {
			t.Errorf("after the key %s: the screen reveals the question's reply \"Secret\":\n%s", key, a.Mirror(1))
		}
	}
}

func TestPresentedViewsHaveLargeText(t *testing.T) {
	for _, name := range []string{"figure-8", "servers 9\nclients 9\nworkload none\nat 1s fire 9"} {
		r := openChart(t, draw.Point{X: 1280, Y: 720}, name, "2.1s", "ArrowLeft")
		r.mustDo("restart all")
		r.key("F2")
		for _, key := range []string{"#", "$", "%"} {
			texts := 0
			for _, c := range r.shows(key).list.Cmds {
				if c.Op == draw.OpText && r.areas.Stage.Contains(c.Center) {
					if texts++; c.Size < 20 {
						t.Errorf("scenario %q: the view with the key %s: %q has the font size %v, want at least 20", name, key, c.Text, c.Size)
					}
				}
			}
			if texts < 10 {
				t.Errorf("scenario %q: the view with the key %s has only %d texts, want at least 10", name, key, texts)
			}
		}
	}
}

func TestEachViewIsSavedAsAPicture(t *testing.T) {
	r := openChart(t, phone, "figure-8", "1.9s", "Escape")
	for _, words := range []string{"S5", "x", "wins term 5", "is linearizable", "(e) entry 2"} {
		r.Apply(charts.SetWindow{From: 16e8, To: 2e9})
		r.key(";")
		r.clickAt(r.find("menu/", "as SVG").Rect.Center())
		expect.Equal(t, "the file's name", r.host.name, "raftarium-"+views[r.screen.Tab()].name+".svg")
		expect.Contains(t, r.host.name, r.host.saved, words)
		if slow.On() {
			r.Apply(saveView(".png"))
			r.tick(1)
			_, err := png.Decode(strings.NewReader(r.host.saved))
			if err != nil {
				t.Fatalf("decoding %s: %v", r.host.name, err)
			}
		}
		r.shows("V")
	}
}

func TestChartsOfALargeRunLimitTheirShapesAndShowDetailWhenZoomedIn(t *testing.T) {
	slow.Test(t, "computes over 20,000 operations on one key")
	r := openChart(t, wide, "servers 9\nclients 9\nkeys 1\nfor 80s", "40s", "Escape")
	for _, key := range []string{"#", "$"} {
		r.shows(key).shows("0")
		for range 12 {
			if n := len(r.shows(")").list.Cmds); n > 5000 {
				t.Errorf("%s has %d shapes, want at most 5000", r.viewLink(), n)
			}
		}
	}
	r.find("history/finding", "keeps only this key's first 200")
	r.find("history/operation/", "in the order")
	r.shows("#").find("space/event/", "AppendEntries with entr")
}

// A jump to a stop leaves checkpoints within a page of the chart.
func TestEveryViewComesToRestAtEveryStop(t *testing.T) {
	partition := libraryFile(t, "partition")
	all := append([]scenarios.Scenario{partition}, scenarios.Library()...)
	for _, sc := range all[:slow.Count(1, len(all))] {
		t.Run(sc.Name, func(t *testing.T) {
			for step, steps := 1, 1; step <= steps; step++ {
				r := open(t, wide)
				r.Apply(openFromLibrary{&sc, step})
				steps = len(r.guide.Stops())
				r.shows("#").shows("$").shows("%")
			}
		})
	}
}
