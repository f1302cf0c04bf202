package shell

import (
	"strings"
	"testing"
	"time"

	"raftarium/viz/draw"
	"raftarium/viz/scene"
)

// shapeIn returns the middle of the first shape in a node that meets a condition.
func (r *rig) shapeIn(node string, is func(*draw.Cmd) bool) draw.Point {
	r.t.Helper()
	for i := range r.list.Cmds {
		c := &r.list.Cmds[i]
		at := c.Center
		switch c.Op {
		case draw.OpRect:
			at = c.Rect.Center()
		case draw.OpPolygon:
			points := r.list.Points(c)
			at = between(points[0], points[len(points)/2], 0.5)
		}
		if is(c) && r.node(node).Rect.Contains(at) {
			return at
		}
	}
	r.t.Fatalf("%s doesn't draw the symbol that this case points at, want it drawn", node)
	return draw.Point{}
}

func TestPointingAtASymbolExplainsIt(t *testing.T) {
	r := open(t, laptop).lead().withoutOffer()
	if r.leader() != 4 {
		t.Fatalf("S%d leads, want S4, where the cases look for the leader's star", r.leader())
	}
	r.mustDo("crash s3")
	r.mustDo("timeout s2")
	r.must(r.Pass(time.Millisecond))
	r.settle()

	isText := func(text string) func(*draw.Cmd) bool {
		return func(c *draw.Cmd) bool { return c.Text == text && c.Size > 14 }
	}
	isStar := func(c *draw.Cmd) bool { return c.Op == draw.OpPolygon && len(r.list.Points(c)) == 10 }
	isDot := func(c *draw.Cmd) bool { return c.Op == draw.OpCircle && c.Radius < 6 }
	isBar := func(c *draw.Cmd) bool { return c.Op == draw.OpRect && c.Rect.W <= 4 && c.Rect.H > 20 }
	rim := r.position(1)
	rim.X += r.stage.Geometry().Radius - 2
	card := r.node("client/2").Rect

	for _, c := range []struct {
		name string
		at   draw.Point
		want string
	}{
		{"S1's timer arc", rim, "The arc"},
		{"the star on S4", r.shapeIn("server/4", isStar), "A star"},
		{"the star at S4's log", r.shapeIn("logs/4", isStar), "A star"},
		{"a vote dot on S2", r.shapeIn("server/2", isDot), "Each dot"},
		{"the bar in S1's log", r.shapeIn("logs/1", isBar), "The bar"},
		{"S1's commit index", r.shapeIn("logs/1", isText("1")), "This is the server's commit index"},
		{"S1's empty value", r.shapeIn("logs/1", isText(`""`)), `"" is an empty value`},
		{"the crashed S3's dash", r.shapeIn("logs/3", isText("–")), "This server is down"},
		{"C2's box", draw.Point{X: card.X + card.W - 8, Y: card.Center().Y}, "A client"},
	} {
		r.restAt(c.at)
		if got := r.tipText(); !strings.HasPrefix(got, c.want) {
			t.Errorf("%s: got the tooltip %q, want it to start with %q", c.name, got, c.want)
		}
		subject := r.tooltip.Subject.Symbol
		if !touches(r.tooltip.Area, subject) {
			t.Errorf("%s: the tooltip is at %+v, want it next to its symbol at %+v", c.name, r.tooltip.Area, subject)
		}
		if !subject.Inset(-mouseTolerance).Contains(c.at) {
			t.Errorf("%s: the tooltip's symbol is at %+v, want it under the pointer at %+v", c.name, subject, c.at)
		}
		if n := testing.AllocsPerRun(5, func() { r.subjectAt(c.at, mouseTolerance) }); n > 0 {
			t.Errorf("%s: finding the symbol makes %v allocations, want 0", c.name, n)
		}
	}

	r.key("E")
	if r.restAt(rim); strings.HasPrefix(r.tipText(), "The arc") {
		t.Error("the timer's arc has a tooltip behind a dialog, want none")
	}
}

func TestEachSymbolHasATooltip(t *testing.T) {
	for kind := scene.TimerArc; kind <= scene.HiddenEntries; kind++ {
		if !strings.HasSuffix(symbolHelp[kind], ".") {
			t.Errorf("symbolHelp[%d] is %q, want a sentence with a full stop", kind, symbolHelp[kind])
		}
	}
}
