package shell

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/viz/draw"
	"raftarium/viz/scene"
)

// dropAt drags a server to a point, and waits until it rests.
func (r *rig) dropAt(id int, at draw.Point) {
	h := r.grip(r.position(id), false)
	h.moveTo(between(h.at, at, 0.5))
	h.moveTo(at)
	h.release()
}

// island returns the bounds of the island that holds a server.
func (r *rig) island(id int) draw.Rect {
	r.t.Helper()
	for first := range r.view.Servers {
		if n := r.tree.Find(fmt.Sprint("stage/side/", first+1)); n != nil && n.Rect.Contains(r.position(id)) {
			return n.Rect
		}
	}
	r.t.Fatalf("%s: S%d is on no island, want it on one", r.where(), id)
	return draw.Rect{}
}

// lastTexts returns the n texts that are drawn last, and so cover everything else.
func (r *rig) lastTexts(n int) (texts []string) {
	for _, c := range slices.Backward(r.list.Cmds) {
		if c.Op == draw.OpText && c.Text != "" && len(texts) < n {
			texts = append(texts, c.Text)
		}
	}
	return texts
}

func TestAnIslandFormsWhereItsServerIsDropped(t *testing.T) {
	for seed := range uint64(slow.Count(12, 60)) {
		rng := rand.New(rand.NewPCG(seed, 5))
		size := []draw.Point{laptop, handset, {X: 844, Y: 390}}[seed%3]
		r := open(t, size).lead().withoutOffer()
		area := r.areas.Stage
		id := 1 + rng.IntN(5)
		var at draw.Point
		for ok := false; !ok; ok = r.stage.Geometry().OutsideRing(at) && draw.Distance(at, r.position(id)) > 100 {
			at = draw.Point{X: area.X + rng.Float32()*area.W, Y: area.Y + rng.Float32()*area.H}
		}
		name := fmt.Sprintf("seed %d, width %v, S%d dropped at %v", seed, size.X, id, at)

		r.dropAt(id, at)

		own, other := r.island(id), r.island(id%5+1)
		if sideBySide := own.X != other.X; sideBySide {
			expect.Equal(t, name+": its island is on the left", own.X < other.X, at.X < area.Center().X)
		} else {
			expect.Equal(t, name+": its island is on top", own.Y < other.Y, at.Y < area.Center().Y)
		}
		margin := r.stage.Geometry().Radius + 15 // the disc and the island's padding
		want := draw.Clamp(at.X, own.X+margin, own.X+own.W-margin)
		if got := r.position(id).X; max(got-want, want-got) > 15 {
			t.Errorf("%s: it rests at x = %v, want about %v", name, got, want)
		}
	}
}

func TestADroppedServerKeepsItsPlaceWhileItIsAlone(t *testing.T) {
	r := open(t, laptop).lead().withoutOffer()
	area := r.areas.Stage
	r.dropAt(2, draw.Point{X: area.X + area.W - 90, Y: area.Y + 10})
	x := r.position(2).X
	expect.Equal(t, "S2 rests to the right of its island's middle", x > r.island(2).Center().X, true)

	r.dropAt(5, draw.Point{X: r.areas.Logs.Center().X, Y: area.Y + area.H - 10})
	expect.Equal(t, "S2's x after a third side has formed", r.position(2).X, x)

	r.mustDo("heal")
	r.endGlide()
	r.mustDo("isolate s2")
	r.endGlide()
	expect.Equal(t, "S2's x when it's isolated without a drag", r.position(2).X, r.island(2).Center().X)
	expect.Equal(t, "that island is below the other", r.island(2).Y > r.island(1).Y, true)
}

