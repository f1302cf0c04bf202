// Package verdict draws the verdict of the checkers in a few words, and explains the properties.
package verdict

import (
	"fmt"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/viz/draw"
	"raftarium/viz/internal/known"
	"raftarium/viz/scene/internal/canvas"
	"raftarium/viz/ui"
)

// mood is the summary of a verdict, which selects its colour.
type mood uint8

// The moods.
const (
	good mood = iota
	open      // no violation so far, but not everything is proven
	bad
)

// pill returns the verdict in a few words, with the name of the violated property.
func pill(v *check.Verdict) (words string, mood mood) {
	switch {
	case len(v.Violations) > 0:
		return string(v.Violations[0].Property) + " violated", bad
	case !v.Safety:
		return "not safe", bad
	case !v.ExactlyOnce:
		return "exactly once violated", bad
	case v.Linearizable == check.No:
		return "not linearizable", bad
	case v.Progress == check.No:
		return "safe · no progress", bad
	case v.Judged != nil:
		return fmt.Sprintf("no violation · %d of %d", len(v.Judged)+1, len(check.Properties())), open
	case v.Linearizable == check.Unknown:
		return "safe · linearizable?", open
	}
	return "safe · linearizable", good
}

// summary returns the verdict of a view in a few words.
func summary(view *cluster.View) (string, mood) {
	switch v := &view.Verdict; {
	case known.AllProperties(view):
		return pill(v)
	case len(v.Violations) > 0:
		return "failed: " + string(v.Violations[0].Property), bad
	case len(v.Judged) == 0:
		return "not judged", open
	}
	return "no violation so far", open
}

// Draw draws the verdict at the right end of an area. It is a status, which a screen reader announces
// when it changes.
func Draw(cv *canvas.Canvas, v *cluster.View, area draw.Rect) {
	full, mood := summary(v)
	short := [...]string{good: "no violation", open: "undecided", bad: "violation"}[mood]
	drawStatus(cv, area, full, short, mood)
}

// DrawFailedTest is like Draw, for a run in which a test has failed.
func DrawFailedTest(cv *canvas.Canvas, area draw.Rect) {
	drawStatus(cv, area, "test failed", "failed", bad)
}

// drawStatus draws a verdict. short replaces full if that has no room, or if all is well.
func drawStatus(cv *canvas.Canvas, area draw.Rect, full, short string, mood mood) {
	const signRoom = 34
	th := cv.Theme
	color := [...]draw.Color{good: th.OK, open: th.Dim, bad: th.Danger}[mood]
	widthWith := func(s string) float32 { return cv.Width(s, draw.SansBold, canvas.Body) + cv.Pt(signRoom) }

	shown := full
	if mood == good || widthWith(full) > area.W {
		shown = short
	}
	w := widthWith(shown)
	if w > area.W { // the sign and the colour remain
		shown = ""
		w = min(area.W, cv.Hit())
	}
	area.X = area.X + area.W - w
	area.W = w

	at := draw.Point{X: area.X + cv.Pt(12), Y: area.Y + area.H/2}
	switch mood {
	case good:
		draw.Check(cv.List, at, cv.Pt(5.5), color)
	case open:
		cv.List.DashedCircle(at, cv.Pt(4.5), 0, color, 1.5, 2.5, 2.2)
	case bad:
		draw.WarningIcon(cv.List, at, cv.Pt(6.5), color)
	}
	at.X += cv.Pt(12)
	cv.Text(at, shown, draw.SansBold, canvas.Body, draw.Left, color)
	cv.Tree.Add(ui.Node{ID: "verdict", Role: ui.RoleStatus, Label: "Verdict", Value: full, Rect: area})
}
