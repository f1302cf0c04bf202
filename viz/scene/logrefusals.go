package scene

import (
	"strings"

	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/text"
)

// In a lesson, the reasons of refusals take the place of the columns beside the cells. They never take
// room from the cells, because a refusal often lasts for one round trip only.

// The widths of the reasons, at scale 1.
const (
	reasonsAmple = 240
	reasonsUsual = 150
	reasonsLeast = 115
)

// The sizes of a reason, at scale 1.
const (
	largestReason = 15   // the font size
	reasonLeading = 1.25 // the distance of its lines, in font sizes
	reasonIndent  = 20   // the room of the cross
)

const refusedTitle = "Refused"

// reasonColumn is the layout of the reasons. The column is hidden if w is 0.
type reasonColumn struct {
	x, w float32
	size float32 // of the font
}

// reason is the text of a row about a refusal.
type reason struct {
	title       string
	full, brief string
	refuses     bool // the row is that of the server that refuses
}

// showsRefusals reports whether the logs explain refusals. They would answer an open question.
func (lt *logTable) showsRefusals() bool {
	o := &lt.Options
	return o.Lesson && !o.Asking && o.Answer == nil && !o.hidesRoles()
}

// someRefuse reports whether a row has the reason of a refusal.
func (lt *logTable) someRefuse() bool {
	for i := range lt.View.Servers {
		if lt.reasonOf(&lt.View.Servers[i]).refuses {
			return true
		}
	}
	return false
}

// reasonsWidth returns the room that a lesson keeps beside a number of entries, out of a width.
func (lt *logTable) reasonsWidth(all, entries float32) float32 {
	o := &lt.Options
	if !o.Lesson || o.Narrow || o.inPuzzle() || lt.paired {
		return 0
	}
	if lt.overwrittenSubject() > 0 && !lt.someRefuse() { // the cells move anyway, and need the room
		return 0
	}
	pitch := lt.pt(pitchAmple)
	if lt.Key == "" { // the cells have only their terms
		pitch = lt.pt(pitchTerm + 8)
	}
	spare := all - (min(entries, wholeMost)+1)*pitch
	for _, w := range [...]float32{reasonsAmple, reasonsUsual} {
		if spare >= lt.pt(w) && (o.LogsFirst || w < reasonsAmple) {
			return lt.pt(w)
		}
	}
	return 0
}

// placeReasons replaces the columns with the reasons, if a server has one and they have room. The voters
// stay, because they decide on majorities.
func (lt *logTable) placeReasons() {
	x := lt.Cells.X + lt.Cells.W + lt.pt(6)
	fits := lt.right-x >= lt.pt(reasonsLeast) && !lt.Options.Narrow
	if !fits || lt.Options.inPuzzle() || lt.members || !lt.someRefuse() {
		return
	}
	clear(lt.columns[:])
	c := &lt.reasons
	c.x, c.w, c.size = x, lt.right-x, largestReason
	for i := range lt.View.Servers { // all rows have the same font size
		if r := lt.reasonOf(&lt.View.Servers[i]); r.title != "" {
			_, size := lt.fitReason(r)
			c.size = min(c.size, size)
		}
	}
}

// reasonOf returns the text for a server's row, or the zero reason.
func (lt *logTable) reasonOf(s *cluster.ServerView) reason {
	r, t := &s.Refusal, &lt.texts
	switch {
	case !lt.showsRefusals():
		return reason{}
	case r.From == raft.None:
		return lt.requestOf(s)
	case r.PrevIndex == 0 && lt.Options.Subject.Index > 0 && lt.leads(r.From):
		return reason{} // the election is over, and the cross would seem to be about the framed entry
	case r.PrevIndex == 0 && lt.Options.hidesTerms():
		title := t.begin().str("No vote for ").server(r.From).end()
		return reason{title, t.begin().server(r.From).str("'s log is behind").end(), "log is behind", true}
	case r.PrevIndex == 0:
		title := t.begin().str("No vote for ").server(r.From).end()
		return reason{title, lt.withVoter(s.ID, r.Vote.Reason), r.Vote.Brief, true}
	case r.OwnTerm == 0:
		full := t.begin().str("It has no entry ").num(uint64(r.PrevIndex)).end()
		return reason{refusedTitle, full, full[len("It has "):], true}
	case lt.Options.hidesTerms():
		return reason{refusedTitle, t.begin().str("Its entry ").num(uint64(r.PrevIndex)).str(" differs").end(), "entry differs", true}
	}
	full := t.begin().str("Its entry ").num(uint64(r.PrevIndex)).str(" has term ").num(uint64(r.OwnTerm)).str(", not ").num(uint64(r.PrevTerm)).end()
	return reason{refusedTitle, full, t.begin().str("term ").num(uint64(r.OwnTerm)).str(", not ").num(uint64(r.PrevTerm)).end(), true}
}

