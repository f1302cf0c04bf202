package shell

import (
	"strings"
	"testing"

	"raftarium/internal/slow"
	"raftarium/viz/draw"
	"raftarium/viz/internal/frame/popup"
	"raftarium/viz/internal/widget"
)

// rest moves the pointer to a control and waits for its tooltip.
func (r *rig) rest(id string) {
	r.t.Helper()
	r.move(r.node(id).Rect.Center())
	for range popup.TooltipDelay + 1 {
		r.do(mouse(r.node(id).Rect.Center(), false, false, false))
	}
}

// Each control has a tooltip with its key, which covers neither another control nor Undo.
func TestTooltipsNameTheKeyAndCoverNothing(t *testing.T) {
	for _, size := range []draw.Point{{X: 960, Y: 640}, {X: 1024, Y: 768}, {X: 1280, Y: 800}, wide}[:slow.Count(1, 4)] {
		r := open(t, size).lead()
		r.pressNodes(closeOfferID) // the tooltips of the top bar have no other place
		r.tick(1)
		r.unfold()
		for id := range r.controls() {
			kind, name, _ := strings.Cut(id, "/")
			if kind != "button" && kind != "slider" && kind != "load" && kind != "tab" {
				continue
			}
			for _, line := range []string{"restart all", "crash s2"} { // their toasts have an Undo
				if err := r.Do(line); err != nil {
					t.Fatal(err)
				}
			}
			r.tick(1)
			if r.node("toast/undo"); r.tree.Find(id) == nil {
				continue // the toast has moved this tab into the menu
			}
			r.rest(id)
			if r.tip.Area.Empty() {
				t.Errorf("%v: %s has no tooltip", size, id)
				continue
			}
			if cmd := command(name); kind == "button" {
				if key := widget.KeyCap(cmd.Key); !r.drawnIn(r.tip.Area, key) || !r.drawnIn(r.tip.Area, cmd.Label) {
					t.Errorf("%v: the tooltip of %s names neither %q nor its key %s", size, id, cmd.Label, key)
				}
			}
			others := r.controls()
			for other, rect := range others {
				if over := r.tip.Area.Intersect(rect); over.W > 0 && over.H > 0 && !r.areas.Stage.Contains(rect.Center()) {
					t.Errorf("%v: the tooltip of %s covers %s", size, id, other)
				}
			}
		}
	}
}

// drawnIn reports whether a text is drawn in a rectangle.
func (r *rig) drawnIn(area draw.Rect, text string) bool {
	for i := range r.list.Cmds {
		if c := &r.list.Cmds[i]; c.Op == draw.OpText && c.Text == text && area.Contains(c.Center) {
			return true
		}
	}
	return false
}

// A moving pointer opens no tooltip. Once one is open, the tooltip of the next control opens at
// once.
func TestATooltipWaitsForThePointerToRest(t *testing.T) {
	r := open(t, wide).lead()
	r.move(r.node("button/crash").Rect.Center())
	r.tick(1)
	if !r.tip.Area.Empty() {
		t.Error("the tooltip does not wait")
	}
	r.rest("button/crash")
	first := r.tip.Area
	r.move(r.node("button/lose").Rect.Center())
	r.do(mouse(r.node("button/lose").Rect.Center(), false, false, false))
	if first.Empty() || r.tip.Area.Empty() {
		t.Errorf("the tooltips are %v and %v", first, r.tip.Area)
	}
}

func TestAClickedButtonHasNoTooltipUntilThePointerReturns(t *testing.T) {
	r := open(t, laptop).lead()
	r.click("button/fire")
	if r.rest("button/fire"); !r.tip.Area.Empty() {
		t.Error("the tooltip covers the effect of the click")
	}
	r.rest("button/lose")
	if r.rest("button/fire"); r.tip.Area.Empty() {
		t.Error("the tooltip does not return")
	}
}
