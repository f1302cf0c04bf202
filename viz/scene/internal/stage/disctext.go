package stage

import (
	"raftarium/netsim/cluster"
	"raftarium/viz/draw"
	"raftarium/viz/internal/facts"
	"raftarium/viz/internal/plane"
	"raftarium/viz/scene/internal/canvas"
	"raftarium/viz/scene/internal/viewtext"
)

// A server's disc has up to four lines of text: its name, its role, its value (only while a lesson hides the logs),
// and its term. They are listed in the order of their importance, and a small disc leaves out those without room.
// The widths in this file are multiples of the radius r, because a line must fit into the circle.

// storedValue returns a running server's value of the key that the logs would show, or "". A long value is shortened to
// its start.
func (st *stage) storedValue(s *cluster.ServerView) string {
	if !s.Up {
		return ""
	}
	key := st.in.Key
	if key == "" {
		key = facts.KeyInUse(st.View, &st.Entries, facts.MostApplied(st.View))
	}
	value, _ := facts.ValueAt(s, key)
	return viewtext.Head(value)
}

// discLine is a line of text in a disc. Its size is at scale 1.
type discLine struct {
	text    string
	font    draw.Font
	size    float32
	color   draw.Color
	starred bool // the leader's star precedes the text
}

// discLines appends the lines of a disc of radius r, the most important first. ink is the colour of the important
// lines, and dim that of the others.
func (st *stage) discLines(lines []discLine, s *cluster.ServerView, r float32, ink, dim draw.Color) []discLine {
	const usualName = 15 // small discs give more of their room to the name, up to this font size
	hides := st.in.Hidden
	smallSize := st.discFontSize(r)
	// Font sizes are at scale 1, but r is scaled, so it is divided by the scale, st.Pt(1).
	largeSize := max(r*0.45/st.Pt(1), min(r*0.6/st.Pt(1), usualName), canvas.Small)

	name := discLine{text: st.Texts.Begin().Server(s.ID).End(), font: draw.SansBold, size: largeSize, color: ink}
	name.starred = facts.Leads(s) && !hides.Roles()
	valueSize := smallSize
	if hides.Logs() && hides.Roles() { // the lesson is about the stored value, so that is larger than the name
		name.size, name.color = smallSize, dim
		valueSize = largeSize
	}
	// A small disc shows "3" in place of "S3".
	name.text = st.FirstFitting(1.8*r, name.font, name.size, name.text, name.text[len("S"):])
	lines = append(lines, name)

	value := ""
	if hides.Logs() {
		value = st.storedValue(s)
	}

	// hides.Roles is about the whole lesson. HidesRoleOf is also false for a crashed or paused server, because a lesson
	// never hides a fault. showsRole only checks the room.
	switch {
	case !hides.HidesRoleOf(s) && st.showsRole(s, r):
		role := discLine{text: facts.RoleOrLearner(s), font: draw.Sans, size: smallSize, color: ink}
		if name.starred {
			role.font = draw.SansBold
		}
		lines = append(lines, role)
	case hides.HidesRoleOf(s) && hides.Logs() && value == "":
		lines = append(lines, discLine{text: "empty", font: draw.Sans, size: smallSize, color: dim})
	}
	if value != "" {
		valueSize = st.ShrunkSize(value, draw.SansBold, valueSize, 1.55*r)
		value = st.Fit(value, draw.SansBold, valueSize, 1.6*r)
		lines = append(lines, discLine{text: value, font: draw.SansBold, size: valueSize, color: ink})
	}

	// A recording of another program may lack the term.
	if !hides.Terms() && facts.CoversField(st.View, "currentTerm") {
		long := st.Texts.Begin().Str("term ").Num(uint64(s.Raft.Term)).End()
		short := st.Texts.Begin().Str("t").Num(uint64(s.Raft.Term)).End()
		term := st.FirstFitting(1.5*r, draw.Sans, smallSize, long, short)
		lines = append(lines, discLine{text: term, font: draw.Sans, size: smallSize, color: dim})
	}
	return lines
}

// drawDiscTexts draws the lines of a disc and the votes of a candidate, as far as they have room.
func (st *stage) drawDiscTexts(s *cluster.ServerView, c draw.Point, r float32, ink, dim draw.Color) {
	const (
		leading          = 1.2
		maxHeight        = 1.6  // in radii
		votesAboveMiddle = 0.66 // in radii
		heightForVotes   = 1.35 // in radii; higher lines leave no room for the dots of the votes
	)

	var memory [4]discLine
	all := st.discLines(memory[:0], s, r, ink, dim)
	// The name always stays. The other lines are filtered in place, so a low line can follow one that had no room.
	lines := all[:1]
	height := st.Pt(all[0].size * leading)
	for _, line := range all[1:] {
		if height+st.Pt(line.size*leading) <= maxHeight*r {
			lines = append(lines, line)
			height += st.Pt(line.size * leading)
		}
	}

	votesFit := r >= st.Pt(roomForVotes) && height <= heightForVotes*r
	if collectsVotes(s) && !st.in.Hidden.Roles() && votesFit {
		st.drawVoteDots(s, c, r, r*votesAboveMiddle)
	}

	y := c.Y - height/2
	for _, line := range lines {
		at := draw.Point{X: c.X, Y: y + st.Pt(line.size*leading)/2}
		if line.starred {
			at = st.drawStarBefore(at, st.Width(line.text, line.font, line.size), line.size, plane.Square(c, r), ink)
		}
		st.Text(at, line.text, line.font, line.size, draw.Center, line.color)
		y += st.Pt(line.size * leading)
	}
}