// withVoter replaces the "its" at the start of a reason with the voter's name. Below "No vote for S7",
// the pronoun would seem to mean S7.
func (lt *logTable) withVoter(voter raft.ID, reason string) string {
	rest, found := strings.CutPrefix(reason, "its ")
	if !found {
		return reason
	}
	return lt.texts.begin().server(voter).str("'s ").str(rest).end()
}

func (lt *logTable) leads(id raft.ID) bool {
	s := lt.View.Server(id)
	return s != nil && starred(s)
}

// requestOf returns the two numbers of a leader's AppendEntries, if exactly one follower refuses.
func (lt *logTable) requestOf(leader *cluster.ServerView) reason {
	var only *cluster.ServerView
	for i := range lt.View.Servers {
		s := &lt.View.Servers[i]
		if r := &s.Refusal; r.From != leader.ID || r.Term != leader.Raft.Term || r.PrevIndex == 0 {
			continue
		}
		if only != nil {
			return reason{}
		}
		only = s
	}
	if only == nil || lt.Options.hidesTerms() {
		return reason{}
	}
	t, index, term := &lt.texts, uint64(only.Refusal.PrevIndex), uint64(only.Refusal.PrevTerm)
	return reason{
		title: t.begin().str("Sent to ").server(only.ID).end(),
		full:  t.begin().str("prevLogIndex\u00a0").num(index).str(", prevLogTerm\u00a0").num(term).end(),
		brief: t.begin().str("index ").num(index).str(", term ").num(term).end(),
	}
}

// reasonRoom returns the room of a reason's wording. A high row has it below the title, and a low row
// has only one line.
func (lt *logTable) reasonRoom() (w, h float32, titled bool) {
	w, h = lt.reasons.w-lt.pt(reasonIndent), max(lt.high, lt.row-lt.pt(8))
	line := lt.pt(sizeNote * reasonLeading)
	if h < 2*line {
		return w, h, false
	}
	return w, h - line, true
}

// fitReason returns the lines of the longest wording that has room, and their largest font size.
func (lt *logTable) fitReason(r reason) (lines []string, size float32) {
	w, h, titled := lt.reasonRoom()
	wordings := [...]string{r.full, r.brief}
	if !titled && r.title != refusedTitle { // the title names a server
		wordings[0] = lt.texts.begin().str(r.title).str(": ").str(r.brief).end()
	}
	for _, wording := range wordings {
		if lt.width(wording, draw.Sans, sizeNote) <= w {
			largest := max(float32(int(h/lt.pt(reasonLeading+0.2))), sizeNote)
			return append(lt.lines[:0], wording), lt.shrunk(wording, draw.Sans, largest, w)
		}
		lt.lines = text.AppendWrap(lt.lines[:0], draw.Sans, lt.pt(sizeNote), wording, w)
		if float32(len(lt.lines))*lt.pt(sizeNote*reasonLeading) <= h {
			return lt.lines, sizeNote
		}
	}
	return append(lt.lines[:0], lt.fit(r.brief, draw.Sans, sizeNote, w)), sizeNote
}

// drawReason draws a reason in the row at y.
func (lt *logTable) drawReason(r reason, y float32) {
	c := &lt.reasons
	if c.w == 0 || r.title == "" {
		return
	}
	w, _, titled := lt.reasonRoom()
	lines, _ := lt.fitReason(r)
	step, ink := lt.pt(c.size*reasonLeading), lt.theme.Dim
	at := draw.Point{X: c.x + lt.pt(reasonIndent), Y: y + lt.high/2 - step*float32(len(lines)-1)/2}
	if titled {
		at.Y -= step / 2
	}
	if r.refuses {
		ink = lt.theme.Warning
		draw.Cross(lt.List, draw.Point{X: c.x + lt.pt(8), Y: at.Y}, lt.pt(c.size*0.36), lt.pt(2), ink)
	}
	if titled {
		lt.text(at, r.title, draw.SansBold, lt.shrunk(r.title, draw.SansBold, c.size, w), draw.Left, ink)
		at.Y += step
	}
	for _, line := range lines {
		lt.text(at, line, draw.Sans, c.size, draw.Left, ink)
		at.Y += step
	}
}

// inPuzzle reports whether a task in turns is for beginners. Its list of moves explains the refusals.
func (o *Options) inPuzzle() bool { return o.InTurns && o.hidesTools() }
