package logs

import (
	"slices"
	"strings"

	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/internal/facts"
	"raftarium/viz/internal/plane"
	"raftarium/viz/scene/internal/canvas"
	"raftarium/viz/scene/internal/thing"
	"raftarium/viz/ui"
)

// When a follower's log conflicts with the leader's, the follower deletes entries (section 5.3). The table keeps
// showing them for a while, in red and struck through, so that the user sees what was lost. An overwritten entry
// shares its cell with its successor, the entry that now has its index. It takes the upper half of a tall cell, or
// the left half of a low one. Without a successor, it keeps the whole cell. One column shows both
// entries whole: see widecolumn.go.
//
// Three functions decide for how long it shows:
//
//   - withoutOldOverwrites removes old overwrites from the view of a lesson, before anything else reads the view.
//   - latestOverwrite finds the overwrite that the table must scroll to. Draw stores its index in lt.keptOverwrite.
//   - shownOverwritten decides for each cell whether it shows a remaining overwritten entry.

// withoutOldOverwrites returns the view, or a copy without the entries that were overwritten before the previous
// stop of a lesson. They would make equal logs look different. But if the caption is about such an old overwrite,
// the view keeps them all.
func withoutOldOverwrites(v *cluster.View, in *In) *cluster.View {
	isOld := func(s cluster.ServerView) bool {
		return len(s.Overwritten) > 0 && s.LastOverwrite.Event <= in.Focus.Since
	}
	if in.Focus.Since == 0 || !slices.ContainsFunc(v.Servers, isOld) {
		return v
	}

	trimmed := *v
	trimmed.Servers = slices.Clone(v.Servers)
	for i := range trimmed.Servers {
		if isOld(trimmed.Servers[i]) {
			trimmed.Servers[i].Overwritten = nil
		}
	}

	// The caption needs an old overwrite if only the untrimmed view has one at the subject's index.
	lostSubject := func(s cluster.ServerView) bool { return facts.Overwritten(&s, in.Subject.Index) != nil }
	if slices.ContainsFunc(v.Servers, lostSubject) && !slices.ContainsFunc(trimmed.Servers, lostSubject) {
		return v
	}
	return &trimmed
}

// latestOverwrite returns the first index of the overwrite that must stay in view. That is the latest overwrite on any
// server since the event In.OverwritesSince. It returns 0 if there is none, and where the table has something else to
// show: an exam question, the cell that a failed test names, or, while clients start operations by themselves, the ends
// of the logs.
func (lt *table) latestOverwrite() (from raft.Index) {
	since := lt.in.OverwritesSince
	if since == 0 || lt.in.Answer != nil || lt.in.Subject.Failed || facts.UnderLoad(lt.View) {
		return 0
	}
	for i := range lt.View.Servers {
		s := &lt.View.Servers[i]
		if last := s.LastOverwrite; last.Event >= since && facts.Overwritten(s, last.From) != nil {
			since = last.Event // a further server must have an overwrite that is at least as late
			from = last.From
		}
	}
	return from
}

// overwriteIsRecent reports whether a server has overwritten entries, and its log has not yet grown far beyond
// them.
func overwriteIsRecent(s *cluster.ServerView) bool {
	const maxGrowth = 8 // in entries
	return len(s.Overwritten) > 0 && s.Raft.Last() < s.Overwritten[len(s.Overwritten)-1].Index+maxGrowth
}

// shownOverwritten returns the overwritten entry that a server's cell shows, or nil. In a narrow cell, an old
// overwrite is hard to read, and makes equal logs look different. A lesson, a puzzle and a violation keep it
// in cells of any width, because their texts refer to it.
func (lt *table) shownOverwritten(s *cluster.ServerView, i raft.Index) *raft.Entry {
	old := facts.Overwritten(s, i)
	if old == nil {
		return nil
	}

	hasNoSuccessor := i > s.Raft.Last()
	isLatest := lt.keptOverwrite > 0 && i >= lt.keptOverwrite
	if hasNoSuccessor || isLatest || i == lt.in.Subject.Index || i == lt.wide.index {
		return old
	}

	textsReferToIt := lt.in.Lesson || lt.in.InTurns || len(lt.View.Verdict.Violations) > 0
	if overwriteIsRecent(s) && (textsReferToIt || lt.Pitch >= lt.Pt(pitchComfortable)) {
		return old
	}
	return nil
}

// subjectIsOverwritten reports whether a server has lost an entry at the index that the caption is about.
func (lt *table) subjectIsOverwritten() bool {
	return slices.ContainsFunc(lt.View.Servers, func(s cluster.ServerView) bool {
		return facts.Overwritten(&s, lt.in.Subject.Index) != nil
	})
}

// halvesAreStacked reports whether an overwritten entry takes the upper half of its cell, and not the left half.
func (lt *table) halvesAreStacked() bool { return lt.cellHeight >= lt.Pt(twoLinesHeight) }

