// Package verdict draws the checkers' verdict in the top bar, and explains violated properties.
//
// [Draw] shows an icon and a few words, such as a green tick with "no violation" or a red warning with "log matching
// violated". When space is tight it shortens the text, and eventually shows just the icon. Screen readers always get
// the full text.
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

// status classifies a verdict, and determines its icon and colour.
type status uint8

const (
	passed    status = iota // the checkers found no fault
	undecided               // no violation so far, but not everything is proven
	failed                  // a property is violated, or a test has failed
)

// describeVerdict summarizes v in a few words, naming any violated property.
func describeVerdict(v *check.Verdict) (text string, status status) {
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

// summary describes view's verdict in a few words. Recordings of other programs have their own properties, so they're
// worded differently.
func summary(view *cluster.View) (string, status) {
	v := &view.Verdict
	switch {
	// The first case is for simulations, and the rest are for recordings.
	case facts.CoversAllProperties(view):
		return describeVerdict(v)
	case len(v.Violations) > 0:
		return "failed: " + string(v.Violations[0].Property), failed
	case len(v.Judged) == 0:
		return "not judged", undecided
	}
	return "no violation so far", undecided
}

// Draw draws the verdict, right-aligned in area. It adds a status node, so screen readers announce changes.
func Draw(cv *canvas.Canvas, v *cluster.View, area draw.Rect) {
	full, status := summary(v)
	short := [...]string{passed: "no violation", undecided: "undecided", failed: "violation"}[status]
	drawStatus(cv, area, full, short, status)
}

// DrawFailedTest is like Draw, for a run in which a test has failed.
func DrawFailedTest(cv *canvas.Canvas, area draw.Rect) {
	drawStatus(cv, area, "test failed", "failed", failed)
}

// drawStatus draws a verdict, right-aligned in area. It uses short instead of full if the run passed or full doesn't
// fit.
func drawStatus(cv *canvas.Canvas, area draw.Rect, full, short string, status status) {
	const iconWidth = 34 // unscaled, including margins
	th := cv.Theme
	color := [...]draw.Color{passed: th.OK, undecided: th.Dim, failed: th.Danger}[status]
	widthWith := func(s string) float32 { return cv.Width(s, draw.SansBold, canvas.Body) + cv.Pt(iconWidth) }

	shown := full
	if status == passed || widthWith(full) > area.W {
		shown = short
	}
	w := widthWith(shown)
	if w > area.W { // show just the icon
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
