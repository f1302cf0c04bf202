package scene

import (
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/ui"
)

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
	pitchAmple  = 40 // the width that cells keep before the votes get their full text
)

// votesShown returns the votes that belong to the logs of the view.
func (lt *logTable) votesShown() []cluster.Vote {
	if a := lt.Options.Answer; a != nil && a.Candidate != raft.None {
		return a.Votes
	}
	return nil
}

func (lt *logTable) voteText(v *cluster.Vote, wording voteWording) string {
	t := lt.texts.begin()
	switch {
	case wording == bareVote:
		return v.Brief
	case v.Granted:
		t.str("Yes: ")
	default:
		t.str("No: ")
	}
	if wording == fullVote {
		return t.str(v.Reason).end()
	}
	return t.str(v.Brief).end()
}

// votesWidth returns the width of the widest vote in the smallest font, without its tick.
func (lt *logTable) votesWidth(wording voteWording) (w float32) {
	votes := lt.votesShown()
	for i := range votes {
		w = max(w, lt.width(lt.voteText(&votes[i], wording), draw.Sans, sizeNote))
	}
	return w
}

// arrangeAnswer lays out the logs of an exam question: no column beyond the longest log, and the votes
// directly after it.
func (lt *logTable) arrangeAnswer(base raft.Index, scroll LogScroll) {
	all, entries := lt.right-lt.Cells.X, float32(max(lt.Last-base, 1))
	gap := min(max(all*0.03, lt.pt(6)), lt.pt(28))
	lt.Cells.W = all
	if len(lt.votesShown()) > 0 {
		lt.Cells.W = lt.chooseWording(all-gap-lt.pt(voteIndent), min(entries, wholeMost))
	}
	lt.arrangeCells(base, scroll)
	if lt.Columns >= entries {
		lt.fitCellsToLogs(base, entries)
	} else if subject := lt.Options.Subject.Index; scroll.Follow && subject > base && subject < lt.from {
		lt.arrangeCells(base, LogScroll{First: float32(subject - 1)})
	}
	if len(lt.votesShown()) == 0 {
		return
	}
	c := &lt.votes
	c.x = lt.Cells.X + lt.Cells.W + gap
	c.w = lt.right - c.x
	fitting := sizeNote * (c.w - lt.pt(voteIndent)) / lt.votesWidth(c.wording)
	c.size = max(float32(int(min(fitting, lt.high/lt.pt(2), largestVote))), sizeNote)
}

// chooseWording selects the longest wording that leaves room for a number of entries. The cells and the
// texts share a width, and chooseWording returns the part of the cells.
func (lt *logTable) chooseWording(width, entries float32) float32 {
	c := &lt.votes
	switch {
	case width-lt.votesWidth(fullVote) >= entries*lt.pt(pitchAmple):
		c.wording = fullVote
	case width-lt.votesWidth(briefVote) >= entries*lt.pt(pitchTerm+6):
		c.wording = briefVote
	default:
		c.wording = bareVote
	}
	most := width - lt.votesWidth(c.wording)
	withLargeFont := width - lt.votesWidth(c.wording)*largestVote/sizeNote
	return max(min(max(withLargeFont, entries*lt.pt(pitchAmple)), most), lt.pt(pitchTerm))
}

// fitCellsToLogs removes the columns after the longest log, and widens the others.
func (lt *logTable) fitCellsToLogs(base raft.Index, entries float32) {
	widest := max(lt.Pitch, lt.high*1.35)
	lt.Pitch = float32(int(min(lt.Cells.W/entries, widest)))
	lt.Columns = entries
	lt.Cells.W = entries * lt.Pitch
	lt.First = float32(base)
	lt.from = base + 1
	lt.to = base + raft.Index(entries)
}

// voteHeading writes the heading of the votes at the height y.
func (lt *logTable) voteHeading(y float32) {
	c := &lt.votes
	if c.w == 0 {
		return
	}
	title := lt.texts.begin().str("vote for ").server(lt.Options.Answer.Candidate).end()
	if long := lt.texts.begin().str(title).str(" in a new term").end(); lt.width(long, draw.SansBold, lt.headSize()) <= c.w {
		title = long
	}
	at := draw.Point{X: c.x, Y: y}
	lt.text(at, title, draw.SansBold, lt.headSize(), draw.Left, lt.theme.Dim)
	lt.Tree.Add(ui.Node{ID: "outlook/candidate", Role: ui.RoleColumnHeader, Label: title, Rect: lt.textRect(at, c.w, sizeNote, draw.Left)})
}

// vote draws a server's vote in its row at y. A server that is no voter has none.
func (lt *logTable) vote(s *cluster.ServerView, y float32) {
	c, votes := &lt.votes, lt.votesShown()
	i := slices.IndexFunc(votes, func(v cluster.Vote) bool { return v.Server == s.ID })
	if i < 0 {
		return
	}
	v, ink := &votes[i], lt.theme.Warning
	mark, radius := draw.Point{X: c.x + lt.pt(7), Y: y + lt.high/2}, lt.pt(c.size*0.4)
	if v.Granted {
		ink = lt.theme.OK
		draw.Check(lt.List, mark, radius, ink)
	} else {
		draw.Cross(lt.List, mark, radius*0.85, lt.pt(2), ink)
	}
	lt.text(draw.Point{X: c.x + lt.pt(voteIndent), Y: mark.Y}, lt.voteText(v, c.wording), draw.Sans, c.size, draw.Left, ink)
	id := lt.texts.begin().str("outlook/vote/").num(uint64(s.ID)).end()
	lt.Tree.Add(ui.Node{ID: id, Role: ui.RoleText, Label: v.String(), Rect: draw.Rect{X: c.x, Y: y, W: c.w, H: lt.high}})
}
