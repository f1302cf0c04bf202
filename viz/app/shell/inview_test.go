package shell

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"raftarium/internal/teach/scenarios"
	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/internal/words"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/internal/frame/navigation"
	"raftarium/viz/internal/frame/onscreen"
	"raftarium/viz/internal/frame/popup"
	"raftarium/viz/internal/panel/cards"
	"raftarium/viz/scene"
	"raftarium/viz/ui"
)

// These tests check one rule each: nothing covers or moves the things that the user watches.

// firstVisitButtons has the start of the ID of each button of the first visit.
var firstVisitButtons = []string{"button/fire", "button/partition", "button/fire", "button/heal", "button/crash", "restart/"}

// eachLesson calls a test for each lesson at its first stop. By default, it takes only a sample.
func eachLesson(t *testing.T, size draw.Point, test func(r *rig)) {
	for _, lesson := range slow.OneIn(7, open(t, size).library.Lessons) {
		t.Run(fmt.Sprint("width ", size.X, " ", lesson.Name), func(t *testing.T) { test(openLesson(t, size, &lesson)) })
	}
}

func openLesson(t *testing.T, size draw.Point, lesson *scenarios.Scenario) *rig {
	r := open(t, size)
	r.Apply(openFromLibrary{lesson, 1})
	r.restsAt(0)
	return r
}

// eachScene calls look during and after each step of the first visit, and at each stop of the lessons.
func eachScene(t *testing.T, size draw.Point, look func(r *rig)) {
	t.Run(fmt.Sprint("width ", size.X, " first visit"), func(t *testing.T) {
		r := open(t, size).lead()
		for _, id := range firstVisitButtons {
			r.pressNodes(r.find(id, "").ID)
			for _, d := range []string{"30ms", "1500ms"} {
				r.perform(d)
				r.endGlide()
				look(r)
			}
		}
	})
	eachLesson(t, size, func(r *rig) {
		for i := range r.guide.Stops() {
			r.Apply(navigation.GoToStop(i))
			r.playOn()
			r.endGlide()
			if !r.inTurnBasedTask() {
				look(r)
			}
		}
	})
}

// cells returns the visible cells of the logs.
func (r *rig) cells() (cells []ui.Node) {
	for _, n := range r.tree.Nodes {
		if strings.HasPrefix(n.ID, "cell/") {
			cells = append(cells, n)
		}
	}
	return cells
}

// clickAndRest clicks, and leaves the mouse there while time passes. The hand shifts it a little.
func (r *rig) clickAndRest(id string, ticks int) {
	r.t.Helper()
	at := r.node(id).Rect.Center()
	r.clickAt(at)
	at.X += 2
	for range ticks {
		r.move(at)
		if text := r.tipText(); text != "" {
			r.t.Fatalf("%s: after a click on %s, the resting mouse gets the tooltip %q, want none", r.where(), id, text)
		}
	}
}

func TestNoTooltipOpensAfterAClick(t *testing.T) {
	for _, size := range []draw.Point{laptop, handset} {
		r := open(t, size).lead()
		for _, id := range firstVisitButtons {
			r.clickAndRest(r.find(id, "").ID, 2*popup.TooltipDelay)
			r.perform("1500ms")
			r.endGlide()
		}
		r.clickAndRest(r.cells()[0].ID, 2*popup.TooltipDelay)

		eachLesson(t, size, func(r *rig) {
			for r.tree.Find("stops/next") != nil && !r.guide.TaskOpen() && !r.player.AtQuestion() {
				r.clickAndRest("stops/next", 2*popup.TooltipDelay)
				r.playOn()
			}
		})
	}
}

func TestNoTooltipAppearsBelowARestingMouse(t *testing.T) {
	r := open(t, laptop).lead().withoutOffer()
	emptySlot := r.node("index/3").Rect.Center()
	emptySlot.Y = r.node("cell/1/1").Rect.Center().Y
	r.restAt(emptySlot)
	r.perform("fire 5 x", "500ms")
	if r.restAt(emptySlot); r.tipText() != "" {
		t.Errorf("a new entry brings the tooltip %q under a resting mouse, want none", r.tipText())
	}
	emptySlot.X++
	if r.restAt(emptySlot); !strings.HasPrefix(r.tipText(), "Entry 3") {
		t.Errorf("after a movement, got the tooltip %q, want one that starts with \"Entry 3\"", r.tipText())
	}
}

// barButtons returns the label, the state and the place of each button in the bar.
func (r *rig) barButtons() map[string]string {
	buttons := map[string]string{}
	for _, n := range r.tree.Nodes {
		if n.Role == ui.RoleButton && r.areas.Bar.Contains(n.Rect.Center()) {
			buttons[n.ID] = fmt.Sprintf("%q %q (disabled: %v) at %+v", n.Label, n.Value, n.Disabled, n.Rect)
		}
	}
	return buttons
}

