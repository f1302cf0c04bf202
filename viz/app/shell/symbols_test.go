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
	r.t.Fatalf("%s contains no shape that matches, want a symbol to point at", node)
	return draw.Point{}
}

func TestPointingAtASymbolExplainsIt(t *testing.T) {
	r := open(t, laptop).lead().withoutOffer()
	if r.leader() != 4 {
		t.Fatalf("%v leads, but the table below needs S4", r.leader())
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
		at   draw.Point
		want string
	}{
		{rim, "The arc"},
		{r.shapeIn("server/4", isStar), "A star"},
		{r.shapeIn("logs/4", isStar), "A star"},
		{r.shapeIn("server/2", isDot), "Each dot"},
		{r.shapeIn("logs/1", isBar), "The bar"},
		{r.shapeIn("logs/1", isText("1")), "This is the server's commit index"},
		{r.shapeIn("logs/1", isText(`""`)), `"" is an empty value`},
		{r.shapeIn("logs/3", isText("–")), "This server is down"},
		{draw.Point{X: card.X + card.W - 8, Y: card.Center().Y}, "A client"},
	} {
		r.restAt(c.at)
		if got := r.tipText(); !strings.HasPrefix(got, c.want) {
			t.Errorf("at %v, got the tooltip %q, want %q…", c.at, got, c.want)
		}
		subject := r.tooltip.Subject.Symbol
		if !touches(r.tooltip.Area, subject) || !subject.Inset(-mouseTolerance).Contains(c.at) {
			t.Errorf("the tooltip %q is at %v, want it next to its symbol at %v", c.want, r.tooltip.Area, c.at)
		}
		if n := testing.AllocsPerRun(5, func() { r.subjectAt(c.at, mouseTolerance) }); n > 0 {
			t.Errorf("the search for %q makes %v allocations, want 0", c.want, n)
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
			t.Errorf("symbol %d has the tooltip %q, want a sentence", kind, symbolHelp[kind])
		}
	}
}
