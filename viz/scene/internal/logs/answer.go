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

// The logs of an exam question have each server's vote for a candidate, in place of the other columns.

// voteColumn is the layout of the votes of an exam answer. The column is hidden if w is 0.
type voteColumn struct {
	x, w    float32
	size    float32 // of the font
	wording voteWording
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

// votesShown returns the votes that belong to the logs of the view.
func (lt *table) votesShown() []cluster.Vote {
	if a := lt.in.Answer; a != nil && a.Candidate != raft.None {
		return a.Votes
	}
	return nil
}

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

// arrangeAnswer lays out the logs of an exam question: no column beyond the longest log, and the votes
// directly after it.
func (lt *table) arrangeAnswer(base raft.Index) {
	const gapShare, minGap, maxGap = 0.03, 6, 28
	all := lt.right - lt.Cells.X
	gap := plane.Clamp(all*gapShare, lt.Pt(minGap), lt.Pt(maxGap))
	entries := float32(max(lt.Last-base, 1))
	hasVotes := len(lt.votesShown()) > 0
	lt.Cells.W = all
	if hasVotes {
		lt.Cells.W = lt.chooseWording(all-gap-lt.Pt(voteIndent), min(entries, maxWholeLog))
	}

	lt.arrangeCells(base, lt.in.Scroll)
	subject := lt.in.Subject.Index
	subjectIsBeforeView := subject > base && subject < lt.from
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
	c := &lt.votes
	c.x = x
	c.w = lt.right - x
	fitting := canvas.Small * (c.w - lt.Pt(voteIndent)) / lt.votesWidth(c.wording)
	c.size = max(plane.Whole(min(fitting, lt.height/lt.Pt(2), largestVote)), canvas.Small)
}

// chooseWording selects the longest wording that leaves room for a number of entries. The cells and the
// texts share a width, and chooseWording returns the part of the cells.
func (lt *table) chooseWording(width, entries float32) float32 {
	c := &lt.votes
	switch {
	case width-lt.votesWidth(fullVote) >= entries*lt.Pt(pitchAmple):
		c.wording = fullVote
	case width-lt.votesWidth(briefVote) >= entries*lt.Pt(pitchTerm+6):
		c.wording = briefVote
	default:
		c.wording = bareVote
	}
	most := width - lt.votesWidth(c.wording)
	withLargeFont := width - lt.votesWidth(c.wording)*largestVote/canvas.Small
	return max(min(max(withLargeFont, entries*lt.Pt(pitchAmple)), most), lt.Pt(pitchTerm))
}

// fitCellsToLogs removes the columns after the longest log, and widens the others.
func (lt *table) fitCellsToLogs(base raft.Index, entries float32) {
	const maxAspect = 1.35
	widest := max(lt.Pitch, lt.height*maxAspect)
	lt.Pitch = plane.Whole(min(lt.Cells.W/entries, widest))
	lt.Columns = entries
	lt.Cells.W = entries * lt.Pitch
	lt.First = float32(base)
	lt.from = base + 1
	lt.to = base + raft.Index(entries)
}

// voteHeading writes the heading of the votes at the height y.
func (lt *table) voteHeading(y float32) {
	c := &lt.votes
	if c.w == 0 {
		return
	}
	title := lt.Texts.Begin().Str("vote for ").Server(lt.in.Answer.Candidate).End()
	if long := lt.Texts.Begin().Str(title).Str(" in a new term").End(); lt.Width(long, draw.SansBold, lt.headSize()) <= c.w {
		title = long
	}
	at := draw.Point{X: c.x, Y: y}
	lt.Text(at, title, draw.SansBold, lt.headSize(), draw.Left, lt.Theme.Dim)
	lt.Tree.Add(ui.Node{ID: "outlook/candidate", Role: ui.RoleColumnHeader, Label: title, Rect: lt.TextRect(at, c.w, canvas.Small, draw.Left)})
}

// vote draws a server's vote in its row at y. A server that is no voter has none.
func (lt *table) vote(s *cluster.ServerView, y float32) {
	c := &lt.votes
	votes := lt.votesShown()
	i := slices.IndexFunc(votes, func(v cluster.Vote) bool { return v.Server == s.ID })
	if i < 0 {
		return
	}
	v, ink := &votes[i], lt.Theme.Warning
	mark := draw.Point{X: c.x + lt.Pt(7), Y: y + lt.height/2}
	radius := lt.Pt(c.size * 0.4)
	if v.Granted {
		ink = lt.Theme.OK
		draw.Check(lt.List, mark, radius, ink)
	} else {
		draw.Cross(lt.List, mark, radius*0.85, lt.Pt(2), ink)
	}
	lt.Text(draw.Point{X: c.x + lt.Pt(voteIndent), Y: mark.Y}, lt.voteText(v, c.wording), draw.Sans, c.size, draw.Left, ink)
	id := lt.Texts.Begin().Str("outlook/vote/").Num(uint64(s.ID)).End()
	lt.Tree.Add(ui.Node{ID: id, Role: ui.RoleText, Label: v.String(), Rect: draw.Rect{X: c.x, Y: y, W: c.w, H: lt.height}})
}