// checkClickOnCell opens the card of a cell and then its explanation, checks both, and closes them with one click.
func (r *rig) checkClickOnCell(id string) {
	r.t.Helper()
	before, places, detailsOpen := r.barButtons(), r.places(), r.shownDrawer() == onscreen.DrawerDetails
	r.click(id)
	r.settle()
	if !detailsOpen {
		r.checkEntryCard(id, places)
		r.click(cards.ExplanationID)
		r.settle()
	}

	cell := r.node(id).Rect
	n := r.tree.At(cell.Center())
	if n == nil || n.ID != id {
		r.t.Errorf("%s: with the explanation open, a click on %s reaches %+v, want the cell uncovered", r.where(), id, n)
	}
	expect.Equal(r.t, fmt.Sprintf("%s: %s is outside the logs", r.where(), id), cell.Intersect(r.areas.Logs).Empty(), false)
	if after := r.barButtons(); !maps.Equal(after, before) {
		r.t.Errorf("%s: a click on %s changes the buttons:\n got %v\nwant %v", r.where(), id, after, before)
	}
	if first, top := r.node("story/0").Rect.Y, r.node("steps").Rect.Y; first < top {
		r.t.Errorf("%s: the explanation of %s starts at y=%v, above its panel at y=%v; want its first line in view", r.where(), id, first, top)
	}
	if r.tree.Find("steps/up") != nil {
		r.t.Errorf("%s: the explanation of %s offers to scroll up, want it to open at its top", r.where(), id)
	}
	checkLayout(r.t.(*testing.T), r)

	r.click("story/close")
	r.tick(1)
	if !detailsOpen {
		when := r.where() + ", after closing the explanation of " + id
		expect.Equal(r.t, when+": the open drawer", nameOf(r.shownDrawer()), nameOf(onscreen.NoDrawer))
		expect.Equal(r.t, when+": a card is open", r.card != nil, false)
		expect.Equal(r.t, when+": the selection", nameOf(r.selected.Kind), nameOf(scene.Nothing))
	}
}

func TestAClickedEntryStaysInViewAndChangesNoButton(t *testing.T) {
	for _, size := range []draw.Point{laptop, handset} {
		eachScene(t, size, func(r *rig) {
			cells := r.cells()
			if len(cells) == 0 || r.hidesTools() || r.actionsLocked() {
				return
			}
			r.checkClickOnCell(cells[0].ID)
			r.checkClickOnCell(cells[len(cells)-1].ID)
		})
	}
}

func TestAClickedEntryStaysInViewInLongAndManyLogs(t *testing.T) {
	for _, size := range []draw.Point{laptop, handset} {
		r := open(t, size)
		r.Apply(SetServers{25})
		r.lead().withoutOffer().perform("fire 5 x", "1s", "fire 5 x", "1s", "fire 5 x", "1s", "fire 5 x", "1s")
		r.applyUnlessNil(scrollLogs{-3})
		r.tick(1)
		cells := r.cells()
		r.checkClickOnCell(cells[len(cells)-1].ID)
	}
}

func TestAClickOnAnEntryKeepsTheServerOfTheCrashButton(t *testing.T) {
	r := open(t, laptop).lead()
	r.key("2")
	r.key("C")
	r.find("button/crash", "Restart S2")
	r.checkClickOnCell("cell/1/1")
}

func TestOnAPhoneTheExplanationOfAnEntryLeavesTheLogsInPlace(t *testing.T) {
	r := open(t, handset).lead()
	r.pressNodes("button/fire")
	r.perform("1s")
	before := r.node("cell/2/3").Rect
	r.tapOn("cell/2/3")
	r.tapOn(cards.ExplanationID)
	r.settle()
	if after := r.node("cell/2/3").Rect; after != before {
		t.Errorf("opening its explanation moves S2's entry 3 from %+v to %+v, want it to stay in place", before, after)
	}

	r.tapOn("story/close")
	for _, id := range []string{"story/close", "button/partition"} {
		r.tapOn("cell/2/3")
		r.tapOn(cards.ExplanationID)
		r.tapOn(id)
		if r.areas.Stage.Empty() {
			t.Errorf("after %s, the cluster stays hidden, want it shown again", id)
		}
	}
}

func TestOnlyAnActionThatAddsEntriesScrollsToThem(t *testing.T) {
	leaveTheEnd := map[string]func(*rig){
		"scrolling": func(r *rig) { r.applyUnlessNil(scrollLogs{-100}) },
		"a click":   func(r *rig) { r.click(r.cells()[0].ID) },
	}
	for _, size := range []draw.Point{laptop, handset} {
		for way, leave := range leaveTheEnd {
			for line, adds := range map[string]bool{"fire 5 x": true, "append c1 color red": true, "get c2 x": true, "crash leader": true, "crash s2": false} {
				r := open(t, size).lead()
				for range 4 {
					r.perform("fire 5 x", "500ms")
				}
				leave(r)
				r.settle()
				before := r.logs.Grid().First

				r.perform(line, "1s")
				last := fmt.Sprintf("cell/%d/%d", r.leader(), r.view.Leader().Raft.Last())
				if adds && r.tree.Find(last) == nil {
					t.Errorf("size %v, after %s: %q leaves the leader's last entry, %s, out of view, want the logs to scroll to it", size, way, line, last)
				}
				if after := r.logs.Grid().First; !adds && after != before {
					t.Errorf("size %v, after %s: %q scrolls the logs from %v to %v, want no scrolling, as it adds no entry", size, way, line, before, after)
				}
			}
		}
	}
}