// pitchForHalves returns the least distance between cells at which both halves of a cell have room for a character.
// It is 0 if the halves are above each other, because they then need no extra width.
func (lt *table) pitchForHalves() float32 {
	const sideBySide = 26 // at scale 1
	if lt.halvesAreStacked() {
		return 0
	}
	return lt.Pt(sideBySide)
}

// splitCell divides a cell between an overwritten entry and its successor. If the cell has room for only one
// character, the successor gets it, and the overwritten entry is a strip without text.
func (lt *table) splitCell(cell draw.Rect) (old, successor draw.Rect) {
	const gap, letterWidth, stripWidth = 1, 11, 5 // only the gap is not scaled
	old, successor = cell, cell
	if lt.halvesAreStacked() {
		old.H = plane.Truncate((cell.H - gap) / 2)
		successor.Y += old.H + gap
		successor.H -= old.H + gap
		return old, successor
	}
	old.W = max(plane.Truncate((cell.W-gap)/2), lt.Pt(letterWidth))
	if lt.Pitch < lt.pitchForHalves() {
		old.W = lt.Pt(stripWidth)
	}
	plane.CutLeft(&successor, old.W+gap)
	return old, successor
}

// drawOverwrittenHalf draws an overwritten entry into its half of a cell, and returns the label for its successor in
// the other half. Both halves show their commands if both have room for them, and otherwise their terms. A command above
// a term would read as one entry.
func (lt *table) drawOverwrittenHalf(old, successor *raft.Entry, r, otherHalf draw.Rect) (successorLabel string) {
	fit := func(e *raft.Entry, room float32) styledText {
		return lt.fitLabel(e, lt.styleLabel(r, e, lt.cellLabel(e), lt.lowLabelSize(r)), room)
	}
	lt.drawOverwrittenBox(r)
	label := fit(old, r.W-lt.Pt(1))
	bothFit := label.text != "" && fit(successor, lt.textRoom(otherHalf)).text != ""

	switch {
	case lt.Pitch < lt.pitchForHalves():
		// splitCell has left only a strip, which has no room for text.
	case bothFit || lt.in.Hidden.Terms():
		lt.drawLowLabel(r.X, r, label, r.W, lt.Theme.Text)
	default:
		lt.Text(r.Center(), lt.termNumber(old.Term), draw.SansBold, canvas.Small, draw.Center, lt.Theme.Text)
		return ""
	}
	return lt.cellLabel(successor)
}

// drawTruncatedEntries draws the overwritten entries from an index on, which have no successor, and so keep their
// whole cells.
func (lt *table) drawTruncatedEntries(s *cluster.ServerView, from raft.Index, y float32) {
	for i := from; i <= min(lt.lastShown, facts.LastShownIndex(s)); i++ {
		old := facts.Overwritten(s, i)
		if old == nil {
			continue
		}
		r := lt.cellsRect(i, i, y)

		firstOfTerm := i == from || lt.isFirstOfTerm(old, facts.Overwritten(s, i-1))
		lt.drawOverwrittenBox(r)
		lt.drawCellTexts(r, old, lt.cellLabel(old), firstOfTerm, lt.Theme.Text)
		lt.DrawCauseBox(thing.OfCell(s.ID, i), r, lt.cornerRadius())
		lt.addOverwritten(s, i, r)
	}
}

// drawOverwrittenBox draws the red box of an overwritten entry, and the stroke that lies behind its text.
func (lt *table) drawOverwrittenBox(r draw.Rect) {
	th := lt.Theme
	stroke := min(lt.strokeWidth(), lt.Pt(1.5))
	corner := min(lt.cornerRadius(), r.H/4, r.W/4)
	lt.List.Box(r.Inset(stroke/2), corner, th.Panel.Mix(th.Danger, 0.1), th.Danger, stroke)

	from := draw.Point{X: r.X + corner/2, Y: r.Y + r.H - corner/2}
	to := draw.Point{X: r.X + r.W - corner/2, Y: r.Y + corner/2}
	lt.List.Line(th.Danger.Fade(0.75), stroke, from, to)
	lt.usedMarks |= markOverwritten
}

const overwrittenPrefix = "overwritten/"

// IsOverwrittenID reports whether a node is that of an overwritten entry. Only the ID tells, because the node has
// the same thing.Thing as the cell in which the entry stands.
func IsOverwrittenID(node string) bool { return strings.HasPrefix(node, overwrittenPrefix) }

// addOverwritten adds the node of an overwritten entry, so that a click can ask about it.
func (lt *table) addOverwritten(s *cluster.ServerView, i raft.Index, r draw.Rect) {
	t := &lt.Texts
	lt.AddThing(thing.OfCell(s.ID, i), ui.Node{
		ID:    t.Begin().Str(overwrittenPrefix).Num(uint64(s.ID)).Str("/").Num(uint64(i)).End(),
		Label: t.Begin().Str("Overwritten entry ").Num(uint64(i)).Str(" of ").Server(s.ID).End(),
		Role:  ui.RoleImage,
		Rect:  r,
	})
}
