package logs

import (
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/internal/plane"
	"raftarium/viz/scene/internal/canvas"
	"raftarium/viz/ui"
)

// The logs of an exam question show how each server would vote for a candidate, such as "No: last term 4 > 3".
// These votes replace all other columns, and stand directly after the longest log. If the table is narrow, the
// votes get a shorter wording, so that the cells keep their room.
//
// The pitch is the distance from one cell to the next. pitchTerm is enough for a cell with only its term, and
// pitchComfortable for a comfortable one. These and other lengths "at scale 1" pass through Pt, which applies the
// user's text size.

// voteColumn is the layout of the votes of an exam answer. The column is hidden if w is 0.
type voteColumn struct {
	x, w     float32
	fontSize float32 // at scale 1
	wording  voteWording
}

// voteWording selects one of the texts of a vote. All rows use the same.
type voteWording uint8

// The wordings, from the longest.
const (
	fullVote  voteWording = iota // No: its log ends in a later term (4 > 3)
	briefVote                    // No: last term 4 > 3
	bareVote                     // last term 4 > 3
)

// Sizes of the votes, at scale 1.
const (
	largestVote = 17 // the font size
	voteIndent  = 22 // the room of the tick or the cross
)

// votesShown returns the votes of the exam's answer, or nil if it has no candidate.
func (lt *table) votesShown() []cluster.Vote {
	if a := lt.in.Answer; a != nil && a.Candidate != raft.None {
		return a.Votes
	}
	return nil
}

// voteText returns the text of a vote in a wording.
func (lt *table) voteText(v *cluster.Vote, wording voteWording) string {
	t := lt.Texts.Begin()
	switch {
	case wording == bareVote:
		return v.Brief
	case v.Granted:
		t.Str("Yes: ")
	default:
		t.Str("No: ")
	}
	if wording == fullVote {
		return t.Str(v.Reason).End()
	}
	return t.Str(v.Brief).End()
}

// votesWidth returns the width of the widest vote in the smallest font, without its tick.
func (lt *table) votesWidth(wording voteWording) (w float32) {
	votes := lt.votesShown()
	for i := range votes {
		w = max(w, lt.Width(lt.voteText(&votes[i], wording), draw.Sans, canvas.Small))
	}
	return w
}

// arrangeAnswer lays out the logs of an exam question: no column beyond the longest log, and the votes directly
// after it. base is the number of entries at the start of the logs that need no column.
func (lt *table) arrangeAnswer(base raft.Index) {
	const gapShare, minGap, maxGap = 0.03, 6, 28
	width := lt.right - lt.Cells.X // of the cells and the votes together
	gap := plane.Clamp(width*gapShare, lt.Pt(minGap), lt.Pt(maxGap))
	entries := float32(max(lt.Last-base, 1))

	// The steps depend on each other through lt.Cells.W. chooseWording limits it, arrangeCells and fitCellsToLogs may
	// reduce it, and the votes get the rest. arrangeCells also sets Columns, the number of cells that fit, and
	// firstShown.
	hasVotes := len(lt.votesShown()) > 0
	lt.Cells.W = width
	if hasVotes {
		lt.Cells.W = lt.chooseWording(width-gap-lt.Pt(voteIndent), min(entries, maxWholeLog))
	}

	lt.arrangeCells(base, lt.in.Scroll)

	// The subject is the entry that the answer is about. If the logs must scroll, Follow shows their end, which may
	// hide the subject. Then scroll back until it is the first cell. Scroll.First counts the cells before the view.
	subject := lt.in.Subject.Index
	subjectIsBeforeView := subject > base && subject < lt.firstShown
	switch {
	case lt.Columns >= entries:
		lt.fitCellsToLogs(base, entries)
	case lt.in.Scroll.Follow && subjectIsBeforeView:
		lt.arrangeCells(base, Scroll{First: float32(subject - 1)})
	}

	if hasVotes {
		lt.placeVotes(lt.Cells.X + lt.Cells.W + gap)
	}
}

