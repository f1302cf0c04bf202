package scene

import (
	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/draw"
)

// This file has the forms of servers, messages and entries while a lesson hides parts: see Options.Hidden.

func (o *Options) hidesRoles() bool { return o.Hidden.Has(script.PartRoles) }
func (o *Options) hidesTerms() bool { return o.Hidden.Has(script.PartTerms) }
func (o *Options) hidesLogs() bool  { return o.Hidden.Has(script.PartLogs) }
func (o *Options) hidesTools() bool { return o.Hidden.Has(script.PartTools) }

// simplified reports whether the servers look different from those of free play.
func (o *Options) simplified() bool {
	return o.Hidden.Has(script.PartRoles | script.PartTerms | script.PartLogs)
}

// plainDisc draws a running server without a role. It returns the colours of its name and of other texts.
func (st *stage) plainDisc(c draw.Point, r float32) (name, dim draw.Color) {
	rim := max(r*0.03, 2)
	st.List.Circle(c, r-rim/2, st.theme.Panel, st.theme.Text, rim)
	return st.theme.Text, st.theme.Dim
}

// shownRole returns the role of a server, or "" if it is hidden. A fault is never hidden.
func (o *Options) shownRole(s *cluster.ServerView) string {
	runs := s.Up && !s.Paused && s.Failed == ""
	if runs && o.hidesRoles() {
		return ""
	}
	return roleWord(s)
}

// spokenRole returns the role of a server for a screen reader.
func (o *Options) spokenRole(s *cluster.ServerView) string {
	if o.shownRole(s) == "" {
		return "running"
	}
	return role(s)
}

// storedValue returns a running server's value of the key that the logs would show, or "".
func (st *stage) storedValue(s *cluster.ServerView) string {
	if !s.Up {
		return ""
	}
	logs := logTable{canvas: st.canvas, View: st.View}
	value, _ := valueAt(s, logs.keyInUse(mostApplied(st.View)))
	return headBytes(value)
}

// discLine is a line of text in a disc. Its size is at scale 1.
type discLine struct {
	text    string
	font    draw.Font
	size    float32
	color   draw.Color
	starred bool
}

// simpleLines appends the lines of a simplified disc of radius r, the most important first.
func (st *stage) simpleLines(lines []discLine, s *cluster.ServerView, r float32, ink, dim draw.Color) []discLine {
	o, small := &st.Options, st.discText(r)
	large := max(r*0.45/st.pt(1), sizeNote)
	name := discLine{text: st.texts.begin().server(s.ID).end(), font: draw.SansBold, size: large, color: ink}
	name.starred = starred(s) && !o.hidesRoles()
	role, value := o.shownRole(s), ""
	if o.hidesLogs() {
		value = st.storedValue(s)
	}
	valueSize := small
	if o.hidesLogs() && o.hidesRoles() { // the value is the subject
		name.size, name.color = small, dim
		valueSize = large
	}
	lines = append(lines, name)
	switch {
	case name.starred:
		lines = append(lines, discLine{text: role, font: draw.SansBold, size: small, color: ink})
	case role != "":
		lines = append(lines, discLine{text: role, font: draw.Sans, size: small, color: ink})
	case o.hidesLogs() && value == "":
		lines = append(lines, discLine{text: "empty", font: draw.Sans, size: small, color: dim})
	}
	if value != "" {
		valueSize = st.shrunk(value, draw.SansBold, valueSize, 1.55*r)
		lines = append(lines, discLine{text: st.fit(value, draw.SansBold, valueSize, 1.6*r), font: draw.SansBold, size: valueSize, color: ink})
	}
	if !o.hidesTerms() {
		term := st.texts.begin().str("term ").num(uint64(s.Raft.Term)).end()
		lines = append(lines, discLine{text: term, font: draw.Sans, size: small, color: dim})
	}
	return lines
}

