package ui

import (
	"slices"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/viz/draw"
)

// window returns a small window in drawing order: the stage is first, and the bar is last.
func window() *Tree {
	c, _, tree := newContext()
	tree.Add(Node{ID: "stage", Role: RoleGroup, Label: "Cluster", Rect: draw.Rect{X: 200, Y: 80, W: 400, H: 300}})
	tree.Add(Node{ID: "link/s1/s2", Role: RoleImage, Label: "Link", Rect: draw.Rect{X: 300, Y: 100, W: 24, H: 24}})
	tree.Add(Node{ID: "server/1", Role: RoleImage, Label: "Server S1", Focusable: true, Rect: draw.Rect{X: 250, Y: 100, W: 24, H: 24}})
	tree.Add(Node{ID: "views", Role: RoleGroup, Label: "Views", Rect: draw.Rect{X: 200, Y: 40, W: 400, H: 40}})
	c.Tabs(draw.Rect{X: 210, Y: 45, W: 300, H: 30}, "tab/a", Tab{ID: "tab/a", Label: "A"}, Tab{ID: "tab/b", Label: "B"})
	tree.Add(Node{ID: "logs", Role: RoleGroup, Label: "Logs", Rect: draw.Rect{X: 200, Y: 380, W: 400, H: 100}})
	tree.Add(Node{ID: "row", Role: RoleRow, Label: "S1", Rect: draw.Rect{X: 200, Y: 400, W: 400, H: 30}})
	tree.Add(Node{ID: "cell/1/1", Role: RoleImage, Label: "Entry 1", Focusable: true, Rect: draw.Rect{X: 250, Y: 400, W: 60, H: 30}})
	c.Panel(draw.Rect{Y: 40, W: 200, H: 440}, "bar", "Controls")
	c.FoldHeading(draw.Rect{X: 10, Y: 50, W: 180, H: 20}, pt(10, 60), Button{ID: "fold/faults", Label: "Faults"})
	c.Button(draw.Rect{X: 10, Y: 80, W: 80, H: 30}, Button{ID: "button/crash", Label: "Crash"})
	c.Button(draw.Rect{X: 10, Y: 120, W: 80, H: 30}, Button{ID: "button/heal", Label: "Heal"})
	c.Panel(draw.Rect{W: 600, H: 40}, "transport", "Time")
	c.Button(draw.Rect{X: 500, W: 80, H: 30}, Button{ID: "button/help", Label: "Help"})
	c.Button(draw.Rect{X: 200, W: 80, H: 30}, Button{ID: "button/rewind", Label: "Rewind"})
	c.Button(draw.Rect{X: 300, W: 80, H: 30}, Button{ID: "button/play", Label: "Play"})
	return tree
}

func TestNodesForScreenReadersAreNestedAndInReadingOrder(t *testing.T) {
	var order []string
	nodes := map[string]MirrorNode{}
	for _, n := range window().Mirror(2, func(n *Node) string { return n.Key }) {
		if n.In != "" && nodes[n.In].ID == "" {
			t.Errorf("%s comes before %s, which contains it, want the container first", n.ID, n.In)
		}
		order = append(order, n.ID)
		nodes[n.ID] = n
	}
	if want := []string{
		"views", "views/heading", "tabs", "tab/a", "tab/b",
		"stage", "stage/heading", "server/1", "link/s1/s2",
		"logs", "logs/heading", "row", "cell/1/1",
		"bar", "bar/heading", "heading/Faults", "fold/faults", "button/crash", "button/heal",
		"transport", "transport/heading", "button/rewind", "button/play", "button/help",
	}; !slices.Equal(order, want) {
		t.Errorf("the reading order is\n%q\nwant\n%q", order, want)
	}
	for id, in := range map[string]string{
		"button/play": "transport", "button/crash": "bar", "fold/faults": "heading/Faults", "tab/b": "tabs", "tabs": "views",
		"server/1": "stage", "cell/1/1": "row", "row": "logs", "logs": "",
	} {
		if nodes[id].In != in {
			t.Errorf("the parent of %s is %q, want %q", id, nodes[id].In, in)
		}
	}
	expect.Equal(t, "a folded section's Expanded", nodes["fold/faults"].Expanded, "false")
	expect.Equal(t, "a folded section's Selected", nodes["fold/faults"].Selected, false)
	expect.Equal(t, "a log entry's role", nodes["cell/1/1"].Role, "cell")
	expect.Equal(t, "a log entry's x, y, width and height at scale 2", nodes["cell/1/1"].Rect, [4]float32{500, 800, 120, 60})
	expect.Equal(t, "the level of a panel's heading", nodes["transport/heading"].Level, 2)
	expect.Equal(t, "the label of a panel's heading", nodes["transport/heading"].Label, "Time")
	expect.Equal(t, "the level of a section's heading", nodes["heading/Faults"].Level, 3)
	expect.Equal(t, "the label of a section's heading", nodes["heading/Faults"].Label, "")
}

