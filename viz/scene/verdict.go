package scene

import (
	"fmt"
	"slices"

	"raftarium/netsim/cluster/check"
	"raftarium/viz/draw"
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

// Pill draws the verdict at the right end of an area. It is a status, which a screen reader announces
// when it changes.
func (f *Frame) Pill(area draw.Rect) {
	cv := f.canvas()
	words, mood := pillOf(f.View)
	shown, c, sign := words, [...]draw.Color{good: cv.theme.OK, open: cv.theme.Dim, bad: cv.theme.Danger}[mood], cv.pt(34)
	if mood == good || cv.width(words, draw.SansBold, sizeBody)+sign > area.W {
		shown = [...]string{good: "no violation", open: "undecided", bad: "violation"}[mood]
	}
	w := cv.width(shown, draw.SansBold, sizeBody) + sign
	if w > area.W { // the sign and the colour remain
		shown, w = "", min(area.W, cv.Options.hit())
	}
	area.X, area.W = area.X+area.W-w, w
	at := draw.Point{X: area.X + cv.pt(12), Y: area.Y + area.H/2}
	switch mood {
	case good:
		draw.Check(cv.List, at, cv.pt(5.5), c)
	case open:
		cv.List.DashedCircle(at, cv.pt(4.5), 0, c, 1.5, 2.5, 2.2)
	default:
		draw.WarningIcon(cv.List, at, cv.pt(6.5), c)
	}
	at.X += cv.pt(12)
	cv.text(at, shown, draw.SansBold, sizeBody, draw.Left, c)
	cv.Tree.Add(ui.Node{ID: "verdict", Role: ui.RoleStatus, Label: "Verdict", Value: words, Rect: area})
}

// Defence returns the meaning of a property's violation and a hint for its inspection.
func Defence(p check.Property) string {
	switch p {
	case check.ElectionSafety:
		return "A term has two leaders, or a server voted twice in it. Look at who voted for whom."
	case check.LeaderAppendOnly:
		return "A leader changed its own log. Look at its row."
	case check.LogMatching:
		return "Two logs have the same term at an index and differ there or before. Compare the rows."
	case check.LeaderCompleteness:
		return "A leader lacks an entry that was committed. Look at its row and at who voted for it."
	case check.StateMachineSafety:
		return "Two servers applied different commands at one index. Compare their cells there."
	case check.CommitMonotonic:
		return "A commit index went back. Look at that server's row."
	case check.AckDurable:
		return "Acknowledged data was not on the required disks, or was lost later. Check which writes were synced."
	case check.ExactlyOnce:
		return "An operation took effect twice or out of its order. Look at the values and sessions in the Service view."
	case check.Linearizability:
		return "No order of the operations explains these answers."
	case check.Progress:
		return "A connected majority committed nothing new in time, or somebody in it did not keep up."
	case check.LeaderTruth:
		return "A leader believes that a follower has what it has not."
	}
	if !slices.Contains(check.Properties(), p) { // a rule that only recordings have
		return "Details lists your lines."
	}
	return "The machine broke its contract."
}