// inSimpleDisc draws the texts of a simplified server, as far as they have room.
func (st *stage) inSimpleDisc(s *cluster.ServerView, c draw.Point, r float32, ink, dim draw.Color) {
	const leading = 1.25
	var memory [4]discLine
	all := st.simpleLines(memory[:0], s, r, ink, dim)
	lines, height := all[:1], st.pt(all[0].size*leading)
	for _, line := range all[1:] {
		fits := height+st.pt(line.size*leading) <= 1.6*r && st.width(line.text, line.font, line.size) <= 1.7*r
		if fits {
			lines = append(lines, line)
			height += st.pt(line.size * leading)
		}
	}
	y := c.Y - height/2
	if stands(s) && !st.Options.hidesRoles() && height <= 1.1*r {
		st.stand(draw.Point{X: c.X, Y: c.Y - r*0.62}, r, s)
	}
	for _, line := range lines {
		at := draw.Point{X: c.X, Y: y + st.pt(line.size*leading)/2}
		w, star := st.width(line.text, line.font, line.size), st.pt(line.size*0.36)
		if line.starred && w+2.6*star < 1.45*r {
			draw.Star(st.List, draw.Point{X: at.X - w/2 - 0.3*star, Y: at.Y}, star, ink)
			at.X += 1.3 * star
		}
		st.text(at, line.text, line.font, line.size, draw.Center, line.color)
		y += st.pt(line.size * leading)
	}
}

// simpleServerWords describes a simplified server: "leader, stores hello".
func (st *stage) simpleServerWords(s *cluster.ServerView) string {
	o, value := &st.Options, st.storedValue(s)
	t := st.texts.begin().str(o.spokenRole(s))
	if stands(s) && !o.hidesRoles() {
		t.str(", ").num(uint64(len(granted(s)))).str(" of ").num(uint64(s.Raft.Quorum)).str(" ").str(voteKind(s))
	}
	if !o.hidesTerms() {
		t.str(", term ").num(uint64(s.Raft.Term))
	}
	switch {
	case !o.hidesLogs():
		t.str(", last index ").num(uint64(s.Raft.Last()))
	case !s.Up:
	case value == "":
		t.str(", stores nothing")
	default:
		t.str(", stores ").str(value)
	}
	return t.end()
}

// showsMessage reports whether a message is visible. Without roles, only requests, their results and
// copies of entries are.
func (st *stage) showsMessage(m *cluster.MessageView) bool {
	if !st.Options.hidesRoles() {
		return true
	}
	switch q := m.Payload.(type) {
	case *kv.Request, *kv.Reply:
		return true
	case *raft.AppendEntries:
		return len(q.Entries) > 0
	}
	return false
}

func isHeartbeat(m *cluster.MessageView) bool {
	q, ok := m.Payload.(*raft.AppendEntries)
	return ok && len(q.Entries) == 0
}

// firstOperation returns the first entry of a request that has a client's operation, or nil.
func (st *stage) firstOperation(q *raft.AppendEntries) *raft.Entry {
	for i := range q.Entries {
		if e := &q.Entries[i]; st.decoded(e).op.client != 0 {
			return e
		}
	}
	return nil
}

// shownLabel is like messageLabel, without hidden terms and indexes.
func (st *stage) shownLabel(m *cluster.MessageView) (text string, priority uint8) {
	text, priority = st.messageLabel(st.View, m)
	switch q := m.Payload.(type) {
	case *raft.RequestVote:
		if st.Options.hidesTerms() {
			text = "vote for me?"
		}
	case *raft.PreVote:
		if st.Options.hidesTerms() {
			text = "pre-vote?"
		}
	case *raft.AppendEntries:
		if !st.Options.simplified() {
			break
		}
		switch e := st.firstOperation(q); {
		case e != nil:
			text = st.texts.begin().str("copy of ").str(st.cell(e)).end()
		case len(q.Entries) == 0:
			text, priority = "heartbeat", 3
		case st.Options.hidesLogs():
			text = ""
		}
	case *raft.AppendEntriesReply:
		if st.Options.simplified() && q.Success && !st.routine(m) {
			text, priority = "stored", 1
		}
	}
	return text, priority
}

// simpleMessageWords returns the name and the contents of a message for a screen reader.
func (st *stage) simpleMessageWords(m *cluster.MessageView) (name, contents string) {
	contents, _ = st.shownLabel(m)
	if m.Lost {
		contents = st.texts.begin().str(contents).str(" (lost: ").str(lostWords(m)).str(")").end()
	}
	return st.texts.begin().str("Message from ").endpoint(m.From).str(" to ").endpoint(m.To).end(), contents
}

// labelAlone writes the label of an entry whose term is hidden.
func (lt *logTable) labelAlone(r draw.Rect, label string, ink draw.Color) {
	room := r.W - lt.pt(8)
	size := lt.shrunk(label, draw.SansBold, min(max(r.H/lt.pt(1.6), sizeNote), lt.largestLabel(r)), room)
	lt.text(r.Center(), lt.fit(label, draw.SansBold, size, room), draw.SansBold, size, draw.Center, ink)
}
