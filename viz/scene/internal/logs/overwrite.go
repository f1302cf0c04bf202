package logs

import (
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/scene/internal/canvas"
	"raftarium/viz/scene/internal/facts"
	"raftarium/viz/scene/internal/plane"
	"raftarium/viz/scene/internal/thing"
)

// This file draws the entries that a server had, and no longer has.

// withoutOldOverwrites returns the view, or a copy without the overwritten entries that a lesson has left behind.
// They would make equal logs look different. A note that returns to an old overwrite keeps it.
func withoutOldOverwrites(v *cluster.View, in *In) *cluster.View {
	isOld := func(s cluster.ServerView) bool {
		return len(s.Overwritten) > 0 && s.LastOverwrite.Event <= in.Focus.Since
	}
	if in.Focus.Since == 0 || !slices.ContainsFunc(v.Servers, isOld) {
		return v
	}

	own := *v
	own.Servers = slices.Clone(v.Servers)
	for i := range own.Servers {
		if isOld(own.Servers[i]) {
			own.Servers[i].Overwritten = nil
		}
	}

	lostSubject := func(s cluster.ServerView) bool { return facts.Overwritten(&s, in.Subject.Index) != nil }
	if slices.ContainsFunc(v.Servers, lostSubject) && !slices.ContainsFunc(own.Servers, lostSubject) {
		return v
	}
	return &own
}

// latestOverwrite returns the first index of the overwrite that must stay in view, or 0. Under load, the logs must
// follow their ends instead.
func (lt *table) latestOverwrite() (from raft.Index) {
	since := lt.in.OverwritesSince
	if since == 0 || lt.in.Answer != nil || lt.in.Subject.Failed || facts.UnderLoad(lt.View) {
		return 0
	}
	for i := range lt.View.Servers {
		s := &lt.View.Servers[i]
		if last := s.LastOverwrite; last.Event >= since && facts.Overwritten(s, last.From) != nil {
			since = last.Event
			from = last.From
		}
	}
	return from
}

// overwriteIsRecent reports whether a row still shows its overwritten entries. They disappear when
// the log has grown well beyond them.
func overwriteIsRecent(s *cluster.ServerView) bool {
	const entries = 8
	return len(s.Overwritten) > 0 && s.Raft.Last() < s.Overwritten[len(s.Overwritten)-1].Index+entries
}

// besideOverwritten draws the entry that a server had at an index into a part of the cell r, if it is of
// interest. It returns the room of the present entry.
func (lt *table) besideOverwritten(s *cluster.ServerView, i raft.Index, r draw.Rect) draw.Rect {
	switch old := facts.Overwritten(s, i); {
	case old == nil:
	case i == lt.wide:
		return lt.replacement(old, r)
	case i == lt.in.Subject.Index, lt.overwrite > 0 && i >= lt.overwrite, overwriteIsRecent(s) && lt.showsRemnantIn(r):
		return lt.shareCell(old, s.Raft.Entry(i), r)
	}
	return r
}

// showsRemnantIn reports whether a cell keeps an overwritten entry that the caption is not about. In a narrow
// cell, that is hard to read, and makes equal logs look different. A lesson, a puzzle and a violation
// keep it, because their texts refer to it.
func (lt *table) showsRemnantIn(cell draw.Rect) bool {
	isEvidence := lt.in.Lesson || lt.in.InTurns || len(lt.View.Verdict.Violations) > 0
	return isEvidence || cell.W+lt.gap >= lt.Pt(pitchAmple)
}

// arrowRoom is the room of the arrow in a wide column, as a part of the pitch.
const arrowRoom = 0.3

// overwrittenSubject returns the index of the subject, or else of the latest overwrite, if a server has replaced
// its entry there. Otherwise it returns 0.
func (lt *table) overwrittenSubject() raft.Index {
	if s := lt.in.Series; s != nil {
		return s.wide
	}
	if lt.in.Pair.Paired || lt.in.Answer != nil || facts.UnderLoad(lt.View) {
		return 0
	}
	for _, i := range [...]raft.Index{lt.in.Subject.Index, lt.overwrite} {
		for k := range lt.View.Servers {
			if s := &lt.View.Servers[k]; facts.Overwritten(s, i) != nil && s.Raft.Entry(i) != nil {
				return i
			}
		}
	}
	return 0
}

// replacement draws an overwritten entry at full size and an arrow in a cell of the wide column. It
// returns the room of the successor.
func (lt *table) replacement(old *raft.Entry, r draw.Rect) draw.Rect {
	th := lt.Theme
	stroke := lt.stroke()
	part := r
	part.W = lt.Pitch - lt.gap
	ink := lt.struckBox(old, part)
	label := lt.cellLabel(old)
	if label != "" && part.W < lt.Pt(pitchLetter)-lt.gap { // room for one text
		lt.commandOrTerm(old, part, ink)
	} else {
		lt.cellTexts(part, old, label, true, ink)
	}

	c := r.Center()
	half := (r.W/2 - part.W) * 0.72
	draw.Arrow(lt.List, draw.Point{X: c.X - half, Y: c.Y}, draw.Point{X: c.X + half, Y: c.Y}, stroke, min(half*1.2, lt.Pt(10)), th.Text)
	part.X = r.X + r.W - part.W
	return part
}