func TestTabReturnsToTheControlThatItLeft(t *testing.T) {
	tree := window()
	at := ""
	step := func(back bool, want string) {
		t.Helper()
		from := at
		at = NextStop(tree, at, back)
		tree.rememberFocus(at)
		if at != want {
			t.Fatalf("Tab (with Shift: %v) moves the focus from %q to %q, want %q", back, from, at, want)
		}
	}
	for _, want := range []string{"tab/a", "server/1", "cell/1/1", "fold/faults"} {
		step(false, want)
	}
	at = NextFocus(tree, at, FocusDown)
	at = NextFocus(tree, at, FocusDown)
	tree.rememberFocus(at)
	step(false, "button/rewind")
	step(true, "button/heal")
	step(false, "button/rewind")
	step(false, "") // the stage itself; the next Tab leaves the window
	// From there, Shift+Tab leads to the last control, whichever had the focus before.
	for _, want := range []string{"button/help", "button/heal", "cell/1/1", "server/1", "tab/a", ""} {
		step(true, want)
	}
	tree.rememberFocus("tab/b")
	step(false, "tab/a")
}

func TestFocusIsVisibleOutsideWidgets(t *testing.T) {
	c, l, tree := newContext()
	tree.Add(Node{ID: "server/1", Role: RoleImage, Label: "S1", Focusable: true, Rect: draw.Rect{X: 50, Y: 50, W: 40, H: 40}})
	c.Focus = "server/1"
	c.Ring()
	expect.Equal(t, "rings for a focus from a click", len(l.Cmds), 0)
	c.FocusVisible = true
	c.Ring()
	expect.Equal(t, "rings for a focus from the keyboard", len(l.Cmds), 1)
}

func TestACanceledGestureDoesNotClick(t *testing.T) {
	var tr Tracker
	tr.Step(Devices{Mouse: pt(5, 5), Left: true, LeftPressed: true})
	in := tr.Step(Devices{Mouse: pt(5, 5), LeftRelease: true, Interrupted: true})
	expectFlags(t, "an interrupted mouse", in, flags{"Click": false, "Cancelled": true, "Released": true, "Down": false})
	expectFlags(t, "the tick after the interruption", tr.Step(Devices{Mouse: pt(5, 5)}), flags{"Released": false, "Cancelled": false})
	finger := []Finger{{ID: 1, At: pt(9, 9)}}
	tr.Step(Devices{Fingers: finger})
	in = tr.Step(Devices{Fingers: finger, Interrupted: true})
	expectFlags(t, "an interrupted finger", in, flags{"Click": false, "Cancelled": true})
	for range 2 * longPressTicks {
		if in := tr.Step(Devices{Fingers: finger}); in.Menu {
			t.Fatal("a finger that stays down after an interruption opens the menu, want it ignored")
		} else if in.Pressed {
			t.Fatal("a finger that stays down after an interruption presses again, want it ignored")
		}
	}
	tr.Step(Devices{})
	expect.Equal(t, "a new finger: Pressed", tr.Step(Devices{Fingers: finger}).Pressed, true)
}

func TestTheWheelScrollsOnlyAlongItsMainAxis(t *testing.T) {
	var tr Tracker
	for wheel, want := range map[draw.Point]draw.Point{pt(2, -9): pt(0, -9), pt(-9, 2): pt(-9, 0), {}: {}} {
		if got := tr.Step(Devices{Wheel: wheel}).Wheel; got != want {
			t.Errorf("a wheel movement of %+v scrolls by %+v, want %+v", wheel, got, want)
		}
	}
}
