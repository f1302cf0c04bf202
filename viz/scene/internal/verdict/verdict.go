// Package verdict draws the verdict of the checkers in a few words, and explains the properties.
package verdict

import (
	"fmt"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/viz/draw"
	"raftarium/viz/internal/facts"
	"raftarium/viz/scene/internal/canvas"
	"raftarium/viz/ui"
)

// The verdict is the status in the top bar: a sign and a few words, such as a green check with "no violation", or
// a red warning with "log matching violated". If the room is short, the words become shorter, and at last only the
// sign remains. A screen reader always gets the full words.

// status is the summary of a verdict, which selects its sign and its colour.
type status uint8

const (
	passed    status = iota // the checkers found no fault
	undecided               // no violation so far, but not everything is proven
	failed                  // a property is violated, or a test has failed
)

// describeVerdict returns the verdict in a few words, with the name of the violated property.
func describeVerdict(v *check.Verdict) (words string, status status) {
	switch {
	case len(v.Violations) > 0:
		return string(v.Violations[0].Property) + " violated", failed
	case !v.Safety:
		return "not safe", failed
	case !v.ExactlyOnce:
		return "exactly once violated", failed
	case v.Linearizable == check.No:
		return "not linearizable", failed
	case v.Progress == check.No:
		return "safe · no progress", failed
	case v.Judged != nil: // only some properties are checked; check.Contract always is, but is not listed, hence the +1
		return fmt.Sprintf("no violation · %d of %d", len(v.Judged)+1, len(check.Properties())), undecided
	case v.Linearizable == check.Unknown:
		return "safe · linearizable?", undecided
	}
	return "safe · linearizable", passed
}

// summary returns the verdict of a view in a few words. A recording of another program has its own properties, and
// so other words.
func summary(view *cluster.View) (string, status) {
	v := &view.Verdict
	switch {
	// A simulated run takes the first case, and a recording one of the others.
	case facts.CoversAllProperties(view):
		return describeVerdict(v)
	case len(v.Violations) > 0:
		return "failed: " + string(v.Violations[0].Property), failed
	case len(v.Judged) == 0:
		return "not judged", undecided
	}
	return "no violation so far", undecided
}

// Draw draws the verdict at the right end of an area. It is a status, which a screen reader announces
// when it changes.
func Draw(cv *canvas.Canvas, v *cluster.View, area draw.Rect) {
	full, status := summary(v)
	short := [...]string{passed: "no violation", undecided: "undecided", failed: "violation"}[status]
	drawStatus(cv, area, full, short, status)
}

// DrawFailedTest is like Draw, for a run in which a test has failed.
func DrawFailedTest(cv *canvas.Canvas, area draw.Rect) {
	drawStatus(cv, area, "test failed", "failed", failed)
}

// drawStatus draws a verdict at the right end of an area. It writes short in place of full if the run has passed,
// or if full has no room.
func drawStatus(cv *canvas.Canvas, area draw.Rect, full, short string, status status) {
	const signRoom = 34 // the width of the sign and the margins, at scale 1
	th := cv.Theme
	color := [...]draw.Color{passed: th.OK, undecided: th.Dim, failed: th.Danger}[status]
	widthWith := func(s string) float32 { return cv.Width(s, draw.SansBold, canvas.Body) + cv.Pt(signRoom) }

	shown := full
	if status == passed || widthWith(full) > area.W {
		shown = short
	}
	w := widthWith(shown)
	if w > area.W { // the sign and the colour remain
		shown = ""
		w = min(area.W, cv.MinHitSize())
	}
	area.X = area.X + area.W - w
	area.W = w

	at := draw.Point{X: area.X + cv.Pt(12), Y: area.Y + area.H/2}
	switch status {
	case passed:
		draw.Check(cv.List, at, cv.Pt(5.5), color)
	case undecided:
		cv.List.DashedCircle(at, cv.Pt(4.5), 0, color, 1.5, 2.5, 2.2)
	case failed:
		draw.WarningIcon(cv.List, at, cv.Pt(6.5), color)
	}
	at.X += cv.Pt(12)
	cv.Text(at, shown, draw.SansBold, canvas.Body, draw.Left, color)
	cv.Tree.Add(ui.Node{ID: "verdict", Role: ui.RoleStatus, Label: "Verdict", Value: full, Rect: area})
}