// checkHiddenEntries checks that each row has an arrow on exactly the sides on which it has hidden entries.
func (r *rig) checkHiddenEntries() {
	r.t.Helper()
	grid := r.logs.Grid()
	from := raft.Index(grid.First) + 1
	to := raft.Index(grid.First + grid.Columns)
	for i := range r.view.Servers {
		s := &r.view.Servers[i]
		row := r.tree.Find(fmt.Sprint("logs/", int(s.ID)))
		if row == nil {
			continue
		}
		var left, right bool
		for x := row.Rect.X; x < r.areas.Logs.X+r.areas.Logs.W; x += 4 {
			if r.scratch.SymbolAt(draw.Point{X: x, Y: row.Rect.Y + 5}, 0).Kind == scene.HiddenEntries {
				left = left || x < grid.Cells.X
				right = right || x > grid.Cells.X
			}
		}
		wantLeft := len(s.Raft.Log) > 0 && s.Raft.FirstIndex() < from
		if left != wantLeft {
			r.t.Errorf("%s: S%d's log starts at index %d and the view at %d; it has a left arrow: got %v, want %v", r.where(), s.ID, s.Raft.FirstIndex(), from, left, wantLeft)
		}
		if wantRight := s.Raft.Last() > to; right != wantRight {
			r.t.Errorf("%s: S%d's log ends at index %d and the view at %d; it has a right arrow: got %v, want %v", r.where(), s.ID, s.Raft.Last(), to, right, wantRight)
		}
	}
}

func TestArrowsMarkHiddenEntriesOnBothSides(t *testing.T) {
	for _, size := range []draw.Point{laptop, handset} {
		eachScene(t, size, func(r *rig) {
			for _, by := range []int{-2, -100, 100} {
				r.checkHiddenEntries()
				r.applyUnlessNil(scrollLogs{by})
				r.tick(1)
			}
		})
	}
}

// checkIslandHeadings checks that a heading stands only above the servers that it counts. It returns the
// number of headings.
func (r *rig) checkIslandHeadings() (headings int) {
	r.t.Helper()
	for _, side := range r.tree.Nodes {
		isHeading := func(text string) bool { return strings.Contains(text, " of ") && strings.HasSuffix(side.Value, text) }
		isIsland := strings.HasPrefix(side.ID, "stage/side/") && r.stage.Geometry().Sides() != nil
		if !isIsland || !slices.ContainsFunc(r.textsIn(side.Rect), isHeading) {
			continue
		}
		headings++
		for i := range r.view.Servers {
			id := r.view.Servers[i].ID
			at, _ := r.stage.Geometry().ServerPos(id)
			if belongs := slices.Contains(strings.Fields(side.Label), words.Name(id)); side.Rect.Contains(at) != belongs {
				r.t.Fatalf("%s: the heading %q is shown on the %s at %+v while S%d is at %+v; want it only once the island holds exactly its own servers", r.where(), side.Value, side.Label, side.Rect, id, at)
			}
		}
	}
	return headings
}

func TestTheHeadingOfAnIslandWaitsForItsServers(t *testing.T) {
	for _, size := range []draw.Point{laptop, handset} {
		for _, line := range []string{"isolate s1", "isolate s2", "isolate s5", "partition s4 s5 c1"} {
			t.Run(fmt.Sprint("width ", size.X, " ", line), func(t *testing.T) {
				r := open(t, size).lead()
				r.perform(line)
				for range TicksPerSecond / 2 {
					r.checkIslandHeadings()
					r.tick(1)
				}
				if n := r.checkIslandHeadings(); n != 2 {
					t.Errorf("after half a second, %d islands have a heading, want 2", n)
				}
			})
		}

		eachLesson(t, size, func(r *rig) {
			for i := range r.guide.Stops() {
				r.Apply(navigation.GoToStop(i))
				r.playOn()
				for moves := true; moves && !r.inTurnBasedTask(); moves = r.stage.Tick() {
					r.Layout()
					r.checkIslandHeadings()
				}
			}
		})
	}
}

func TestAnEntryOfThePuzzleTableHasTheSameColumnInEachRow(t *testing.T) {
	for _, size := range []draw.Point{laptop, handset} {
		r := openTurns(t, size, "puzzle-7")
		r.solveInTurns()
		var places []float32
		for _, c := range r.list.Cmds {
			if c.Text == "read" && r.node("state").Rect.Contains(c.Center) {
				places = append(places, c.Center.X)
			}
		}
		if len(places) != 3 {
			t.Errorf("size %v: the entry \"read\" is drawn %d times, want once in each of 3 rows", size, len(places))
		} else if slices.Min(places) != slices.Max(places) {
			t.Errorf("size %v: the entry \"read\" is drawn at x = %v, want the same x in each row", size, places)
		}
	}
}
