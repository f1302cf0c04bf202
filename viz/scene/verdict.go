package scene

import (
	"fmt"
	"slices"
	"strings"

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

// PillWidth returns the width of the verdict's pill.
func (f *Frame) PillWidth() float32 {
	cv := f.canvas()
	words, _ := pillOf(f.View)
	return cv.width(words, draw.Sans, sizeBody) + cv.pt(40)
}

// Pill draws the verdict. It is a status, which a screen reader announces when it changes.
func (f *Frame) Pill(area draw.Rect) {
	cv := f.canvas()
	words, mood := pillOf(f.View)
	c := cv.theme.OK
	switch mood {
	case open:
		c = cv.theme.Dim
	case bad:
		c = cv.theme.Danger
	}
	cv.List.Box(area, 6, cv.theme.Panel.Mix(c, 0.1), c, 1.25)
	at := draw.Point{X: area.X + cv.pt(17), Y: area.Y + area.H/2}
	switch mood {
	case good:
		draw.Check(cv.List, at, cv.pt(5), c)
	case open:
		cv.List.DashedCircle(at, cv.pt(4.5), 0, c, 1.5, 2.5, 2.2)
	default:
		draw.WarningIcon(cv.List, at, cv.pt(6.5), c)
	}
	at.X += cv.pt(13)
	room := area.X + area.W - cv.pt(8) - at.X
	shown := words
	if cv.width(words, draw.Sans, sizeBody) > room { // the sign and the colour are enough
		shown = strings.TrimSuffix(words, " violated")
	}
	if cv.width(shown, draw.Sans, sizeBody) > room && mood != open {
		shown = [...]string{good: "safe", bad: "violation"}[mood]
	}
	cv.text(at, cv.fit(shown, draw.Sans, sizeBody, room), draw.Sans, sizeBody, draw.Left, c)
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
		return "The panel of the recording lists your lines."
	}
	return "The machine broke its contract."
}

// AfterViolation describes the possible next steps after a violation.
func AfterViolation(touch bool) string {
	if touch {
		return "Time has stopped. Go back, or continue. Tap to close."
	}
	return "Time has stopped. Go back, or continue. Click to close."
}

// Modified draws the permanent banner for disabled rules or a seeded bug. Without these it draws
// nothing.
func (f *Frame) Modified(area draw.Rect) {
	cv := f.canvas()
	off := f.View.Without
	if len(off) == 0 && f.View.Bug == "" {
		return
	}
	t := cv.texts.begin()
	if f.View.Bug != "" {
		if cv.Options.Narrow {
			t.str("a bug (").str(f.View.Bug).str(")")
		} else {
			t.str("a Raft with a bug (").str(f.View.Bug).str(")")
		}
		if len(off) == 0 {
			t.str(": find the first wrong event")
			if !cv.Options.Narrow {
				t.str(", and the rule that is missing")
			}
		}
	}
	switch {
	case len(off) == 0:
	case f.View.Bug != "":
		t.str(", and without ")
	default:
		t.str("Rules off: ") // not "modified Raft": a rule may belong to the service
	}
	for i, name := range off {
		if i > 0 {
			t.str(", ")
		}
		t.str(name)
	}
	words := t.end()
	cv.List.Box(area, 6, cv.theme.Panel.Mix(cv.theme.Warning, 0.12), cv.theme.Warning, 1.25)
	at := draw.Point{X: area.X + cv.pt(17), Y: area.Y + area.H/2}
	draw.WarningIcon(cv.List, at, cv.pt(6.5), cv.theme.Warning)
	at.X += cv.pt(14)
	shown, room := words, area.X+area.W-cv.pt(10)-at.X
	// A number replaces the rules that have no room, because a shortened name would hide them.
	for n := 1; n < len(off) && cv.width(shown, draw.SansBold, sizeNote) > room; n++ {
		shown = cv.texts.begin().str(strings.TrimSuffix(words, strings.Join(off[len(off)-n:], ", "))).end()
		shown = cv.texts.begin().str(strings.TrimSuffix(shown, ", ")).str(" +").num(uint64(n)).end()
	}
	cv.text(at, cv.fit(shown, draw.SansBold, sizeNote, room), draw.SansBold, sizeNote, draw.Left, cv.theme.Warning)
	cv.Tree.Add(ui.Node{ID: "modified", Role: ui.RoleStatus, Label: "Modified code", Value: words, Rect: area})
}