// placeVotes gives the votes the room from x on, and the largest font size at which they fit.
func (lt *table) placeVotes(x float32) {
	col := &lt.votes
	col.x = x
	col.w = lt.right - x

	// fitting is the font size at which the widest vote fills the column. The font is also at most half as high as a
	// cell. Dividing by Pt(2) both halves that height and converts it to scale 1.
	fitting := canvas.Small * (col.w - lt.Pt(voteIndent)) / lt.votesWidth(col.wording)
	col.fontSize = max(plane.Truncate(min(fitting, lt.cellHeight/lt.Pt(2), largestVote)), canvas.Small)
}

// chooseWording divides a width between the cells of a number of entries and the texts of the votes. It selects the
// longest wording that leaves enough room for the cells, and returns the width of the cells.
func (lt *table) chooseWording(width, entries float32) float32 {
	col := &lt.votes
	switch {
	case width-lt.votesWidth(fullVote) >= entries*lt.Pt(pitchComfortable):
		col.wording = fullVote
	case width-lt.votesWidth(briefVote) >= entries*lt.Pt(pitchTerm+6):
		col.wording = briefVote
	default:
		col.wording = bareVote
	}

	// These are the widths that remain for the cells if the votes have the smallest or the largest font. The votes
	// keep the largest font while the cells are comfortable. Below that, the font shrinks first, down to the smallest.
	// One narrow cell always remains.
	withSmallFont := width - lt.votesWidth(col.wording)
	withLargeFont := width - lt.votesWidth(col.wording)*largestVote/canvas.Small
	return max(min(max(withLargeFont, entries*lt.Pt(pitchComfortable)), withSmallFont), lt.Pt(pitchTerm))
}

// fitCellsToLogs removes the columns after the longest log, and widens the others.
func (lt *table) fitCellsToLogs(base raft.Index, entries float32) {
	const maxAspect = 1.35 // the largest ratio of the pitch to the height to which a cell is widened
	widest := max(lt.Pitch, lt.cellHeight*maxAspect)
	lt.Pitch = plane.Truncate(min(lt.Cells.W/entries, widest))
	lt.Columns = entries
	lt.Cells.W = entries * lt.Pitch
	lt.First = float32(base)
	lt.firstShown = base + 1
	lt.lastShown = base + raft.Index(entries)
}

// drawVoteHeading writes the heading of the votes at the height y.
func (lt *table) drawVoteHeading(y float32) {
	col := &lt.votes
	if col.w == 0 {
		return
	}
	title := lt.Texts.Begin().Str("vote for ").Server(lt.in.Answer.Candidate).End()
	long := lt.Texts.Begin().Str(title).Str(" in a new term").End()
	if lt.Width(long, draw.SansBold, lt.headingFontSize()) <= col.w {
		title = long
	}

	at := draw.Point{X: col.x, Y: y}
	lt.Text(at, title, draw.SansBold, lt.headingFontSize(), draw.Left, lt.Theme.Dim)
	r := lt.TextRect(at, col.w, canvas.Small, draw.Left)
	lt.Tree.Add(ui.Node{ID: "outlook/candidate", Role: ui.RoleColumnHeader, Label: title, Rect: r})
}

// drawVote draws a server's vote in its row at y. A server that is no voter has none.
func (lt *table) drawVote(s *cluster.ServerView, y float32) {
	col := &lt.votes
	votes := lt.votesShown()
	i := slices.IndexFunc(votes, func(v cluster.Vote) bool { return v.Server == s.ID })
	if i < 0 {
		return
	}

	v := &votes[i]
	ink := lt.Theme.Warning
	mark := draw.Point{X: col.x + lt.Pt(7), Y: y + lt.cellHeight/2}
	radius := lt.Pt(col.fontSize * 0.4)
	if v.Granted {
		ink = lt.Theme.OK
		draw.Check(lt.List, mark, radius, ink)
	} else {
		draw.Cross(lt.List, mark, radius*0.85, lt.Pt(2), ink)
	}
	at := draw.Point{X: col.x + lt.Pt(voteIndent), Y: mark.Y}
	lt.Text(at, lt.voteText(v, col.wording), draw.Sans, col.fontSize, draw.Left, ink)

	id := lt.Texts.Begin().Str("outlook/vote/").Num(uint64(s.ID)).End()
	r := draw.Rect{X: col.x, Y: y, W: col.w, H: lt.cellHeight}
	lt.Tree.Add(ui.Node{ID: id, Role: ui.RoleText, Label: v.String(), Rect: r})
}