// struckBox draws the red shape of an overwritten entry, and returns the colour for its texts, which lie above the
// line through it.
func (lt *table) struckBox(old *raft.Entry, r draw.Rect) (ink draw.Color) {
	th := lt.Theme
	fill := th.Panel.Mix(th.Term(old.Term), 0.14)
	lt.marks |= markStruck

	stroke := min(lt.stroke(), r.H/12)
	corner := min(lt.radius(), r.H/4)
	lt.List.Box(r.Inset(stroke/2), corner, fill, th.Danger, stroke)
	from := draw.Point{X: r.X + corner/2, Y: r.Y + r.H - corner/2}
	to := draw.Point{X: r.X + r.W - corner/2, Y: r.Y + corner/2}
	lt.List.Line(th.Danger.Fade(0.75), stroke*0.75, from, to)
	return th.Text
}

// shareCell draws an overwritten entry above or beside its successor in the cell r, if both have room. In the
// subject's column, or beside a no-op, the successor needs room only for its term. It returns the rest of
// the cell.
func (lt *table) shareCell(old, successor *raft.Entry, r draw.Rect) draw.Rect {
	const widthForBoth, widthForTerm = 30, 24
	least := lt.Pt(widthForBoth)
	if old.Index == lt.in.Subject.Index || successor.Kind == raft.EntryNoOp {
		least = lt.Pt(widthForTerm)
	}

	part := r
	switch {
	case r.H >= lt.Pt(twoLinesHeight):
		gap := lt.Pt(1)
		part.H = max(lt.Pt(minRow), r.H*0.33)
		r.Y = r.Y + part.H + gap
		r.H = r.H - part.H - gap
	case r.W >= least:
		gap := lt.Pt(2)
		part.W = min(lt.struckWidth(old), max(r.W/2, lt.Pt(pitchTerm))) - gap
		r.W -= part.W + gap
		part.X += r.W + gap
	default:
		return r
	}
	ink := lt.struckInk(old)
	lt.commandOrTerm(old, part, ink)
	lt.strike(old, part, ink)
	return r
}

// struckWidth returns the width that an overwritten entry takes beside its successor.
func (lt *table) struckWidth(e *raft.Entry) float32 {
	const minLabel, maxLabel, padding = 8, 40, 8
	w := lt.Width(lt.narrowLabel(e).Text, draw.SansBold, canvas.Small)
	return plane.Clamp(w, lt.Pt(minLabel), lt.Pt(maxLabel)) + lt.Pt(padding)
}

// truncated draws the overwritten entries from an index on, which have no successor: faint and struck through.
func (lt *table) truncated(s *cluster.ServerView, from raft.Index, y float32) {
	for i := from; i <= min(lt.to, facts.LastShownIndex(s)); i++ {
		old := facts.Overwritten(s, i)
		if old == nil {
			continue
		}
		r := lt.span(i, i, y)
		startsRun := i == from || lt.startsRun(old, facts.Overwritten(s, i-1))
		ink := lt.struckInk(old)
		lt.cellTexts(r, old, lt.cellLabel(old), startsRun, ink)
		lt.strike(old, r, ink)
		lt.CauseBox(thing.OfCell(s.ID, i), r, lt.radius())
		lt.addOverwritten(s, i, r)
	}
}

// commandOrTerm writes the command of an entry. The term takes its place only if there is none, or if it
// does not fit.
func (lt *table) commandOrTerm(e *raft.Entry, r draw.Rect, ink draw.Color) {
	term := lt.termNumber(e.Term)
	if lt.in.Hidden.Terms() {
		term = ""
	}
	if label := lt.cellLabel(e); label == "" {
		lt.FirstFit(r, draw.SansBold, ink, term)
	} else {
		lt.FirstFit(r, draw.SansBold, ink, label, lt.narrowLabel(e).Text, term)
	}
}

func (lt *table) struckInk(e *raft.Entry) draw.Color {
	return lt.Theme.Readable(lt.Ink(lt.Theme.Term(e.Term)).Mix(lt.Theme.Dim, 0.4), lt.Theme.Background)
}

// strike draws the outline of an overwritten entry, and the line through it.
func (lt *table) strike(e *raft.Entry, r draw.Rect, ink draw.Color) {
	middle := r.Center().Y
	rise := min(r.H, r.W) * 0.25
	lt.List.Box(r.Inset(0.5), min(lt.radius(), r.H/4), 0, lt.Ink(lt.Theme.Term(e.Term)).Fade(0.45), 1)
	lt.List.Line(ink.Fade(0.8), lt.Pt(1), draw.Point{X: r.X + 2, Y: middle + rise}, draw.Point{X: r.X + r.W - 2, Y: middle - rise})
	lt.marks |= markStruck
}

func (lt *table) shownOverwritten(s *cluster.ServerView, i raft.Index) *raft.Entry {
	return facts.Overwritten(s, i)
}