func TestADropOffTheIslandsMakesAnotherSide(t *testing.T) {
	const first = "partition s4 s5 c1 | s1 s2 s3 c2"
	for _, c := range []struct {
		name   string
		height float32 // as a share of the stage's
		onTop  bool
	}{{"upper half", 0.2, true}, {"lower half", 0.8, false}} {
		t.Run(c.name, func(t *testing.T) {
			r := openWith(t, laptop, Options{}).lead().withoutOffer()
			r.mustDo(first)
			r.endGlide()
			area := r.areas.Stage
			h := r.grip(r.position(1), false)

			h.moveTo(draw.Point{X: r.areas.Logs.Center().X, Y: area.Y + c.height*area.H})
			want := []string{"Minority: 1 of 5", "Minority: 2 of 5", "Minority: 2 of 5"}
			expect.DeepEqual(t, "the sides in the preview", r.islandHeadings(), want)
			h.release()

			r.wantActions(first, "partition s2 s3 c2 | s4 s5 c1 | s1")
			top := min(r.island(2).Y, r.island(4).Y)
			expect.Equal(t, "S1's island is on top", r.island(1).Y < top, c.onTop)
		})
	}
}

// A phone puts the first two islands side by side, and the third shares the right-hand part.
func TestAThirdIslandOnAPhoneFormsWhereItsServerIsDropped(t *testing.T) {
	r := open(t, handset).lead().withoutOffer()
	area := r.areas.Stage
	r.dropAt(4, draw.Point{X: area.X + 20, Y: area.Y + area.H - 20})

	r.dropAt(1, draw.Point{X: area.Center().X, Y: area.Y - 10})

	own := r.island(1)
	for _, id := range []int{2, 4} {
		if other := r.island(id); other.Y < own.Y {
			t.Errorf("S%d's island %+v is above S1's %+v, want S1's on top", id, other, own)
		}
	}
}

func TestADropThatChangesNoSideHasNoEffect(t *testing.T) {
	const first = "partition s5 | s1 s2 s3 s4"
	r := openWith(t, laptop, Options{}).lead().withoutOffer()
	r.mustDo(first)
	r.endGlide()
	upper, lower := r.island(1), r.island(5)
	before := r.thingPlaces()

	r.dropAt(1, draw.Point{X: upper.Center().X, Y: (upper.Y + upper.H + lower.Y) / 2}) // in the gap
	r.dropAt(5, r.areas.Logs.Center())                                                 // it's already alone

	r.wantActions(first)
	expect.DeepEqual(t, "the places after both drops", r.thingPlaces(), before)
}

func TestADraggedServerFollowsThePointerAboveEverything(t *testing.T) {
	for _, size := range []draw.Point{laptop, handset} {
		r := open(t, size).lead().withoutOffer()
		h := r.grip(r.position(2), false)
		for _, id := range []string{"cell/3/1", "button/fire", "menu/program"} {
			name := fmt.Sprintf("width %v, over %s", size.X, id)

			h.moveTo(r.node(id).Rect.Center())

			expect.Equal(t, name+": S2's position", r.position(2), h.at)
			expect.Equal(t, name+": the highlighted thing", r.hover, scene.Thing{})
			expect.Equal(t, name+": the highlighted control", r.hoveredNode, "")
			if texts := r.lastTexts(3); !slices.Contains(texts, "S2") {
				t.Errorf("%s: the texts drawn last are %q, want S2's", name, texts)
			}
		}
	}
}

func TestADroppedServerGlidesBackFromThePointer(t *testing.T) {
	r := open(t, laptop).lead().withoutOffer()
	h := r.grip(r.position(2), false)
	h.moveTo(r.areas.Logs.Center())

	r.do(mouse(h.at, false, false, true))

	if d := draw.Distance(r.position(2), h.at); d > 20 {
		t.Errorf("in the frame after the drop, S2 is %v points from the pointer, want at most 20", d)
	}
}

func TestADraggedClientPassesOverTheOtherCards(t *testing.T) {
	r := openAfterAction(t, "partition s4 s5 c4 c5 | s1 s2 s3 c1")
	h := r.grip(r.node("client/1").Rect.Center(), false)

	h.moveTo(r.node("client/5").Rect.Center())

	if texts := r.lastTexts(3); !slices.Contains(texts, "C1") {
		t.Errorf("the texts drawn last are %q, want C1's", texts)
	}
}
