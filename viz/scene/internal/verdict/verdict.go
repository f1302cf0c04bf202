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
	"raftarium/viz/internal/damage"
	"raftarium/viz/internal/facts"
	"raftarium/viz/scene/internal/canvas"
	"raftarium/viz/ui"
)

// Status classifies a verdict, and determines its icon and colour.
type Status uint8

// The statuses.
const (
	Passed    Status = iota // the checkers found no fault
	Undecided               // no violation so far, but not everything is proven
	Failed                  // a property is violated, or a test has failed
)

// StatusOf classifies v's verdict.
func StatusOf(v *cluster.View) Status {
	_, status := summary(v, damage.Report{})
	return status
}

// String returns the shortest wording of a verdict.
func (s Status) String() string {
	return [...]string{Passed: "no violation", Undecided: "undecided", Failed: "violation"}[s]
}

// Color returns the colour of the icon and the text.
func (s Status) Color(th *ui.Theme) draw.Color {
	return [...]draw.Color{Passed: th.OK, Undecided: th.Dim, Failed: th.Danger}[s]
}

// DrawIcon draws a tick, a dashed circle or a warning sign, centred on at.
func (s Status) DrawIcon(cv *canvas.Canvas, at draw.Point) {
	color := s.Color(cv.Theme)
	switch s {
	case Passed:
		draw.Check(cv.List, at, cv.Pt(5.5), color)
	case Undecided:
		cv.List.DashedCircle(at, cv.Pt(4.5), 0, color, 1.5, 2.5, 2.2)
	case Failed:
		draw.WarningIcon(cv.List, at, cv.Pt(6.5), color)
	}
}

// describeVerdict summarizes v in a few words, naming any violated property.
func describeVerdict(v *check.Verdict, shown damage.Report) (text string, status Status) {
	switch {
	case len(v.Violations) > 0:
		return string(shown.PropertyToName(v)) + " violated", Failed
	case !v.Safety:
		return "not safe", Failed
	case !v.ExactlyOnce:
		return "exactly once violated", Failed
	case v.Linearizable == check.No:
		return "not linearizable", Failed
	case v.Progress == check.No:
		return "safe · no progress", Failed
	case v.Undecided():
		return "undecided", Undecided
	case len(v.Unchecked) > 0:
		return "not checked in full", Undecided
	case v.Judged != nil: // only some properties are checked; check.Contract always is, but is not listed, hence the +1
		return fmt.Sprintf("no violation · %d of %d", len(v.Judged)+1, len(check.Properties())), Undecided
	}
	return "safe · linearizable", Passed
}

// summary describes view's verdict in a few words. Recordings of other programs have their own properties, so they're
// worded differently.
func summary(view *cluster.View, shown damage.Report) (string, Status) {
	v := &view.Verdict
	switch {
	// The first case is for simulations, and the rest are for recordings.
	case facts.CoversAllProperties(view):
		return describeVerdict(v, shown)
	case len(v.Violations) > 0:
		return "failed: " + string(shown.PropertyToName(v)), Failed
	case facts.RecordedVerdict(view) == check.Yes:
		return "safe · linearizable", Passed
	case facts.RecordedVerdict(view) == check.No: // the playhead hasn't reached the failure
		return "this run fails", Failed
	case len(v.Judged) == 0:
		return "not judged", Undecided
	}
	return "no violation so far", Undecided
}

// Draw draws the verdict, right-aligned in area. It adds a status node, so screen readers announce changes.
// While two futures are compared, future is the letter of v's, so that the verdict doesn't seem to cover both.
func Draw(cv *canvas.Canvas, v *cluster.View, area draw.Rect, future string) {
	full, status := summary(v, cv.Damage)
	short := status.String()
	if future != "" {
		full = cv.Texts.Begin().Str(full).Str(" in ").Str(future).End()
		short = cv.Texts.Begin().Str(short).Str(" in ").Str(future).End()
	}
	if status == Passed {
		drawStatus(cv, area, status, full, short, future)
	} else {
		drawStatus(cv, area, status, full, full, short, future)
	}
}

// DrawFailedTest is like Draw, for a run in which a test has failed.
func DrawFailedTest(cv *canvas.Canvas, area draw.Rect) {
	const full = "test failed"
	drawStatus(cv, area, Failed, full, full, "failed")
}

// drawStatus draws the icon and the first wording that fits, right-aligned in area. Screen readers get spoken.
func drawStatus(cv *canvas.Canvas, area draw.Rect, status Status, spoken string, wordings ...string) {
	const iconWidth = 34 // unscaled, including margins
	shown := cv.FirstFitting(area.W-cv.Pt(iconWidth), draw.SansBold, canvas.Body, wordings...)
	w := min(area.W, cv.MinHitSize())
	if shown != "" {
		w = max(w, cv.Width(shown, draw.SansBold, canvas.Body)+cv.Pt(iconWidth))
	}
	area.X = area.X + area.W - w
	area.W = w

	at := draw.Point{X: area.X + cv.Pt(12), Y: area.Y + area.H/2}
	status.DrawIcon(cv, at)
	at.X += cv.Pt(12)
	cv.Text(at, shown, draw.SansBold, canvas.Body, draw.Left, status.Color(cv.Theme))
	cv.Tree.Add(ui.Node{ID: "verdict", Role: ui.RoleStatus, Label: "Verdict", Value: spoken, Rect: area})
}
